/* A row's value is its level, a space and a text. */
#include "core/protect/health.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/hostshare.h"
#include "core/model/pacemaker.h"
#include "core/protect/mirrorfault.h"
#include "core/protect/poolforecast.h"
#include "core/protect/space.h"
#include "core/xen/lastknown.h"

static bool
is_foreign_share(const struct model *m, uint32_t host,
    const struct setup_fact *f)
{
	const char *mount = str_after(f->key, HOSTSHARE_ITEM);

	return str_same(f->kind, HEALTH_OF_SHARES) &&
	    (mount == NULL || !hostshare_is_used(m, host, mount));
}

bool
health_next(struct health_row *row, const struct model *m, uint32_t host,
    const char *kind)
{
	static const struct {
		const char *word;
		enum note_level level;
	} states[] = { { "ok", NOTE_INFO }, { "unknown", NOTE_INFO },
		{ "warning", NOTE_WARNING }, { "critical", NOTE_ALARM } };
	const struct setup_fact *f = row->fact;

	do
		f = hostsetup_next(model_setup(m, host), kind, NULL, f);
	while (f != NULL && is_foreign_share(m, host, f));
	if (f == NULL)
		return false;
	*row =
	    (struct health_row){ f, NOTE_WARNING, "warning", .text = f->value };
	for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
		const char *word = states[i].word;
		size_t n = strlen(word);

		if (strncmp(f->value, word, n) == 0 && f->value[n] == ' ')
			*row = (struct health_row){ f, states[i].level, word,
				.text = f->value + n + 1 };
	}
	row->about = healthitem_parse(m, host, f->key, row->text);
	return true;
}

void
health_warn(const struct model *m, uint32_t host, const char *item,
    const char *text, health_found *found, void *arg)
{
	found(arg,
	    &(struct health_fault){ NOTE_WARNING, item, text,
		healthitem_parse(m, host, item, "") });
}

/* Rows may share a key, as two iSCSI sessions to one target do. They are sorted
 * by key and level, and numbered from the second on. */
static void
find_faults(const struct model *m, uint32_t host, const char *kind,
    const char *prefix, health_found *found, void *arg)
{
	struct health_row r = { NULL }, last = { NULL };
	char item[200], number[16], text[480];
	struct buf detail = BUF_INIT(BUF_UNLIMITED);
	unsigned n = 0;

	while (health_next(&r, m, host, kind)) {
		if (r.level == NOTE_INFO)
			continue;
		if (last.fact == NULL || last.level != r.level ||
		    strcmp(last.fact->key, r.fact->key) != 0)
			n = 0;
		last = r;
		snprintf(number, sizeof number, " #%u", ++n);
		snprintf(item, sizeof item, "%s%.160s%s", prefix, r.fact->key,
		    n > 1 ? number : "");
		buf_clear(&detail);
		buf_printf(&detail, "%s%s: ", prefix, r.fact->key);
		mirrorfault_explain(&detail, m, host, &r.about, r.text);
		snprintf(text, sizeof text, "%s", detail.p);
		found(arg,
		    &(struct health_fault){ r.level, item, text,
			healthitem_parse(m, host, item, r.text) });
	}
	buf_free(&detail);
}

static void
find_overdue(const struct model *m, uint32_t host, health_found *found,
    void *arg)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = NULL;
	char text[200];

	while ((f = hostsetup_next(setup, LASTKNOWN_SINCE, NULL, f)) != NULL) {
		if (!lastknown_is_overdue(setup, f->key, model_wall_ms(m)))
			continue;
		snprintf(text, sizeof text,
		    "%.60s: no answer for over %d minutes, so its health rows "
		    "are old",
		    f->key, LASTKNOWN_MINUTES);
		health_warn(m, host, f->key, text, found, arg);
	}
}

struct adviser {
	const struct model *m;
	uint32_t host;
	health_found *found;
	void *arg;
};

/* Passes a fault on. That of a filling pool gets what could be freed. */
static void
advise(void *arg, const struct health_fault *f)
{
	const struct adviser *a = arg;
	const struct pool *p = space_pool_of_fault(a->m, a->host, &f->about);
	char advice[SPACE_ADVICE], text[2 * SPACE_ADVICE];
	struct health_fault advised = *f;

	if (p != NULL) {
		snprintf(text, sizeof text, "%.300s%s", f->text,
		    space_advice(advice, a->m, p));
		advised.text = text;
	}
	a->found(a->arg, &advised);
}

int
health_check_writable(const struct model *m, uint32_t host, struct err *err)
{
	const char *name = model_host(m, host)->name;
	const struct setup_fact *f =
	    hostsetup_next(model_setup(m, host), "read-only", NULL, NULL);

	if (f == NULL)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%.60s on %s is read-only, as after a disk error; see dmesg there. "
	    "Shut its VMs down with xl, and reboot it: they keep their data. "
	    "Fail over only if %s does not come back",
	    f->key, name, name);
}

void
health_faults(const struct model *m, uint32_t host, health_found *found,
    void *arg)
{
	uint32_t cluster = model_host(m, host)->cluster;
	bool runs = pacemaker_runs(m, host);
	struct adviser adviser = { m, host, found, arg };

	find_faults(m, host, HEALTH_OF_HOST, "", advise, &adviser);
	find_faults(m, host, HEALTH_OF_SHARES, "", found, arg);
	find_overdue(m, host, found, arg);
	poolforecast_faults(m, host, advise, &adviser);
	if (runs && pacemaker_reporter(m, cluster) == host)
		find_faults(m, host, HEALTH_OF_PACEMAKER, "Pacemaker ", found,
		    arg);
	if (!runs && pacemaker_is_declared(m, cluster) &&
	    model_defs(m, host) != NULL)
		health_warn(m, host, "Pacemaker", "Pacemaker is not running",
		    found, arg);
}

bool
health_hides_disks(const struct model *m, uint32_t host)
{
	const struct conf *conf = model_conf(m);
	const struct host *h = model_host(m, host);

	for (size_t i = 0; i < conf->nchecks; i++) {
		const struct conf_check *c = &conf->checks[i];

		if (strstr(c->name, "raid") != NULL &&
		    conf_about(conf, c->cluster, h->cluster) &&
		    globs_match(c->hosts, h->name))
			return false;
	}
	return hostsetup_next(model_setup(m, host), "hidden-disks", NULL,
		   NULL) != NULL;
}

int
health_check_space(const struct model *m, uint32_t host, struct err *err)
{
	const struct setup_fact *f =
	    hostsetup_next(model_setup(m, host), "disk-full", NULL, NULL);

	if (health_check_writable(m, host, err) != 0)
		return -1;
	if (f == NULL)
		return 0;
	return err_set(err, ERR_FAILED,
	    "the disk %.60s of %s is full, beyond its reserve; free some space "
	    "there",
	    f->key, model_host(m, host)->name);
}
