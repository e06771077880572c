/* What counts as a start or a stop, and what only looks like one. */
#include <string.h>

#include "core/model/sightings.h"
#include "tests/lib/scene.h"
#include "tests/lib/unit.h"

enum { ALL = 0xf, WEB = 70 };

static struct scene s;
static struct sightings sightings;
static struct buf seen;

static void
note(void *arg, const struct sighting *x)
{
	(void)arg;
	assert_true(x->from_ms <= x->to_ms);
	buf_printf(&seen, "%s %s on %s;", x->is_start ? "start" : "stop", x->vm,
	    model_host(s.model, x->host)->name);
}

static void
pass(int seconds, unsigned hosts)
{
	while (seconds-- > 0) {
		scene_pass(&s, 1, hosts);
		sightings_look(&sightings, s.model, note, NULL);
	}
}

static void
stops_and_starts(void)
{
	scene_drop(&s, ALPHA, "web");
	s.obs[ALPHA].host.rebooting = "";
	pass(12, ALL);
	scene_dom(&s, BETA, 71, WEB, "web");
}

static void
reboots_with_a_new_uuid(void)
{
	scene_drop(&s, ALPHA, "web");
	s.obs[ALPHA].host.rebooting = "web/";
	pass(20, ALL);
	scene_dom(&s, ALPHA, 71, WEB + 1, "web");
}

static void
migrates(void)
{
	scene_dom(&s, BETA, 71, WEB, "web--incoming")->flags = DOM_PAUSED;
	pass(3, ALL);
	scene_drop(&s, ALPHA, "web");
	scene_drop(&s, BETA, "web--incoming");
	scene_dom(&s, BETA, 71, WEB, "web");
}

static void
migrates_to_a_silent_host(void)
{
	pass(30, ALL & ~(1u << BETA));
	scene_drop(&s, ALPHA, "web");
	scene_dom(&s, BETA, 71, WEB, "web");
	pass(30, ALL & ~(1u << BETA));
}

static void
is_renamed(void)
{
	scene_drop(&s, ALPHA, "web");
	scene_dom(&s, ALPHA, 70, WEB, "www");
}

static void
crashes(void)
{
	scene_find(&s, ALPHA, "web")->flags = DOM_SHUTDOWN;
	scene_find(&s, ALPHA, "web")->reason = REASON_CRASH;
	pass(3, ALL);
	scene_drop(&s, ALPHA, "web");
}

static void
loses_its_host(void)
{
	pass(60, ALL & ~(1u << ALPHA));
	scene_drop(&s, ALPHA, "web");
	s.obs[ALPHA].host.boot_id = "another";
	pass(30, ALL);
	scene_dom(&s, ALPHA, 71, WEB, "web");
}

static void
only_starts_and_stops_are_found(void **state)
{
	static const struct {
		void (*happen)(void);
		const char *seen;
	} cases[] = {
		{ stops_and_starts, "stop web on alpha;start web on beta;" },
		{ reboots_with_a_new_uuid, "" },
		{ migrates, "" },
		{ migrates_to_a_silent_host, "" },
		{ is_renamed, "" },
		{ crashes, "" },
		{ loses_its_host, "" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		buf_init(&seen, BUF_UNLIMITED);
		buf_printf(&seen, "%zu:", i);
		sightings = (struct sightings){ .n = 0 };
		scene_init(&s);
		scene_dom(&s, ALPHA, 70, WEB, "web");
		pass(2, ALL);
		cases[i].happen();
		pass(30, ALL);
		if (strcmp(strchr(seen.p, ':') + 1, cases[i].seen) != 0)
			fail_msg("case %s", seen.p);
		scene_free(&s);
		sightings_free(&sightings);
		buf_free(&seen);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_starts_and_stops_are_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
