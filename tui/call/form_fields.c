/* Helpers with which a command fills the fields of its form. */
#include "tui/call/form_fields.h"

#include "core/actions/comeback.h"
#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/config/conf_print.h"
#include "core/config/confkey.h"
#include "core/ha/survivor.h"
#include "core/model/notice.h"
#include "core/pools/vmdisk.h"
#include "core/safety/safety.h"
#include "tui/session/hanode.h"
#include "tui/session/settings.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void
field_choice(struct field_offer *out, const char *value, const char *fmt, ...)
{
	struct field_choice *c = out->choices;

	while (c < out->choices + out->n && strcmp(c->value, value) != 0)
		c++;
	if (c < out->choices + out->n || out->n == FORM_CHOICES)
		return;
	snprintf(c->value, sizeof c->value, "%s", value);
	FORMAT_ARGS(c->note, fmt);
	out->n++;
}

void
field_initial(struct field_offer *out, const char *fmt, ...)
{
	FORMAT_ARGS(out->initial, fmt);
}

static void add_line(char *text, size_t size, const char *fmt, va_list ap)
    __attribute__((format(printf, 3, 0)));

static void
add_line(char *text, size_t size, const char *fmt, va_list ap)
{
	size_t n = strlen(text);

	if (n > 0 && n + 1 < size)
		text[n++] = '\n';
	vsnprintf(text + n, size - n, fmt, ap);
}

void
verb_warn(struct verb_result *out, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	add_line(out->warning, sizeof out->warning, fmt, ap);
	va_end(ap);
}

void
verb_preview(struct verb_result *out, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	add_line(out->preview, sizeof out->preview, fmt, ap);
	va_end(ap);
}

int
verb_read_size(int64_t *kb, const char *option, const char *text, bool memory,
    struct err *err)
{
	char mib[32];

	if (text == NULL)
		return 0;
	if (memory && text[0] != '\0' && strlen(text) < sizeof mib - 1 &&
	    text[strspn(text, "0123456789")] == '\0') {
		snprintf(mib, sizeof mib, "%sM", text);
		text = mib;
	}
	if (verb_call_size(kb, text, err) != 0)
		return err_prefix(err, "%s", option);
	return 0;
}

void
field_offer_setting(struct field_offer *out, const char *key,
    const struct conf *conf)
{
	char value[CONF_PRINT_VALUE];
	const void *entry;
	struct confkey k;

	if (confkey_parse(&k, key, NULL) != 0 || k.setting == NULL)
		return;
	if ((entry = confkey_entry(&k, conf)) != NULL)
		field_initial(out, "%s",
		    conf_print_value(value, k.setting, entry));
	if (k.setting->type == CONF_BOOL) {
		field_choice(out, "false", "%s", "");
		field_choice(out, "true", "%s", "");
	}
	for (const struct conf_word *w = k.setting->words;
	     w != NULL && w->word != NULL; w++)
		field_choice(out, w->word, "%s", "");
}

/* A guard of an earlier release names no file, and reads none again by itself.
 */
bool
verb_warn_unguarded(struct verb_result *out, uint32_t cluster,
    const struct model *m)
{
	const struct notice *reads =
	    notice_find(m, NOTICE_GUARD_FILE, cluster, "");
	const char *name = model_conf(m)->clusters[cluster].name;
	char *file = settings_file(model_conf(m));
	bool unguarded = true;

	/* On a busy host, guard's notices can come late. */
	if (conf_ha_cluster(model_conf(m)) == cluster && hanode_runs_guard())
		unguarded = false;
	else if (model_conf(m)->sim.sandbox &&
	    (reads == NULL || strcmp(reads->text, file) != 0))
		verb_warn(out,
		    "In the sandbox, guard runs only while the console is "
		    "open.");
	else if (notice_find(m, NOTICE_GUARD, cluster, "") == NULL)
		verb_warn(out,
		    "No guard runs for %s, so nothing keeps this up. %s", name,
		    conf_ha_cluster(model_conf(m)) == cluster ?
			"See xendeck ha status" :
			"Start it with: systemctl enable --now xendeck-guard");
	else if (reads == NULL)
		verb_warn(out,
		    "Guard needs a restart for this: systemctl restart "
		    "xendeck-guard");
	else if (strcmp(reads->text, file) != 0)
		verb_warn(out,
		    "Guard reads %s, so it will not see this. Use that file "
		    "with -c.",
		    reads->text);
	else if (notice_find(m, NOTICE_HOLD, cluster, "") != NULL)
		verb_warn(out, "Guard is on hold until: xendeck ha resume %s",
		    name);
	else
		unguarded = false;
	x_free(file);
	return unguarded;
}

static int
begin_downtime(struct downtime *d, struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	struct err why;

	if (!survivor_can_restart(m, vm->cluster) &&
	    safety_could_restart(m, vm, vm->host, MODEL_NONE, &why) != 0)
		return err_set(err, why.kind,
		    "%s. Make sure that this host is off, shut the VM down, "
		    "repeat this, "
		    "and run: xendeck start %s --confirm-down %s",
		    why.msg, vm->name, vm->name);
	return survivor_begin_downtime(d, p, vm, m, err);
}

static int
stop_for(struct downtime *d, struct verb_result *out, bool may_stop,
    const struct vm *vm, enum comeback_way way, const struct model *m,
    struct err *err)
{
	uint32_t first = (uint32_t)out->plan.n;

	*d = (struct downtime){ .vm = NULL };
	if (vm->ncopies != 1)
		return vmdisk_check_stopped(vm, m, err);
	if (!may_stop)
		return err_set(err, ERR_REFUSED,
		    "--stop: %s is running on %s; shut it down first, or let "
		    "this option stop and restart it",
		    vm->name, model_host(m, vm->host)->name);
	if (comeback_plan(&out->plan, m, vm, vm->host, way, err) != 0 ||
	    begin_downtime(d, &out->plan, vm, m, err) != 0)
		return -1;
	d->first = first;
	x_replace(&out->plan.title, NULL); /* the change gives it one */
	verb_warn(out,
	    "%s is shut down first, and started again after the change.",
	    vm->name);
	return 0;
}

int
verb_stop(struct downtime *d, struct verb_result *out, bool may_stop,
    const struct vm *vm, const struct model *m, struct err *err)
{
	return stop_for(d, out, may_stop, vm, COMEBACK_RESTORED, m, err);
}

int
verb_stop_checked(struct downtime *d, struct verb_result *out, bool may_stop,
    const struct vm *vm, const struct model *m, struct err *err)
{
	return stop_for(d, out, may_stop, vm, COMEBACK_AS_IT_RAN, m, err);
}

int
verb_restart(const struct downtime *d, struct verb_result *out,
    const struct model *m, struct err *err)
{
	return d->vm != NULL ? downtime_end(d, &out->plan, false, m, err) : 0;
}
