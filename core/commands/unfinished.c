/* Unfinished tasks: from a job's steps to the journal's text, and back. */
#include "core/commands/unfinished.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"

static const char *
lines_of(const struct notice *n)
{
	return n->text + strcspn(n->text, "\n");
}

void
unfinished_begin(struct buf *out, const struct request *r,
    const struct conf *conf)
{
	char title[TASK_VALUE], vm[TASK_VALUE];

	task_get(title, r->body, "title");
	task_get(vm, r->body, "about");
	buf_printf(out, "the job to %.*s is unfinished on %s\n",
	    (int)strcspn(title, "\n"), title, conf->hosts[r->host].name);
	task_put(out, "vm", vm);
}

void
unfinished_put(struct buf *out, const struct request *r,
    const struct conf *conf)
{
	task_put(out, "step", r->arg2);
	task_put(out, "on", conf->hosts[r->host].name);
	task_put(out, "text", r->arg);
	task_put(out, "holds", r->name != NULL ? r->name : "");
	task_put(out, "body", r->body);
}

bool
unfinished_is_of(const struct notice *n, uint32_t cluster, const char *vm)
{
	char name[TASK_VALUE];

	task_get(name, lines_of(n), "vm");
	return n->cluster == cluster && strcmp(name, vm) == 0;
}

static int
refuse(const struct notice *n, struct err *err)
{
	return err_set(err, ERR_REFUSED, "%.*s; run: xendeck volume repair",
	    (int)strcspn(n->text, "\n"), n->text);
}

int
unfinished_check_vm(const struct model *m, uint32_t cluster, const char *vm,
    struct err *err)
{
	char name[TASK_VALUE];

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		for (const char *at = lines_of(n); n->cluster == cluster &&
		     (at = task_get(name, at, "holds")) != NULL;)
			if (strcmp(name, vm) == 0)
				return refuse(n, err);
	return 0;
}

static bool
names_path(const char *body, const char *path)
{
	char to[TASK_VALUE];

	while ((body = task_get(to, body, "to")) != NULL)
		if (strcmp(to, path) == 0)
			return true;
	return false;
}

int
unfinished_check_path(const struct model *m, const char *path, struct err *err)
{
	struct buf body;
	int rc = 0;

	buf_init(&body, TASK_MAX);
	for (const struct notice *n = NULL;
	     rc == 0 && (n = notice_next(m, NOTICE_UNFINISHED, n)) != NULL;)
		for (const char *at = lines_of(n);
		     rc == 0 && (at = task_read(&body, at, "body")) != NULL;
		     buf_clear(&body))
			rc = names_path(body.p, path) ? refuse(n, err) : 0;
	buf_free(&body);
	return rc;
}

/* Reads what unfinished_put wrote after the step's name. */
static const char *
read_step(struct request *r, const char *at, const struct conf *conf)
{
	char value[TASK_VALUE];
	struct buf body;

	at = task_get(value, at, "on");
	r->host = conf_find_host(conf, value);
	at = task_get(value, at, "text");
	r->arg = x_strdup(value);
	at = task_get(value, at, "holds");
	r->name = value[0] != '\0' ? x_strdup(value) : NULL;
	buf_init(&body, TASK_MAX);
	at = task_read(&body, at, "body");
	if (task_get(value, body.p, "repair") == NULL)
		task_put(&body, "repair", "yes");
	r->body = x_strdup(body.p);
	buf_free(&body);
	return at;
}

int
unfinished_plan(struct plan *p, const struct notice *n, unsigned flags,
    const struct model *m, struct err *err)
{
	const char *at = lines_of(n);
	char name[TASK_VALUE];
	size_t first = p->n;

	while ((at = task_get(name, at, "step")) != NULL) {
		struct request r;
		char *why;

		request_init(&r, REQ_TASK);
		r.cluster = n->cluster;
		r.value = strtoll(n->name, NULL, 16);
		r.flags = REQUEST_RECOVERY | REQUEST_ALWAYS | flags;
		r.arg2 = x_strdup(name);
		at = read_step(&r, at, model_conf(m));
		if (at == NULL || r.host == CONF_NO_HOST) {
			request_free(&r);
			plan_cut(p, first);
			return err_set(err, ERR_FAILED,
			    "%.*s, which is not in this configuration",
			    (int)strcspn(n->text, "\n"), n->text);
		}
		task_get(name, r.body, "title");
		why = x_asprintf("%s, left over from: %s", r.arg, name);
		plan_add(p, &r, why);
		x_free(why);
	}
	return 0;
}
