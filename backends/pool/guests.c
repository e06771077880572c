/* Looks at domains. */
#include "backends/pool/guests.h"

#include <string.h>

#include "backends/pool/hostcall.h"

int
guests_look(struct guest *out, struct taskrun *t, const char *host,
    const char *name, struct err *err)
{
	return guests_ask(out, t, host, TOOL_ARGV("domain", name), err);
}

int
guests_ask(struct guest *out, struct taskrun *t, const char *host,
    const char *const *words, struct err *err)
{
	const char *answer =
	    hostcall_with(t, host, words, HOSTCALL_INSIST, err);
	size_t digits;

	*out = (struct guest){ .domid = "" };
	if (answer == NULL)
		return -1;
	if (strcmp(answer, "absent") == 0)
		return 0;
	digits = strspn(answer, "0123456789");
	if (digits == 0 || answer[digits] != ' ')
		return err_set(err, ERR_FAILED,
		    "%s did not report whether %s runs", host, words[1]);
	*out = (struct guest){ true, strchr(answer, 'p') != NULL,
		arena_strndup(&t->mem, answer, digits) };
	return 0;
}
