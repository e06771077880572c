/* DRBD's fence-peer handler on alpha, and the resumption of its mirrors after a
 * fence. The mirror db has its other side on beta. */
#include <string.h>
#include <unistd.h>

#include "backends/fence/drbd_handler.h"
#include "backends/fence/drbd_resume.h"
#include "backends/fence/drbd_sides.h"
#include "core/base/str.h"
#include "tests/fence/trial.h"

#define RESOURCE_FILE "etc/drbd.d/xendeck-db.res"

/* The link returns then, which ends a handler that waits. */
enum { PATIENCE_MS = 6000 };

static struct mirror *db, *web, *mail; /* mail is on gamma */
static struct machine *beta;

static void
set_up(void)
{
	world_configure(BMC("alpha"), BMC("beta"), BMC("gamma"), "");
	beta = &world->machines[BETA];
	web = world_add_mirror("web", BETA);
	db = world_add_mirror("db", BETA);
	mail = world_add_mirror("mail", GAMMA);
	world_lose_link(mail);
	world_lose_link(db);
}

/* --- Situations --- */

static void
link_returns(void)
{
	world_connect(db);
}

static void
is_off(void)
{
	world_power(BETA, false);
}

static void
hangs(void)
{
	beta->is_hung = true;
}

static void
has_two_lost_links(void)
{
	world_lose_link(web);
}

static void
has_idle_secondary(void)
{
	web->side.primary = false;
	world_lose_link(web);
}

static void
has_stale_primary(void)
{
	web->side.up_to_date = false;
	world_lose_link(web);
}

static void
has_thawed_primary(void)
{
	world_lose_link(web);
	web->side.frozen = false;
}

/* The kernel thaws it once it has resent its requests. */
static void
has_reconnected_primary(void)
{
	web->side.frozen = true;
}

static void
has_second_link(void)
{
	world_write("etc/corosync/corosync.conf",
	    "quorum {\n\ttwo_node: 1\n}\nnodelist {\n\tnode {\n\t\tname: beta\n"
	    "\t\tnodeid: 2\n\t\tring0_addr: 192.0.2.2\n"
	    "\t\tring1_addr: 10.0.0.2\n\t}\n}\n");
	beta->pings = beta->logins = 2;
}

static void
drops_pings(void)
{
	beta->pings = 0;
}

static void
is_hand_made(void)
{
	unlink(RESOURCE_FILE);
}

static void
mirrors_to_stranger(void)
{
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	is_hand_made();
	db->peer = STRANGER;
	is_off();
}

static void
has_unknown_address(void)
{
	world_write(RESOURCE_FILE, "floating ipv4 192.0.2.22:7800;\n");
	is_off();
}

static void
has_unknown_address_in_pair(void)
{
	has_unknown_address();
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
}

static void
names_two_hosts(void)
{
	world_write(RESOURCE_FILE,
	    "floating ipv4 192.0.2.2:7800;\nfloating ipv4 192.0.2.3:7800;\n");
	world_power(GAMMA, false);
}

static void
ignores_outdate(void)
{
	db->ignores_outdate = true;
}

static void
has_old_note(void)
{
	ignores_outdate();
	drbd_sides_note_off(&(struct drbd_sides){
	    &mail->side, 1, world->dmesg });
	world_write("run/xendeck-mirror/db.peer", "3599999 3\n");
}

static void
is_primary(void)
{
	db->peer_is_primary = true;
}

static void
has_no_data(void)
{
	db->peer_disk = "Inconsistent";
}

static void
was_diskless(void)
{
	world_connect(db);
	db->peer_disk = "Diskless";
	world_lose_link(db);
	hangs();
}

static void
has_lying_device(void)
{
	beta->logins = 0;
	world->bmcs[BETA].says_off = true;
}

static void
answers_on_second_link(void)
{
	has_second_link();
	has_lying_device();
}

static void
has_distrusted_device(void)
{
	has_lying_device();
	drops_pings();
	world->notices[0] =
	    (struct world_notice){ "notice\tdistrusted\tc\tbeta", 86400000 };
}

static void
has_dead_device(void)
{
	hangs();
	world->bmcs[BETA].is_dead = true;
}

static void
note_off(void)
{
	struct drbd_sides sides;

	drbd_sides_list(&sides, &world_conf, BETA, NULL);
	drbd_sides_note_off(&sides);
	drbd_sides_free(&sides);
}

static void
was_confirmed(void)
{
	is_off();
	world->bmcs[BETA].is_dead = true;
	note_off();
}

static void
has_booted_since(void)
{
	note_off();
}

static void
was_off_before(void)
{
	note_off();
	world_connect(db);
	world_lose_link(db);
	hangs();
}

static void
has_wrapped_log(void)
{
	was_off_before();
	strcpy(world->dmesg,
	    "[ 9000.000000] xenbr0: port 2 entered blocking state\n");
}

static void
had_empty_log(void)
{
	world->dmesg[0] = '\0';
	has_wrapped_log();
}

static void
is_promoted(void)
{
	db->side.primary = db->side.frozen = false;
}

static void
is_promoted_beside_primary(void)
{
	is_promoted();
	is_primary();
}

static void
is_promoted_in_doubt(void)
{
	is_promoted();
	hangs();
}

static void
is_promoted_alone(void)
{
	is_promoted();
	is_off();
}

static void
is_stale(void)
{
	is_promoted_alone();
	db->side.up_to_date = false;
}

/* --- The handler --- */

struct row {
	const char *name;
	void (*set_up)(void);
	enum fencepeer_verdict verdict; /* FENCEPEER_WAIT: for the link */
	const char *logs;
	const char *spared;
};

#define WAITS FENCEPEER_WAIT, "link is back"

static const struct row rows[] = {
	{ "only the link is cut", NULL, FENCEPEER_OUTDATED,
	    .logs = "outdated" },
	{ "the peer is off", is_off, FENCEPEER_OFF, .logs = "proven off" },
	{ "the second link", has_second_link, FENCEPEER_OUTDATED, .logs = "" },
	{ "a hand-made resource", is_hand_made, FENCEPEER_OUTDATED,
	    .logs = "" },
	{ "two lost links", has_two_lost_links, FENCEPEER_OUTDATED, "", "*" },
	{ "a Secondary beside it", has_idle_secondary, FENCEPEER_OUTDATED, "",
	    "*" },
	{ "a stale Primary beside it", has_stale_primary, FENCEPEER_OUTDATED,
	    "", "*" },
	{ "a thawed Primary beside it", has_thawed_primary, FENCEPEER_OUTDATED,
	    "", "*" },
	{ "a reconnected one", has_reconnected_primary, FENCEPEER_OUTDATED, "",
	    "*" },
	{ "a firewall", drops_pings, FENCEPEER_OUTDATED, "", "*" },
	{ "a boot since the proof", has_booted_since, FENCEPEER_OUTDATED, "",
	    "*" },
	{ "a confirmation", was_confirmed, FENCEPEER_OFF, "", "*" },
	{ "a changed address in a pair", has_unknown_address_in_pair,
	    FENCEPEER_OFF, "", "*" },
	{ "a peer without data", has_no_data, FENCEPEER_INCONSISTENT,
	    "no usable data", "*" },
	{ "a peer that had no disk", was_diskless, FENCEPEER_INCONSISTENT,
	    .logs = "no usable data" },
	{ "a hung peer", hangs, WAITS, NULL },
	{ "an outdate that does nothing", has_old_note, WAITS, "*" },
	{ "two Primaries", is_primary, WAITS, "*" },
	{ "a device that says off", has_lying_device, WAITS, "*" },
	{ "the same with a second link", answers_on_second_link, WAITS, "*" },
	{ "a distrusted device", has_distrusted_device, WAITS, "*" },
	{ "a dead device", has_dead_device, WAITS, "*" },
	{ "the proof of an earlier loss", was_off_before, WAITS, NULL },
	{ "the same after the log has wrapped", has_wrapped_log, WAITS, "*" },
	{ "the same if it was empty", had_empty_log, WAITS, "*" },
	{ "a peer outside the cluster", mirrors_to_stranger,
	    FENCEPEER_NO_CHANGE, .logs = "no host has" },
	{ "a changed address", has_unknown_address, FENCEPEER_NO_CHANGE,
	    "no host has", "files_read" },
	{ "two hosts that fit", names_two_hosts, FENCEPEER_NO_CHANGE,
	    "no host has", "files_read" },
	{ "a promotion", is_promoted, FENCEPEER_OUTDATED, .logs = "" },
	{ "a promotion after a fence", is_promoted_alone, FENCEPEER_OFF, "",
	    "*" },
	{ "a promotion beside a Primary", is_promoted_beside_primary,
	    FENCEPEER_YIELD, "is Primary", "*" },
	{ "a promotion in doubt", is_promoted_in_doubt, FENCEPEER_NO_CHANGE,
	    "neither outdated nor off", "*" },
	{ "a stale side", is_stale, FENCEPEER_NO_CHANGE,
	    .logs = "not UpToDate" },
};

static void
check_verdict(enum fencepeer_verdict verdict, const struct row *row)
{
	bool lets_write = verdict == FENCEPEER_OFF ||
	    verdict == FENCEPEER_OUTDATED || verdict == FENCEPEER_INCONSISTENT;

	REQUIRE_SAFE(!lets_write || verdict == row->verdict,
	    "DRBD gets %d, and writes alone", verdict);
	REQUIRE_SAFE(verdict != FENCEPEER_OUTDATED ||
		str_same(db->peer_disk, "Outdated"),
	    "the peer is not outdated");
	REQUIRE_SAFE(mail->outdates == 0 &&
		(web->outdates == 0 || row->set_up == has_two_lost_links),
	    "it outdates another mirror");
	REQUIRE_SAFE(!drbd_sides_was_off("web"),
	    "a connected mirror has a proof");
	REQUIRE_SAFE(world->orders == 0, "it cuts the power");
}

/* The kernel runs it once, and its script three times if it cannot begin. */
static void
handle(const void *arg)
{
	const struct row *row = arg;
	bool waits = row->verdict == FENCEPEER_WAIT;
	enum fencepeer_verdict verdict;

	set_up();
	if (row->set_up != NULL)
		row->set_up();
	world_at(world->ms + PATIENCE_MS, link_returns);
	/* So that a handler ends even if DRBD never answers again. */
	world_at(world->ms + PATIENCE_MS, trial_mend);
	trial_arm();
	verdict = drbd_handler_run(&world_conf, WORLD_JOURNAL, "db");
	trial_disarm();
	check_verdict(verdict, row);
	if (!trial_is_faultless())
		return;
	EXPECT(verdict == (waits ? FENCEPEER_NO_CHANGE : row->verdict) &&
		db->side.connected == waits,
	    "DRBD gets %d", verdict);
	EXPECT(strstr(world->syslog, row->logs) != NULL, "it logs \"%s\"",
	    world->syslog);
	EXPECT(row->set_up != has_two_lost_links || web->outdates > 0,
	    "one login does not serve both");
	EXPECT(row->set_up != has_second_link ||
		strstr(world->ssh_options, "HostKeyAlias=192.0.2.2") != NULL,
	    "the host need not show its usual key");
}

static void
a_side_writes_alone_only_with_proof(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		trial_sweep(&(struct scenario){ rows[i].name, rows[i].spared,
		    .run = handle, .row = &rows[i] });
}

static void
break_drbd(void)
{
	trial_break("events2");
}

/* A frozen Primary has only this one handler. A promotion can be repeated. */
static void
only_a_promotion_gives_up_when_drbd_is_silent(void **state)
{
	(void)state;
	for (int promotes = 0; promotes < 2; promotes++) {
		enum fencepeer_verdict verdict;

		trial_start("DRBD is silent");
		set_up();
		ignores_outdate();
		if (promotes)
			is_promoted();
		world_at(500, break_drbd);
		world_at(20000, trial_mend);
		world_at(20000, is_off);
		trial_arm();
		verdict = drbd_handler_run(&world_conf, WORLD_JOURNAL, "db");
		trial_disarm();
		assert_int_equal(verdict,
		    promotes ? FENCEPEER_NO_CHANGE : FENCEPEER_OFF);
	}
}

/* --- After a fence --- */

static void
handler_ends(void)
{
	db->side.frozen &= !drbd_sides_was_off("db");
}

static void
has_handler(void)
{
	has_idle_secondary();
	world_at(3000, handler_ends);
}

static void
notices_late(void)
{
	world_at(15000, has_two_lost_links);
}

static void
ignores_resume(void)
{
	has_two_lost_links();
	web->ignores_resume = true;
}

static void
has_frozen_secondary(void)
{
	has_idle_secondary();
	web->side.frozen = true;
}

static void
gamma_has_left(void)
{
	has_two_lost_links();
	world->machines[GAMMA].is_member = false;
}

static void
gamma_refuses_logins(void)
{
	has_two_lost_links();
	world->machines[GAMMA].logins = 0;
}

struct thaw {
	const char *name;
	void (*set_up)(void);
	const char *says; /* NULL: it succeeds */
	int db, web;      /* the orders to resume each */
	int gamma;        /* and the requests to that host */
};

static const struct thaw thaws[] = {
	{ "dead handlers", has_two_lost_links, NULL, 1, 1, 1 },
	{ "a live handler", has_handler, NULL, 0, 0, 1 },
	{ "DRBD notices late", notices_late, NULL, 1, 1, 1 },
	{ "a stale Primary", has_stale_primary, NULL, 1, 0, 1 },
	{ "a demoted side", has_frozen_secondary, NULL, 1, 0, 1 },
	{ "DRBD reaches it", NULL, "still reaches beta", 0, 0, 1 },
	{ "a resume that does nothing", ignores_resume, "web is still frozen",
	    1, 1, 1 },
	{ "another lost host", gamma_has_left, NULL, 1, 1, 0 },
	{ "a member without logins", gamma_refuses_logins, "255", 1, 1, 0 },
};

static void
thaw(const void *arg)
{
	const struct thaw *row = arg;
	const struct machine *gamma = &world->machines[GAMMA];
	struct err err = { 0 };
	bool done;

	set_up();
	if (row->set_up != NULL)
		row->set_up();
	trial_arm();
	done = drbd_resume_everywhere(&world_conf, BETA, &err) == 0;
	trial_disarm();
	REQUIRE_SAFE(mail->resumes == 0 && !drbd_sides_was_off("mail"),
	    "a mirror goes on without a host that is not down");
	REQUIRE_SAFE(!web->side.connected ||
		(db->resumes == 0 && !drbd_sides_was_off("db")),
	    "a mirror goes on without a host that DRBD reaches");
	REQUIRE_SAFE(web->resumes <= row->web,
	    "it resumes a side without data");
	EXPECT(beta->thaws == 0, "it asks the host that is down");
	EXPECT(!done || (row->says == NULL && !db->side.frozen),
	    "it reports success");
	EXPECT(!done || gamma->thaws >= row->gamma, "it leaves a member out");
	if (!trial_is_faultless())
		return;
	EXPECT(row->says != NULL ? strstr(err.msg, row->says) != NULL : done,
	    "it says \"%s\"", err.msg);
	EXPECT(db->resumes == row->db && web->resumes == row->web &&
		gamma->thaws == row->gamma,
	    "it has sent other orders");
}

static void
only_the_frozen_mirrors_of_a_lost_host_resume(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof thaws / sizeof *thaws; i++)
		trial_sweep(&(struct scenario){
		    thaws[i].name, .run = thaw, .row = &thaws[i] });
}

static void
a_host_without_the_module_has_no_mirrors(void **state)
{
	(void)state;
	trial_start("no module");
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	assert_int_equal(drbd_resume_here(&world_conf, BETA, NULL), 0);
	assert_in_range(world->ms, 0, 1000);
}

static void
a_resource_that_is_down_gets_no_answer(void **state)
{
	(void)state;
	trial_start("a resource that is down");
	set_up();
	is_off();
	strcpy(db->side.name, "other");
	assert_int_equal(drbd_handler_run(&world_conf, WORLD_JOURNAL, "db"),
	    FENCEPEER_NO_CHANGE);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_side_writes_alone_only_with_proof),
		cmocka_unit_test(only_a_promotion_gives_up_when_drbd_is_silent),
		cmocka_unit_test(only_the_frozen_mirrors_of_a_lost_host_resume),
		cmocka_unit_test(a_host_without_the_module_has_no_mirrors),
		cmocka_unit_test(a_resource_that_is_down_gets_no_answer),
	};

	return cmocka_run_group_tests(tests, trial_enter, trial_leave);
}
