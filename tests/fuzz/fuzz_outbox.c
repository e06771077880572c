/* Any lines as the history that guard recalls. Only refusals may stay. */
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/monitor/outbox.h"
#include "core/monitor/quota.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static struct {
	int64_t *v;
	size_t n, cap;
} sent;

static void
put(void *arg, const struct span *s)
{
	(void)arg;
	(void)s;
}

static void
send_message(void *arg, struct checkrun *e)
{
	(void)arg;
	sent.v = x_grow(sent.v, sent.n, &sent.cap, sizeof *sent.v);
	sent.v[sent.n++] = e->message;
	checkrun_free(e);
}

static void
dropped(void *arg, const struct notification *n, const char *why)
{
	(void)arg;
	(void)n;
	(void)why;
}

static void
drain(struct outbox *o)
{
	for (size_t turns = o->n; turns > 0; turns--) {
		outbox_turn(o);
		for (size_t i = 0; i < sent.n; i++)
			outbox_result(o, sent.v[i], NULL);
		sent.n = 0;
	}
	if (o->n != 0 && outbox_trouble(o, true)[0] == '\0')
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n), *rest = NULL;
	struct quotas quotas = { .history = { put, NULL } };
	struct outbox o = { .history = { put, NULL },
		.send = send_message,
		.dropped = dropped };
	struct conf_reaction *r;
	struct model *m;
	struct conf conf;

	conf_init(&conf);
	r = conf_add_reaction(&conf);
	r->type = REACT_MAIL;
	r->to = x_strdup("ops");
	o.model = m = model_new(&conf);
	for (char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		const char *fields[SPAN_FIELDS];
		struct span s;

		span_split(fields, line);
		s = span_of(fields);
		outbox_recall(&o, &s);
		quotas_recall(&quotas, &s, 0);
	}
	drain(&o);
	outbox_free(&o);
	quotas_free(&quotas);
	model_free(m);
	conf_free(&conf);
	x_free(text);
	return 0;
}
