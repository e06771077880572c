/* Any host list that -H accepts gives a valid configuration of those hosts. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "core/config/starter.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
read_back(const struct starter *s)
{
	struct conf_errors errs;
	struct conf conf;
	struct buf text;

	conf_init(&conf);
	conf_errors_init(&errs);
	starter_text(&text, s);
	if (confread_text("starter", text.p, text.len, &conf, &errs) != 0 ||
	    conf.nhosts != s->n)
		abort();
	for (size_t i = 0; i < s->n; i++)
		if (strcmp(conf.hosts[i].address, s->hosts[i].address) != 0 ||
		    conf.hosts[i].port != s->hosts[i].port)
			abort();
	buf_free(&text);
	conf_errors_free(&errs);
	conf_free(&conf);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *list = x_strndup(n > 0 ? (const char *)data : "", n);
	struct starter s = { .n = 0 };

	if (starter_add(&s, list, NULL) == 0)
		read_back(&s);
	starter_free(&s);
	x_free(list);
	return 0;
}
