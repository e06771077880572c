/* Any bytes as a file of public keys. What is accepted has whole lines. */
#include <stdint.h>
#include <stdlib.h>

#include "backends/ssh/authkeys.h"
#include "core/base/str.h"
#include "core/base/usertext.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct arena a = { NULL };
	const char *text = usertext_decode(&a, data, n, NULL, NULL);
	const char *keys =
	    text != NULL ? authkeys_parse(&a, "keys", text, NULL) : NULL;

	if (keys != NULL && strchr(keys, '\r') != NULL)
		abort();
	if (keys != NULL && keys[strlen(keys) - 1] != '\n')
		abort();
	arena_free(&a);
	return 0;
}
