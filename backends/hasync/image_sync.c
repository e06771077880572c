/* Keeps the templates and ISOs of all hosts the same. It compares this
 * machine's image folders with a host's, and copies what either lacks. A job
 * does so at once, and guard later for a host that was down or is new. Only a
 * tombstone removes an image; of two with one name, both stay. */
#include "backends/hasync/image_sync.h"

#include <libgen.h>
#include <signal.h>
#include <unistd.h>

#include "backends/hasync/image_link.h"
#include "backends/hasync/peer_link.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/storage/iso.h"

/* A copy that broke half way may have moved gigabytes. */
enum { ROUND_MS = 15000, BROKEN_MS = 5 * 60 * 1000, LINGER_MS = 1000 };

struct peer {
	struct hostexec to;
	struct tool tool;
	struct file_stream stream; /* its tool is NULL while it is closed */
	struct err trouble;        /* the last one of this round */
	bool broke;                /* in the middle of a copy */
	int64_t retry_ms;
};

struct comparison {
	struct peer *peer;
	struct image_folder own, remote;
	struct image_folder_list ours, theirs;
};

static const char *const nouns[IMAGE_FOLDER_KINDS] = {
	[IMAGE_FOLDER_TEMPLATES] = "template",
	[IMAGE_FOLDER_ISOS] = "ISO",
};

static void
disconnect(struct peer *p)
{
	if (p->stream.tool != NULL)
		tool_free(&p->tool);
	p->stream.tool = NULL;
}

/* --- One shelf and one host --- */

/* The same tombstone, or an image of that name. */
static const struct image_folder_item *
counterpart(const struct image_folder_list *in,
    const struct image_folder_item *x)
{
	for (size_t i = 0; i < in->n; i++) {
		const struct image_folder_item *y = &in->v[i];

		if (y->deleted == x->deleted && str_same(y->name, x->name) &&
		    (!x->deleted || (y->id == x->id && y->time_s == x->time_s)))
			return y;
	}
	return NULL;
}

static bool
is_buried(const struct comparison *c, const struct image_folder_list *in,
    const struct image_folder_item *image)
{
	for (size_t i = 0; i < in->n; i++)
		if (in->v[i].deleted &&
		    image_folder_buries(&c->own, &in->v[i], image))
			return true;
	return false;
}

/* A refusal holds up no other item. */
static int
copy_item(struct comparison *c, const struct image_folder_item *x, bool outward)
{
	const struct image_folder_list *other = outward ? &c->theirs : &c->ours;
	const struct image_folder_item *twin = counterpart(other, x);
	const char *noun = nouns[c->own.kind];
	struct peer *p = c->peer;
	struct err err = { 0 };
	int rc;

	if (!x->deleted &&
	    (is_buried(c, other, x) ||
		(c->own.kind == IMAGE_FOLDER_ISOS && x->bytes == 0)))
		return 0;
	if (twin != NULL && twin->id != x->id)
		err_set(&p->trouble, ERR_REFUSED,
		    "%s has a different %s called %s, and keeps it", p->to.host,
		    noun, x->name);
	if (twin != NULL)
		return 0;
	rc = outward ? image_link_put(&p->stream, &c->own, x, &err) :
		       image_link_get(&p->stream, &c->own, x, &err);
	if (rc == 0)
		return 0;
	err_set(&p->trouble, ERR_FAILED, "cannot copy %sthe %s %s %s %s: %s",
	    x->deleted ? "the deletion of " : "", noun, x->name,
	    outward ? "to" : "from", p->to.host, err.msg);
	p->broke = err.kind != ERR_REFUSED;
	return p->broke ? -1 : 0;
}

/* The tombstones, or the images. An admin machine only gives. */
static int
copy_items(struct comparison *c, bool deleted)
{
	struct peer *p = c->peer;
	bool takes = conf_self(p->to.conf) != CONF_NO_HOST;

	c->ours.n = c->theirs.n = 0;
	if (image_link_list(&c->theirs, &p->stream, &c->remote, &p->trouble) !=
		0 ||
	    image_folder_list(&c->ours, &c->own, &p->trouble) != 0) {
		if (p->tool.status == TOOL_SSH_FAILED)
			p->trouble.kind = ERR_UNREACHABLE;
		return err_prefix(&p->trouble, "cannot copy the %ss to %s",
		    nouns[c->own.kind], p->to.host);
	}
	for (size_t i = 0; i < c->ours.n; i++)
		if (c->ours.v[i].deleted == deleted &&
		    copy_item(c, &c->ours.v[i], true) != 0)
			return -1;
	for (size_t i = 0; takes && i < c->theirs.n; i++)
		if (c->theirs.v[i].deleted == deleted &&
		    copy_item(c, &c->theirs.v[i], false) != 0)
			return -1;
	return 0;
}

/* Any error is in p->trouble. The lock keeps guard and a job from sending the
 * same image; a shelf that does not exist yet has none to send. */
static void
synchronise(struct peer *p, const struct image_folder *own)
{
	struct comparison c = { p, *own, .remote = *own };
	int lock = files_lock(own->path, true, NULL), rc = 0;

	if (own->kind == IMAGE_FOLDER_TEMPLATES &&
	    p->to.conf->templates == NULL)
		c.remote.path = "";
	if (p->stream.tool == NULL) {
		p->stream.tool = &p->tool;
		rc = hostexec_start(&p->tool, p->to, PEER_LINK_ARGV("images"),
		    SPAWN_PIPES, &p->trouble);
	}
	if (rc != 0 || copy_items(&c, true) != 0 || copy_items(&c, false) != 0)
		disconnect(p);
	spawn_close_fd(&lock);
	x_free(c.ours.v);
	x_free(c.theirs.v);
}

/* --- In a job --- */

static const char *
way_on(const struct peer *p)
{
	if (p->trouble.kind == ERR_REFUSED)
		return "";
	return conf_self(p->to.conf) != CONF_NO_HOST ?
	    ". Guard keeps trying" :
	    ". To try again, run: xendeck ha enable";
}

/* Gives each `peer` this machine's templates and their deletions. A host that
 * does not get them is a warning, as the job's own work stands. */
int
image_sync_step_share(struct taskrun *t, struct err *err)
{
	const struct image_folder own = { IMAGE_FOLDER_TEMPLATES,
		taskrun_templates(t) };

	if (access(own.path, F_OK) != 0)
		return 0;
	for (size_t i = 0; i < t->args.peers.n; i++) {
		struct peer p = { .to = HOSTEXEC_OF(t, t->args.peers.v[i]) };

		synchronise(&p, &own);
		disconnect(&p);
		if (tool_check_cancel(err) != 0)
			return -1;
		if (p.trouble.kind != ERR_NONE)
			printf("warning: %s%s\n", p.trouble.msg, way_on(&p));
	}
	return 0;
}

/* --- In guard --- */

static int
default_templates(char out[PATH_MAX], struct err *err)
{
	struct local_state s;

	if (local_state_init(&s, err) != 0)
		return -1;
	snprintf(out, PATH_MAX, "%s/templates", dirname(s.journal));
	return 0;
}

static void
visit(struct peer *p, const char *templates)
{
	const struct conf *conf = p->to.conf;

	if (tool_now_ms() < p->retry_ms)
		return;
	p->trouble = (struct err){ 0 };
	p->broke = false;
	synchronise(p,
	    &(struct image_folder){ IMAGE_FOLDER_TEMPLATES,
		conf->templates != NULL ? conf->templates : templates });
	if (p->trouble.kind != ERR_UNREACHABLE)
		synchronise(p,
		    &(struct image_folder){
			IMAGE_FOLDER_ISOS, conf_iso_directory(conf) });
	if (p->broke)
		p->retry_ms = tool_now_ms() + BROKEN_MS;
}

/* An unreachable host has its own alarm. */
static void
run(const struct historypipe_job *job, int fd)
{
	const struct conf *conf = job->conf;
	char templates[PATH_MAX];
	struct peer *all;
	size_t n = 0;

	if (default_templates(templates, NULL) != 0)
		return;
	signal(SIGPIPE, SIG_IGN);
	all = x_calloc(conf->nhosts, sizeof *all);
	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (!conf->hosts[i].is_self && !conf_is_server(conf, i))
			all[n++].to = HOSTEXEC_AT(conf, i);
	do {
		const char *trouble = "";

		for (struct peer *p = all; p < all + n; p++) {
			visit(p, templates);
			if (p->trouble.kind != ERR_NONE &&
			    p->trouble.kind != ERR_UNREACHABLE)
				trouble = p->trouble.msg;
		}
		historypipe_report(fd, trouble);
	} while (historypipe_rest(fd, ROUND_MS));
	for (size_t i = 0; i < n; i++)
		disconnect(&all[i]);
	x_free(all);
}

struct backend *
image_sync_new(const struct conf *conf, const struct span_sink *sink)
{
	const struct historypipe_job job = { run, conf, NULL, LINGER_MS };

	return historypipe_new(&job, sink);
}

int
image_sync_serve(struct err *err)
{
	char templates[PATH_MAX];

	if (default_templates(templates, err) != 0)
		return -1;
	return image_link_serve(templates, err);
}
