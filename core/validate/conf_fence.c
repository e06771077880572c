/* Checks a host's fence devices. Options appear in the journal and in dry runs,
 * so a secret among them is an error. */
#include "core/validate/conf_fence.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

/* NULL if the key is allowed. */
static const char *
objection(const char *key)
{
	static const char secret[] =
	    "is a secret: use password_file or secrets_file";
	static const struct {
		const char *pattern, *why;
	} keys[] = {
		{ "action", "is set by xendeck" },
		{ "missing?as?off", "would accept a wrong plug as proof" },
		{ "*passw*d", secret },
		{ "*secret*", secret },
		{ "*token", secret },
		{ "community", secret },
		{ "hexadecimal?kg", secret },
	};

	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
		if (fnmatch(keys[i].pattern, key, 0) == 0)
			return keys[i].why;
	return NULL;
}

static void
check_options(const struct conf_fence *f, struct conf_errors *errs)
{
	for (const char *s = f->options; s != NULL && *s != '\0';) {
		size_t n = strcspn(s, "= ");
		const char *why;
		char key[64];

		snprintf(key, sizeof key, "%.*s", (int)n, s);
		why = n == 0 || *s == '-' || s[n] != '=' ?
		    "must be KEY=VALUE, such as \"ip=10.0.0.1\"" :
		    objection(key);
		if (why != NULL)
			conf_errors_add(errs, f->file, f->line,
			    "fence option \"%s\" %s", key, why);
		s += strcspn(s, " ");
		s += strspn(s, " ");
	}
}

void
conf_fence_check(const struct conf_host *h, struct conf_errors *errs)
{
	if (h->nfences > CONF_FENCES_MAX)
		conf_errors_add(errs, h->file, h->line,
		    "host \"%s\" has more than %d fence devices", h->name,
		    CONF_FENCES_MAX);
	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];

		check_options(f, errs);
		if (i > 0 &&
		    (f->level < f[-1].level ||
			(f->level == 0) != (f[-1].level == 0)))
			conf_errors_add(errs, f->file, f->line,
			    "give every fence device of \"%s\" a level, in "
			    "ascending order, or none",
			    h->name);
	}
}
