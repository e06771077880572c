/* Clusters that planners once went wrong on, each cut down to what it takes. All
 * laws hold for them; tests/prop/test_reorg.c looks for more of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/lib/planlaws.h"

static fleetcase_fails *const laws[] = {
	planlaws_checker_objects, planlaws_order_matters, planlaws_wants_more,
	planlaws_suffers_from_more, planlaws_gets_lost,
	planlaws_could_be_better,
};

static const char *const cases[] = {
	/* v0 is stopped for v5, which had to go from h1 for v3: all that is for
	 * v3's sake. */
	"host h0 8G: v3 5G\n"
	"host h1 10G: v4 1G, v5 6G\n"
	"host h2 12G: v0 8G, v1 1G\n"
	"expendable: v0, v4, v5\n"
	"priority 4: v3\n"
	"together g0: v0 v3 v4\n"
	"apart g2: v1 v4 v5\n"
	"plan evacuate h0\n",
	/* The same, with VMs that change places. */
	"host h0 6G vcpus=5 kind=1: v13 1G 3cpu\n"
	"host h1 8G: v15 3G 3cpu\n"
	"host h3 12G: v0 1G, v1 3G, v6 3G, v7 3G, v9 2G\n"
	"expendable: v13, v9\n"
	"priority 1: v15\n"
	"plan down h1\n",
	/* What starts elsewhere for want of room at home had to go home by the
	 * next plan. */
	"host h1 7G: v11 1G, v2 2G, v4 2G, v9 2G\n"
	"host h2 15G:\n"
	"off: v19 1G\n"
	"away: v19\n"
	"prefer h1: v19\n"
	"plan return h1\n",
	/* A soft rule was dearer than home, for one that did not run. */
	"host h0 9G:\n"
	"host h1 9728M: v8 1G\n"
	"off: v6 1G\n"
	"away: v6\n"
	"prefer h1: v6\n"
	"apart soft g1: v6 v8\n"
	"plan return h1\n",
	/* v8 made room for nobody. */
	"host h0 8704M cpus=16: v14 512M, v7 4G, v8 2560M\n"
	"host h1 11G cpus=4: v2 7G, v9 1G\n"
	"host h2 14848M: v11 5G, v12 2G, v5 5G\n"
	"host h3 10752M: v0 5G, v4 3584M\n"
	"host h5 14848M: v15 7G, v6 5G\n"
	"off: v10 8G, v16 5632M, v17 6G\n"
	"priority 9: v10, v2\n"
	"expendable: v2\n"
	"plan start-all\n",
	/* v0 takes room of v4, which is more important, but comes with v3. */
	"host h0 14G: v4 5G\n"
	"host h1 14G: v0 1G, v1 1G, v2 3G, v3 5G\n"
	"priority 8: v0\n"
	"priority 7: v4\n"
	"expendable: v4\n"
	"together g2: v0 v3 v4\n"
	"plan evacuate h1\n",
	/* v0 was stopped for v1 and started elsewhere, which it does not allow. */
	"host h0 11G:\n"
	"host h1 15G: v0 6G\n"
	"off: v1 12G\n"
	"expendable: v0\n"
	"stays: v0\n"
	"priority 2: v1\n"
	"plan start-all\n",
	/* v7 starts away from home, which has other processors. */
	"host h1 9G:\n"
	"host h2 12G vcpus=5 kind=1: v0 1G 4cpu\n"
	"off: v7 1G 2cpu\n"
	"away: v7\n"
	"prefer h2: v7\n"
	"plan return h1 h2\n",
	/* v4 was shut down, started, and shut down once more. */
	"host h0 15G: v1 5G, v2 1G, v7 2G, v9 3G\n"
	"host h1 9G: v5 5G, v6 4G\n"
	"host h2 15G: v0 5G, v3 3G, v4 5G\n"
	"stays: v2, v3, v6, v7\n"
	"live+cold: v4\n"
	"priority 3: v9\n"
	"prefer h1: v4, v9\n"
	"prefer h0: v5\n"
	"plan return h0 h1\n",
	/* The way is long: v2 goes aside, which is where it belongs; then others that
	 * change places by threes. */
	"host h0 14G: v2 1G, v4 6G\n"
	"host h1 12G: v0 8G\n"
	"prefer h0: v0\n"
	"prefer h0: v2\n"
	"plan return h0\n",
	"host h0 5632M:\n"
	"host h1 14848M: v0 12G\n"
	"host h2 10G: v3 5G\n"
	"host h3 13824M: v2 8G, v4 3G\n"
	"off: v5 11776M\n"
	"live+cold: v3\n"
	"plan start-all\n",
	"host h0 13G: v0 4G, v2 5G\n"
	"host h2 11G: v1 6G\n"
	"host h3 9G: v4 6G\n"
	"priority 6: v0\n"
	"expendable: v0\n"
	"apart g0: v0 v1\n"
	"plan evacuate h2\n",
	"host h0 10G: v1 9G\n"
	"host h1 11G: v2 7G\n"
	"host h2 16G: v0 10G\n"
	"off: v3 10G\n"
	"allow h1 h2: v0\n"
	"live+cold: v1\n"
	"plan start-all\n",
	/* v0 and v4 were together before the rule: it is not they who keep v1 away. */
	"host h0 7G: v1 1G, v2 5G\n"
	"host h1 10G: v0 1G, v4 1G, v5 3G\n"
	"together g1: v1 v2\n"
	"apart g2: v0 v4\n"
	"plan down h0\n",
	/* v2 is stopped for a moment only, and comes back to where it was. */
	"host h0 10G: v1 3G, v2 5G\n"
	"host h1 12G: v0 5G, v3 5G\n"
	"off: v4 3G\n"
	"priority 8: v2\n"
	"expendable: v2\n"
	"plan start-all\n",
	/* v3 went aside for nothing. */
	"host h0 9G: v3 6G\n"
	"host h1 14G: v0 7G\n"
	"host h2 16G: v2 11G\n"
	"host h3 12G: v1 10G\n"
	"live+cold: v2\n"
	"plan evacuate h3\n",
	/* v2 has to come along when v7 finds a place. */
	"host h0 7G:\n"
	"host h1 8G: v2 2G, v6 1G\n"
	"host h2 16G: v3 1G, v4 1G, v5 1G\n"
	"host h3 5G: v8 1G, v9 1G\n"
	"host h4 12G: v7 7G\n"
	"host h5 9G:\n"
	"together g1: v2 v7\n"
	"plan evacuate h4\n",
	/* Whoever of v2 and v3 is shut down for a moment: with v3 there is a move less. */
	"host h0 9G: v3 6G\n"
	"host h1 11G: v0 9G\n"
	"host h3 7G: v2 7G\n"
	"off: v4 5G\n"
	"live+cold: v2, v3\n"
	"plan start-all\n",
	/* With an empty host more all possibilities were too many, and it was less even. */
	"host h1 11G: v0 1G\n"
	"host h3 7G: v13 1G\n"
	"host h4 16G:\n"
	"host h5 12G: v6 1G\n"
	"off: v10 1G, v11 1G, v12 1G, v14 1G, v2 3G, v3 1G, v9 1G\n"
	"together g0: v13 v14 v6\n"
	"plan start-all\n",
	/* So it was here; and with another one still. */
	"host h0 15G: v11 1G\n"
	"host h2 5632M:\n"
	"host h3 8704M: v3 1G, v6 1G\n"
	"host h4 12800M: v9 1G\n"
	"host h5 11G: v1 1G, v8 1G\n"
	"off: v10 1G, v5 4G, v7 1G\n"
	"together g1: v1 v3 v5\n"
	"plan start-all\n",
	/* v5 was stopped for v6, which is no more important, because v4 is, which needs nothing. */
	"host h0 8G: v4 1G, v6 2G\n"
	"host h1 13G: v2 10G, v3 2G\n"
	"host h2 12G: v1 3G, v5 8G\n"
	"host h3 10G: v0 9G\n"
	"priority 1: v4\n"
	"expendable: v5\n"
	"plan evacuate h0\n",
	/* v9 is the most important, and needs the vCPUs of several. */
	"host h0 16G vcpus=15: v12 1G, v14 1G, v15 1G 3cpu, v2 1G 3cpu, v5 1G, v6 1G 3cpu\n"
	"host h1 16G: v0 1G, v1 1G, v10 1G, v11 1G, v3 1G, v4 1G, v7 1G, v8 1G, v9 1G 4cpu\n"
	"expendable: v12\n"
	"expendable: v15\n"
	"priority 6: v2\n"
	"expendable: v2\n"
	"priority 2: v9\n"
	"plan down h1\n",
	/* v4 and v15 together have v2's room, and either of them may be left. */
	"host h0 16G: v13 3G, v15 2G, v2 3G\n"
	"host h1 16G: v14 2G, v18 3G, v3 1G, v5 3G, v7 2G, v9 2G\n"
	"host h2 16G: v0 2G, v1 2G, v11 2G, v12 2G, v16 1G, v4 2G, v6 1G, v8 2G\n"
	"priority 8: v15\n"
	"priority 7: v4\n"
	"expendable: v4\n"
	"priority 8: v9\n"
	"expendable: v9\n"
	"plan evacuate h0\n",
	/* Who makes room stays on the host that is to be empty, when it is the less important. */
	"host h0 7G: v0 3G 3cpu, v6 1G\n"
	"host h1 13G: v1 1G, v2 3G, v7 2G 4cpu\n"
	"host h2 14G: v11 3G, v13 3G 4cpu, v4 3G 3cpu\n"
	"host h3 7G vcpus=6: v8 1G 4cpu\n"
	"host h4 12G: v10 2G, v12 3G, v14 1G, v3 2G, v5 2G, v9 1G\n"
	"priority 8: v2\n"
	"expendable: v2\n"
	"priority 7: v3\n"
	"expendable: v3\n"
	"priority 7: v4\n"
	"plan evacuate h1 h2\n",
	/* v5 has to be with v1, and v3 has the room there. */
	"host h0 8G: v2 2G\n"
	"host h1 8G: v1 1G, v3 3G, v5 3G\n"
	"priority 6: v5\n"
	"expendable: v5\n"
	"together g0: v1 v5\n"
	"plan evacuate h1\n",
	/* v1 may not even be where v6 goes. */
	"host h1 7G:\n"
	"host h2 15G: v1 1G, v4 1G, v6 1G\n"
	"priority 7: v1\n"
	"expendable: v1\n"
	"together g0: v1 v6\n"
	"apart g1: v1 v4\n"
	"plan evacuate h2\n",
	/* v2 is in the way of others that belong together, and not of their room. */
	"host h0 11G: v2 4G, v4 4G\n"
	"host h3 14G:\n"
	"off: v0 4G, v1 4G\n"
	"priority 8: v2\n"
	"expendable: v2\n"
	"together g0: v0 v1 v2 v4\n"
	"plan start-all\n",
	/* v0 is too large for where v1 finds a place. */
	"host h0 13824M: v3 7G\n"
	"host h1 6G: v1 4G\n"
	"host h2 15872M: v0 10G\n"
	"host h3 9728M:\n"
	"expendable: v0\n"
	"priority 3: v1\n"
	"allow h0 h1 h3: v1\n"
	"together g1: v0 v1\n"
	"plan down h0 h1\n",
	/* v2 cannot follow v3, which went for v7's sake. */
	"host h0 12G: v0 1G, v1 2G, v4 6G\n"
	"host h1 7G: v3 3G, v5 4G\n"
	"host h2 15G: v2 1G, v7 5G, v9 4G\n"
	"host h3 12G: v8 4G\n"
	"expendable: v2\n"
	"priority 2: v7\n"
	"together g0: v0 v1 v2 v3\n"
	"together g1: v0 v1 v4\n"
	"plan evacuate h2\n",
	/* v6 has to follow v1, which went for v2's sake. */
	"host h0 9G kind=1:\n"
	"host h2 16G: v1 6G\n"
	"host h3 11G: v6 1G\n"
	"off: v2 12G, v4 11G\n"
	"expendable: v1\n"
	"priority 3: v2\n"
	"expendable: v6\n"
	"together g0: v1 v6\n"
	"plan start-all\n",
	/* v5 may not follow v4. */
	"host h0 10G: v2 1G, v3 1G, v6 2G, v7 1G\n"
	"host h1 10G: v0 2G, v1 1G, v4 1G, v5 2G\n"
	"priority 2: v4\n"
	"expendable: v5\n"
	"stays: v5\n"
	"together g1: v4 v5 v6\n"
	"plan evacuate h1\n",
	/* v1 may only migrate live, and follows v2 to other processors for its sake. */
	"host h0 12800M:\n"
	"host h1 7G kind=1: v1 1G, v2 1G\n"
	"expendable: v1\n"
	"priority 3: v2\n"
	"live+cold: v2\n"
	"together g1: v1 v2\n"
	"plan evacuate h1\n",
	/* With an empty host more, all places were looked at, but not all ways there. */
	"host h0 14G: v0 2G, v2 4G, v7 2G, v8 4G\n"
	"host h1 12G: v10 3G, v12 1G, v5 1G, v6 3G, v9 3G\n"
	"host h2 6G: v1 1G, v3 3G\n"
	"prefer h0: v1\n"
	"stays: v10\n"
	"prefer h2: v2\n"
	"cold: v3\n"
	"prefer h0: v3\n"
	"prefer h0: v6\n"
	"prefer h1: v7\n"
	"plan return h0\n",
	/* v2 comes back when there is room for v5, and is stopped again for v8. */
	"host h0 11G: v2 3G, v3 2G, v4 3G, v6 2G\n"
	"host h1 9G: v0 4G, v7 4G\n"
	"off: v5 2G, v8 3G\n"
	"priority 6: v2\n"
	"expendable: v2\n"
	"together g0: v0 v7\n"
	"plan start-all\n",
	/* v5 is stopped for v6, and then it is v7 that has its room. */
	"host h0 9G: v4 4G, v5 3G\n"
	"host h2 8G: v0 3G, v1 3G\n"
	"off: v6 3G, v7 4G\n"
	"expendable: v5\n"
	"priority 4: v6\n"
	"priority 4: v7\n"
	"plan start-all\n",
	/* v6 is stopped for v7, and less important ones then make room for v4. */
	"host h0 13G: v2 512M, v4 5632M, v7 1G\n"
	"host h1 9728M: v0 4608M\n"
	"host h2 15872M: v5 4608M, v6 6G, v9 5G\n"
	"priority 9: v2\n"
	"expendable: v2\n"
	"expendable: v6\n"
	"priority 1: v7\n"
	"priority 7: v9\n"
	"expendable: v9\n"
	"plan evacuate h0 h1\n",
	/* An empty host hides a way that only opens when others run. */
	"host h0 11G: v11 2G, v4 6G\n"
	"host h1 15G: v2 9G, v5 5G\n"
	"host h2 8G: v9 8G\n"
	"host h3 16G: v8 10G\n"
	"host h4 16G: v3 6G, v7 5G\n"
	"host h5 7G:\n"
	"off: v0 1G, v1 9G, v10 8G, v12 1G, v13 10G, v6 8G\n"
	"stays: v3\n"
	"expendable: v4\n"
	"stays: v5\n"
	"stays: v7\n"
	"live+cold: v8\n"
	"plan start-all\n",
	/* What could not be put right has to wait for what can. */
	"host h0 10G vcpus=11: v0 1G, v1 3G 4cpu, v10 2G 4cpu, v6 3G 4cpu\n"
	"host h1 5G: v17 1G, v8 4G 4cpu\n"
	"host h2 5G cpus=4: v2 3G, v3 2G\n"
	"host h3 14G cpus=16 vcpus=10: v11 1G, v14 1G 4cpu, v18 1G 4cpu, v7 1G 2cpu\n"
	"host h4 16G cpus=16: v12 4G, v13 3G, v4 3G 2cpu, v9 3G\n"
	"host h5 8G cpus=4 vcpus=10: v16 2G 4cpu, v5 2G\n"
	"allow h1 h2 h5: v10\n"
	"allow h0 h1 h4 h5: v11\n"
	"allow h2 h3 h4: v17\n"
	"allow h1 h2 h3 h5: v4\n"
	"allow h1 h3 h4: v5\n"
	"allow h1 h2 h3 h4 h5: v6\n"
	"allow h0 h2 h3 h4: v8\n"
	"apart g1: v12 v17\n"
	"plan balance\n",
	/* v2 is stopped for v1, which then goes on to h0 and leaves its place to v0. */
	"host h0 13G: v3 11G\n"
	"host h1 6G: v2 5G\n"
	"host h2 7G: v0 4G, v1 2G\n"
	"priority 2: v1\n"
	"expendable: v2\n"
	"together g0: v1 v2\n"
	"apart g1: v0 v1\n"
	"plan evacuate h2\n",
	/* v0 had its memory reduced, and has all of it when it starts: only h2 can take
	 * it then. */
	"host h0 8G: v0 1G/5G\n"
	"host h1 8G: v1 4G\n"
	"host h2 8G: v2 2G, v3 1G\n"
	"plan down h0\n",
};

static void
check(const char *text)
{
	struct err err = { .kind = ERR_NONE };
	struct fleetcase c;

	if (fleetcase_read(&c, text, &err) != 0)
		fail_msg("%s\n%s", err.msg, text);
	for (size_t i = 0; i < sizeof laws / sizeof *laws; i++)
		if (laws[i](&c, &err))
			fail_msg("%s\n%s", err.msg, text);
	fleetcase_free(&c);
}

static void
laws_hold(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		check(cases[i]);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(laws_hold),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
