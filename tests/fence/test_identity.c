/* What alpha knows of beta's fence devices, and its record of a cut. */
#include <stdio.h>
#include <string.h>

#include "backends/fence/bmc_identity.h"
#include "backends/fence/cut_record.h"
#include "backends/fence/peer_files.h"
#include "backends/fence/peer_probe.h"
#include "tests/fence/trial.h"

#define DEVICE(agent, options)                                                 \
	"{ agent = \"" agent "\"; password_file = \"/ipmi.pw\"; "              \
	"options = [ \"ip=bmc-beta\"" options " ]; }"
#define REDFISH DEVICE("fence_redfish", "")

static const struct conf_host *
beta(void)
{
	return &world_conf.hosts[BETA];
}

/* --- Situations --- */

static void
has_guids(void)
{
	static const char *const uuids[] = {
		"4c4c4544-0042-3510-8052-b4c04f4e3231",
		"4c4c4544-0042-3510-8052-b4c04f4e3232",
		"4c4c4544-0042-3510-8052-b4c04f4e3233",
	};
	static const char *const guids[] = {
		" 44 45 4c 4c 42 00 10 35 80 52 b4 c0 4f 4e 32 31",
		" 44 45 4c 4c 42 00 10 35 80 52 b4 c0 4f 4e 32 32",
		" 44 45 4c 4c 42 00 10 35 80 52 b4 c0 4f 4e 32 33",
	};

	for (int i = ALPHA; i <= GAMMA; i++) {
		world->machines[i].uuid = uuids[i];
		world->machines[i].guid = guids[i];
	}
}

static void
has_addresses(void)
{
	world->machines[ALPHA].bmc_address = "198.51.100.1";
	world->machines[BETA].bmc_address = "198.51.100.2";
	world->machines[GAMMA].bmc_address = "198.51.100.3";
}

static void
has_alphas_guid(void)
{
	has_guids();
	world->bmcs[BETA].wired_to = ALPHA;
}

static void
has_gammas_address(void)
{
	has_addresses();
	world->bmcs[BETA].wired_to = GAMMA;
}

static void
shares_uuid(void)
{
	has_guids();
	world->machines[GAMMA].uuid = world->machines[BETA].uuid;
}

static void
shares_uuid_with_lost_host(void)
{
	shares_uuid();
	world->machines[GAMMA].logins = 0;
}

static void
shares_address(void)
{
	has_addresses();
	world->machines[ALPHA].bmc_address = world->machines[BETA].bmc_address;
}

static void
was_foreign(void)
{
	bmc_identity_record(beta(), DEVICE_FOREIGN, NULL);
}

static void
is_corrected(void)
{
	was_foreign();
	has_guids();
}

static void
was_verified(void)
{
	bmc_identity_record(beta(), DEVICE_VERIFIED, NULL);
}

static void
had_other_options(void)
{
	was_verified();
	world_configure(BMC("alpha"), REDFISH, "", "");
}

static void
has_switched(void)
{
	has_guids();
	bmc_identity_record_switching(beta(), SWITCHING_WORKS, NULL);
}

/* --- Asking --- */

struct row {
	const char *name, *devices;
	void (*set_up)(void);
	enum deviceowner owner;
	const char *says;
	const char *spared;
};

#define UNVERIFIED DEVICE_UNVERIFIED, "of beta is unverified"

static const struct row rows[] = {
	{ "its GUID", BMC("beta"), has_guids, DEVICE_VERIFIED,
	    .says = "run xendeck fence verify beta" },
	{ "its address", REDFISH, has_addresses, DEVICE_VERIFIED,
	    .says = "belongs to its host" },
	{ "a device that has switched", BMC("beta"), has_switched,
	    DEVICE_VERIFIED, .says = "has switched it" },
	{ "a corrected BMC", BMC("beta"), is_corrected, DEVICE_VERIFIED,
	    .says = "belongs to its host" },
	{ "no answer since", BMC("beta"), was_verified, DEVICE_VERIFIED,
	    .says = "belongs to its host" },
	{ "another's GUID", BMC("beta"), has_alphas_guid, DEVICE_FOREIGN,
	    .says = "is the BMC of alpha" },
	{ "another's address", REDFISH, has_gammas_address, DEVICE_FOREIGN,
	    .says = "is the BMC of gamma" },
	{ "a foreign BMC that is silent", BMC("beta"), was_foreign,
	    DEVICE_FOREIGN, .says = "when it last answered" },
	{ "no identity", BMC("beta"), NULL, UNVERIFIED, NULL },
	{ "a UUID of two hosts", BMC("beta"), shares_uuid, UNVERIFIED,
	    "ha_uuid" },
	{ "the same with a lost answer", BMC("beta"),
	    shares_uuid_with_lost_host, UNVERIFIED, "ha_uuid" },
	{ "an address of two hosts", REDFISH, shares_address, UNVERIFIED,
	    "ha_bmc_address" },
	{ "an outlet before its BMC", OUTLET("beta") ", " BMC("beta"),
	    has_guids, UNVERIFIED, NULL },
	{ "a blade", DEVICE("fence_redfish", ", \"plug=2\""), has_addresses,
	    UNVERIFIED, NULL },
	{ "a port", DEVICE("fence_redfish", ", \"port=2\""), has_addresses,
	    UNVERIFIED, "*" },
	{ "a bridged BMC", DEVICE("fence_redfish", ", \"target=0x82\""),
	    has_addresses, UNVERIFIED, "*" },
	{ "other options", BMC("beta"), had_other_options, UNVERIFIED, NULL },
};

static void
set_up(const struct row *row)
{
	world_configure(BMC("alpha"), row->devices, "", "");
	if (row->set_up != NULL)
		row->set_up();
}

static void
check_owner(const struct row *row, enum deviceowner before)
{
	enum deviceowner owner = bmc_identity_recall(beta());

	REQUIRE_SAFE(owner != DEVICE_VERIFIED || row->owner == DEVICE_VERIFIED,
	    "the device counts as verified");
	REQUIRE_SAFE(before != DEVICE_FOREIGN || owner >= DEVICE_VERIFIED,
	    "it forgets a foreign BMC");
	EXPECT(owner == row->owner ||
		(!trial_is_faultless() &&
		    (owner == before || owner == DEVICE_UNVERIFIED)),
	    "the result is %d", owner);
	EXPECT(before != DEVICE_VERIFIED || owner == before,
	    "it forgets a verified device");
}

static void
verify(const void *arg)
{
	const struct row *row = arg;
	struct err err = { 0 };
	enum deviceowner before;
	bool done;

	set_up(row);
	before = bmc_identity_recall(beta());
	trial_arm();
	done = bmc_identity_verify(&world_conf, &err) == 0;
	trial_disarm();
	check_owner(row, before);
	EXPECT(!done || row->owner != DEVICE_FOREIGN ||
		strstr(trial_output(), "is unverified") != NULL,
	    "it accepts a foreign BMC");
	if (trial_is_faultless())
		EXPECT(done == (row->owner != DEVICE_FOREIGN) &&
			strstr(done ? trial_output() : err.msg, row->says) !=
			    NULL,
		    "it says \"%s\"", err.msg);
}

static void
learn(const void *arg)
{
	enum deviceowner before;

	set_up(arg);
	before = bmc_identity_recall(beta());
	trial_arm();
	bmc_identity_learn(&world_conf);
	trial_disarm();
	check_owner(arg, before);
}

static void
only_a_unique_identity_verifies_a_device(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct scenario s = { rows[i].name, rows[i].spared,
			.run = verify, .row = &rows[i] };

		trial_sweep(&s);
		s.run = learn;
		trial_sweep(&s);
	}
}

/* Else the hosts after it in the settings would hide it. */
static void
a_foreign_bmc_fails_the_whole_test(void **state)
{
	struct err err;

	(void)state;
	trial_start("three hosts");
	world_configure(BMC("alpha"), BMC("beta"), BMC("gamma"), "");
	has_alphas_guid();
	assert_int_equal(bmc_identity_verify(&world_conf, &err), -1);
	assert_true(peer_probe_notes(&world_conf, WORLD_JOURNAL, BETA)
			.distrusted);
	assert_false(peer_probe_notes(&world_conf, WORLD_JOURNAL, GAMMA)
			 .distrusted);
}

static void
ipmitool_reaches_the_bmc_that_the_agent_does(void **state)
{
	static const struct {
		const char *device, *command;
	} cases[] = {
		{ BMC("beta"), " -I lan -f /ipmi.pw -H bmc-beta -U admin" },
		{ DEVICE("fence_ilo4", ""),
		    " -I lanplus -f /ipmi.pw -H bmc-beta" },
		{ DEVICE("fence_ilo4", ", \"lanplus=0\""),
		    " -I lan -f /ipmi.pw -H bmc-beta" },
		{ DEVICE("fence_idrac",
		      ", \"lanplus=1\", \"ipport=6230\", \"target=0x82\""),
		    " -I lanplus -f /ipmi.pw -H bmc-beta -p 6230 -t 0x82" },
		{ REDFISH, NULL },
		{ "{ agent = \"fence_ipmilan\"; options = [ \"ip=bmc-beta\" ]; "
		  "}",
		    NULL },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char expected[256] = "";

		trial_start(cases[i].device);
		world_configure(BMC("alpha"), cases[i].device, NULL, "");
		bmc_identity_learn(&world_conf);
		if (cases[i].command != NULL)
			snprintf(expected, sizeof expected, "%s raw 0x06 0x37",
			    cases[i].command);
		assert_string_equal(world->ipmitool, expected);
	}
}

static void
an_outlet_is_verified_by_a_fence_and_a_boot(void **state)
{
	(void)state;
	for (int i = 0; i < 4; i++) {
		bool was_off = i & 1, was_switched_on = i & 2;

		trial_start("an outlet");
		world_configure(BMC("alpha"), OUTLET("beta"), NULL, "");
		if (was_off)
			bmc_identity_note_off(beta(), false);
		world->notices[0] = (struct world_notice){ was_switched_on ?
			    "notice\tpowered\tc\tbeta" :
			    "notice\tdown\tc\tbeta",
			60000 };
		bmc_identity_learn(&world_conf);
		assert_int_equal(bmc_identity_recall(beta()),
		    i == 3 ? DEVICE_VERIFIED : DEVICE_UNVERIFIED);
		assert_int_equal(bmc_identity_recall_switching(beta()),
		    i == 3 ? SWITCHING_WORKS : SWITCHING_UNTRIED);
	}
}

/* --- The record of a cut --- */

static void
begin_cut(void)
{
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	assert_int_equal(cut_record_begin(beta(), "7", NULL), 0);
}

static bool
is_suspect_after_reboot(void)
{
	world_reboot_alpha();
	return bmc_identity_recall(beta()) == DEVICE_SUSPECT;
}

static void
a_death_during_a_cut_is_remembered(void **state)
{
	(void)state;
	trial_start("a cut that ends");
	begin_cut();
	assert_false(cut_record_is_fatal(beta()));
	cut_record_end(beta(), "7");
	assert_false(is_suspect_after_reboot());

	trial_start("the end of another cut");
	begin_cut();
	cut_record_end(beta(), "8");
	cut_record_reserve(beta());
	assert_true(is_suspect_after_reboot());
	/* A later cut, even with the same ID, proves nothing. */
	begin_cut();
	cut_record_end(beta(), "7");
	bmc_identity_note_off(beta(), true);
	bmc_identity_learn(&world_conf);
	assert_int_equal(bmc_identity_recall(beta()), DEVICE_SUSPECT);

	world_configure(BMC("alpha"), REDFISH, NULL, "");
	assert_int_equal(bmc_identity_recall(beta()), DEVICE_UNASKED);
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	assert_true(cut_record_is_fatal(beta()));
	was_verified();
	assert_false(cut_record_is_fatal(beta()));
}

static void
a_failing_disk_leaves_no_false_record(void **state)
{
	(void)state;
	trial_start("a failing disk");
	begin_cut();
	trial_break("fdatasync files_write");
	trial_arm();
	cut_record_end(beta(), "7");
	trial_disarm();
	assert_false(is_suspect_after_reboot());
}

static void
an_unreadable_record_is_not_overwritten(void **state)
{
	(void)state;
	trial_start("an unreadable record");
	begin_cut();
	world_reboot_alpha();
	trial_break("files_read");
	trial_arm();
	EXPECT(cut_record_begin(beta(), "7", NULL) != 0, "it allows a cut");
	trial_disarm();
	assert_true(cut_record_is_fatal(beta()));
}

static void
a_record_expires_only_in_its_own_boot(void **state)
{
	(void)state;
	for (int age_s = 900; age_s <= 901; age_s++) {
		trial_start("an old record");
		begin_cut();
		world_pass(age_s * 1000);
		cut_record_review(&world_conf, BETA);
		assert_int_equal(is_suspect_after_reboot(), age_s == 900);
	}
}

struct claim {
	int age_s;          /* of the record */
	const char *theirs; /* the age of beta's cut of alpha */
	bool clears;
};

static void
review(const void *arg)
{
	const struct claim *c = arg;
	bool is_cleared;

	begin_cut();
	world_reboot_alpha();
	world_pass(c->age_s * 1000);
	world->machines[BETA].cut_age = c->theirs;
	trial_arm();
	cut_record_review(&world_conf, BETA);
	trial_disarm();
	is_cleared = !cut_record_is_fatal(beta());
	REQUIRE_SAFE(!is_cleared || c->clears, "it trusts the device again");
	EXPECT(is_cleared == c->clears || !trial_is_faultless(),
	    "the device stays suspect");
}

static void
only_the_peers_cut_at_that_time_clears_a_device(void **state)
{
	static const struct claim claims[] = { { 2000, "2030", true },
		{ 2000, "2031", false }, { 2000, "1100", true },
		{ 2000, "1099", false }, { 2000, "9223372036854775807", false },
		{ 300, "", false }, { 300, NULL, false } };

	(void)state;
	for (size_t i = 0; i < sizeof claims / sizeof *claims; i++)
		trial_sweep(&(struct scenario){
		    "a claim", .run = review, .row = &claims[i] });
}

static void
a_note_from_the_future_has_no_age(void **state)
{
	(void)state;
	trial_start("ages");
	world_configure(BMC("alpha"), BMC("beta"), NULL, "");
	peer_files_touch(PEER_CUT, beta());
	world->ms = 5000;
	assert_int_equal(peer_files_age_s(PEER_CUT, beta()), 5);
	peer_files_touch(PEER_CUT, beta());
	assert_int_equal(peer_files_age_s(PEER_CUT, beta()), 0);
	world->ms = 0;
	assert_int_equal(peer_files_age_s(PEER_CUT, beta()), INT64_MAX);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_unique_identity_verifies_a_device),
		cmocka_unit_test(a_foreign_bmc_fails_the_whole_test),
		cmocka_unit_test(ipmitool_reaches_the_bmc_that_the_agent_does),
		cmocka_unit_test(an_outlet_is_verified_by_a_fence_and_a_boot),
		cmocka_unit_test(a_death_during_a_cut_is_remembered),
		cmocka_unit_test(a_failing_disk_leaves_no_false_record),
		cmocka_unit_test(an_unreadable_record_is_not_overwritten),
		cmocka_unit_test(a_record_expires_only_in_its_own_boot),
		cmocka_unit_test(
		    only_the_peers_cut_at_that_time_clears_a_device),
		cmocka_unit_test(a_note_from_the_future_has_no_age),
	};

	return cmocka_run_group_tests(tests, trial_enter, trial_leave);
}
