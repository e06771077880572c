/* The steps that add a host to the settings that the hosts keep, and test its
 * fence devices. The hosts' configuration is edited in memory, as an admin
 * machine has only an older one of its own. */
#include "backends/hasetup/host_list.h"

#include <stdio.h>
#include <string.h>

#include "backends/config/confread.h"
#include "backends/config/conftext.h"
#include "backends/config/confwrite.h"
#include "backends/hasetup/host_settings.h"
#include "backends/hasync/peer_link.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/hosts/hostentry.h"
#include "core/validate/conf_fence.h"

enum { FENCES_MS = 30 * 60 * 1000 };

/* --- The files as a configuration --- */

/* The main file, and those that it includes. */
static void
open_doc(struct confdoc *doc, const struct config_files *f,
    struct conf_errors *errs)
{
	struct confdoc all = { .nfiles = 0 };
	struct conftext text;

	for (size_t i = 0; i < f->n; i++) {
		char *path = x_asprintf(CONF_HA_FOLDER "/%s", f->v[i].name);

		confdoc_add_file(&all, path, f->v[i].text);
		x_free(path);
	}
	conftext_init(&text);
	text.drafts = &all;
	text.copies = doc;
	conftext_read(&text, CONF_HA_FOLDER "/" CONF_HA_FILE, errs);
	conftext_free(&text);
	confdoc_free(&all);
}

/* Applies the changes to the files. *conf is then what they say. */
static int
edit(struct conf *conf, struct config_files *f, const char *changes,
    struct err *err)
{
	struct confdoc doc = { .nfiles = 0 };
	struct conf_errors errs;
	int rc = -1;

	conf_free(conf);
	conf_init(conf);
	conf_errors_init(&errs);
	open_doc(&doc, f, &errs);
	if (errs.n == 0 && confedit_apply(&doc, changes, err) == 0)
		rc = confread_doc(&doc, conf, &errs);
	if (rc == 0)
		host_settings_take_edits(f, &doc);
	else if (errs.n > 0)
		err_set(err, ERR_CONF, "the hosts' settings: %s", errs.v->text);
	conf_errors_free(&errs);
	confdoc_free(&doc);
	return rc;
}

/* --- One host --- */

static int
get_files(struct config_files *f, int64_t *rank, struct hostexec from,
    struct err *err)
{
	struct peer_link p;
	int rc = peer_link_open(&p, from, err);

	config_files_free(f);
	if (rc == 0 && rank != NULL)
		rc = peer_link_rank(&p, rank, err);
	if (rc == 0)
		rc = peer_link_get_files(&p, f, err);
	peer_link_close(&p);
	return rc;
}

/* Appends the output of that ha-node command on the host. */
static int
ask_node(struct buf *out, struct taskrun *t, const char *host,
    const char *const *argv, struct err *err)
{
	struct tool tool;
	int rc =
	    hostexec_start(&tool, HOSTEXEC_OF(t, host), argv, SPAWN_PIPES, err);

	tool.stall_ms = FENCES_MS;
	buf_puts(out, "");
	if (rc == 0)
		rc = tool_finish(&tool, out, err);
	tool_free(&tool);
	return rc;
}

/* The names come first, as an address may have changed. The result is one line:
 * the first slow device, and whose the devices are. */
static int
check_peers(struct taskrun *t, const char *host, struct err *err)
{
	struct buf owners = BUF_INIT(TOOL_OUTPUT_MAX);
	struct buf test = BUF_INIT(TOOL_OUTPUT_MAX);
	const char *slow = NULL;
	int rc = ask_node(&owners, t, host, PEER_LINK_ARGV("prepare"), err);

	if (rc == 0)
		rc = ask_node(&test, t, host, PEER_LINK_ARGV("check", "timed"),
		    err);
	if (rc == 0 && (slow = str_after(test.p, "works\n")) == NULL)
		rc = err_set(err, ERR_FAILED, "the test gave no result");
	if (slow != NULL && slow[0] != '\0')
		printf("%.*s. Also, ", (int)strcspn(slow, "\n"), slow);
	if (rc == 0)
		fputs(owners.p, stdout);
	buf_free(&test);
	buf_free(&owners);
	return rc;
}

int
host_list_step_check(struct taskrun *t, struct err *err)
{
	return check_peers(t, t->args.host, err);
}

int
host_list_fetch(struct conf *theirs, const struct conf *conf, struct err *err)
{
	struct config_files f = { .n = 0 };
	int64_t highest = -1, rank = 0;
	int rc = -1;

	for (uint32_t i = 0; i < conf->nhosts && highest != LOCAL_STATE_GUARD;
	     i++) {
		if (conf_is_server(conf, i) ||
		    get_files(&f, &rank, HOSTEXEC_AT(conf, i), err) != 0 ||
		    rank <= highest)
			continue;
		highest = rank;
		rc = edit(theirs, &f, "", err);
	}
	config_files_free(&f);
	return rc;
}

/* --- Admitting --- */

struct admission {
	struct taskrun *t;
	struct err *err;
	struct config_files files;
	struct conf conf; /* that they hold */
	struct buf undo;  /* changes */
};

enum group { OLD_HOSTS, NEW_HOSTS };

static enum group
group_of(struct taskrun *t, const char *host)
{
	return stepcodec_lists(t->args.peers, host) ? NEW_HOSTS : OLD_HOSTS;
}

static int
for_each(struct admission *a, enum group group,
    int (*run)(struct admission *a, const char *host))
{
	const struct conf *conf = a->t->conf;

	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (!conf_is_server(conf, i) &&
		    group_of(a->t, conf->hosts[i].name) == group &&
		    run(a, conf->hosts[i].name) != 0)
			return -1;
	return 0;
}

static int
check_no_edits(struct admission *a, const char *host)
{
	struct config_files theirs = { .n = 0 };
	int rc = get_files(&theirs, NULL, HOSTEXEC_OF(a->t, host), a->err);
	enum config_files_order order = rc == 0 ?
	    config_files_compare(a->files.history, theirs.history) :
	    CONFIG_FILES_SAME;

	config_files_free(&theirs);
	if (order == CONFIG_FILES_OLDER || order == CONFIG_FILES_FORKED)
		return err_set(a->err, ERR_FAILED,
		    "the settings were changed on %s. If that persists, choose "
		    "with xendeck ha sync HOST",
		    host);
	return rc;
}

static int
put_files(struct admission *a, const char *host)
{
	struct peer_link p;
	int rc = peer_link_open(&p, HOSTEXEC_OF(a->t, host), a->err);

	if (rc == 0)
		rc = peer_link_put_files(&p, &a->files, NULL, a->err);
	peer_link_close(&p);
	return rc;
}

static int
test(struct admission *a, const char *host)
{
	return check_peers(a->t, host, a->err);
}

static int
check_own_device(struct admission *a, const char *host)
{
	const struct conf_host *twin = conf_fence_twin(&a->conf,
	    &a->conf.hosts[conf_find_host(&a->conf, host)]);

	if (twin == NULL)
		return 0;
	return err_set(a->err, ERR_REFUSED,
	    "%s and %s have the same fence device", host, twin->name);
}

/* An entry that the hosts have already stays as it is. */
static int
add_entry(struct admission *a, const char *host)
{
	const struct conf_cluster *cluster =
	    &a->conf.clusters[conf_ha_cluster(&a->conf)];
	struct confdraft d;
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	uint32_t i;
	int rc;

	if (conf_find_host(&a->conf, host) != CONF_NO_HOST)
		return 0;
	rc = confwrite_draft(&d, a->t->conf, a->t->conf->stamp,
	    a->t->args.new_hosts, a->err);
	i = conf_find_host(&d.conf, host);
	if (rc == 0 && i == CONF_NO_HOST)
		rc = err_set(a->err, ERR_FAILED, "there is no host %s", host);
	if (rc == 0)
		rc = host_settings_translate_host(&a->files, &d.conf.hosts[i],
		    cluster, a->t, a->err);
	if (rc == 0) {
		hostentry_add(&changes, cluster->name, &d.conf.hosts[i]);
		hostentry_remove(&a->undo, host);
		rc = edit(&a->conf, &a->files, changes.p, a->err);
	}
	confwrite_free(&d);
	buf_free(&changes);
	return rc;
}

static int
load(struct admission *a, const char *changes)
{
	if (get_files(&a->files, NULL, HOSTEXEC_OF(a->t, a->t->args.host),
		a->err) != 0 ||
	    edit(&a->conf, &a->files, changes, a->err) != 0)
		return -1;
	if (conf_ha_cluster(&a->conf) == CONF_NO_CLUSTER)
		return err_set(a->err, ERR_REFUSED,
		    "HA is switched off on the hosts; run xendeck ha enable "
		    "there");
	return 0;
}

static int
admit(struct admission *a)
{
	struct err why;

	if (load(a, "") != 0 || for_each(a, NEW_HOSTS, add_entry) != 0 ||
	    for_each(a, NEW_HOSTS, check_own_device) != 0 ||
	    for_each(a, NEW_HOSTS, put_files) != 0 ||
	    for_each(a, NEW_HOSTS, test) != 0 ||
	    for_each(a, OLD_HOSTS, check_no_edits) != 0)
		return -1;
	if (for_each(a, OLD_HOSTS, put_files) == 0 &&
	    for_each(a, OLD_HOSTS, test) == 0)
		return 0;
	why = *a->err;
	if (a->undo.len > 0 && load(a, a->undo.p) == 0)
		for_each(a, OLD_HOSTS, put_files);
	*a->err = why;
	return -1;
}

int
host_list_step_admit(struct taskrun *t, struct err *err)
{
	struct admission a = { t, .err = err };
	int rc;

	conf_init(&a.conf);
	buf_init(&a.undo, BUF_UNLIMITED);
	rc = admit(&a);
	buf_free(&a.undo);
	conf_free(&a.conf);
	config_files_free(&a.files);
	return rc;
}
