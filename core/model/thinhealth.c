/* The device mapper calls vg-1/pool "vg--1-pool". */
#include "core/model/thinhealth.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/xen/hostsetup.h"

static int
percent_after(const char *text, const char *word)
{
	const char *at = strstr(text, word);
	long n = at != NULL ? strtol(at + strlen(word), NULL, 10) : 0;

	return n >= 0 && n <= 100 ? (int)n : 0;
}

/* health.sh ends it with the word of dmsetup status, unless that is "rw":
 *     data 41 %, metadata 96 %
 *     data 100 %, metadata 12 %, out_of_data_space
 *     Fail
 */
struct thinhealth
thinhealth_parse(const char *text)
{
	const char *blank = strrchr(text, ' ');
	const char *mode = blank != NULL ? blank + 1 : text;
	struct thinhealth t = {
		percent_after(text, "data "), percent_after(text, "metadata "),
		.needs_repair = str_same(mode, "ro"),
		.has_failed = str_same(mode, "Fail") || str_same(mode, "Error")
	};

	t.is_full = t.data_percent == 100 || t.metadata_percent == 100 ||
	    t.needs_repair || str_same(mode, "out_of_data_space") ||
	    str_same(mode, "Fail");
	return t;
}

bool
thinhealth_is_of(const char *name, const char *path)
{
	const char *group = str_after(path, "/dev/");

	if (name == NULL || group == NULL)
		return false;
	for (; *group != '/'; group++) {
		if (*group == '\0' || *name != *group ||
		    (*group == '-' && name[1] != '-'))
			return false;
		name += *group == '-' ? 2 : 1;
	}
	return name[0] == '-' && name[1] != '-';
}

struct thincount
thinhealth_count(const struct model *m, uint32_t host, const char *path)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = NULL;
	struct thincount n = { 0 };

	while ((f = hostsetup_next(setup, "health", NULL, f)) != NULL)
		if (thinhealth_is_of(str_after(f->key, "thin "), path)) {
			const struct thinhealth t = thinhealth_parse(f->value);

			n.all++;
			n.full += t.is_full;
			n.failed += t.has_failed;
		}
	return n;
}
