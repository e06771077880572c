#ifndef TUI_HANODE_H
#define TUI_HANODE_H

#include "core/ha/deviceowner.h"
#include "core/hosts/hastack.h"
#include "core/hosts/programs.h"
#include "tui/guard/guarding.h"
#include "tui/term/words.h"

/* The wiring of ha = "hosts": see share/doc/internals/ha.md. */

/* --- On any machine --- */

/* The facts live in the arena. */
int hanode_survey(struct hastack *h, size_t node, struct arena *mem,
    struct err *err);
/* As in backends/hosts/programsetup.h. */
int hanode_survey_programs(struct programs *g, const struct conf *conf,
    struct arena *mem, struct err *err);

/* --- On a host --- */

/* Its copy of the cluster's configuration; to be freed. */
char *hanode_file(void);
/* As local_state_rank. It changes every few seconds while another host runs
 * guard.
 */
int64_t hanode_rank(void);
bool hanode_runs_guard(void);

int hanode_serve(const char *protocol,
    void (*check)(const struct conf *c, struct conf_errors *e),
    struct err *err);
/* As config_files_rescue. */
void hanode_rescue(void (*check)(const struct conf *c, struct conf_errors *e));
/* -1 unless it reaches xendeck on each peer, and each peer's fence devices.
 * Appends a line for each peer whose devices are slow. */
int hanode_check(const struct conf *conf, struct buf *remarks, struct err *err);
/* Pins names and verifies BMCs: see backends/ha/readiness.h and
 * backends/fence/bmc_identity.h of backends/ha. */
int hanode_prepare(const struct conf *conf, struct err *err);
int hanode_check_ready(const struct conf *conf, struct err *err);
/* Whether it has one peer, and no third machine answers on their network. */
bool hanode_is_lone_pair(const struct conf *conf);
/* As in backends/fence/stonith_agent.h, backends/ha/quorum.h and
 * backends/ha/disk_reserve.h of backends/ha. */
int hanode_fence(const struct conf *conf, const char *host, const char *token,
    const char *first, const char *gateway, struct err *err);
int hanode_watch_quorum(struct err *err);
int hanode_restore_quorum(const struct conf *conf, struct err *err);
void hanode_keep_reserve(void);
/* As in backends/fence/plug_agent.h. */
int hanode_run_plug_agent(struct err *err);
/* As plug_agent_identify. */
int hanode_identify_plug(struct buf *out, const char *address,
    const char *password, struct err *err);
/* As in backends/fence/drbd_handler.h and backends/fence/drbd_resume.h. The
 * first returns the verdict, or -1. */
int hanode_fence_peer(const struct conf *conf, const char *resource,
    struct err *err);
int hanode_thaw(const struct conf *conf, const char *down, bool everywhere,
    struct err *err);
/* Saves changes of core/config/confedit.h. */
int hanode_save(struct conf *conf, const char *changes, struct err *err);
/* Asks Pacemaker for guard, and waits for it. */
int hanode_fetch_guard(const struct conf *conf, struct err *err);
/* Asks that host to do so, and does not wait. */
void hanode_send_guard(const struct conf *conf, uint32_t host);

int hanode_serve_images(struct err *err);
/* Whether a file matches the pattern. Tests set PACKAGES_ROOT. */
bool hanode_has_file(const char *pattern);

/* --- In guard --- */

int hanode_take_over(const struct conf *conf, struct err *err);

/* The children that copy its state, by host; then the one for templates and
 * ISOs. */
struct backend **hanode_begin_copies(struct session *s);
/* Passes their errors on to guard. Both take NULL. */
void hanode_report_copies(struct backend *const *copies, struct guarding *g);
void hanode_end_copies(struct backend **copies, struct session *s);

/* Mirrors the history too, unless PostgreSQL has it: then it returns NULL.
 * Errors go to the sink. End it with wiring_end. */
struct backend *
hanode_copy_history(struct session *s, const struct span_sink *sink);

/* Whether Pacemaker has just failed to fence a peer, although the network
 * works. */
bool hanode_fence_fails(const struct conf *conf);
/* A new guard need not wait for a login to the hosts that were just fenced.
 * This proves nothing: guard still asks their devices, and pings them. */
void hanode_skip_fenced(struct session *s);

/* --- Unverified fence devices: see backends/fence/cut_record.h --- */

/* Whether this host lost its power while it cut with that peer's devices. */
bool hanode_suspects_device(const struct conf_host *h);
/* -1 with ERR_REFUSED: the devices must not cut. */
int
hanode_begin_cut(const struct conf_host *h, const char *id, struct err *err);
void hanode_end_cut(const struct conf_host *h, const char *id, bool is_off);
/* The seconds since this host last cut that peer's power; or INT64_MAX. */
int64_t hanode_cut_age_s(const struct conf_host *h);
bool hanode_is_verified(const struct conf_host *h);
enum deviceswitching hanode_switching_of(const struct conf_host *h);
/* result: "right", "wrong", "stuck" if they did not switch, or "open" to
 * withdraw what earlier tests have shown. */
int hanode_note_test(const struct conf_host *h, const char *result,
    struct err *err);
/* From any machine: appends the hosts with such devices, guard's host last. */
int hanode_list_unverified(struct words *names, const struct conf *conf,
    struct err *err);
/* From any machine: waits until no peer runs a command that this host has
 * handed over. */
int hanode_await_hand_over(const struct conf *conf, const char *host,
    struct err *err);

#endif
