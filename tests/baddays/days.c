/* What happens to the site. The schedule runs as from cron, and also stands in
 * for guard's rounds. Nothing runs in the hours that are skipped. */
#include "tests/baddays/days.h"

#include <string.h>

#include "backends/os/clock.h"
#include "core/base/str.h"
#include "core/model/surge.h"
#include "tests/baddays/advice.h"
#include "tests/baddays/programs.h"
#include "tests/baddays/promises.h"
#include "tests/baddays/site.h"
#include "tests/baddays/tally.h"
#include "tests/baddays/wayback.h"
#include "tests/deaths/lockstep.h"

enum {
	EVENTS = 26,  /* of a seed */
	MINUTE = 56,  /* of the schedule: after that of each VM */
	JOB_HOUR = 1, /* of the night */
	JOB_VM = 1,
	JOB_CHUNKS = IMAGE_CHUNKS / 2,
	CALM_PERCENT = 40,
};

static struct prng dice;

/* It lasts until the disk is done, or the VM has gone back. */
static struct attack {
	enum truth_write how;
	int speed; /* chunks in an hour */
	int next, left;
} attacks[SITE_VMS];

/* For so many more hours, its guest does no work. */
static int idle_hours[SITE_VMS];

static int
below(int n)
{
	return (int)prng_below(&dice, (uint32_t)n);
}

static bool
one_in(int n)
{
	return below(n) == 0;
}

/* --- Time --- */

static void
go_on_attacking(int vm)
{
	struct attack *a = &attacks[vm];
	const int n = a->speed < a->left ? a->speed : a->left;

	truth_write(vm, a->how, a->next, n);
	a->next += n;
	a->left -= n;
}

static void
let_guest_write(int vm)
{
	if (idle_hours[vm] > 0)
		idle_hours[vm]--;
	else
		truth_write(vm, TRUTH_WORK, below(IMAGE_CHUNKS), 1);
	if (vm == JOB_VM && clock_wall_s() % DAY_S / HOUR_S == JOB_HOUR) {
		tally(TALLY_JOB);
		truth_write(vm, TRUTH_WORK, 0, JOB_CHUNKS);
	}
	if (truth_of(vm)->infected_s == 0)
		attacks[vm].left = 0;
	if (attacks[vm].left > 0)
		go_on_attacking(vm);
}

static bool
has_said(const char *word)
{
	return strstr(site_output(), word) != NULL;
}

/* A difference that a job has met must have an alarm. */
static void
heed_output(void)
{
	const bool differs = has_said(" differed ") || has_said(" differs ");

	if (!differs && !has_said("surge"))
		return;
	promises_read_alarms();
	if (differs)
		tally_check(TALLY_ALARM_STAYS,
		    promises_alarm_s(0, "difference") != 0 ||
			promises_alarm_s(1, "difference") != 0,
		    "a difference has raised no lasting alarm");
}

static void
replicate(int vm, const char *options)
{
	if (site_dead_host() != SITE_NOWHERE || site_disk(vm) == NULL)
		return;
	promises_run("replicate %s%s --yes", site_vms[vm], options);
	heed_output();
}

static void
pass_hour(void)
{
	site_pass(HOUR_S -
	    (clock_wall_s() - (int64_t)MINUTE * MINUTE_S) % HOUR_S);
	tally(TALLY_HOUR);
	FOR_EACH_SITE_VM (vm)
		let_guest_write(vm);
	promises_run("backup run --yes");
	heed_output();
	FOR_EACH_SITE_VM (vm)
		if (one_in(3))
			replicate(vm, "");
}

/* The next hour is then that one. */
static void
skip_until(int hour)
{
	site_pass(DAY_S - (clock_wall_s() - (int64_t)hour * HOUR_S) % DAY_S);
}

static void
pass_hours(int vm)
{
	(void)vm;
	for (int n = 1 + below(2); n > 0; n--)
		pass_hour();
}

/* It ends in the hour before the nightly job. */
static void
pass_days(int vm)
{
	(void)vm;
	site_pass((int64_t)below(3) * DAY_S);
	skip_until(JOB_HOUR - 1);
	pass_hour();
}

/* --- Guests --- */

static void
attack(int vm)
{
	static const int speeds[] = { 1, 4, 12, IMAGE_CHUNKS / 2,
		IMAGE_CHUNKS };
	const int speed = speeds[below(sizeof speeds / sizeof *speeds)];

	lockstep_say("ATTACK on %s: %d chunks an hour", site_vms[vm], speed);
	tally(2 * speed >= IMAGE_CHUNKS ? TALLY_FAST_ATTACK :
					  TALLY_SLOW_ATTACK);
	attacks[vm] = (struct attack){ one_in(6) ? TRUTH_WIPE : TRUTH_ENCRYPT,
		speed, below(IMAGE_CHUNKS), IMAGE_CHUNKS - 1 };
	/* It may begin just before a backup. */
	truth_write(vm, attacks[vm].how, attacks[vm].next++, 1);
	if (one_in(2))
		pass_hour();
}

static void mend(int unused);

/* Other events may come before it ends. While the VM has an open alarm, or a
 * pool is short of space, no hour is left out. So the operator sees to those.
 */
static void
fall_idle(int vm)
{
	lockstep_say("IDLE: %s", site_vms[vm]);
	mend(vm);
	idle_hours[vm] = 5 + below(6);
	pass_hour();
	for (int i = 0; i < SURGE_HOLDS && !truth_is_sick(vm); i++)
		promises_acknowledge(vm, "surge");
	for (int i = 0; i < 3; i++)
		pass_hour();
}

static void
upgrade(int vm)
{
	lockstep_say("UPGRADE of %s", site_vms[vm]);
	tally(TALLY_JOB);
	truth_write(vm, TRUTH_WORK, below(IMAGE_CHUNKS), 12 + below(24));
}

/* --- Hardware --- */

static void
decay_volume(const struct fake_file *f, enum tally kind)
{
	const int chunk = below(IMAGE_CHUNKS);

	if (f == NULL || fake_is_zeros(f, chunk))
		return;
	lockstep_say("DECAY in chunk %d of %s on %s", chunk, f->path, f->host);
	tally(kind);
	image_decay(f, chunk);
}

static void
decay_disk(int vm)
{
	decay_volume(site_disk(vm), TALLY_DECAY_DISK);
}

/* A replica, a base, a mark or a set-aside disk. */
static void
decay_copy(int vm)
{
	const struct fake_file *chosen = NULL;
	int n = 0;

	for (const struct fake_file *f = fake->files;
	     f < fake->files + FAKE_FILES; f++)
		if (str_begins(f->path, SITE_POOL) &&
		    strstr(f->path, site_vms[vm]) != NULL &&
		    f != site_disk(vm) && one_in(++n))
			chosen = f;
	decay_volume(chosen, TALLY_DECAY_COPY);
}

/* Mostly one of the latest. */
static void
decay_backup(int vm)
{
	struct promised_backup *chosen = NULL;
	char name[2 * FAKE_NAME];

	FOR_EACH_BACKUP (b, vm)
		if (chosen == NULL || one_in(4))
			chosen = b;
	if (chosen == NULL)
		return;
	lockstep_say("DECAY in backup %s of %s on %s", chosen->id, site_vms[vm],
	    site_hosts[chosen->host]);
	tally(TALLY_DECAY_BACKUP);
	snprintf(name, sizeof name, "%s.xvda", chosen->id);
	stored_archive(programs_repository(vm, chosen->host), name)->is_rotten =
	    chosen->is_rotten = true;
}

/* Other VMs take the space, so no deletion relieves the pool. */
static void
fill_pool(int vm)
{
	static const int levels[] = { 82, 87, 91, 96 };
	struct fake_host *h = fake_host(site_hosts[below(SITE_HOSTS)]);

	(void)vm;
	h->fill = levels[below(sizeof levels / sizeof *levels)];
	lockstep_say("POOL of %s at %d %%", h->name, h->fill);
	tally(h->fill < 90 ? TALLY_TIGHT : TALLY_RESERVE);
}

static void
fail_over(int vm)
{
	if (site_dead_host() != SITE_NOWHERE)
		return;
	lockstep_say("POWER CUT on %s", site_hosts[site_host_of(vm)]);
	wayback_fail_over(site_host_of(vm));
}

/* --- The operator --- */

static void
mend(int unused)
{
	const int dead = site_dead_host();

	(void)unused;
	if (wayback_is_calm())
		return;
	lockstep_say("MENDED");
	FOR_EACH_SITE_HOST (host)
		fake_host(site_hosts[host])->fill = CALM_PERCENT;
	if (dead == SITE_NOWHERE)
		return;
	site_boot(dead);
	FOR_EACH_SITE_VM (vm) {
		wayback_start(vm);
		replicate(vm, "");
	}
}

static void
back_up(int vm)
{
	const int64_t began_s = clock_wall_s();

	if (promises_run("backup create %s --yes", site_vms[vm]) != 0)
		return;
	tally(TALLY_MANUAL);
	heed_output();
	if (!one_in(3) ||
	    promises_run("backup keep %s --yes", site_vms[vm]) != 0)
		return;
	tally(TALLY_KEEP);
	FOR_EACH_BACKUP (b, vm)
		b->is_kept |= b->at_s >= began_s;
}

static void
compare(int vm)
{
	replicate(vm, " --verify");
}

static void
acknowledge(int vm)
{
	promises_acknowledge(vm, one_in(4) ? "difference" : "surge");
}

static void
take_advice(int vm)
{
	(void)vm;
	advice_follow();
}

/* The host may die before the next round. */
static void
go_back(int vm)
{
	if (truth_is_sick(vm) && !one_in(3))
		wayback_recover(vm);
	else
		wayback_wander(vm, &dice);
	if (one_in(5) && site_disk(vm) != NULL)
		fail_over(vm);
}

static void
wait_a_while(void)
{
	if (one_in(2))
		pass_hour();
}

static void
delete_by_mistake(int vm)
{
	mend(vm);
	wayback_delete(vm, &dice, wait_a_while);
}

/* --- The story --- */

static const struct {
	int weight;
	void (*happen)(int vm); /* to a VM that runs */
} events[] = {
	{ 22, pass_hours },
	{ 7, pass_days },
	{ 3, fall_idle },
	{ 7, attack },
	{ 3, upgrade },
	{ 5, decay_disk },
	{ 4, decay_copy },
	{ 2, decay_backup },
	{ 5, fill_pool },
	{ 3, fail_over },
	{ 9, mend },
	{ 4, back_up },
	{ 4, compare },
	{ 6, acknowledge },
	{ 7, take_advice },
	{ 9, go_back },
	{ 3, delete_by_mistake },
};

static void
play_event(void)
{
	const int vm = below(SITE_VMS);
	int sum = 0;
	size_t chosen = 0;

	for (size_t i = 0; i < sizeof events / sizeof *events; i++)
		if (below(sum += events[i].weight) < events[i].weight)
			chosen = i;
	site_pass((int64_t)(1 + below(8)) * MINUTE_S);
	if (site_disk(vm) != NULL)
		events[chosen].happen(vm);
	else
		mend(vm);
}

/* The weekly comparison of the backups falls on the seeds' second day. */
void
days_prelude(void)
{
	static const int gaps[] = { 0, 3, 3, 1, 1, 1, 1, 1 }; /* days */
	enum { HOURS = 28 };

	prng_init(&dice, 0);
	truth_begin();
	FOR_EACH_SITE_HOST (host)
		fake_host(site_hosts[host])->fill = CALM_PERCENT;
	for (size_t i = 0; i < sizeof gaps / sizeof *gaps; i++) {
		site_pass((int64_t)gaps[i] * DAY_S - HOUR_S * (i > 0));
		pass_hour();
	}
	skip_until(JOB_HOUR - 1);
	for (int i = 0; i < HOURS; i++) {
		pass_hour();
		if (promises_alarm_s(JOB_VM, "surge") != 0)
			promises_acknowledge(JOB_VM, "surge");
	}
	FOR_EACH_SITE_VM (vm)
		replicate(vm, "");
}

void
days_play(uint64_t seed)
{
	prng_init(&dice, seed);
	for (int i = 0; i < EVENTS; i++)
		play_event();
	mend(0);
	FOR_EACH_SITE_VM (vm)
		if (tally_check(TALLY_HAD, site_disk(vm) != NULL,
			"%s does not run in the end", site_vms[vm]))
			wayback_recover(vm);
}
