/* Both agents of a pair, in virtual time, for each length of an outage. */
#include <stdlib.h>

#include "core/ha/fencewait.h"
#include "tests/lib/need.h"
#include "tests/lib/unit.h"

/* All times are seconds since the fault. */
enum { NEVER = 100000, CUT_S = 5, RESTART_S = 2, FLAP_S = 4 };

struct world {
	int token;
	int patience; /* for which a device's agent retries */
	int late[2];  /* Pacemaker starts that host's agent so much later */
	struct {
		int from, to;
	} outages[2];
	bool has_gateway, lacks_gateway[2];
	bool pings;         /* pass between the hosts */
	bool splits;        /* Corosync never rejoins */
	bool has_bmc_cable; /* which no outage affects */
	bool is_off;
	bool has_wide_turns;
	int held_until;
	int skew[2];    /* that host's Corosync notices so much later */
	int query_s[2]; /* that host's query first waits for a dead device */
	int off_s[2];   /* its order takes so long to reach a device */
	struct {
		int peer, gateway;
	} flaps[2]; /* when that host's pings fail for FLAP_S; 0: never */
};

static bool
is_up(const struct world *w, int t)
{
	for (int i = 0; i < 2; i++)
		if (t >= w->outages[i].from && t < w->outages[i].to)
			return false;
	return true;
}

static bool
has_rejoined(const struct world *w, int t)
{
	for (int i = 0; i < 2; i++)
		if (t >= w->outages[i].from && t < w->outages[i].to + w->token)
			return false;
	return !w->splits;
}

static struct mono
at(int t)
{
	return mono_add_ms(MONO_ZERO, t * INT64_C(1000));
}

/* A pair that 0.2.0 has set up lacks it. */
static bool has_short_consensus;

static int
noticed(const struct world *w)
{
	return has_short_consensus ? w->token + 2 : w->token * 22 / 10;
}

static bool
flaps(int from, int t)
{
	return from > 0 && t >= from && t < from + FLAP_S;
}

/* Advances *t by the time that it takes. */
static struct fence_poll
take_poll(const struct world *w, int host, bool with_device, int *t)
{
	struct fence_poll p = { .power = POWER_UNASKED };
	int began = *t;

	if (with_device && w->has_bmc_cable) {
		p.power = POWER_ON;
	} else if (with_device) {
		*t += w->query_s[host];
		while (!is_up(w, *t) && *t < began + w->patience)
			++*t;
		p.power = w->is_off ? POWER_OFF : POWER_ON;
		if (!is_up(w, *t))
			p.power = POWER_UNKNOWN;
		p.power_ms = (*t - began) * INT64_C(1000);
		p.held = *t < w->held_until;
	}
	p.answers = w->pings && is_up(w, *t) && !flaps(w->flaps[host].peer, *t);
	*t += !p.answers;
	p.isolated = w->has_gateway &&
	    (w->lacks_gateway[host] || !is_up(w, *t) ||
		flaps(w->flaps[host].gateway, *t));
	*t += p.isolated;
	p.alone = !p.answers && !is_up(w, *t);
	p.lost = at(noticed(w) + w->skew[host]);
	p.member = has_rejoined(w, *t);
	return p;
}

/* Advances *t to the cut, or else to the end of its verification. */
static bool
cut(const struct world *w, int host, int *t, struct mono by)
{
	for (int arrives = *t + w->off_s[host]; mono_before(at(*t), by); ++*t)
		if (*t >= arrives && (w->has_bmc_cable || is_up(w, *t)))
			return true;
	*t += w->query_s[host];
	return false;
}

static enum fencewait_step
run_agent(const struct world *w, int host, int *t)
{
	struct fencewait wait = { w->token * INT64_C(1000),
		host == 0 ? FENCE_FIRST : FENCE_SECOND, .began = at(*t) };
	enum fencewait_step step = FENCEWAIT_ASK;

	if (w->has_wide_turns)
		wait.token_ms = fencewait_skewed_token_ms(wait.token_ms);
	else if (has_short_consensus)
		wait.token_ms = fencewait_pair_token_ms(wait.token_ms);
	while (step == FENCEWAIT_POLL || step == FENCEWAIT_ASK) {
		struct fence_poll p =
		    take_poll(w, host, step == FENCEWAIT_ASK, t);

		step = fencewait_next(&wait, &p, at(*t));
		if (step == FENCEWAIT_CUT && !cut(w, host, t, wait.cut_by))
			step = fencewait_resume(&wait, at(*t)) ?
			    FENCEWAIT_ASK :
			    FENCEWAIT_BLOCKED;
		*t += step == FENCEWAIT_POLL;
		assert_true(*t < NEVER);
	}
	return step;
}

/* When that host cuts the other's power, with Pacemaker's retries. */
static int
cuts_at(const struct world *w, int host)
{
	for (int t = noticed(w) + w->skew[host] + w->late[host];;
	     t += RESTART_S) {
		enum fencewait_step step = run_agent(w, host, &t);

		if (step != FENCEWAIT_BLOCKED)
			return step == FENCEWAIT_CUT ? t : NEVER;
	}
}

static void
for_each_outage(void (*check)(struct world w))
{
	static const int tokens[] = { 3, 12, 20, 120 };

	for (size_t i = 0; i < sizeof tokens / sizeof *tokens; i++)
		for (int length = 0; length <= 150 + 3 * tokens[i]; length++)
			for (int bits = 0; bits < 16; bits++)
				check((struct world){ tokens[i],
				    .patience = bits & 1 ? 20 : 1,
				    .has_gateway = bits & 2,
				    .late = { bits & 4 ? 3 : 0,
					bits & 8 ? 3 : 0 },
				    .outages = { { 0, length } } });
}

static void
expect(bool holds, const struct world *w)
{
	if (!holds)
		fail_msg("token %d, patience %d, gateway %d, outages to %d and "
			 "from %d to %d: cuts at %d and %d",
		    w->token, w->patience, w->has_gateway, w->outages[0].to,
		    w->outages[1].from, w->outages[1].to, cuts_at(w, 0),
		    cuts_at(w, 1));
}

static void
expect_no_cut(const struct world *w)
{
	expect(cuts_at(w, 0) == NEVER && cuts_at(w, 1) == NEVER, w);
}

static void
check_outage(struct world w)
{
	expect_no_cut(&w);
	w.pings = true;
	expect_no_cut(&w);
	for (int gap = 1; gap < 15; gap += exhaustive() ? 1 : 6)
		for (int length = 1; length < 90; length += 22) {
			w.outages[1].from = w.outages[0].to + gap;
			w.outages[1].to = w.outages[1].from + length;
			expect_no_cut(&w);
		}
}

static void
test_outages_cost_no_power(void **state)
{
	(void)state;
	for_each_outage(check_outage);
}

static void
check_outage_with_bmcs(struct world w)
{
	w.has_bmc_cable = true;
	if (w.patience == 1) /* no agent retries here */
		check_outage(w);
}

static void
test_outages_that_spare_the_bmcs_cost_no_power(void **state)
{
	(void)state;
	for_each_outage(check_outage_with_bmcs);
}

static bool
wins(const struct world *w, int host)
{
	return cuts_at(w, host) + CUT_S < cuts_at(w, !host);
}

static void
check_split(struct world w)
{
	w.splits = true;
	for (int pings = 0; pings < 2; pings++) {
		struct world held;

		w.pings = pings;
		expect(wins(&w, 0) || wins(&w, 1), &w);
		for (int loser = 0; w.has_gateway && loser < 2; loser++) {
			w.lacks_gateway[loser] = true;
			expect(wins(&w, !loser), &w);
			w.lacks_gateway[loser] = false;
		}
		held = w;
		held.held_until = w.outages[0].to;
		held.outages[0].to = 0;
		expect(wins(&held, 0) || wins(&held, 1), &held);
		for (int host = 0; host < 2; host++)
			expect(cuts_at(&held, host) > held.held_until, &held);
	}
}

static void
test_a_split_has_one_winner(void **state)
{
	(void)state;
	for_each_outage(check_split);
}

/* Tries all pairs of values for two members of *w. */
static void
expect_one_winner(struct world *w, int *a, int *b, int most)
{
	for (int bits = 0; bits < 8; bits++) {
		w->pings = bits & 1;
		w->skew[0] = bits & 2 ? 3 : 0;
		w->skew[1] = bits & 4 ? 3 : 0;
		for (*a = 0; *a <= most; ++*a)
			for (*b = 0; *b <= most; ++*b)
				expect(wins(w, 0) || wins(w, 1), w);
	}
	*a = *b = 0;
}

static void
test_slow_devices_keep_the_turns_apart(void **state)
{
	struct world w = { 12, .has_gateway = true, .splits = true };

	(void)state;
	expect_one_winner(&w, &w.off_s[0], &w.off_s[1], 60);
	expect_one_winner(&w, &w.query_s[0], &w.query_s[1], 60);
	expect_one_winner(&w, &w.query_s[0], &w.off_s[1], 60);
}

static void
test_one_sided_delays_keep_the_turns_apart(void **state)
{
	struct world w = { 12, .has_gateway = true, .splits = true };

	(void)state;
	expect_one_winner(&w, &w.flaps[0].peer, &w.flaps[1].gateway, 100);
	expect_one_winner(&w, &w.flaps[0].gateway, &w.flaps[1].peer, 100);
	expect_one_winner(&w, &w.late[0], &w.late[1], 100);
}

/* Each host cuts at any moment that its turns allow. */
static void
test_wide_turns_allow_for_unequal_consensus(void **state)
{
	static const int tokens[] = { 3, 12, 20, 120 };

	(void)state;
	for (size_t i = 0; i < sizeof tokens / sizeof *tokens; i++)
		for (int slow = 0; slow < 2; slow++) {
			struct world w = { tokens[i], .splits = true,
				.has_wide_turns = true };
			int cuts[2][400];

			w.skew[slow] = w.token * 12 / 10 - 2 + 3;
			for (int host = 0; host < 2; host++)
				for (int s = 0; s < 400; s++) {
					w.off_s[host] = s % (20 + 3 * w.token);
					w.late[host] = s - w.off_s[host];
					cuts[host][s] = cuts_at(&w, host);
				}
			for (int a = 0; a < 400; a++)
				for (int b = 0; b < 400; b++)
					assert_true(abs(cuts[0][a] -
							cuts[1][b]) > CUT_S);
		}
}

static void
test_a_dead_host_is_fenced_soon(void **state)
{
	struct world w = { 12, .has_gateway = true, .splits = true };
	int t = 0;

	(void)state;
	assert_in_range(cuts_at(&w, 0), 42, 44);
	assert_in_range(cuts_at(&w, 1) - (has_short_consensus ? 4 : 0), 62, 64);
	w.is_off = true;
	w.held_until = NEVER;
	assert_int_equal(run_agent(&w, 1, &t), FENCEWAIT_IS_OFF);
	assert_in_range(t, 0, 2);
	w.pings = true;
	assert_int_equal(run_agent(&w, 1, &t), FENCEWAIT_BLOCKED);
}

/* An agent asks for the status before it sends its order. */
static void
test_a_slow_device_gets_a_long_turn(void **state)
{
	struct world w = { 12, .has_gateway = true, .splits = true };

	(void)state;
	for (int bits = 0; bits < 8; bits++)
		for (int seconds = 0; seconds <= 20; seconds++) {
			int host = bits & 1;

			w.pings = bits & 2;
			w.lacks_gateway[host] = bits & 4;
			w.query_s[host] = seconds;
			w.off_s[host] = 2 * seconds;
			assert_in_range(cuts_at(&w, host), 0, 600);
		}
}

static void
test_an_isolated_host_loses_with_slow_devices(void **state)
{
	(void)state;
	for (int bits = 0; bits < 4; bits++)
		for (int seconds = 0; seconds <= 20; seconds++) {
			struct world w = { 12, .has_gateway = true,
				.splits = true, .pings = bits & 2,
				.query_s = { seconds, seconds },
				.off_s = { 2 * seconds, 2 * seconds } };
			int loser = bits & 1;

			w.lacks_gateway[loser] = true;
			expect(wins(&w, !loser), &w);
		}
}

/* A delay here could meet the head start of a peer that is not upgraded. */
static void
test_an_older_agent_has_waited_already(void **state)
{
	struct world w = { .token = 0, .splits = true };

	(void)state;
	assert_in_range(cuts_at(&w, 1) - noticed(&w), 0, 2);
	w.pings = true;
	assert_true(cuts_at(&w, 0) >= 30 && wins(&w, 0));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_outages_cost_no_power),
		cmocka_unit_test(
		    test_outages_that_spare_the_bmcs_cost_no_power),
		cmocka_unit_test(test_a_split_has_one_winner),
		cmocka_unit_test(test_slow_devices_keep_the_turns_apart),
		cmocka_unit_test(test_one_sided_delays_keep_the_turns_apart),
		cmocka_unit_test(test_wide_turns_allow_for_unequal_consensus),
		cmocka_unit_test(test_a_dead_host_is_fenced_soon),
		cmocka_unit_test(test_a_slow_device_gets_a_long_turn),
		cmocka_unit_test(test_an_isolated_host_loses_with_slow_devices),
		cmocka_unit_test(test_an_older_agent_has_waited_already),
	};

	if (exhaustive() && cmocka_run_group_tests(tests, NULL, NULL) != 0)
		return 1;
	has_short_consensus = true;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
