/* Which plans begin with an installation on guard's host. */
#include <string.h>

#include "core/commands/task.h"
#include "core/hosts/packages.h"
#include "core/model/inventory.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { IMAGE_KB = 1 << 20 };

static const struct example {
	bool on_host, only_required;
	enum taskstep_id step;
	const char *setup;
	int64_t kb;
	const char *names;
} examples[] = {
	{ true, false, TASKSTEP_GET_FILES, "", 0,
	    "libguestfs-xfs python3-pyfuse3" },
	{ false, false, TASKSTEP_GET_FILES, "", 0, "" },
	{ true, false, TASKSTEP_PREPARE, "import", IMAGE_KB << 1,
	    "libguestfs-xfs" },
	{ true, false, TASKSTEP_PREPARE, "import", IMAGE_KB, "" },
	{ true, false, TASKSTEP_PREPARE, "cloud-init", IMAGE_KB << 1, "" },
	{ true, true, TASKSTEP_PREPARE, "import", IMAGE_KB << 1, "" },
};

static bool
has_only_fuse(const char *pattern)
{
	return strstr(pattern, "fusermount3") != NULL;
}

static void
check_example(const struct example *e, struct world *w)
{
	struct packages k = { has_only_fuse, e->only_required,
		BUF_INIT(BUF_UNLIMITED) };
	struct plan p;
	struct task t;

	w->conf.hosts[1].is_self = e->on_host;
	plan_init(&p);
	task_init(&t, &p, &w->conf, 0);
	STEP_PUT(&t.args, .image.kind = "image", .image.setup = e->setup,
	    .kb = e->kb);
	task_step(&t, TASK_PREPARE, e->step, "work");
	task_add(&p, &t, "work");
	packages_offer(&p, &k, w->model);
	assert_string_equal(k.names.len > 0 ? k.names.p : "", e->names);
	assert_int_equal(p.n, k.names.len > 0 ? 2 : 1);
	if (p.n == 2) {
		assert_int_equal(p.steps[0].req.host, 1);
		/* An import goes on if apt fails. */
		assert_int_equal(p.steps[1].nafter,
		    e->step != TASKSTEP_PREPARE);
		assert_int_equal(p.steps[1].nbehind,
		    e->step == TASKSTEP_PREPARE);
	}
	plan_free(&p);
	buf_free(&k.names);
}

static size_t
steps_after_refusal(enum err_kind kind, const struct model *m)
{
	struct packages k = { has_only_fuse, false, BUF_INIT(BUF_UNLIMITED) };
	struct err refusal;
	struct plan p;
	size_t n;

	err_set(&refusal, kind, "no");
	plan_init(&p);
	packages_offer_for_source(&p, &k, m, &refusal);
	n = p.n;
	plan_free(&p);
	buf_free(&k.names);
	return n;
}

static void
offers_only_what_is_needed(void **state)
{
	const struct sourceinfo image = { SOURCE_DISK, .disk_kb = { IMAGE_KB },
		.ndisks = 1, .types = "hvm", .uneditable = "it has LVM",
		.needs_guestfs = true };
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	struct world w;

	(void)state;
	world_init(&w, 1, 2);
	w.conf.hosts[1].transport = TRANSPORT_LOCAL;
	sourceinfo_put(&lines, &image);
	inventory_read(w.model, lines.p, lines.len);
	for (size_t i = 0; i < sizeof examples / sizeof *examples; i++)
		check_example(&examples[i], &w);
	assert_int_equal(steps_after_refusal(ERR_REFUSED, w.model), 1);
	assert_int_equal(steps_after_refusal(ERR_USAGE, w.model), 0);
	for (int lacks = 0; lacks <= 1; lacks++) {
		buf_clear(&lines);
		sourceinfo_put(&lines,
		    &(struct sourceinfo){ SOURCE_DISK, .needs_grub = lacks });
		inventory_read(w.model, lines.p, lines.len);
		assert_int_equal(steps_after_refusal(ERR_REFUSED, w.model),
		    lacks);
	}
	buf_free(&lines);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(offers_only_what_is_needed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
