/* Which backup of the store b is kept or released with one of the store a. */
#include <stdio.h>
#include <string.h>

#include "core/storage/backup_copies.h"
#include "tests/lib/unit.h"

/* Each backup is its store and time, in capitals if it is kept. The first is
 * the one that the operator names. */
static const struct row {
	const char *name, *backups, *kept, *released;
} rows[] = {
	{ "one job", "A1000 b0901 B1001 b1101", "1001", "1001" },
	{ "a nightly store", "A1000 B0230 b1100", "0230", "0230" },
	{ "only later ones", "a1000 b1100", "", "" },
	{ "a nearer one has come since", "A1000 B0930 b1020", "1020", "0930" },
	{ "named in the nightly store", "A0230 b0231 B1000", "0231", "" },
	{ "kept for another reason", "A1000 a0700 B0800 b0900", "0900", "" },
	{ "it stands for two", "A1000 A1200 B0230", "0230", "" },
	{ "two pairs", "A1000 A1003 B1001 B1004", "1001", "1001" },
	{ "it is not kept itself", "a1000 B1001", "1001", "" },
};

static void
expect(const struct row *r, const struct backup *b, const char *time)
{
	if (b == NULL ? time[0] != '\0' : strncmp(b->id + 9, time, 4) != 0)
		fail_msg("%s: expected \"%s\"", r->name, time);
}

static void
each_backup_has_its_counterpart(void **state)
{
	(void)state;
	for (const struct row *r = rows; r < rows + sizeof rows / sizeof *rows;
	     r++) {
		struct backup v[8];
		struct inventory inv = { .backups = v };
		char ids[8][20];

		for (size_t at = 0; at < strlen(r->backups); at += 6) {
			const char *w = r->backups + at;
			const size_t i = inv.nbackups++;

			snprintf(ids[i], sizeof ids[i], "20270105T%.4s00Z",
			    w + 1);
			v[i] = (struct backup){ .id = ids[i],
				.repository = "db",
				.verified = "",
				.store = strchr("aA", *w) != NULL ? "a" : "b",
				.note = strchr("AB", *w) != NULL ? "" : NULL };
		}
		expect(r, backup_copy_to_keep(&inv, v, "b"), r->kept);
		expect(r, backup_copy_to_release(&inv, v, "b"), r->released);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_backup_has_its_counterpart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
