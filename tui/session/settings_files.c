/* Brings a file that a changed setting names into the cluster's folder, from
 * where guard copies it to all hosts. It travels as the plan's password, so it
 * is written only when the plan begins, and never enters the journal. */
#include "tui/session/settings_files.h"

#include <stdio.h>
#include <string.h>

#include "backends/hasync/config_files.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/config/conffiles.h"
#include "tui/session/settings.h"

enum { FILE_MAX = 256 << 10 };

struct adoption {
	struct verb_result *out;
	struct buf *changes;
	const struct conf *before;
	const struct conffile *wanted;
	struct err *err;
};

/* The entry is not compared: its number changes when another is removed. */
static int
is_wanted(void *arg, const struct conffile *f)
{
	const struct adoption *a = arg;

	return f->key.setting == a->wanted->key.setting &&
	    strcmp(f->path, a->wanted->path) == 0;
}

static int
read_text(struct buf *text, const struct conffile *f, const struct conf *conf,
    struct err *err)
{
	const char *host = conf->hosts[conf_self(conf)].name;
	struct err why;

	buf_puts(text, "");
	if (files_read(text, f->path, &why) != 0)
		return err_set(err, ERR_REFUSED,
		    "on %s: %.300s. Create the file there first; xendeck "
		    "copies it "
		    "to the other hosts",
		    host, why.msg);
	if (strlen(text->p) != text->len)
		return err_set(err, ERR_REFUSED,
		    "%.300s is no text file, so it cannot be copied to the "
		    "hosts",
		    f->path);
	return 0;
}

static int
add_copy(struct adoption *a, const struct conffile *f, struct buf *text)
{
	struct plan *p = &a->out->plan;
	size_t at = strlen(a->out->preview);
	char key[CONFKEY_TEXT];

	if (p->password != NULL)
		return err_set(a->err, ERR_REFUSED,
		    "one command can copy only one file to the hosts. Put "
		    "%.300s into " CONF_HA_FOLDER ", and name it there",
		    f->path);
	if (text->len > 0 && text->p[text->len - 1] == '\n')
		text->p[text->len - 1] = '\0'; /* the copy gets one */
	confedit_add(a->changes, confkey_text(key, &f->key), NULL,
	    settings_plan_password(p, f->key.setting->name, text->p,
		a->before));
	snprintf(a->out->preview + at, sizeof a->out->preview - at,
	    "%sCopy %.300s to all hosts. The setting names the copy, so make "
	    "later "
	    "changes there.",
	    at > 0 ? "\n" : "", f->path);
	return 0;
}

static int
adopt(void *arg, const struct conffile *f)
{
	struct adoption *a = arg;
	bool is_shared = config_files_has_path(a->before, f->path);
	struct buf text = BUF_INIT(FILE_MAX);
	int rc;

	a->wanted = f;
	if (!f->is_whole || f->on_peers || f->may_differ ||
	    conffiles_each(a->before, is_wanted, a) != 0)
		return 0;
	/* The plan is yet to write a file of settings_password_file. */
	if (is_shared &&
	    globs_match("*-????????.password", str_base_name(f->path)))
		return 0;
	rc = read_text(&text, f, a->before, a->err);
	if (rc == 0 && !is_shared)
		rc = add_copy(a, f, &text);
	buf_free(&text);
	return rc;
}

int
settings_files_adopt(struct verb_result *out, struct buf *changes,
    const struct conf *before, const struct conf *after, struct err *err)
{
	struct adoption a = { out, changes, before, .err = err };

	if (conf_self(before) == CONF_NO_HOST ||
	    conf_ha_cluster(before) == CONF_NO_CLUSTER)
		return 0;
	return conffiles_each(after, adopt, &a);
}
