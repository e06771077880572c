/* See advice.h. The operator knows whether a VM is sick. Where the advice
 * offers a choice, that decides; all other advice is followed blindly. */
#include "tests/baddays/advice.h"

#include <string.h>

#include "core/base/buf.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "tests/baddays/promises.h"
#include "tests/baddays/site.h"
#include "tests/baddays/tally.h"
#include "tests/baddays/wayback.h"

enum { COMMANDS = 32, LINE = 160, WORD = 80 };

/* The commands that touch copies, and the number of their words. */
static const struct {
	const char *begins;
	int words;
} known[] = {
	{ "acknowledge difference ", 3 },
	{ "acknowledge surge ", 3 },
	{ "backup create ", 3 },
	{ "backup prune", 2 },
	{ "backup repair ", 3 },
	{ "purge ", 2 },
	{ "replica delete ", 3 },
	{ "replicate ", 2 },
	{ "rewind ", 2 },
	{ "volume delete ", 3 },
};

struct advice {
	char v[COMMANDS][LINE];
	size_t n;
};

/* --- Reading it --- */

/* Appends the next word. Returns the rest of its sentence. */
static const char *
take_word(char line[LINE], const char *s)
{
	const size_t n = strcspn(s, " ,;`)"), used = strlen(line);
	const bool ends = n > 0 && s[n - 1] == '.';

	snprintf(line + used, LINE - used, "%s%.*s", used > 0 ? " " : "",
	    (int)(n - ends), s);
	return ends || s[n] != ' ' ? "" : s + n + 1;
}

static void
take_command(struct advice *a, const char *s, int words)
{
	char *line = a->v[a->n];

	line[0] = '\0';
	while (words-- > 0)
		s = take_word(line, s);
	while (str_begins(s, "--")) {
		const bool has_value = globs_match("--on* --store* --to*", s);

		s = take_word(line, s);
		if (has_value)
			s = take_word(line, s);
	}
	for (size_t i = 0; i < a->n; i++)
		if (str_same(a->v[i], line))
			return;
	a->n += a->n + 1 < COMMANDS;
}

/* Of each set-aside point, `doctor` says which command would go back to it. */
static bool
is_mention(const char *command)
{
	return str_begins(command + strcspn(command, "`"), "` goes back to it");
}

/* Lines may wrap within a command. */
static void
ask(struct advice *a, const char *report)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	promises_run("%s", report);
	for (const char *s = site_output(); *s != '\0'; s += strspn(s, " \n")) {
		buf_printf(&text, "%.*s ", (int)strcspn(s, " \n"), s);
		s += strcspn(s, " \n");
	}
	for (const char *s = text.p; (s = strstr(s, "xendeck ")) != NULL;) {
		s += strlen("xendeck ");
		for (size_t i = 0; i < sizeof known / sizeof *known; i++)
			if (str_begins(s, known[i].begins) && !is_mention(s))
				take_command(a, s, known[i].words);
	}
	buf_free(&text);
}

/* --- Following it --- */

/* Whether xendeck has reported what is wrong with the VM. Else it cannot know
 * that an older state has become the good one. */
static bool
is_reported(int vm)
{
	const int64_t infected_s = truth_of(vm)->infected_s;

	if (infected_s != 0)
		return promises_alarm_s(vm, "surge") > infected_s &&
		    !wayback_is_misled(vm);
	return !truth_is_sick(vm) || promises_alarm_s(vm, "difference") != 0;
}

/* The first point to which the VM is advised to go back. */
static bool
find_rewind(char point[WORD], const struct advice *a, int vm)
{
	char name[WORD];

	for (size_t i = 0; i < a->n; i++)
		if (sscanf(a->v[i], "rewind %79s --to %79s", name, point) ==
			2 &&
		    str_same(name, site_vms[vm]))
			return true;
	return false;
}

static void
run(const char *line)
{
	char kind[WORD], name[WORD];

	if (sscanf(line, "acknowledge %79s %79s", kind, name) == 2)
		promises_acknowledge(!str_same(name, site_vms[0]), kind);
	else
		promises_run("%s --yes", line);
}

static void
follow(const char *line)
{
	const struct state *good[SITE_VMS];

	FOR_EACH_SITE_VM (vm)
		good[vm] = is_reported(vm) ? promises_newest_good(vm) : NULL;
	run(line);
	FOR_EACH_SITE_VM (vm)
		if (good[vm] != NULL)
			tally_check(truth_is_sick(vm) ? TALLY_SPARED_SICK :
							TALLY_SPARED,
			    truth_descends(promises_newest_good(vm), good[vm]),
			    "the advised `%s` gives up the newest good state "
			    "of %s",
			    line, site_vms[vm]);
}

/* Whoever acknowledges gives up the hold, so the good state then lasts only
 * until it expires. */
static void
check_release(const char *line, int vm)
{
	char release[LINE];

	snprintf(release, sizeof release, "acknowledge surge %s", site_vms[vm]);
	if (truth_of(vm)->infected_s != 0 && is_reported(vm))
		tally_check(TALLY_SPARED_SICK, !str_same(line, release),
		    "the only advice for the infected %s is to release its "
		    "good backups",
		    site_vms[vm]);
}

void
advice_follow(void)
{
	struct advice a = { .n = 0 };
	bool goes_back[SITE_VMS];
	char point[WORD];

	promises_read_alarms();
	ask(&a, "status");
	ask(&a, "doctor");
	FOR_EACH_SITE_VM (vm)
		goes_back[vm] = truth_is_sick(vm) && find_rewind(point, &a, vm);
	for (size_t i = 0; i < a.n; i++) {
		bool is_declined = false;

		FOR_EACH_SITE_VM (vm)
			if (!goes_back[vm])
				check_release(a.v[i], vm);
			else if (str_begins(a.v[i], "acknowledge "))
				is_declined |=
				    str_same(strrchr(a.v[i], ' ') + 1,
					site_vms[vm]);
		if (!is_declined && !str_begins(a.v[i], "rewind "))
			follow(a.v[i]);
	}
	FOR_EACH_SITE_VM (vm)
		if (goes_back[vm] && site_disk(vm) != NULL &&
		    find_rewind(point, &a, vm))
			wayback_follow(vm, point);
}
