#ifndef TUI_WIRING_H
#define TUI_WIRING_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "core/hosts/joining.h"
#include "core/model/backend.h"
#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/config/conf_errors.h"
#include "core/base/err.h"
#include "core/jobs/ledger.h"
#include "core/jobs/onlooker.h"
#include "core/replay/reel.h"
#include "core/xen/vmconsole.h"
#include "core/xen/vnc.h"
#include "tui/term/loop.h"

/* The one place where tui and backends meet: it makes the backends that a
 * configuration calls for, and passes the few other things through that verbs
 * want of a backend. */

enum { WIRING_BACKENDS = 48 }; /* guard has one for each node of Corosync */

struct wiring {
	struct backend *backends[WIRING_BACKENDS];
	struct loop loop; /* over the backends */
	const struct conf *conf;
};

/* Makes the backends of all hosts. conf and sink's arg must outlive it. */
void wiring_open(struct wiring *w, const struct conf *conf,
    const struct event_sink *sink);
void wiring_close(struct wiring *w);

/* One that is somebody else's is polled as well, until it is dropped. */
void wiring_add(struct wiring *w, struct backend *b);
void wiring_drop(struct wiring *w, struct backend *b);
/* Drops and frees it; nothing for NULL. */
void wiring_end(struct wiring *w, struct backend *b);

/* Asks whichever backend has the host; as backend_ops.control. arg is the
 * struct wiring. */
int wiring_control(void *arg, uint32_t host, enum backend_control what,
    struct mono now);

/* As remote_set_terms, remote_is_connected and remote_awaited. */
struct wiring_terms {
	bool brief;
	int64_t patience_ms, calm_ms;
	const char *logins; /* or NULL */
};
void wiring_set_terms(struct wiring *w, const struct wiring_terms *t);
bool wiring_is_connected(const struct wiring *w, uint32_t host);
const char *wiring_awaited(const struct wiring *w, uint32_t host,
    struct mono *since);

/* As backend_ops.ask. */
int wiring_ask(void *arg, uint32_t host, enum backend_ask what,
    struct mono now);

/* Opens a VM's console on whichever backend has the host; NULL when that has no
 * link to it now. arg is the struct wiring. To be closed before it. */
struct vmconsole *wiring_vmconsole(void *arg,
    const struct vmconsole_want *want, const struct vmconsole_sink *sink);

/* As in backends/journal/journal_follow.h: from the turns of the wiring's loop. */
void wiring_onlook(struct wiring *w, const struct onlooker *o);

/* As in backends/guest/vnctunnel.h: screens of VMs on this machine. Its turns come with
 * the wiring's loop from now on; it is the wiring's to free. */
struct vnctunnels;

struct vnctunnels *wiring_vncs(struct wiring *w);
/* arg is what that returned. */
struct vnc *wiring_vnc(void *arg, const struct vnc_want *want,
    struct err *err);

/* --- Beside the loop -------------------------------------------------------- */

/* As in backends/os/beside.h: fn runs in a forked child and writes its answer to fd,
 * done is given that from a later turn. It is the wiring's to free. */
struct beside;

struct beside *wiring_beside(struct wiring *w);
int wiring_beside_start(struct beside *b, void (*fn)(void *arg, int fd),
    void *fn_arg, void (*done)(void *arg, const void *data, size_t n, bool ok),
    void *done_arg, struct err *err);
void wiring_beside_stop(struct beside *b);

/* --- Configuration -------------------------------------------------------- */

/* path NULL: the default places; *used becomes what was read (x_free), NULL
 * when there is no file. */
int wiring_read_conf(const char *path, char **used, struct conf *conf,
    struct conf_errors *errs);
char *wiring_conf_path(void); /* as confread_default_path */

#define WIRING_SANDBOX_CONF "xendeck.conf"
/* The sandbox's folder, followed by `rest`. To be freed; NULL and why. */
char *wiring_sandbox_path(const char *rest, struct err *err);

/* Where a program has its configuration from. */
struct conf_source {
	const char *path; /* as above */
	const char *settings; /* another session's, in place of that file; or NULL */
	bool demo;        /* the demo's instead */
	bool pair;        /* that of --demo=pair */
	bool sandbox;     /* the sandbox's file, instead of all those */
	bool optional;    /* that there is no file is fine */
	/* As conf_errors.check. */
	void (*check)(const struct conf *c, struct conf_errors *e);
	void (*report)(const struct conf_errors *e); /* NULL: on stderr */
};

/* Into an initialised conf. 0, or the exit code after having said on stderr all
 * that is wrong. */
int wiring_load_conf(const struct conf_source *from, struct conf *conf);

/* --- Recordings ----------------------------------------------------------- */

/* Writes events to a file as they come. */
struct recorder;

/* Fails when the file exists already, unless path is "-" (standard output). */
struct recorder *recorder_open(const char *path, const struct conf *conf,
    struct mono start, int64_t wall_ms, struct err *err);
/* 0, or -1 and why: the disk is full. */
int recorder_add(struct recorder *r, const struct event *e, struct err *err);
int recorder_close(struct recorder *r, struct err *err);

/* A recording to be played; its head line fills the initialised conf, which
 * must outlive it. NULL and why. */
struct reel *wiring_open_reel(const char *path, struct conf *conf,
    struct err *err);

/* --- What this session has seen -------------------------------------------- */

/* As in backends/replay/tape.h. */
struct tape;

struct tape *wiring_tape_open(const struct conf *conf, struct err *err);
void wiring_tape_free(struct tape *t);
void wiring_tape_add(struct tape *t, const struct event *e);
void wiring_tape_sync(struct tape *t, struct mono now);
struct reel *wiring_tape_reel(struct tape *t);
struct mono wiring_tape_time(const struct tape *t, struct mono at);
/* Why nothing is added any more, or NULL. */
const char *wiring_tape_failure(const struct tape *t);

/* --- The journal ----------------------------------------------------------- */

/* As journal_read, of the configuration's journal. */
int wiring_history(const struct conf *conf, const struct ledger_filter *f,
    struct ledger_job **v, size_t *n, struct err *err);
void wiring_history_free(struct ledger_job *v, size_t n);

/* The definition that a VM had last on that host. 0, to be given back; -1: none is
 * known. */
struct known_def {
	char *text, *host, *path;
	int64_t seen_ms; /* wall clock */
};

int wiring_known(const struct conf *conf, uint32_t host, const char *name,
    struct known_def *k);
void wiring_known_free(struct known_def *k);
/* Lets the model know what that host said last, if the journal knows. */
void wiring_recall(const struct conf *conf, uint32_t host, struct model *m);
/* Calls with the name of each VM that the host defined last. A journal that cannot be
 * read knows none. */
void wiring_defined(const struct conf *conf, uint32_t host,
    void (*fn)(void *arg, const char *name), void *arg);

/* Lets the model know which hosts are kept empty, and who left them. -1: the journal
 * cannot be read. */
int wiring_maintenance(const struct conf *conf, struct model *m, struct err *err);
/* Reads guard's sign of life and forecasts again, which expire within seconds. */
void wiring_hear_guard(const struct conf *conf, struct model *m);
/* Passes on the journal's notices and acknowledgements, as it stores them. */
void wiring_read_ready(const struct conf *conf, void (*take)(void *arg,
    const char *key, int64_t until_ms, const char *text), void *arg);

/* --- Host keys ------------------------------------------------------------- */

/* Fetches the key that a host shows; blocks, for as long as the connection may
 * take. */
enum key_result {
	KEY_FAILED, /* err says why */
	KEY_KNOWN,  /* stored already */
	KEY_NEW,    /* offered, waits for key_store */
};

struct key_offer {
	const char *fingerprint; /* "SHA256:..." */
	const char *type;
	const char *name; /* under which it would be stored */
	const char *file; /* where */
	struct trust *trust;
};

enum key_result key_fetch(struct key_offer *k, const struct conf_host *host,
    struct err *err);
int key_store(const struct key_offer *k, struct err *err);
void key_free(struct key_offer *k); /* whatever key_fetch returned */

/* Whether the journal is, or would be created, on NFS or SMB. */
bool wiring_journal_is_remote(const struct conf *conf);

/* To be freed; NULL and why. */
char *wiring_journal_path(const struct conf *conf, struct err *err);

/* For work that needs no host: before the first turn, so that none is contacted. */
void wiring_stay_local(struct wiring *w);

/* -1 and why libguestfs cannot work on this machine. */
int wiring_check_libguestfs(struct err *err);
/* -1 and why, unless this machine's borg has a version that xendeck can use. */
int wiring_check_borg(struct err *err);
/* Whether this machine has that program, or a file that matches that pattern. */
bool wiring_has_tool(const char *name);

/* Gives the open file to the group of its directory, if that is shared. */
void wiring_share_file(int fd, const char *path);
/* As runlocal_end_logins. */
void wiring_begin_logins(char **sockets);
void wiring_end_logins(char **sockets);
/* Whether this user may use the plan's files: backends/repository/fileaccess.h. */
struct plan;
int wiring_check_access(const struct conf *conf, const struct plan *p, bool stores,
    struct err *err);

/* Runs one task step. Returns its exit code; or -1 and why it could not. */
int wiring_task(const struct conf *conf, char *const *argv, struct err *err);

/* What the demo's journal would know, such as its backups. */
void wiring_demo_past(struct model *m);
/* Before the first turn: the demo's pair begins with its replicas. */
void wiring_demo_replicas(struct wiring *w);
/* In place of both, for the wall of --demo=pair. */
void wiring_onlook_pair(struct wiring *w, struct model *m);

/* As ovmf_identify_file; name has room for FIRMWARE_NAME bytes. */
int wiring_identify_firmware(char *name, const char *path, struct err *err);

/* As bugreport_write. */
void wiring_bug_report(FILE *out, const struct conf *conf, const char *const *options);

/* The questions of host add. They block. */
int wiring_survey(struct member *x, struct arena *mem, const struct conf *conf,
    struct err *err);
int wiring_try_login(enum peer_login *out, const struct conf *conf, uint32_t from,
    uint32_t to, struct err *err);

/* As local_state_admit on a host with ha = "hosts"; else 0. */
int wiring_is_with_guard(const struct conf *conf, struct err *err);
/* As local_state_begin_term on a host that has had it. p is the job, or NULL. */
int wiring_note_decision(const struct conf *conf, const struct plan *p, struct err *err);

#endif
