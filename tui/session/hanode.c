/* Connects commands and guard to backends/ha. */
#include "tui/session/hanode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/config/confwrite.h"
#include "backends/fence/bmc_identity.h"
#include "backends/fence/cut_record.h"
#include "backends/fence/drbd_handler.h"
#include "backends/fence/drbd_resume.h"
#include "backends/fence/peer_files.h"
#include "backends/fence/peer_probe.h"
#include "backends/fence/plug_agent.h"
#include "backends/fence/stonith_agent.h"
#include "backends/fence/verification.h"
#include "backends/ha/disk_reserve.h"
#include "backends/ha/move_guard.h"
#include "backends/ha/quorum.h"
#include "backends/ha/readiness.h"
#include "backends/hasync/history_sync.h"
#include "backends/hasync/image_sync.h"
#include "backends/hasync/peer_link.h"
#include "backends/hasync/state_sync.h"
#include "backends/hosts/programsetup.h"
#include "backends/hosts/servercall.h"
#include "backends/monitor/historypipe.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confmanual.h"
#include "tui/term/loop.h"

int
hanode_survey(struct hastack *h, size_t node, struct arena *mem,
    struct err *err)
{
	return servercall_survey(&h->nodes[node], mem,
	    (struct hostexec){ h->conf, hastack_host(h, node)->name, NULL },
	    conf_migration_address(hastack_host(h, (node + 1) % h->n)), err);
}

int
hanode_survey_programs(struct programs *g, const struct conf *conf,
    struct arena *mem, struct err *err)
{
	return programsetup_survey(g, conf, mem, err);
}

/* --- On a host --- */

char *
hanode_file(void)
{
	struct local_state s;

	return x_strdup(local_state_init(&s, NULL) == 0 ? s.file :
							  CONF_HA_FOLDER
		"/" CONF_HA_FILE);
}

int64_t
hanode_rank(void)
{
	struct local_state s;

	return local_state_init(&s, NULL) == 0 ? local_state_rank(&s) : 0;
}

bool
hanode_runs_guard(void)
{
	return hanode_rank() == LOCAL_STATE_GUARD;
}

int
hanode_serve(const char *protocol,
    void (*check)(const struct conf *c, struct conf_errors *e), struct err *err)
{
	struct local_state s;

	if (strcmp(protocol, PEER_LINK_PROTOCOL) != 0)
		return err_set(err, ERR_FAILED,
		    "it has another version of xendeck");
	if (local_state_init(&s, err) != 0)
		return -1;
	s.folder.check = check;
	return peer_link_serve(&s, err);
}

void
hanode_rescue(void (*check)(const struct conf *c, struct conf_errors *e))
{
	struct local_state s;

	if (local_state_init(&s, NULL) == 0)
		config_files_rescue(&(struct config_folder){ s.path, check });
}

int
hanode_check(const struct conf *conf, struct buf *remarks, struct err *err)
{
	struct arena mem = { 0 };
	int rc = 0;

	for (uint32_t i = 0; rc == 0 && i < conf->nhosts; i++) {
		struct peer_link p;

		if (conf_is_server(conf, i) &&
		    servercall_with(&mem, HOSTEXEC_AT(conf, i),
			TOOL_ARGV("addresses"), NULL, 0, err) == NULL)
			rc = err_prefix(err,
			    "root needs a login on each storage server");
		if (conf->hosts[i].is_self || conf_is_server(conf, i))
			continue;
		if (peer_link_open(&p, HOSTEXEC_AT(conf, i), err) != 0 ||
		    peer_link_rank(&p, &(int64_t){ 0 }, err) != 0 ||
		    (!confmanual_host(conf, i) &&
			peer_probe_test(conf, i, remarks, err) != 0))
			rc = -1;
		peer_link_close(&p);
	}
	arena_free(&mem);
	return rc;
}

int
hanode_prepare(const struct conf *conf, struct err *err)
{
	return readiness_pin_names(conf, err) == 0 ?
	    bmc_identity_verify(conf, err) :
	    -1;
}

int
hanode_check_ready(const struct conf *conf, struct err *err)
{
	return readiness_check(conf, err);
}

bool
hanode_is_lone_pair(const struct conf *conf)
{
	uint32_t peer = CONF_NO_HOST, npeers = 0;

	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (!conf->hosts[i].is_self && !conf_is_server(conf, i)) {
			peer = i;
			npeers++;
		}
	return npeers == 1 && !confmanual_host(conf, peer) &&
	    !peer_probe_has_lasting_neighbour(conf, peer);
}

int
hanode_fence(const struct conf *conf, const char *host, const char *token,
    const char *first, const char *gateway, struct err *err)
{
	const struct stonith_agent_call call = { host, token, first, gateway };
	struct local_state s;

	if (local_state_init(&s, err) != 0)
		return -1;
	return stonith_agent_off(conf, s.journal, &call, err);
}

int
hanode_watch_quorum(struct err *err)
{
	return quorum_watch(err);
}

int
hanode_restore_quorum(const struct conf *conf, struct err *err)
{
	struct local_state s;

	if (local_state_init(&s, err) != 0)
		return -1;
	return quorum_restore(conf, s.journal, err);
}

void
hanode_keep_reserve(void)
{
	disk_reserve_keep();
}

int
hanode_run_plug_agent(struct err *err)
{
	return plug_agent_run(err);
}

int
hanode_identify_plug(struct buf *out, const char *address, const char *password,
    struct err *err)
{
	return plug_agent_identify(out, address, password, err);
}

int
hanode_fence_peer(const struct conf *conf, const char *resource,
    struct err *err)
{
	struct local_state s;

	if (local_state_init(&s, err) != 0)
		return -1;
	return (int)drbd_handler_run(conf, s.journal, resource);
}

int
hanode_thaw(const struct conf *conf, const char *down, bool everywhere,
    struct err *err)
{
	uint32_t host = conf_find_host(conf, down);

	if (host == CONF_NO_HOST || conf->hosts[host].is_self)
		return err_set(err, ERR_REFUSED,
		    "%.100s is no peer of this host", down);
	peer_files_touch(PEER_OFF, &conf->hosts[host]);
	return everywhere ? drbd_resume_everywhere(conf, host, err) :
			    drbd_resume_here(conf, host, err);
}

int
hanode_save(struct conf *conf, const char *changes, struct err *err)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	int rc;

	rc = confwrite_save(conf, conf->stamp, changes, &lines, err);
	buf_free(&lines);
	return rc;
}

int
hanode_fetch_guard(const struct conf *conf, struct err *err)
{
	struct local_state s;

	return local_state_init(&s, err) == 0 ? move_guard_here(&s, conf, err) :
						-1;
}

void
hanode_send_guard(const struct conf *conf, uint32_t host)
{
	move_guard_to(conf, host);
}

int
hanode_serve_images(struct err *err)
{
	return image_sync_serve(err);
}

bool
hanode_has_file(const char *pattern)
{
	const char *root = getenv("PACKAGES_ROOT");
	char *path = x_asprintf("%s%s", root != NULL ? root : "", pattern);
	bool found = tool_exists(path);

	x_free(path);
	return found;
}

/* --- Unverified fence devices --- */

bool
hanode_suspects_device(const struct conf_host *h)
{
	return bmc_identity_recall(h) == DEVICE_SUSPECT;
}

int
hanode_begin_cut(const struct conf_host *h, const char *id, struct err *err)
{
	if (hanode_suspects_device(h) && getenv(VERIFICATION_RUNS) == NULL)
		return err_set(err, ERR_REFUSED,
		    "nothing was cut: the fence device of %s seems to have cut "
		    "the wrong host before. Make sure that %s is off, and use "
		    "--confirm-down",
		    h->name, h->name);
	return h->is_self || hanode_is_verified(h) ?
	    0 :
	    cut_record_begin(h, id, err);
}

void
hanode_end_cut(const struct conf_host *h, const char *id, bool is_off)
{
	cut_record_end(h, id);
	if (is_off)
		peer_files_touch(PEER_CUT, h);
}

int64_t
hanode_cut_age_s(const struct conf_host *h)
{
	return peer_files_age_s(PEER_CUT, h);
}

bool
hanode_is_verified(const struct conf_host *h)
{
	return bmc_identity_recall(h) == DEVICE_VERIFIED;
}

enum deviceswitching
hanode_switching_of(const struct conf_host *h)
{
	return bmc_identity_recall_switching(h);
}

int
hanode_note_test(const struct conf_host *h, const char *result, struct err *err)
{
	enum deviceswitching switching = SWITCHING_UNTRIED;

	if (strcmp(result, "right") == 0)
		switching = SWITCHING_WORKS;
	else if (strcmp(result, "stuck") == 0)
		switching = SWITCHING_FAILS;
	if (bmc_identity_record_switching(h, switching, err) != 0)
		return -1;
	if (switching == SWITCHING_WORKS)
		return bmc_identity_record(h, DEVICE_VERIFIED, err);
	if (strcmp(result, "wrong") == 0)
		return bmc_identity_record(h, DEVICE_FOREIGN, err);
	return hanode_is_verified(h) ?
	    bmc_identity_record(h, DEVICE_UNVERIFIED, err) :
	    0;
}

int
hanode_list_unverified(struct words *names, const struct conf *conf,
    struct err *err)
{
	struct arena mem = { NULL };
	const char *last = NULL;
	struct hastack s;
	int rc = hastack_init(&s, conf, err);

	for (size_t i = 0; rc == 0 && i < s.n; i++) {
		const struct hostexec peer = { conf,
			hastack_host(&s, (i + 1) % s.n)->name, NULL };
		const char *name = hastack_host(&s, i)->name;
		const char *list = servercall_with(&mem, peer,
		    TOOL_ARGV("ha_unverified"), NULL, 0, err);

		if (list == NULL)
			rc = -1;
		else if (!globs_match(list, name))
			continue;
		else if (last == NULL &&
		    str_same(servercall_with(&mem, peer, TOOL_ARGV("ha_locate"),
				 NULL, 0, err),
			name))
			last = name;
		else
			words_append(names, name);
	}
	if (last != NULL)
		words_append(names, last);
	arena_free(&mem);
	return rc;
}

/* A peer that does not answer may be busy. */
static bool
may_run_hand_over(const struct conf *conf, const char *host)
{
	struct arena mem = { NULL };
	bool runs = false;

	for (uint32_t i = 0; !runs && i < conf->nhosts; i++) {
		struct err ignored = { 0 };
		const char *state;

		if (conf_is_server(conf, i) ||
		    strcmp(conf->hosts[i].name, host) == 0)
			continue;
		state = servercall_with(&mem, HOSTEXEC_AT(conf, i),
		    TOOL_ARGV("ha_take_over_state"), NULL, 0, &ignored);
		runs =
		    state == NULL || globs_match("active *activating", state);
	}
	arena_free(&mem);
	return runs;
}

int
hanode_await_hand_over(const struct conf *conf, const char *host,
    struct err *err)
{
	enum { POLL_MS = 10000, LIMIT_MINUTES = 90 };
	const int64_t end = tool_now_ms() + LIMIT_MINUTES * INT64_C(60000);

	for (bool told = false; may_run_hand_over(conf, host); told = true) {
		if (tool_now_ms() >= end)
			return err_set(err, ERR_UNKNOWN,
			    "the test of %s has not ended within %d minutes; "
			    "see journalctl -u xendeck-update on the other "
			    "hosts",
			    host, LIMIT_MINUTES);
		if (!told)
			fprintf(stderr, "Waiting for the test of %s ...\n",
			    host);
		if (tool_sleep(POLL_MS, err) != 0)
			return -1;
	}
	return 0;
}

/* --- In guard --- */

int
hanode_take_over(const struct conf *conf, struct err *err)
{
	struct local_state s;

	if (local_state_init(&s, err) != 0)
		return -1;
	s.folder.check = conf->check;
	return state_sync_take_over(&s, conf, err);
}

bool
hanode_fence_fails(const struct conf *conf)
{
	enum { RECENT_S = 15 };

	for (size_t i = 0; i < conf->nhosts; i++)
		if (peer_files_age_s(PEER_UNFENCED, &conf->hosts[i]) < RECENT_S)
			return true;
	return false;
}

void
hanode_skip_fenced(struct session *s)
{
	enum { RECENT_S = 20 }; /* no server boots faster */

	for (uint32_t i = 0; i < s->conf.nhosts; i++)
		if (peer_files_age_s(PEER_OFF, &s->conf.hosts[i]) < RECENT_S)
			model_apply(s->model,
			    &(struct event){ .type = EVENT_LINK,
				.host = i,
				.at = loop_now(),
				.wall_ms = loop_wall_ms(),
				.u.link = { LINK_DOWN, "it was just fenced",
				    .retry = loop_now() } });
}

static void
log_trouble(void *session, const struct span *trouble)
{
	if (trouble->text[0] != '\0')
		session_note(session, EVENT_NO_HOST, NOTE_WARNING,
		    trouble->text);
}

struct backend **
hanode_begin_copies(struct session *s)
{
	struct backend **copies = x_calloc(s->conf.nhosts + 1, sizeof *copies);

	for (uint32_t i = 0; i < s->conf.nhosts; i++) {
		if (s->conf.hosts[i].is_self || conf_is_server(&s->conf, i))
			continue;
		copies[i] = state_sync_new(&s->conf, i);
		wiring_add(&s->wiring, copies[i]);
	}
	copies[s->conf.nhosts] =
	    image_sync_new(&s->conf, &(struct span_sink){ log_trouble, s });
	wiring_add(&s->wiring, copies[s->conf.nhosts]);
	return copies;
}

void
hanode_report_copies(struct backend *const *copies, struct guarding *g)
{
	const struct conf *conf = &g->s->conf;

	for (uint32_t i = 0;
	     copies != NULL && g->guards != NULL && i < conf->nhosts; i++) {
		struct guard *guard = g->guards[conf->hosts[i].cluster];

		if (copies[i] != NULL && guard != NULL)
			guard_set_unsynced(guard, i,
			    historypipe_trouble(copies[i]));
	}
}

void
hanode_end_copies(struct backend **copies, struct session *s)
{
	for (uint32_t i = 0; copies != NULL && i <= s->conf.nhosts; i++)
		wiring_end(&s->wiring, copies[i]);
	x_free(copies);
}

struct backend *
hanode_copy_history(struct session *s, const struct span_sink *sink)
{
	struct backend *b;

	if (s->conf.history != NULL)
		return NULL;
	b = history_sync_new(&s->conf, sink);
	wiring_add(&s->wiring, b);
	return b;
}
