/* Tasks as requests and as commands. */
#include "core/commands/task.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/command_priv.h"

/* The script decodes a value with printf %b. */
void
task_put(struct buf *args, const char *key, const char *value)
{
	if (value == NULL)
		return;
	buf_printf(args, "%s=", key);
	for (; *value != '\0'; value++)
		if (*value == '\n' || *value == '\\')
			buf_puts(args, *value == '\n' ? "\\n" : "\\\\");
		else
			buf_add(args, value, 1);
	buf_puts(args, "\n");
}

void
task_putf(struct buf *args, const char *key, const char *fmt, ...)
{
	char value[8 * TASK_VALUE];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(value, sizeof value, fmt, ap);
	va_end(ap);
	task_put(args, key, value);
}

const char *
task_read(struct buf *out, const char *lines, const char *key)
{
	size_t length = strlen(key);

	while (lines != NULL &&
	    (strncmp(lines, key, length) != 0 || lines[length] != '='))
		if ((lines = strchr(lines, '\n')) != NULL)
			lines++;
	if (lines == NULL)
		return NULL;
	for (lines += length + 1; *lines != '\n' && *lines != '\0'; lines++) {
		char c = *lines;

		if (c == '\\' && lines[1] != '\0' && *++lines == 'n')
			c = '\n';
		buf_add(out, &c, 1);
	}
	return lines;
}

const char *
task_get(char out[TASK_VALUE], const char *lines, const char *key)
{
	struct buf value;

	buf_init(&value, TASK_VALUE - 1);
	lines = task_read(&value, lines, key);
	snprintf(out, TASK_VALUE, "%s", value.len > 0 ? value.p : "");
	buf_free(&value);
	return lines;
}

void
task_init(struct task *t, const char *name, const struct conf *conf,
    uint32_t host)
{
	*t = (struct task){ .name = name, .host = host };
	buf_init(&t->args,
	    SIZE_MAX / 4); /* command_task refuses what is too long */
	task_put(&t->args, "host", conf->hosts[host].name);
	task_put(&t->args, "cluster",
	    conf->clusters[conf->hosts[host].cluster].name);
}

uint32_t
task_add(struct plan *p, struct task *t, const struct conf *conf,
    const char *fmt, ...)
{
	char text[TASK_VALUE];
	struct request r;
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	request_init(&r, REQ_TASK);
	r.host = t->host;
	r.cluster = conf->hosts[t->host].cluster;
	r.name = x_strdup(t->vm);
	r.arg = x_strdup(text);
	r.arg2 = x_strdup(t->name);
	r.body = x_strdup(t->args.p);
	buf_free(&t->args);
	if (p->title == NULL)
		p->title = x_strdup(text);
	return plan_add(p, &r, text);
}

/* One word per line, for people to read; the last word takes all that is left.
 */
int
command_task(struct argv *w)
{
	if (argv_check_chars(w, "task", w->r->arg2, ARGV_LOWER "_", 20) != 0)
		return -1;
	if (strlen(w->r->body) > TASK_MAX)
		return argv_bad(w, "task", "has too many arguments");
	argv_add(w, "xendeck");
	argv_add(w, "-c");
	argv_add(w, w->conf->file != NULL ? w->conf->file : "demo");
	argv_add(w, "task");
	argv_add(w, w->r->arg2);
	for (const char *s = w->r->body; *s != '\0';) {
		size_t n = w->n + 2 < ARGV_MAX ? strcspn(s, "\n") : strlen(s);

		w->c->argv[w->n++] = x_strndup(s, n);
		s += n + (s[n] == '\n');
	}
	return 0;
}
