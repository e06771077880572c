/* What xendeck says of a host that has reported nothing, or only a part. */
#include "core/model/inventory.h"
#include "core/planner/prospect.h"
#include "core/protect/protection.h"
#include "tests/lib/scene.h"
#include "tests/lib/unit.h"

static struct scene s;

static void
a_missing_listing_has_the_cause_of_the_link(void **state)
{
	(void)state;
	scene_link(&s, BETA, LINK_DOWN, "no SSH handshake in 15 s", NULL);
	inventory_read(s.model, "", 0);
	assert_string_equal(inventory_of(s.model)->host_error[BETA],
	    "it is unreachable: no SSH handshake in 15 s");
}

static void
a_vm_does_not_lack_room_before_its_definition_is_read(void **state)
{
	const struct uuid any = { { 0 } };
	struct protection p;

	(void)state;
	scene_init_empty(&s);
	scene_link(&s, BETA, LINK_LIVE, NULL, NULL);
	scene_send(&s, BETA);
	scene_link(&s, ALPHA, LINK_LIVE, NULL, NULL);
	scene_dom(&s, ALPHA, 90, 900, "early");
	model_apply(s.model,
	    &(struct event){ .type = EVENT_OBS,
		.host = ALPHA,
		.at = s.now,
		.wall_ms = s.wall_ms,
		.looked = s.now,
		.u.obs = &s.obs[ALPHA] });
	prospects_note_now(s.model);
	protection_failover(&p, s.model,
	    model_vm_alike(s.model, 0, &any, "early"));
	assert_string_equal(p.gap, "its definition is not read yet");
	scene_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(a_missing_listing_has_the_cause_of_the_link, &s),
		cmocka_unit_test(
		    a_vm_does_not_lack_room_before_its_definition_is_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
