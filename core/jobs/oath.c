/* See oath.h. */
#include "core/jobs/oath.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"

enum {
	OATH_MS = 24 * 60 * 60 * 1000, /* it is told for so long */
	WAIT_MS = 120000,   /* a host is silent for all who look within this */
	WAIT_MAX = 10000,
};

static const char sworn[] = "sworn\t";

bool
oath_read(struct oath *o, const struct conf *conf, const char *what,
    int64_t until_ms)
{
	const char *name = what + sizeof sworn - 1;
	char *host;
	size_t len;

	if (strncmp(what, sworn, sizeof sworn - 1) != 0)
		return false;
	len = strcspn(name, "\t");
	*o = (struct oath){ .host = CONF_NO_HOST, .vm = "",
		.sworn_ms = until_ms - OATH_MS };
	if (name[len] == '\0')
		return true;
	host = x_strndup(name, len);
	o->host = conf_find_host(conf, host);
	x_free(host);
	o->vm = name + len + 1;
	return true;
}

void
oath_record(struct alarm_record *r, const struct oath *o,
    const struct conf *conf)
{
	*r = (struct alarm_record){ .until_ms = o->sworn_ms + OATH_MS };
	snprintf(r->what, sizeof r->what, "%s%s\t%s", sworn,
	    conf->hosts[o->host].name, o->vm);
}

/* --- Those that wait ------------------------------------------------------ */

void
oaths_add(struct oaths *q, const struct oath *o, struct mono now)
{
	struct oath_heard *e;

	if (q->n == WAIT_MAX)
		return;
	e = X_APPEND(q->v, q->n, q->cap);
	*e = (struct oath_heard){ *o, x_strdup(o->vm), now };
	e->oath.vm = e->vm;
}

static void
take_out(struct oaths *q, size_t i)
{
	x_free(q->taken);
	q->taken = q->v[i].vm;
	q->v[i] = q->v[--q->n];
}

bool
oaths_take(struct oaths *q, const struct model *m, struct mono now,
    struct oath *o)
{
	for (size_t i = q->n; i-- > 0;) {
		bool live = model_host(m, q->v[i].oath.host)->health ==
		    HOST_LIVE;

		if (live && mono_diff_ms(now, q->v[i].at) < WAIT_MS)
			continue;
		*o = q->v[i].oath;
		take_out(q, i);
		if (!live)
			return true;
	}
	return false;
}

void
oaths_free(struct oaths *q)
{
	for (size_t i = 0; i < q->n; i++)
		x_free(q->v[i].vm);
	x_free(q->v);
	x_free(q->taken);
	*q = (struct oaths){ 0 };
}
