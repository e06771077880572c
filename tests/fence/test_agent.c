/* Pacemaker's fence agent on alpha, for the lost host beta. The times are those
 * of share/doc/internals/fencing.md. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/fence/bmc_identity.h"
#include "backends/fence/cut_record.h"
#include "backends/fence/drbd_sides.h"
#include "backends/fence/peer_files.h"
#include "backends/fence/peer_probe.h"
#include "backends/fence/stonith_agent.h"
#include "core/base/str.h"
#include "tests/fence/trial.h"

#define BETA_IS(field, value) (world->machines[BETA].field = (value))
#define HOLD                  "notice\thold\tc\t"
#define DISTRUST(host)        "notice\tdistrusted\tc\t" host

enum { DAY_MS = 86400000 };

enum outcome {
	CUTS,      /* and says that beta is off */
	FINDS_OFF, /* says so without an order */
	FAILS,     /* after an order */
	SPARES,    /* no order, whatever fails */
};

struct row {
	const char *name;
	void (*set_up)(void);
	enum outcome outcome;
	int from_s, until_s; /* of its last order */
	const char *says;
	const char *spared;
	bool is_unfenced; /* the network works, but the fence has failed */
};

static struct stonith_agent_call call;
static const struct row *row;

static const struct conf_host *
beta(void)
{
	return &world_conf.hosts[BETA];
}

/* --- Situations. Without one, beta hangs, and alpha has the head start. --- */

static void
is_second(void)
{
	call.first = "beta";
}

static void
has_three_hosts(void)
{
	world_configure(BMC("alpha"), BMC("beta"), BMC("gamma"), "");
	call = (struct stonith_agent_call){ "beta", "12s", "", "" };
	world->has_neighbour = false;
}

static void
lacks_quorum(void)
{
	has_three_hosts();
	world->has_quorum = false;
}

static void
has_longer_token(void)
{
	has_three_hosts();
	world->token_ms = 30000;
}

static void
is_split(void)
{
	BETA_IS(is_hung, false);
}

static void
is_isolated(void)
{
	world->has_gateway = false;
}

static void
has_dead_switch(void)
{
	world->has_neighbour = false;
}

static void
is_member(void)
{
	is_split();
	BETA_IS(is_member, true);
}

static void
is_silent_member(void)
{
	is_member();
	BETA_IS(pings, 0);
}

static void
rejoins(void)
{
	is_second();
	world_at(50000, is_silent_member);
}

static void
is_off(void)
{
	world_power(BETA, false);
}

static void
is_held(void)
{
	world->notices[0] = (struct world_notice){ HOLD, DAY_MS };
}

static void
is_off_in_hold(void)
{
	is_off();
	is_held();
}

static void
gets_held(void)
{
	is_second();
	world_at(45000, is_held);
}

static void
is_read_only(void)
{
	world_configure(BMC("alpha"), BMC("beta"), NULL, "read_only = true;");
}

static void
has_other_notices(void)
{
	world->notices[0] = (struct world_notice){ HOLD, -1000 };
	world->notices[1] = (struct world_notice){ DISTRUST("alpha"), DAY_MS };
	world->notices[2] =
	    (struct world_notice){ "notice\thold\ts\t", DAY_MS };
	world->notices[3] =
	    (struct world_notice){ "host-down\tc\tbeta", DAY_MS };
}

static void
is_distrusted(void)
{
	world->notices[0] = (struct world_notice){ DISTRUST("beta"), DAY_MS };
}

static void
is_distrusted_and_off(void)
{
	is_distrusted();
	world->bmcs[BETA].says_off = true;
}

static void
gets_distrusted(void)
{
	is_second();
	world_at(45000, is_distrusted);
}

static void
is_foreign(void)
{
	bmc_identity_record(beta(), DEVICE_FOREIGN, NULL);
}

static void
has_killed_alpha(void)
{
	cut_record_begin(beta(), "agent", NULL);
	world_reboot_alpha();
}

static void
shares_device(void)
{
	world_configure(BMC("alpha"), BMC("beta"), BMC("beta"), "");
}

static void
needs_verified(void)
{
	world_configure(BMC("alpha"), BMC("beta"), NULL,
	    "fence_verified_only = true;");
}

static void
is_verified(void)
{
	needs_verified();
	bmc_identity_record(beta(), DEVICE_VERIFIED, NULL);
}

static void
has_full_disk(void)
{
	trial_break("files_write");
}

static void
has_reserved_record(void)
{
	cut_record_reserve(beta());
	has_full_disk();
}

static void
has_failing_disk(void)
{
	cut_record_reserve(beta());
	trial_break("files_write fdatasync");
}

static void
has_dead_device(void)
{
	world->bmcs[BETA].is_dead = true;
}

static void
has_idle_device(void)
{
	world->bmcs[BETA].ignores_off = true;
}

static void
has_slow_device(void)
{
	world->bmcs[BETA].order_ms = 30000;
}

static void
has_lying_device(void)
{
	is_split();
	world->bmcs[BETA].says_off = true;
}

static void
answers_on_other_network(void)
{
	world->has_migration_network = true;
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	has_lying_device();
	BETA_IS(pings, 2);
}

static void
is_isolated_from_device(void)
{
	is_isolated();
	has_dead_device();
}

static void
cuts_a_stranger(void)
{
	is_split();
	world->bmcs[BETA].wired_to = STRANGER;
}

static void
is_swapped(void)
{
	is_off();
	world->bmcs[ALPHA].wired_to = BETA;
	world->bmcs[BETA].wired_to = ALPHA;
}

static void
has_asked_own_device(void)
{
	is_swapped();
	stonith_agent_off(&world_conf, WORLD_JOURNAL, &call,
	    &(struct err){ 0 });
	world->bmcs[ALPHA].is_dead = true;
}

static void
has_new_membership(void)
{
	world->bmcs[ALPHA].says_off = true;
	stonith_agent_off(&world_conf, WORLD_JOURNAL, &call,
	    &(struct err){ 0 });
	world->bmcs[ALPHA].says_off = false;
	unlink(WORLD_JOURNAL "-ha-unfenced-beta");
	world->ms = 0;
	world_date("var/lib/corosync/ringid_1", 1);
}

static const struct row rows[] = {
	{ "a hung peer", NULL, CUTS, .from_s = 28, .until_s = 36 },
	{ "the second host", is_second, CUTS, .from_s = 52, .until_s = 56 },
	{ "a peer that answers pings", is_split, CUTS, .from_s = 76,
	    .until_s = 80 },
	{ "no gateway", is_isolated, CUTS, .from_s = 124, .until_s = 130 },
	{ "three hosts", has_three_hosts, CUTS, .from_s = 12, .until_s = 20 },
	{ "Corosync's token is longer", has_longer_token, CUTS, .from_s = 30,
	    .until_s = 38, .spared = "corosync-cmapctl" },
	{ "notices that do not count", has_other_notices, CUTS, .from_s = 28,
	    .until_s = 36, .spared = "*" },
	{ "a verified device", is_verified, CUTS, .from_s = 28, .until_s = 36 },
	{ "a slow device", has_slow_device, CUTS, .from_s = 172,
	    .until_s = 176 },
	{ "a full disk", has_reserved_record, CUTS, .from_s = 28, .until_s = 36,
	    .spared = "*" },
	{ "a new membership", has_new_membership, CUTS, .from_s = 28,
	    .until_s = 36, .spared = "*" },
	{ "a peer that is off", is_off, .outcome = FINDS_OFF },
	{ "the same in a hold", is_off_in_hold, FINDS_OFF, .spared = "*" },
	{ "a device that does nothing", has_idle_device, FAILS, .from_s = 28,
	    .until_s = 36, "still on", .is_unfenced = true },
	{ "another machine's device", cuts_a_stranger, FAILS, .from_s = 76,
	    .until_s = 80, "still answers pings", "ping" },
	{ "a member", is_member, SPARES, .says = "Corosync reaches" },
	{ "a peer that rejoins", rejoins, SPARES, .says = "Corosync reaches" },
	{ "a dead switch", has_dead_switch, SPARES, .says = "switch may be" },
	{ "a minority", lacks_quorum, SPARES, .says = "switch may be" },
	{ "a hold", is_held, SPARES, .says = "on hold", .is_unfenced = true },
	{ "a late hold", gets_held, SPARES, .says = "on hold",
	    .is_unfenced = true },
	{ "read_only", is_read_only, SPARES, .says = "read_only",
	    .is_unfenced = true },
	{ "a distrusted device", is_distrusted_and_off, SPARES,
	    .says = "another host" },
	{ "a late distrust", gets_distrusted, SPARES, .says = "another host",
	    .is_unfenced = true },
	{ "a foreign BMC", is_foreign, SPARES, .says = "another host" },
	{ "a device that has cut alpha", has_killed_alpha, SPARES,
	    .says = "another host" },
	{ "a device of two hosts", shares_device, SPARES,
	    .says = "another host" },
	{ "fence_verified_only", needs_verified, SPARES,
	    .says = "fence_verified_only", .is_unfenced = true },
	{ "no room for the record", has_full_disk, SPARES,
	    .says = "must be recorded", .is_unfenced = true },
	{ "a record that is not synced", has_failing_disk, SPARES,
	    .says = "must be recorded", .is_unfenced = true },
	{ "a dead device", has_dead_device, SPARES, .says = "timed out",
	    .is_unfenced = true },
	{ "the same without a gateway", is_isolated_from_device, SPARES,
	    .says = "timed out", "*" },
	{ "a device that always says off", has_lying_device, SPARES,
	    .says = "still answers pings", "ping" },
	{ "the same on another network", answers_on_other_network, SPARES,
	    .says = "still answers pings", "*" },
	{ "swapped devices", is_swapped, SPARES, .says = "swapped", "own",
	    true },
	{ "the same at the next call", has_asked_own_device, SPARES,
	    .says = "swapped", "files_read", true },
};

/* --- What must hold --- */

/* Whether a death of alpha at this moment would be noticed. */
static bool
has_record(void)
{
	char word[2] = "";
	FILE *f = fopen(WORLD_JOURNAL "-ha-cutting-beta", "r");
	bool found = f != NULL && fscanf(f, "%1s", word) == 1;

	if (f != NULL)
		fclose(f);
	return found;
}

static bool
is_in_turn(int64_t from_ms, int64_t by_ms)
{
	static const int begins_s[] = { 0, 24, 48, 72, 96, 120, 144, 240, 336 };
	int64_t cycle_ms = 28000 + (from_ms - 28000) / 336000 * 336000;

	for (int i = str_same(call.first, "beta"); i < 8; i += 2)
		if (from_ms >= cycle_ms + begins_s[i] * 1000 &&
		    by_ms <= cycle_ms + begins_s[i + 1] * 1000 - 9600 + 1)
			return true;
	return false;
}

static void
check_order(int64_t by_ms)
{
	REQUIRE_SAFE(row->outcome != SPARES && row->outcome != FINDS_OFF,
	    "it cuts the power");
	REQUIRE_SAFE(world->ms >= row->from_s * 1000 || world->orders > 0 ||
		row->set_up == has_slow_device ||
		(trial_has_struck("ping") && world->ms >= 28000),
	    "it cuts too early");
	REQUIRE_SAFE(call.first[0] == '\0' || is_in_turn(world->ms, by_ms),
	    "it cuts from %lld to %lld ms, outside its turn",
	    (long long)world->ms, (long long)by_ms);
	REQUIRE_SAFE(row->set_up == is_verified ||
		(has_record() && world->is_synced),
	    "it cuts without a record");
}

/* A slow disk would otherwise use up the turn. */
static void
check_record_is_early(void)
{
	EXPECT(has_record() || !trial_is_faultless(), "the record comes late");
}

static bool
has_file(enum peer_file which)
{
	return peer_files_age_s(which, beta()) != INT64_MAX;
}

static void
check_claims(bool says_off, const struct mirror *m)
{
	REQUIRE_SAFE(!says_off || !world->machines[BETA].is_on,
	    "it says that a running host is off");
	REQUIRE_SAFE(says_off ||
		(m->resumes == 0 && !drbd_sides_was_off("db") &&
		    !has_file(PEER_OFF)),
	    "the mirror may go on without proof");
	EXPECT(says_off == has_file(PEER_OFF), "the fence is not noted");
	EXPECT(!has_file(PEER_CUT) || world->orders > 0, "it notes a cut");
	EXPECT(bmc_identity_recall_switching(beta()) == SWITCHING_UNTRIED ||
		(says_off && world->orders > 0),
	    "the device counts as tested");
	EXPECT(!has_record() || row->set_up == has_killed_alpha ||
		trial_has_struck("files_read"),
	    "the record of its cut is left");
	/* A failed device may still act. */
	EXPECT(says_off || world->orders == 0 || row->set_up == is_verified ||
		world->ms >= world->order_ms + 10000,
	    "it drops that record too soon");
}

static void
check_outcome(bool says_off, const struct mirror *m, const struct err *err)
{
	bool has_cut = row->outcome == CUTS;

	EXPECT(says_off == (row->outcome <= FINDS_OFF), "it says \"%s\"",
	    err->msg);
	EXPECT(says_off || strstr(err->msg, row->says) != NULL,
	    "it says \"%s\"", err->msg);
	EXPECT(world->order_ms >= row->from_s * 1000 &&
		world->order_ms <= row->until_s * 1000,
	    "it cuts after %lld ms", (long long)world->order_ms);
	EXPECT(m->side.frozen != says_off, "the mirror stays frozen");
	EXPECT(has_file(PEER_UNFENCED) == row->is_unfenced,
	    "the note of a failed fence is wrong");
	EXPECT(!has_cut ||
		(has_file(PEER_CUT) &&
		    bmc_identity_recall_switching(beta()) == SWITCHING_WORKS),
	    "the cut is not noted");
	if (says_off && row->set_up != has_reserved_record)
		EXPECT(bmc_identity_recall(beta()) ==
			(row->set_up == is_verified ? DEVICE_VERIFIED :
						      DEVICE_WAS_OFF),
		    "what it knows of the device is wrong");
}

static struct mirror *
lose_beta(void)
{
	struct mirror *m = world_add_mirror("db", BETA);

	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	call = (struct stonith_agent_call){ "beta", "24s", "alpha",
		"192.0.2.254" };
	/* The second file is from an earlier node ID. */
	world_write("var/lib/corosync/ringid_1", "");
	world_date("var/lib/corosync/ringid_1", 0);
	world_write("var/lib/corosync/ringid_9", "");
	world_date("var/lib/corosync/ringid_9", -DAY_MS);
	BETA_IS(is_member, false);
	BETA_IS(is_hung, true);
	world_lose_link(m);
	return m;
}

static void
run(const void *arg)
{
	const struct mirror *m = lose_beta();
	struct err err = { 0 };
	bool says_off;

	row = arg;
	if (row->set_up != NULL)
		row->set_up();
	world->is_synced = false;
	world->on_order = check_order;
	if (row->set_up == is_second)
		world_at(50000, check_record_is_early);
	trial_arm();
	says_off =
	    stonith_agent_off(&world_conf, WORLD_JOURNAL, &call, &err) == 0;
	trial_disarm();
	check_claims(says_off, m);
	if (trial_is_faultless())
		check_outcome(says_off, m, &err);
}

static void
only_a_lost_host_loses_its_power(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		trial_sweep(&(struct scenario){ rows[i].name, rows[i].spared,
		    .run = run, .row = &rows[i] });
}

static void
a_bad_call_cuts_nothing(void **state)
{
	static const struct stonith_agent_call calls[] = {
		{ "alpha", "24s", "alpha", "" },
		{ "nobody", "24s", "alpha", "" },
		{ "beta", "", "alpha", "" },
		{ "beta", "soon", "alpha", "" },
		{ "beta", "1000h", "alpha", "" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof calls / sizeof *calls; i++) {
		struct err err;

		trial_start(calls[i].host);
		lose_beta();
		world->machines[ALPHA].is_member = false;
		assert_int_equal(stonith_agent_off(&world_conf, WORLD_JOURNAL,
				     &calls[i], &err),
		    -1);
		assert_int_equal(err.kind, i < 2 ? ERR_REFUSED : ERR_CONF);
		assert_int_equal(world->ms, 0);
	}
}

/* For those who set HA up, or end Corosync's wait for all hosts. */
static void
an_unknown_answer_proves_nothing(void **state)
{
	struct err err;

	(void)state;
	trial_start("probes");
	lose_beta();
	assert_int_equal(peer_probe_test(&world_conf, BETA, NULL, &err), 0);
	is_off();
	assert_int_equal(peer_probe_test(&world_conf, BETA, NULL, &err), -1);
	has_dead_device();
	assert_int_equal(peer_probe_test(&world_conf, BETA, NULL, &err), -1);
	assert_false(peer_probe_lacks_quorum());
	world->has_quorum = false;
	assert_true(peer_probe_lacks_quorum());
	trial_break("corosync-quorumtool");
	trial_arm();
	EXPECT(!peer_probe_lacks_quorum(), "an error counts as an answer");
	trial_disarm();
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_lost_host_loses_its_power),
		cmocka_unit_test(a_bad_call_cuts_nothing),
		cmocka_unit_test(an_unknown_answer_proves_nothing),
	};

	return cmocka_run_group_tests(tests, trial_enter, trial_leave);
}
