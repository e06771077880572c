/* The shell's lines of progress fit any terminal. */
#include <string.h>

#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "tests/lib/unit.h"
#include "tui/cli/jobrows.h"

enum { VMS = 200, BEGAN_MS = 1000, NOW_MS = 31000 };

static struct conf conf;

/* Its last VM has migrated by a quarter, and its first is done. */
static struct job *
migrations(size_t n)
{
	struct plan p;
	struct job *job;

	plan_init(&p);
	for (size_t i = 0; i < n; i++) {
		struct request r;

		request_init(&r, REQ_MIGRATE);
		r.name =
		    x_asprintf(i == 1 ? "\u65e5\u672c\033[2J%zu" : "vm%zu", i);
		plan_add(&p, &r, NULL);
	}
	job = job_new("", &p, "anna", 0);
	plan_free(&p);
	job->steps[0].state = STEP_DONE;
	job->steps[n - 1].state = STEP_RUNNING;
	job->steps[n - 1].began_ms = BEGAN_MS;
	job->steps[n - 1].reached_pm = 250;
	return job;
}

/* To be freed. */
static char *
text_of(const struct job *job, struct jobrows_room room, int *lines)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct jobrows rows;

	jobrows_init(&rows, job, &conf);
	*lines = jobrows_put(&text, &rows, job, room, NOW_MS);
	jobrows_free(&rows);
	return text.p;
}

static void
the_active_vm_comes_first(void **state)
{
	struct job *job = migrations(VMS);
	int lines;
	char *text =
	    text_of(job, (struct jobrows_room){ 79, 2, false }, &lines);

	(void)state;
	assert_string_equal(text,
	    "vm199    ###-------------  22%  90 s left    migrate vm199 to ?\n"
	    "1 of 200 VMs finished, 1 under way\n");
	x_free(text);
	job_free(job);
}

static void
a_cut_line_ends_with_dots(void **state)
{
	struct job *job = migrations(VMS);
	int lines;
	char *text =
	    text_of(job, (struct jobrows_room){ 60, 2, false }, &lines);

	(void)state;
	assert_non_null(strstr(text, "left    migrate vm19...\n"));
	x_free(text);
	job_free(job);
}

static void
check_room(const struct job *job, struct jobrows_room room)
{
	int lines, seen = 0;
	char *text = text_of(job, room, &lines);

	assert_null(strchr(text, '\033'));
	for (char *line = text, *end; (end = strchr(line, '\n')) != NULL;
	     line = end + 1, seen++) {
		*end = '\0';
		assert_in_range(utf8_columns(line), 0, room.columns);
	}
	assert_int_equal(seen, lines);
	assert_in_range(lines, 1, room.lines);
	x_free(text);
}

static void
no_line_wraps_or_scrolls(void **state)
{
	(void)state;
	for (size_t n = 1; n <= VMS; n += VMS - 1) {
		struct job *job = migrations(n);

		for (int columns = 0; columns < 100; columns++)
			check_room(job,
			    (struct jobrows_room){
				columns, 1 + columns % 12, true });
		job_free(job);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_active_vm_comes_first),
		cmocka_unit_test(a_cut_line_ends_with_dots),
		cmocka_unit_test(no_line_wraps_or_scrolls),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
