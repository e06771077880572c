/* Any notices of an incident are skipped or give a story. The input's lines are
 * the incident, one VM, and what guard has sent. */
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/monitor/escalation.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static const char *
put_line(struct model *m, enum notice_kind kind, const char *name,
    const char *text)
{
	char *line = x_strndup(text, strcspn(text, "\n"));

	notice_apply(m,
	    &(struct notice){ kind, 0, name, line, NOTICE_LASTING_MS });
	x_free(line);
	return str_next_line(text);
}

static void
read_all(const struct model *m)
{
	struct alarms *a = alarms_new(model_conf(m));
	struct escalation e = { m, .alarms = a };
	struct buf story = BUF_INIT(BUF_UNLIMITED);
	struct incidents all = { .n = 0 };

	incidents_read(&all, m);
	for (size_t k = 0; k < all.n; k++) {
		incident_story(&story, &all.v[k], m);
		if (story.len == 0 || all.v[k].fates[all.v[k].vms->fate] != 1)
			abort();
	}
	escalation_take_over(&e, model_host(m, 0));
	escalation_free(&e);
	incidents_free(&all);
	buf_free(&story);
	alarms_free(a);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n);
	const char *rest;
	struct conf conf;
	struct model *m;

	conf_init(&conf);
	conf_add_cluster(&conf)->name = x_strdup("c");
	conf_add_host(&conf)->name = x_strdup("alpha");
	m = model_new(&conf);
	rest = put_line(m, NOTICE_INCIDENT, "id", text);
	rest = put_line(m, NOTICE_INCIDENT_VM, "id/db", rest);
	put_line(m, NOTICE_SENT, "id", rest);
	read_all(m);
	model_free(m);
	conf_free(&conf);
	x_free(text);
	return 0;
}
