/* A change of settings is a step of a job, so it is previewed, confirmed and in
 * the history like any other. This process does it, because it takes no time.
 */
#include "tui/session/settings.h"

#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/config/confwrite.h"
#include "backends/os/memfile.h"
#include "core/actions/nicfilter.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/weburl.h"
#include "core/commands/task.h"
#include "core/config/conf_print.h"
#include "core/config/confmanual.h"
#include "core/config/confrenew.h"
#include "core/config/confstore.h"
#include "core/ha/fencing.h"
#include "core/hosts/hastack.h"
#include "core/hosts/leaving.h"
#include "core/model/backupstate.h"
#include "core/network/netchange.h"
#include "core/pools/drbdlink.h"
#include "core/validate/conf_fence.h"
#include "tui/session/harevision.h"
#include "tui/session/passphrase.h"
#include "tui/session/settings_files.h"
#include "tui/session/settings_rules.h"
#include "tui/session/settings_stores.h"

enum { FOLLOW_MS = 1000 };

char *
settings_file(const struct conf *conf)
{
	char real[PATH_MAX];

	return x_strdup(conf->file != NULL &&
		    realpath(conf->file, real) != NULL ?
		real :
		"");
}

/* --- Planning --- */

uint32_t
settings_any_host(const struct conf *conf)
{
	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (!conf->clusters[conf->hosts[i].cluster].read_only)
			return i;
	return 0;
}

static void
add_step(struct plan *p, const char *changes, uint32_t host,
    const struct conf *conf)
{
	struct request r;
	uint32_t step;

	request_init(&r, REQ_CONFIGURE);
	r.host = host != MODEL_NONE ? host : settings_any_host(conf);
	r.cluster = conf->hosts[r.host].cluster;
	r.arg = settings_file(conf);
	r.arg2 = x_strdup(conf->stamp);
	r.body = x_strdup(changes);
	step = plan_add(p, &r, NULL);
	for (uint32_t i = 0; i < step; i++) {
		unsigned flags = p->steps[i].req.flags;

		/* Recovery runs only after a failure. */
		if ((flags & REQUEST_RECOVERY) == 0)
			plan_after(p, step, i);
		else
			plan_behind(p, step, i);
	}
}

/* As many whole lines as fit. */
static void
append_lines(char *out, size_t size, const char *lines)
{
	static const char more[] = "... and more lines";
	size_t at = strlen(out), n = strlen(lines);

	while (n > 0 && (at + n + sizeof more >= size || lines[n - 1] != '\n'))
		n--;
	snprintf(out + at, size - at, "%s%.*s%s", at > 0 ? "\n" : "",
	    (int)n - (lines[n] == '\0'), lines, lines[n] != '\0' ? more : "");
}

static void
refuse(struct verb_result *out, const struct err *why, const char *lines)
{
	snprintf(out->warning, sizeof out->warning,
	    "Cannot save the settings: %s. Make these changes yourself%s:",
	    why->msg,
	    out->plan.password != NULL ?
		", and put the password into its file" :
		"");
	append_lines(out->warning, sizeof out->warning, lines);
	out->preview[0] = '\0';
	out->incomplete = true;
}

static int
check_cluster(const struct conf_cluster *was, const struct conf_cluster *is,
    struct err *err)
{
	if (strcmp(was->name, is->name) != 0)
		return err_set(err, ERR_REFUSED,
		    "the backups and the journal know the cluster as %s, so it "
		    "keeps that name",
		    was->name);
	if ((was->ha == HA_ON_HOSTS) != (is->ha == HA_ON_HOSTS))
		return err_set(err, ERR_REFUSED,
		    "use xendeck ha enable or xendeck ha disable for that");
	if (was->read_only && !is->read_only)
		return err_set(err, ERR_REFUSED,
		    "%s is read-only; only an editor can change that",
		    was->name);
	return 0;
}

static int
check_hosts_kept(const struct conf *after, const struct model *m,
    struct err *err)
{
	int rc = 0;

	for (uint32_t i = 0; rc == 0 && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);
		uint32_t kept = conf_find_host(after, h->name);

		if (kept == CONF_NO_HOST)
			rc = leaving_check(h, m, err);
		else
			rc = check_cluster(&model_conf(m)->clusters[h->cluster],
			    &after->clusters[after->hosts[kept].cluster], err);
	}
	return rc;
}

/* A change of these settings needs a confirmation. */
static void
warn_of_risks(struct verb_result *out, const char *changes)
{
	static const struct {
		const char *settings, *risk; /* a pattern */
	} risks[] = {
		{ "keep_*",
		    "Pruning deletes the backups that are no longer kept.\n" },
		{ "match",
		    "The VMs that it no longer matches lose this rule.\n" },
		{ "backup_store",
		    "Any existing backups stay in the old store.\n" },
		{ "stores",
		    "The backups in a store that is no longer named stay "
		    "there.\n" },
		{ "exclude",
		    "The data of an excluded disk is in no new backup.\n" },
		{ "*passphrase*",
		    "Encrypted backups open only with the passphrase that they "
		    "were made with.\n" },
		{ "read_only",
		    "Guard does not act where read_only is set, and only an "
		    "editor can remove it.\n" },
		{ "production", "That decides what must be confirmed.\n" },
		{ "journal",
		    "A new journal has no history, holds or maintenance "
		    "marks.\n" },
	};

	for (size_t i = 0; i < sizeof risks / sizeof *risks; i++)
		if (confedit_touches(changes, risks[i].settings)) {
			append_lines(out->warning, sizeof out->warning,
			    risks[i].risk);
			out->harmless = false;
		}
}

static void
warn_of_manual(struct verb_result *out, const struct conf *was,
    const struct conf *is)
{
	for (uint32_t i = 0; i < is->nhosts; i++) {
		uint32_t old = conf_find_host(was, is->hosts[i].name);
		char *line;

		if (!confmanual_host(is, i) || old == CONF_NO_HOST ||
		    was->hosts[old].nfences == 0)
			continue;
		line = x_asprintf(
		    "%s loses its last fence device. If it fails, its VMs stay "
		    "down and mirrored VMs stall until you confirm.\n",
		    is->hosts[i].name);
		append_lines(out->warning, sizeof out->warning, line);
		x_free(line);
	}
}

/* A host's store is known by that host's address in its location. */
static void
warn_of_left_stores(struct verb_result *out, const struct conf *was,
    const struct conf *is)
{
	const struct confstore_list all = confstore_all(was);

	for (size_t i = 0; i < all.n; i++) {
		const char *store = all.v[i];
		uint32_t host = confstore_host(was, store);
		char location[CONFSTORE_LOCATION], *line;

		if (host != CONF_NO_HOST)
			host = conf_find_host(is, was->hosts[host].name);
		if (host == CONF_NO_HOST || confstore_host(is, store) == host ||
		    !str_same(confstore_location(was, store),
			confstore_location(is, store)))
			continue;
		line = x_asprintf(
		    "The store %s keeps the old address of %s. Afterwards, "
		    "run: xendeck store set %s --location %s\n",
		    store, is->hosts[host].name, store,
		    confstore_host_location(location, is, host));
		append_lines(out->warning, sizeof out->warning, line);
		x_free(line);
	}
}

static void
warn_of_ignored(struct verb_result *out, const char *changes,
    const struct conf *after)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	settings_stores_put_ignored(&lines, changes, after);
	if (lines.len > 0)
		append_lines(out->warning, sizeof out->warning, lines.p);
	buf_free(&lines);
}

static void
tell_private_files(struct verb_result *out, const struct confdoc *d)
{
	for (size_t i = 0; i < d->nfiles; i++) {
		const struct confdoc_file *f = &d->files[i];
		struct stat st;
		char *line;

		if (!confwrite_has_secret(f) || stat(f->path, &st) != 0 ||
		    (st.st_mode & S_IROTH) == 0)
			continue;
		line = x_asprintf(
		    "The URL is a password, so only the owner and the group of "
		    "%s will be able to read that file.\n",
		    f->path);
		append_lines(out->warning, sizeof out->warning, line);
		x_free(line);
	}
}

static void
preview_lines(struct verb_result *out, const char *lines)
{
	char *masked = weburl_mask(lines);

	out->diff_from = strlen(out->preview);
	append_lines(out->preview, sizeof out->preview, masked);
	out->diff_to = strlen(out->preview);
	x_free(masked);
}

/* As confwrite_draft. What the other hosts need may add changes. */
static int
draft_with_files(struct confdraft *d, struct verb_result *out,
    struct buf *changes, const struct conf *conf, struct err *err)
{
	size_t typed = changes->len;

	if (confwrite_draft(d, conf, conf->stamp, changes->p, err) != 0)
		return -1;
	if (settings_files_adopt(out, changes, conf, &d->conf, err) != 0)
		return -1;
	passphrase_complete(out, changes, conf, &d->conf);
	if (changes->len == typed)
		return 0;
	confwrite_free(d);
	return confwrite_draft(d, conf, conf->stamp, changes->p, err);
}

/* Only hosts that run guard can verify each other's fence devices. */
static bool
cuts_unverified(const struct conf_cluster *c)
{
	return c->ha == HA_BY_XENDECK && c->on_host_down == ON_AUTO &&
	    !c->fence_verified_only;
}

static void
declare_unverified(struct plan *p, const struct conf *was,
    const struct conf *is)
{
	for (size_t i = 0; i < is->nclusters; i++) {
		const uint32_t old =
		    conf_find_cluster(was, is->clusters[i].name);

		if (cuts_unverified(&is->clusters[i]) &&
		    (old == CONF_NO_CLUSTER ||
			!cuts_unverified(&was->clusters[old])))
			risks_add(&p->risks, RISK_UNVERIFIED,
			    "only ha enable verifies fence devices, so guard "
			    "could cut the power of the wrong host in %s",
			    is->clusters[i].name);
	}
}

/* Pacemaker would go on cutting the power, and nothing would restart. */
static int
check_failover_kept(const struct conf *was, const struct conf *is,
    struct err *err)
{
	const uint32_t before = conf_ha_cluster(was),
		       after = conf_ha_cluster(is);

	if (before == CONF_NO_CLUSTER || after == CONF_NO_CLUSTER ||
	    was->clusters[before].on_host_down != ON_AUTO ||
	    is->clusters[after].on_host_down == ON_AUTO)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "Pacemaker would still power a lost host off, and its VMs would "
	    "stay down. To pause failover, run xendeck ha hold; to end it, "
	    "xendeck ha disable");
}

static int
plan_changes(struct verb_result *out, const char *typed, uint32_t host,
    bool keeps_nodes, const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	struct confdraft d;
	struct buf lines = BUF_INIT(BUF_UNLIMITED),
		   all = BUF_INIT(BUF_UNLIMITED);
	const char *changes;
	int rc;

	buf_puts(&all, typed != NULL ? typed : "");
	rc = draft_with_files(&d, out, &all, conf, err);
	changes = all.p;
	if (rc == 0)
		rc = confstore_check_new(conf, &d.conf, err);
	if (rc == 0)
		rc = passphrase_review(out, conf, &d.conf, err);
	if (rc == 0)
		rc = harevision_check(conf, changes, err);
	if (rc == 0)
		rc = check_failover_kept(conf, &d.conf, err);
	if (rc == 0)
		rc = netchange_check(&d.conf, m, err);
	if (rc == 0)
		rc = drbdlink_check_addresses(&d.conf, m, err);
	if (rc == 0)
		rc = settings_rules_review(out, changes, &d.conf, m, err);
	if (rc == 0)
		warn_of_ignored(out, typed != NULL ? typed : "", &d.conf);
	if (rc == 0 && keeps_nodes)
		rc = hastack_check_nodes(conf, &d.conf, err);
	if (rc == 0 && (rc = check_hosts_kept(&d.conf, m, err)) == 0)
		confedit_put_difference(&lines, &d.doc);
	out->explains = true;
	if (lines.len > 0 && d.obstacle.kind != ERR_NONE) {
		refuse(out, &d.obstacle, lines.p);
	} else if (lines.len > 0 &&
	    (rc = fencing_plan_tests(&out->plan, &d.conf, m, err)) == 0) {
		preview_lines(out, lines.p);
		tell_private_files(out, &d.doc);
		if (out->harmless)
			warn_of_risks(out, typed != NULL ? typed : "");
		declare_unverified(&out->plan, conf, &d.conf);
		warn_of_manual(out, conf, &d.conf);
		warn_of_left_stores(out, conf, &d.conf);
		nicfilter_follow(&out->plan, &d.conf, m);
		add_step(&out->plan, changes, host, conf);
	}
	buf_free(&lines);
	buf_free(&all);
	confwrite_free(&d);
	return rc;
}

int
settings_plan(struct verb_result *out, const char *changes, uint32_t host,
    const struct model *m, struct err *err)
{
	return plan_changes(out, changes, host, true, m, err);
}

int
settings_plan_nodes(struct verb_result *out, const char *changes, uint32_t host,
    const struct model *m, struct err *err)
{
	return plan_changes(out, changes, host, false, m, err);
}

char *
settings_password_file(const struct conf *conf, const char *purpose,
    uint64_t seed)
{
	char *file = settings_file(conf);
	char *path = x_asprintf("%s/%s-%08" PRIx32 ".password",
	    file[0] != '\0' ? dirname(file) : XENDECK_SYSCONFDIR "/xendeck",
	    purpose, (uint32_t)seed);

	x_free(file);
	return path;
}

const char *
settings_plan_password(struct plan *p, const char *purpose,
    const char *password, const struct conf *conf)
{
	p->password = x_strdup(password);
	p->password_file = settings_password_file(conf, purpose, p->seed);
	return p->password_file;
}

int
settings_draft(struct conf *out, const struct conf *saved, const char *changes,
    struct err *err)
{
	struct confdraft d;
	int rc = confwrite_draft(&d, saved, saved->stamp, changes, err);

	if (rc == 0) {
		struct conf drafted = d.conf;

		x_replace(&drafted.file, saved->file);
		memcpy(drafted.stamp, saved->stamp, sizeof drafted.stamp);
		drafted.read_only |= saved->read_only;
		d.conf = *out;
		*out = drafted;
	}
	confwrite_free(&d);
	return rc;
}

/* --- Saving --- */

int
settings_begin(const struct plan *p, const struct conf *conf, struct err *err)
{
	if (p->password == NULL || conf->simulated)
		return 0;
	return confwrite_secret(p->password_file, p->password, err);
}

/* Of a plug's option mac, and of the tls_key that may follow it. */
static int
pins_length(const char *pins)
{
	const char *end = pins + strcspn(pins, " \n");

	if (str_begins(end, " tls_key="))
		end += 1 + strcspn(end + 1, " \n");
	return (int)(end - pins);
}

/* The job's changes; to be freed. If it has tested one new plug, that gets the
 * MAC address and key which the test has printed. An unpinned plug fences
 * nothing. */
static char *
pin_plug(const struct job *job, const char *changes)
{
	const char *gap = strstr(changes, CONF_FENCE_UNPINNED), *rest;

	if (gap == NULL)
		return x_strdup(changes);
	rest = gap + strlen(CONF_FENCE_UNPINNED);
	for (size_t i = 0;
	     i < job->nsteps && strstr(rest, CONF_FENCE_UNPINNED) == NULL;
	     i++) {
		const struct job_step *s = &job->steps[i];
		const char *pin =
		    s->words != NULL ? strstr(s->words, "mac=") : NULL;

		if (s->plan.req.op == REQ_FENCE && pin != NULL)
			return x_asprintf("%.*s%.*s%s", (int)(gap - changes),
			    changes, pins_length(pin), pin, rest);
	}
	return x_strdup(changes);
}

static int
save(struct buf *lines, const struct job_effect *e, struct jobs *jobs,
    struct session *s, const struct notice_sink *to, struct err *err)
{
	const struct request *r = &e->job->steps[e->step].plan.req;
	struct confdraft d;
	char *changes = pin_plug(e->job, r->body);
	int rc = confwrite_draft(&d, &s->conf, r->arg2, changes, err);

	/* A VM may have started on a leaving host since the plan was made. */
	if (rc == 0 && d.obstacle.kind == ERR_NONE)
		rc = check_hosts_kept(&d.conf, s->model, err);
	if (rc == 0)
		rc = confwrite_save(&s->conf, r->arg2, changes, lines, err);
	if (rc == 0)
		backupstate_review_rules(s->model, &d.conf, to);
	/* The last steps of host remove must still reach that host. */
	if (rc == 0 && d.conf.nhosts >= s->conf.nhosts)
		jobs_keep_settings(jobs, e->job->id, &d.conf);
	confwrite_free(&d);
	x_free(changes);
	return rc;
}

/* A xendeck that takes the job over may have another configuration. */
int
settings_save(struct buf *words, const struct job_effect *e, struct jobs *jobs,
    struct session *s, const struct notice_sink *to)
{
	const struct request *r = &e->job->steps[e->step].plan.req;
	char *file = settings_file(&s->conf), *masked;
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	struct err err;
	int rc;

	if (r->arg2 == NULL)
		rc = err_set(&err, ERR_REFUSED,
		    "the command was interrupted, and the journal keeps no "
		    "secret URL; run the command again");
	else if (r->body == NULL ||
	    strcmp(file, r->arg != NULL ? r->arg : "") != 0)
		rc = err_set(&err, ERR_REFUSED,
		    "they were meant for another file");
	else
		rc = save(&lines, e, jobs, s, to, &err);
	masked = weburl_mask(lines.len > 0 ? lines.p : "");
	if (rc != 0)
		buf_printf(words, "%s%s\n", masked, err.msg);
	s->conf_due = loop_now();
	confread_stamp(s->conf_polled, &s->conf);
	buf_free(&lines);
	x_free(masked);
	x_free(file);
	return rc;
}

/* The password of a login that was certainly not saved is of no use. */
void
settings_end(const struct job *job, const struct conf *conf)
{
	const struct job_step *last =
	    job->nsteps > 0 ? &job->steps[job->nsteps - 1] : NULL;
	char path[TASK_VALUE];

	if (last == NULL || last->plan.req.op != REQ_CONFIGURE ||
	    conf->simulated || job->adopted || last->state == STEP_DONE ||
	    last->state == STEP_UNKNOWN)
		return;
	if ((job->steps->plan.req.op == REQ_FENCE ||
		job->steps->plan.req.op == REQ_TASK) &&
	    STEP_NAME(path, job->steps->plan.req.body, new_file)[0] != '\0')
		unlink(path);
}

/* --- Taking over --- */

static enum settings_news
take_over(struct session *s, bool with_fences, struct err *why)
{
	struct conf_errors errs;
	struct conf fresh;
	bool whole;

	conf_init(&fresh);
	conf_errors_init(&errs);
	errs.check = s->conf.check;
	if (confread_again(&s->conf, &fresh, &errs) != 0) {
		err_set(why, ERR_CONF, "%s:%d: %s",
		    errs.v->file != NULL ? errs.v->file : "", errs.v->line,
		    errs.v->text);
		conf_errors_free(&errs);
		return SETTINGS_INVALID;
	}
	fresh.read_only |= s->conf.kept_read_only;
	whole = confrenew(&s->conf, &fresh, with_fences);
	s->retired =
	    x_reallocarray(s->retired, s->nretired + 1, sizeof *s->retired);
	s->retired[s->nretired++] = fresh;
	model_reconfigure(s->model);
	return whole ? SETTINGS_TAKEN : SETTINGS_RESTART;
}

enum settings_news
settings_follow(struct session *s, bool with_fences, struct err *why)
{
	char stamp[CKSUM_TEXT];

	if (s->conf.fixed != NULL || !mono_reached(s->conf_due, loop_now()))
		return SETTINGS_SAME;
	s->conf_due = mono_add_ms(loop_now(), FOLLOW_MS);
	confread_stamp(stamp, &s->conf);
	if (strcmp(stamp, s->conf_seen) == 0)
		return SETTINGS_SAME;
	/* An editor may be writing still. */
	if (strcmp(stamp, s->conf_polled) != 0) {
		memcpy(s->conf_polled, stamp, sizeof stamp);
		return SETTINGS_SAME;
	}
	memcpy(s->conf_seen, stamp, sizeof stamp);
	return take_over(s, with_fences, why);
}

bool
settings_have_other_hosts(const struct session *s)
{
	return !hastack_has_same_nodes(&s->conf, &s->retired[s->nretired - 1]);
}

/* --- For another process --- */

int
settings_hand_over(const struct conf *conf)
{
	char *settings = conf_print_text(conf);
	int fd = memfile_new((const char *[]){ settings, NULL });

	x_free(settings);
	return fd;
}

int
settings_receive(struct buf *input)
{
	return memfile_take(input);
}
