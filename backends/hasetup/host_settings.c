/* The steps that give the hosts their configuration, which is written from this
 * machine's once. It differs in how hosts are reached, and has its secrets
 * beside it. */
#include "backends/hasetup/host_settings.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "backends/config/confwrite.h"
#include "backends/hasync/peer_link.h"
#include "backends/repository/passfile.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/config/conf_print.h"
#include "core/config/conffiles.h"

/* --- From this machine --- */

/* The setting then names the copy. */
static int
move_secret(struct config_files *f, char **setting, const char *name,
    struct err *err)
{
	struct buf text = BUF_INIT(CONFIG_FILES_BYTES);
	int rc;

	if (*setting == NULL)
		return 0;
	buf_puts(&text, "");
	rc = files_read(&text, *setting, err);
	config_files_drop(f, name); /* of an earlier host by that name */
	if (rc == 0)
		rc = config_files_add(f,
		    (struct config_file){ name, text.p, false }, err);
	x_replace(setting, name);
	buf_free(&text);
	return rc;
}

/* Those of an agent that runs on a peer are there already. */
static int
move_passwords(struct config_files *f, struct conf_host *h, struct taskrun *t,
    struct err *err)
{
	for (size_t i = 0; i < h->nfences && h->fences[i].run_on != RUN_ON_PEER;
	     i++) {
		const char *name =
		    taskrun_text(t, "fence-%s-%zu", h->name, i + 1);

		if (move_secret(f, &h->fences[i].password_file,
			taskrun_text(t, "%s.password", name), err) != 0 ||
		    move_secret(f, &h->fences[i].secrets_file,
			taskrun_text(t, "%s.secrets", name), err) != 0)
			return -1;
	}
	return 0;
}

/* The hosts log in to each other as xl migrate does. */
static void
route_between_hosts(struct conf_host *h, const struct conf_cluster *cluster)
{
	x_replace(&h->key, NULL);
	x_replace(&h->known_hosts, NULL);
	x_replace(&h->ssh_config, NULL);
	x_replace(&h->jump, NULL);
	if (h->transport == TRANSPORT_LOCAL)
		h->transport = TRANSPORT_AUTO;
	if (cluster->role == ROLE_STORAGE)
		return;
	x_replace(&h->user, "root");
	h->sudo = TRI_AUTO;
	if (h->migration_address != NULL)
		x_replace(&h->address, h->migration_address);
	if (cluster->migration_ssh == NULL)
		h->port = 0;
}

int
host_settings_translate_host(struct config_files *f, struct conf_host *h,
    const struct conf_cluster *cluster, struct taskrun *t, struct err *err)
{
	route_between_hosts(h, cluster);
	return move_passwords(f, h, t, err);
}

struct move {
	struct config_files *to;
	struct taskrun *t;
	struct err *err;
	size_t n;
};

/* A file that has moved has a relative name, and so does not come here. */
static int
move_other(void *arg, const struct conffile *f)
{
	struct move *m = arg;
	/* The configuration is this step's own draft. */
	union {
		const void *found;
		void *own;
	} entry = { f->entry };
	char **path;

	if (!f->is_whole || f->on_peers)
		return 0;
	/* It may be on the hosts only. Each of them warns if it is not. */
	path = conf_text(f->key.setting, entry.own);
	if (access(*path, F_OK) != 0 && errno == ENOENT)
		return 0;
	return move_secret(m->to, path,
	    taskrun_text(m->t, "%s-%zu.%s", f->key.kind->word, ++m->n,
		f->key.setting->name),
	    m->err);
}

static int
translate(struct config_files *f, struct conf *conf, struct taskrun *t,
    struct err *err)
{
	struct buf text = BUF_INIT(CONFIG_FILES_BYTES);
	int rc;

	if (conf->backup_passphrase_file == NULL)
		x_replace(&conf->backup_passphrase_file,
		    passfile_path(&t->mem, t->conf));
	rc = move_secret(f, &conf->backup_passphrase_file, "backup.passphrase",
	    err);
	for (struct conf_host *h = conf->hosts;
	     rc == 0 && h < conf->hosts + conf->nhosts; h++)
		rc = host_settings_translate_host(f, h,
		    &conf->clusters[h->cluster], t, err);
	for (size_t i = 0; rc == 0 && i < conf->nreactions; i++)
		rc = move_secret(f, &conf->reactions[i].password_file,
		    taskrun_text(t, "mail-%zu.password", i + 1), err);
	if (rc == 0)
		rc = conffiles_each(conf, move_other,
		    &(struct move){ f, t, err, 0 });
	x_replace(&conf->journal, NULL);
	buf_puts(&text,
	    "# Guard copies each change in this folder to the other hosts.\n");
	if (rc == 0 && conf_print(conf, &text) != 0)
		rc = err_set(err, ERR_FAILED, "the configuration is too large");
	if (rc == 0)
		rc = config_files_add(f,
		    (struct config_file){ CONF_HA_FILE, text.p, false }, err);
	buf_free(&text);
	return rc;
}

void
host_settings_take_edits(struct config_files *f, const struct confdoc *doc)
{
	for (size_t i = 0; i < doc->nfiles; i++)
		for (struct config_file *x = f->v; x < f->v + f->n; x++) {
			const char *slash = strrchr(doc->files[i].path, '/');

			if (strcmp(slash != NULL ? slash + 1 :
						   doc->files[i].path,
				x->name) == 0)
				x->text =
				    arena_strdup(&f->mem, doc->files[i].text);
		}
}

/* With the token in it, no history on the hosts can continue theirs. */
static int
gather(struct config_files *f, const struct local_state *s, struct taskrun *t,
    struct err *err)
{
	struct confdraft d;
	int rc = confwrite_draft(&d, t->conf, t->conf->stamp, t->args.new_hosts,
	    err);

	if (rc == 0 && conf_self(t->conf) != CONF_NO_HOST) {
		/* On a host, they need only the changes. */
		rc = config_files_load(f, &s->folder, err);
		host_settings_take_edits(f, &d.doc);
		f->history = taskrun_text(t, "%s%s\n",
		    rc == 0 ? f->history : "", t->args.token);
	} else if (rc == 0) {
		rc = translate(f, &d.conf, t, err);
		f->history = taskrun_text(t, "%s\n", t->args.token);
	}
	confwrite_free(&d);
	return rc;
}

/* --- To the hosts --- */

struct peers {
	struct peer_link *v;
	size_t n;
	struct config_files files;
};

static int
with_peers(struct taskrun *t,
    int (*body)(struct peers *p, struct taskrun *t, struct err *err),
    struct err *err)
{
	struct peers p = { .v = x_calloc(t->conf->nhosts, sizeof *p.v) };
	int rc = 0;

	for (uint32_t i = 0; rc == 0 && i < t->conf->nhosts; i++)
		if (!conf_is_server(t->conf, i))
			rc = peer_link_open(&p.v[p.n++],
			    HOSTEXEC_OF(t, t->conf->hosts[i].name), err);
	if (rc == 0)
		rc = body(&p, t, err);
	for (size_t i = 0; i < p.n; i++)
		peer_link_close(&p.v[i]);
	config_files_free(&p.files);
	x_free(p.v);
	return rc;
}

static int
put_everywhere(struct peers *p, struct err *err)
{
	for (size_t i = 0; i < p->n; i++)
		if (peer_link_put_files(&p->v[i], &p->files, NULL, err) != 0)
			return -1;
	return 0;
}

/* A guard that runs already has newer decisions. */
static int
send_decisions(struct peers *p, const char *path, struct err *err)
{
	int64_t highest = 0, rank;
	int rc = 0;

	for (size_t i = 0; i < p->n; i++) {
		if (peer_link_rank(&p->v[i], &rank, err) != 0)
			return -1;
		highest = rank > highest ? rank : highest;
	}
	for (size_t i = 0;
	     rc == 0 && highest < LOCAL_STATE_GUARD / 2 && i < p->n; i++) {
		struct journal_copy *journal = journal_copy_open(path, err);

		if (journal == NULL)
			return -1;
		journal_copy_omit_jobs(journal);
		rc = peer_link_put_journal(&p->v[i], journal,
		    highest / LOCAL_STATE_TERM + 1, err);
		journal_copy_close(journal);
	}
	return rc;
}

static int
send_all(struct peers *p, struct taskrun *t, struct err *err)
{
	struct local_state s;

	if (local_state_init(&s, err) != 0 ||
	    gather(&p->files, &s, t, err) != 0 || put_everywhere(p, err) != 0)
		return -1;
	/* Among the hosts' own journals, guard finds the newest. */
	if (conf_self(t->conf) != CONF_NO_HOST)
		return 0;
	return send_decisions(p,
	    t->conf->journal != NULL ? t->conf->journal : s.journal, err);
}

static int
complete(struct peers *p, struct taskrun *t, struct err *err)
{
	bool *lacks = arena_array(&t->mem, p->n, sizeof *lacks);

	for (size_t i = 0; i < p->n; i++) {
		char *history = peer_link_history(&p->v[i], err);

		if (history == NULL)
			return -1;
		lacks[i] = history[0] == '\0';
		x_free(history);
		if (!lacks[i] && p->files.n == 0 &&
		    peer_link_get_files(&p->v[i], &p->files, err) != 0)
			return -1;
	}
	for (size_t i = 0; i < p->n; i++)
		if (lacks[i] &&
		    peer_link_put_files(&p->v[i], &p->files, NULL, err) != 0)
			return -1;
	return 0;
}

static int
choose(struct peers *p, struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < p->n; i++)
		if (strcmp(p->v[i].tool.name, t->args.host) == 0 &&
		    peer_link_get_files(&p->v[i], &p->files, err) != 0)
			return -1;
	return put_everywhere(p, err);
}

int
host_settings_step_send(struct taskrun *t, struct err *err)
{
	return with_peers(t, send_all, err);
}

int
host_settings_step_complete(struct taskrun *t, struct err *err)
{
	return with_peers(t, complete, err);
}

int
host_settings_step_choose(struct taskrun *t, struct err *err)
{
	return with_peers(t, choose, err);
}
