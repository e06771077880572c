/* The sandbox's folder: creates it, locks it, and saves the world into it. A
 * sandbox exists once its world is saved, so that is written last and removed
 * first. */
#include "tui/session/sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/config/confread.h"
#include "backends/sim/sim.h"
#include "backends/sim/siminside.h"
#include "backends/sim/simpair.h"
#include "backends/sim/simstate.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "tui/session/session.h"
#include "tui/session/work.h"
#include "tui/term/statefile.h"

enum { SAVE_MS = 1000 };

/* --- Saving --- */

struct keeper {
	struct backend base;
	struct backend *sim;
	struct buf saved; /* the world's last text, without its clocks */
	struct mono due;
	struct err failure; /* of the last save */
};

static void
save(struct keeper *k)
{
	struct simworld *w = sim_world(k->sim);
	struct buf text = BUF_INIT(SIMSTATE_MAX);
	size_t n = simstate_write(&text, w);
	char *path = simstate_path(w->conf);

	k->failure.kind = ERR_NONE;
	if ((n != k->saved.len || memcmp(text.p, k->saved.p, n) != 0) &&
	    statefile_write(path, &text, &k->failure) == 0) {
		buf_clear(&k->saved);
		buf_add(&k->saved, text.p, n);
	}
	x_free(path);
	buf_free(&text);
}

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	(void)b;
	(void)ps;
	(void)now;
	(void)deadline;
}

/* The simulator's polls bring the turns. A killed console loses little. */
static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct keeper *k = (struct keeper *)(void *)b;

	(void)ps;
	(void)wall_ms;
	if (!mono_reached(k->due, now) || !sim_has_begun(k->sim) ||
	    !simstate_is_at_rest(sim_world(k->sim)))
		return;
	k->due = mono_add_ms(now, SAVE_MS);
	save(k);
}

static void
keeper_free(struct backend *b)
{
	struct keeper *k = (struct keeper *)(void *)b;

	if (sim_has_begun(k->sim)) {
		simstate_settle(sim_world(k->sim));
		save(k);
	}
	if (k->failure.kind != ERR_NONE)
		fprintf(stderr, "xendeck: the sandbox has lost this: %s\n",
		    k->failure.msg);
	buf_free(&k->saved);
	x_free(k);
}

void
sandbox_keep(struct wiring *w)
{
	static const struct backend_ops ops = { .name = "sandbox",
		.prepoll = prepoll,
		.postpoll = postpoll,
		.free = keeper_free };
	struct keeper *k;

	if (!w->conf->sim.sandbox || w->conf->kept_read_only)
		return;
	k = x_calloc(1, sizeof *k);
	*k = (struct keeper){ { &ops }, .saved = BUF_INIT(SIMSTATE_MAX) };
	for (size_t i = 0; i < w->loop.nbackends; i++)
		if (str_same(w->backends[i]->ops->name, "sim"))
			k->sim = w->backends[i];
	wiring_add(w, &k->base);
}

/* --- Entering --- */

static void
ignore_note(void *arg, uint32_t host, const char *text)
{
	(void)arg;
	(void)host;
	(void)text;
}

/* By the pair's own settings, so that a typing error in the file costs none. */
static bool
has_world(const char *file)
{
	struct simworld *w;
	struct conf conf;
	bool has;

	conf_init(&conf);
	simpair_conf(&conf);
	x_replace(&conf.file, file);
	w = simworld_new(&conf, ignore_note, NULL);
	has = simstate_load(w) == 0;
	simworld_free(w);
	conf_free(&conf);
	return has;
}

static int
write_settings(const char *file, struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct conf pair;
	int rc;

	conf_init(&pair);
	simpair_conf(&pair);
	buf_puts(&text, pair.text);
	rc = statefile_write(file, &text, err);
	buf_free(&text);
	conf_free(&pair);
	return rc;
}

/* The journal gets what the pair's guard has done, and closing saves the world.
 */
static int
begin_life(struct err *err)
{
	struct model *past;
	struct session s;
	struct conf conf;
	struct work *w;
	int rc = -1;

	conf_init(&conf);
	if (wiring_load_conf(&(struct conf_source){ .sandbox = true }, &conf) !=
	    0)
		return err_set(err, ERR_CONF, "cannot create the sandbox");
	session_open(&s, &conf);
	if ((w = work_open(&s, true, NULL, err)) != NULL) {
		past = model_new(&s.conf);
		simpair_notices(past, loop_wall_ms());
		for (enum notice_kind kind = 0; kind < NOTICE_KINDS; kind++)
			for (const struct notice *n = NULL;
			     (n = notice_next(past, kind, n)) != NULL;)
				work_notice(w, n);
		model_free(past);
		rc = work_await_noted(w, err);
	}
	work_close(w);
	session_close(&s);
	return rc;
}

static int
create(const char *folder, const char *file, struct err *err)
{
	if (files_remove_tree(folder, err) != 0 ||
	    write_settings(file, err) != 0)
		return -1;
	return begin_life(err);
}

/* The lock ends with the process, and no child inherits it. */
static int
take_lock(const char *folder, long *owner, struct err *err)
{
	struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	char *path = x_asprintf("%s.lock", folder);
	int fd = -1, rc = statefile_make_dirs(path, err);

	*owner = 0;
	if (rc == 0 &&
	    (fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600)) < 0)
		rc = files_fail("create", path, err);
	while (rc == 0 && *owner == 0 && fcntl(fd, F_SETLK, &lock) != 0) {
		struct flock held = lock;

		if ((errno != EAGAIN && errno != EACCES) ||
		    fcntl(fd, F_GETLK, &held) != 0)
			rc = files_fail("lock", path, err);
		else if (held.l_type != F_UNLCK)
			*owner = held.l_pid > 0 ? (long)held.l_pid : -1;
	}
	x_free(path);
	return rc;
}

int
sandbox_enter(bool afresh, long *owner, struct err *err)
{
	char *folder = wiring_sandbox_path("", err), *file;
	bool is_usable;
	int rc;

	if (folder == NULL)
		return -1;
	file = wiring_sandbox_path("/" WIRING_SANDBOX_CONF, NULL);
	rc = take_lock(folder, owner, err);
	is_usable = !afresh && access(file, F_OK) == 0 && has_world(file);
	if (rc == 0 && !is_usable && *owner != 0) {
		rc = err_set(err, ERR_REFUSED,
		    "process %ld is using the sandbox; end it, and try again",
		    *owner);
	} else if (rc == 0 && !is_usable) {
		if (!afresh && access(file, F_OK) == 0)
			fputs("xendeck: the sandbox is damaged or from another "
			      "version, and starts afresh\n",
			    stderr);
		rc = create(folder, file, err);
	}
	x_free(folder);
	x_free(file);
	return rc;
}
