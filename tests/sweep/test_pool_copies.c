/* Copies of disks, of their ranges and of boot files. A copy that is done
 * equals its source, and has holes only where its pool can bear them. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/pool/bootfile.h"
#include "backends/pool/diskvols.h"
#include "backends/pool/rangecopy.h"
#include "backends/pool/sectors.h"
#include "backends/pool/spacewatch.h"
#include "core/base/str.h"
#include "core/pools/marks.h"
#include "tests/sweep/guest.h"

#define SOURCE "/dev/alpha/root"
#define COPY   "/dev/beta/root"
#define KERNEL "/boot/vmlinuz"
#define OLD    "20260101T000000Z"
#define NEW    "20260102T000000Z"

enum { MIB_CHUNKS = (1 << 20) / FAKE_CHUNK, MAP = 8 };

static struct world {
	enum { HONEST, SHIFTED, SHORT, FAILING } sender;
	bool flips;       /* a copy within the host changes a byte */
	bool drops;       /* the writer succeeds without writing */
	bool has_no_list; /* of the source's data */
	char grain[32];   /* an answer in place of the true one */
	int full_after;   /* so many questions about the pool's space */
	int questions;
} * world;

static struct fake_file *
source(void)
{
	return fake_find("alpha", SOURCE);
}

static void
put_number(FILE *out, int64_t n, int bytes)
{
	while (bytes-- > 0)
		fputc((int)(n >> 8 * bytes & 0xff), out);
}

static void
send_frame(FILE *out, const struct fake_file *f, char letter, int64_t at,
    int64_t bytes)
{
	static char block[FAKE_CHUNK];
	int first = (int)(at / FAKE_CHUNK);
	int n = letter == 'z' ? (int)(bytes / FAKE_CHUNK) : 0, zeros = 0;

	for (int i = 0; i < n; i++)
		zeros |= fake_is_zeros(f, first + i) << i;
	fputc(letter, out);
	put_number(out, at + (n > 0 && world->sender == SHIFTED), 8);
	put_number(out, bytes, 8);
	put_number(out, zeros, 4);
	for (int i = 0; i < n && world->sender != SHORT; i++)
		if (!fake_is_zeros(f, first + i)) {
			fake_read(f, at + (int64_t)i * FAKE_CHUNK, block,
			    FAKE_CHUNK);
			fwrite(block, 1, FAKE_CHUNK, out);
		}
	fflush(out);
}

/* copy.pl's sender, with this machine for its receiver. */
static int
send_frames(const struct sweep_call *c)
{
	char line[2 * FAKE_PATH], *rest;

	while (fgets(line, sizeof line, c->in) != NULL) {
		int64_t at = strtoll(line + 1, &rest, 10);

		send_frame(c->out, source(), line[0], at,
		    strtoll(rest, NULL, 10));
		/* It goes on reading, or a late order would fail first. */
		if (world->sender == SHORT && line[0] == 'z' &&
		    freopen("/dev/null", "w", c->out) == NULL)
			return 1;
	}
	return world->sender == FAILING ? fake_die(c, "Input/output error") : 0;
}

static int
read_disk(const struct sweep_call *c)
{
	if (world->sender == FAILING)
		return fputs("dd: Input/output error\nxendeck-sum: 4294967295 "
			     "0\n",
			   c->err) < 0;
	return fake_run(c);
}

static int
write_disk(const struct sweep_call *c)
{
	if (!world->drops)
		return fake_run(c);
	while (fgetc(c->in) != EOF)
		continue;
	return 0;
}

/* PATH NEW BYTES */
static int
copy_on_host(const struct sweep_call *c)
{
	struct fake_file *to = fake_find(c->host, c->words[2]);
	struct sweep_call sum = { c->host, TOOL_ARGV("sum", c->words[1]),
		.out = c->err, .err = c->err };

	memcpy(to->chunks, source()->chunks, sizeof to->chunks);
	if (world->flips)
		fake_write(to, 1, "x", 1);
	fputs("xendeck-read: ok\nxendeck-sum: ", c->err);
	fake_run(&sum);
	sum.words = TOOL_ARGV("sum", to->path);
	sum.out = c->out;
	return fake_run(&sum);
}

static int
changes(const struct sweep_call *c)
{
	return world->has_no_list ? fake_die(c, "no thin_dump") : fake_run(c);
}

static int
grain(const struct sweep_call *c)
{
	return world->grain[0] != '\0' ? fputs(world->grain, c->out) < 0 :
					 fake_run(c);
}

/* PATH PART BYTES */
static int
iso_begin(const struct sweep_call *c)
{
	const struct fake_file *f = fake_find(c->host, c->words[1]);

	if (f != NULL)
		return fprintf(c->out, "%" PRId64 "\n", f->bytes) < 0;
	fake_create(c->host, c->words[2], strtoll(c->words[3], NULL, 10));
	return 0;
}

static int
iso_remove(const struct sweep_call *c)
{
	fake_remove(fake_find(c->host, c->words[1]));
	return 0;
}

/* The pool is also full for a moment, at the first question. */
static int
headroom(const struct sweep_call *c)
{
	if (++world->questions == 1 || world->questions > world->full_after)
		return fake_die(c, "the pool is nearly full");
	return 0;
}

static const struct sweep_fake fakes[] = { { "changes", changes },
	{ "copy", copy_on_host }, { "env", send_frames }, { "grain", grain },
	{ "headroom", headroom }, { "iso_begin", iso_begin },
	{ "iso_remove", iso_remove }, { "read", read_disk },
	{ "write", write_disk }, { NULL, NULL } };

static void
set_up_world(void)
{
	world = sweep_shared(sizeof *world);
}

static void
start(void (*set_up)(void))
{
	static struct sweep s = { .fakes = fakes };

	s.set_up = set_up;
	sweep_start(&s);
}

static void
expect_failure(bool done, const char *text)
{
	assert_false(done);
	assert_true(sweep_said(text));
}

/* --- Whole disks --- */

static void
add_disks(int chunks)
{
	set_up_world();
	fake_scribble(fake_create("alpha", SOURCE,
			  (int64_t)chunks * FAKE_CHUNK),
	    chunks / 2, 1);
	fake_create("alpha", COPY, source()->bytes);
	fake_create("beta", COPY, source()->bytes);
}

static void
set_up_full(void)
{
	add_disks(3);
}

/* After a MiB with data, its pool has one of written zeros. */
static void
set_up_sparse(void)
{
	add_disks(5 * MIB_CHUNKS);
	fake_write(source(), 4 << 20, "", 1);
}

static bool
copy_to(const char *host)
{
	struct task t;

	sweep_task_init(&t, host);
	STEP_PUT(&task_step(&t, TASK_PREPARE, TASKSTEP_COPY, "copy")->args,
	    .path = COPY, .volume.from_host = "alpha",
	    .volume.from_path = SOURCE,
	    .volume.on_host = str_same(host, "alpha"));
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

static bool
is_equal(const char *host)
{
	return fake_digest(fake_find(host, COPY)) == fake_digest(source());
}

static const char *target;

static bool
copy_disk(void)
{
	return copy_to(target);
}

static void
check_copy(bool done)
{
	EXPECT(!done || is_equal(target), "the copy differs");
	/* Garbage may take the place of the source's zeros. */
	if (done || sweep_struck() != SWEEP_GARBAGE)
		EXPECT(fake_find(target, COPY)->chunks[0] == 0,
		    "it has got zeros");
}

/* Ranges have no checksum; ssh guards their bytes. */
static void
check_ranges(bool done)
{
	check_copy(done && sweep_struck() != SWEEP_GARBAGE);
}

static void
test_disks(void **state)
{
	struct sweep s = { .fakes = fakes,
		.set_up = set_up_full,
		.run = copy_disk,
		.check = check_copy };

	(void)state;
	target = "alpha";
	sweep_run(&s);
	target = "beta";
	sweep_run(&s);
	s.set_up = set_up_sparse;
	s.check = check_ranges;
	sweep_run(&s);
}

static void
test_faulty_readers(void **state)
{
	(void)state;
	start(set_up_sparse);
	world->sender = SHIFTED;
	expect_failure(copy_to("beta"), "is damaged");
	world->sender = SHORT;
	expect_failure(copy_to("beta"), "sent too little");
	assert_false(is_equal("beta"));
	world->sender = FAILING;
	expect_failure(copy_to("beta"), "Input/output error");

	start(set_up_full);
	world->sender = FAILING;
	expect_failure(copy_to("beta"), "root: dd: Input/output error");
	world->sender = HONEST;
	world->drops = true;
	expect_failure(copy_to("beta"), "no checksum");
	assert_false(is_equal("beta"));
	world->flips = true;
	expect_failure(copy_to("alpha"), "differs from it");
}

static int
fetch(struct taskrun *t, struct err *err)
{
	return disk_fetch(t, &(struct disk){ "alpha", SOURCE, "raw" },
	    t->args.file, err);
}

static void
start_guest_at_read(const struct sweep_call *c)
{
	source()->open |= str_same(c->words[0], "read");
}

static void
test_a_fetched_disk_must_stay_idle(void **state)
{
	static const struct sweep s = { .fakes = fakes,
		.set_up = set_up_full,
		.before_call = start_guest_at_read };
	struct stat st;

	(void)state;
	sweep_start(&s);
	expect_failure(SWEEP_FUNCTION(fetch, .file = "first"), "in use");
	expect_failure(SWEEP_FUNCTION(fetch, .file = "second"), "in use");
	assert_int_equal(stat("second", &st), -1);

	source()->open = false;
	source()->bytes += FAKE_CHUNK;
	expect_failure(SWEEP_FUNCTION(fetch, .file = "first"), "File exists");
	assert_int_equal(stat("first", &st), 0);
	assert_int_equal(st.st_size, 3 * FAKE_CHUNK);
}

static int
check_sectors_in_use(struct taskrun *t, struct err *err)
{
	return sectors_check_copy(t, &(struct disk){ "alpha", SOURCE, "raw" },
	    &(struct disk){ "beta", COPY, "raw" }, true, err);
}

/* A blank disk suits any sectors, unless a guest has seen them already. */
static void
test_sectors(void **state)
{
	(void)state;
	start(set_up_full);
	fake_host("beta")->sector = 4096;
	assert_false(SWEEP_FUNCTION(check_sectors_in_use, .host = "beta"));
	assert_true(copy_to("beta"));

	start(set_up_full);
	fake_host("beta")->sector = 4096;
	fake_write(source(), 512, "EFI PART", 8);
	expect_failure(copy_to("beta"), "needs sectors of 512 bytes");
	assert_int_equal(fake_find("beta", COPY)->chunks[1], 0);
}

/* --- Ranges --- */

enum pool_kind { ZEROED, UNZEROED, UNLISTED, THICK };

/* A letter for each chunk: '.' is a hole, '0' written zeros, and 'x' data. In
 * an unzeroed pool, a write to one of a pair uncovers old data in the other. */
static const struct row {
	enum pool_kind from, to;
	enum rangecopy_mode mode;
	const char *source, *changed, *before, *after;
} rows[] = {
	{ ZEROED, ZEROED, RANGECOPY_CHANGES, "xx00..x.", "^^^^^^^^", "xxxxxxxx",
	    "xx....x." },
	{ ZEROED, THICK, RANGECOPY_CHANGES, "xx00..x.", "^^^^^^^^", "xxxxxxxx",
	    "xx0000x0" },
	{ ZEROED, UNZEROED, RANGECOPY_CHANGES, "xx00..x.", "^^^^^^^^",
	    "xxxxxxxx", "xx0000x0" },
	{ UNZEROED, UNZEROED, RANGECOPY_CHANGES, "xx00..x0", "^^^^^^^^",
	    "xxxxxxxx", "xx00..x0" },
	{ UNLISTED, UNZEROED, RANGECOPY_CHANGES, "xx00..x0", "^^^^^^^^",
	    "xxxxxxxx", "xx0000x0" },
	{ ZEROED, UNZEROED, RANGECOPY_CHANGES, "...x....", "   ^    ",
	    "........", "..0x...." },
	{ ZEROED, ZEROED, RANGECOPY_FRESH, "xx00..x.", "^^^^  ^ ", "........",
	    "xx....x." },
	{ ZEROED, UNZEROED, RANGECOPY_FRESH, "xx00..x.", "^^^^  ^ ", "00000000",
	    "xx0000x0" },
	{ UNZEROED, UNZEROED, RANGECOPY_FRESH, "xx00..x0", "^^^^  ^^",
	    "00000000", "xx00..x0" },
	{ ZEROED, ZEROED, RANGECOPY_TRIM, "..00....", "^^^^^^^^", "00000000",
	    "........" },
	{ ZEROED, UNZEROED, RANGECOPY_TRIM, "..00....", "^^^^^^^^", "00000000",
	    "00000000" },
	{ ZEROED, ZEROED, RANGECOPY_VERBATIM, "xx00..x.", "^^^^^^^^",
	    "xxxxxxxx", "xx0000x0" },
}, *row;

static void
add_mapped(const char *host, const char *path, enum pool_kind pool,
    const char *map)
{
	struct fake_file *f =
	    fake_create(host, path, (int64_t)MAP * FAKE_CHUNK);

	for (int i = 0; i < MAP; i++)
		if (map[i] == 'x')
			fake_scribble(f, i, 1);
		else if (map[i] == '0')
			fake_write(f, (int64_t)i * FAKE_CHUNK, "", 1);
	f->thick = pool == THICK;
	fake_host(host)->unzeroed = pool == UNZEROED || pool == UNLISTED;
}

static void
set_up_row(void)
{
	set_up_world();
	add_mapped("alpha", SOURCE, row->from, row->source);
	add_mapped("beta", COPY, row->to, row->before);
	world->has_no_list = row->from == UNLISTED;
}

static const char *
map_of(const struct fake_file *f)
{
	static char map[MAP + 1];

	for (int i = 0; i < MAP; i++)
		map[i] = ".0x"[(f->chunks[i] != 0) + !fake_is_zeros(f, i)];
	return map;
}

static int
send_ranges(struct taskrun *t, struct err *err)
{
	struct ranges r = { .disk_bytes = source()->bytes };
	struct rangecopy c;
	int rc = rangecopy_open(&c, t, TOOL_ARGV(COPY), err);

	for (int64_t i = 0; i < MAP; i++)
		if (row->changed[i] == '^')
			ranges_append(&r, i * FAKE_CHUNK, FAKE_CHUNK);
	c.kb_s = 1024;
	rangecopy_begin(&c, ranges_bytes(&r));
	if (rc == 0)
		rc = rangecopy_send(&c, 0, SOURCE, &r, row->mode, err);
	if (rc == 0)
		rc = rangecopy_sync(&c, err);
	rangecopy_close(&c);
	ranges_free(&r);
	if (rc != 0 && err->reason == BECAUSE_SOURCE_UNREADABLE)
		puts("it blames the source");
	return rc;
}

static bool
copy_ranges(void)
{
	return SWEEP_FUNCTION(send_ranges, .source = "alpha", .target = "beta");
}

static void
check_no_hole(bool done)
{
	const struct fake_file *copy = fake_find("beta", COPY);

	EXPECT(!done || is_equal("beta"), "the copy differs");
	for (int i = 0; i < MAP; i++)
		EXPECT(copy->chunks[i] != 0 || source()->chunks[i] == 0,
		    "the guest's zeros have become a stale hole");
}

static void
test_ranges(void **state)
{
	static const char *const grains[] = { "0 zeroed\n", "4096 zeroed\n",
		"2147483648 zeroed\n", "zeroed\n" };

	(void)state;
	for (row = rows; row < rows + sizeof rows / sizeof *rows; row++) {
		start(set_up_row);
		assert_true(copy_ranges());
		assert_string_equal(map_of(fake_find("beta", COPY)),
		    row->after);
		assert_true(is_equal("beta"));
	}
	row = &rows[3];
	sweep_run(&(struct sweep){ .fakes = fakes,
	    .set_up = set_up_row,
	    .run = copy_ranges,
	    .check = check_no_hole });

	start(set_up_row);
	source()->invalid = true;
	expect_failure(copy_ranges(), "it blames the source");
	source()->invalid = false;
	for (size_t i = 0; i < sizeof grains / sizeof *grains; i++) {
		snprintf(world->grain, sizeof world->grain, "%s", grains[i]);
		expect_failure(copy_ranges(), "the size of the chunks");
		assert_string_equal(map_of(fake_find("beta", COPY)),
		    row->before);
	}
}

/* --- Marks --- */

static int
mark_and_compare(struct taskrun *t, struct err *err)
{
	const char *mark = "/dev/alpha/xdtmp.1..root";
	struct ranges r = { .v = NULL };
	int rc = changes_mark(t, "alpha", SOURCE, mark, err);

	EXPECT(rc != 0 || fake_find("alpha", mark) != NULL, "it has no mark");
	if (rc == 0)
		rc = changes_compare(&r, t, "alpha", mark, "beta", COPY, err);
	EXPECT(rc != 0 || ranges_bytes(&r) == source()->bytes,
	    "the disks count as equal");
	ranges_free(&r);
	return rc;
}

static bool
compare(void)
{
	return SWEEP_FUNCTION(mark_and_compare, .host = "alpha");
}

static int
check_space(struct taskrun *t, struct err *err)
{
	return changes_check(t, "alpha", SOURCE, 90, err);
}

static const char *
mark_for(const char *time, const char *peer)
{
	char path[DISK_PATH_MAX];

	marks_round_path(path, SOURCE, time, peer);
	return guest_text("%s", path);
}

static int
remove_old_marks(struct taskrun *t, struct err *err)
{
	struct diskvols s;

	if (diskvols_read(&s, t, "alpha", SOURCE, err) != 0)
		return -1;
	return diskvols_sweep(&s, t, MARKS_ROUND, "beta",
	    diskvols_round(&s, NEW, "beta"), err);
}

static bool
tidy(void)
{
	return SWEEP_FUNCTION(remove_old_marks, .host = "alpha");
}

static void
set_up_marks(void)
{
	set_up_full();
	fake_snapshot(source(), mark_for(OLD, "beta"));
	fake_snapshot(source(), mark_for(OLD, "gamma"));
	fake_snapshot(source(), mark_for(OLD, "retired"));
	fake_snapshot(source(), mark_for(NEW, "beta"));
	fake_snapshot(source(), guest_text("%s2", mark_for(OLD, "beta")));
	fake_snapshot(source(), "/dev/alpha/xdbase.1..root");
}

static void
check_marks(bool done)
{
	size_t old = fake_count("alpha", mark_for(OLD, "beta")) +
	    fake_count("alpha", mark_for(OLD, "retired"));

	EXPECT(fake_count("alpha", "/dev/alpha/*") - old == 5,
	    "a volume is gone that is still needed");
	EXPECT(!done || old == 0, "an old mark is left");
}

static void
test_marks(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .set_up = set_up_full, .run = compare });
	sweep_run(&(struct sweep){
	    .set_up = set_up_marks, .run = tidy, .check = check_marks });

	assert_true(SWEEP_FUNCTION(check_space, .host = "alpha"));
	fake_host("alpha")->fill = 90;
	expect_failure(SWEEP_FUNCTION(check_space, .host = "alpha"), "full");
}

/* --- Boot files --- */

static void
set_up_kernel(void)
{
	set_up_world();
	fake_put_text("alpha", KERNEL, "the guest's kernel");
	fake_put_text("beta", KERNEL, "another host's one");
}

static int
send_kernel(struct taskrun *t, struct err *err)
{
	const char *path = bootfile_send(t,
	    &(struct disk){ "alpha", KERNEL, "raw" }, "beta", err);

	EXPECT(path == NULL ||
		str_same(fake_text("beta", path), fake_text("alpha", KERNEL)),
	    "%s is not the kernel", path);
	return path != NULL ? 0 : -1;
}

static bool
carry_kernel(void)
{
	return SWEEP_FUNCTION(send_kernel, .token = "1234abcd");
}

static void
finish_kernel(bool done)
{
	(void)done;
	EXPECT(carry_kernel(), "the next attempt fails");
	EXPECT(str_same(fake_text("beta", KERNEL), "another host's one"),
	    "the host's own kernel has changed");
}

static void
replace_kernel(const struct sweep_call *c)
{
	if (str_same(c->words[0], "read"))
		fake_put_text("alpha", KERNEL, "the updated kernel");
}

static void
test_boot_files(void **state)
{
	struct sweep s = { .fakes = fakes,
		.set_up = set_up_kernel,
		.run = carry_kernel,
		.finish = finish_kernel };

	(void)state;
	sweep_run(&s);

	s.before_call = replace_kernel;
	sweep_start(&s);
	expect_failure(carry_kernel(), "has changed meanwhile");
	fake_find("alpha", KERNEL)->bytes = INT64_C(1) << 30;
	expect_failure(carry_kernel(), "larger than");
	assert_int_equal(fake_count("beta", "*"), 1);
}

/* --- The reserve --- */

static int
work_a_minute(struct taskrun *t, struct err *err)
{
	int rc = 0;

	(void)t;
	for (int i = 0; rc == 0 && i < 60; i++)
		rc = tool_sleep(1000, err);
	return rc;
}

static int
work_watched(struct taskrun *t, struct err *err)
{
	return spacewatch_run(t, work_a_minute, spacewatch_check_fill, err);
}

static void
test_a_copy_ends_at_the_second_failure_in_a_row(void **state)
{
	(void)state;
	start(set_up_world);
	world->full_after = 100;
	assert_true(SWEEP_FUNCTION(work_watched, .host = "beta", .path = COPY,
	    .volume.fill_percent = 90));

	*world = (struct world){ .full_after = 3 };
	expect_failure(SWEEP_FUNCTION(work_watched, .host = "beta",
			   .path = COPY, .volume.fill_percent = 90),
	    "nearly full");
	assert_int_equal(world->questions, 5);
	assert_true(SWEEP_FUNCTION(work_watched, .host = "beta", .path = COPY));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_disks),
		cmocka_unit_test(test_faulty_readers),
		cmocka_unit_test(test_a_fetched_disk_must_stay_idle),
		cmocka_unit_test(test_sectors),
		cmocka_unit_test(test_ranges),
		cmocka_unit_test(test_marks),
		cmocka_unit_test(test_boot_files),
		cmocka_unit_test(
		    test_a_copy_ends_at_the_second_failure_in_a_row),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
