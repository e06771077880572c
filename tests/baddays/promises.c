/* See promises.h. The promises are those of share/doc/backup.md and rewind.md,
 * for the default settings. */
#include "tests/baddays/promises.h"

#include <assert.h>
#include <json-c/json.h>
#include <stdlib.h>
#include <string.h>

#include "backends/os/clock.h"
#include "core/base/format.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "tests/baddays/programs.h"
#include "tests/baddays/site.h"
#include "tests/baddays/tally.h"

enum { BACKUPS = 1024, ALARMS = 128, ASIDES = 128 };
enum { RESERVE_PERCENT = 90, QUIET_CHUNKS = 2 };
enum { SLACK_S = 2 * MINUTE_S }; /* between the stores of one run */

/* Only these two may be broken at the reserve. */
static const char hourly[] = "a day of hourly backups";
static const char before_burst[] = "a week before a burst";
static const char held[] = "the backups from before an open alarm";

static struct promised_backup backups[BACKUPS];
static size_t nbackups;

/* What each VM's next backup in each store is measured against. */
static struct base {
	struct promised_backup *backup; /* or NULL */
	int64_t since_s, quiet_s;
} bases[SITE_VMS][SITE_HOSTS];

static struct open_alarm {
	int vm;
	bool is_surge, is_shown;
	int64_t until_s, seen_s; /* the first is 0 once it is acknowledged */
} alarms[ALARMS];
static size_t nalarms;

static const struct state *asides[ASIDES]; /* or NULL */
static size_t nasides;

/* --- Backups --- */

struct promised_backup *
promises_next(struct promised_backup *b, int vm)
{
	for (b = b != NULL ? b + 1 : backups; b < backups + nbackups; b++)
		if (b->vm == vm && !b->is_gone)
			return b;
	return NULL;
}

/* Of the scheduled ones. */
static bool
is_last_of_day(const struct promised_backup *b)
{
	for (const struct promised_backup *o = b + 1; o < backups + nbackups;
	     o++)
		if (o->vm == b->vm && o->host == b->host && !o->is_manual)
			return o->at_s / DAY_S != b->at_s / DAY_S;
	return true;
}

static bool
is_held(const struct promised_backup *b)
{
	for (const struct open_alarm *a = alarms; a < alarms + nalarms; a++)
		if (b->at_s <= a->until_s && (a->is_surge || a->vm == b->vm))
			return true;
	return false;
}

const char *
promises_reason(const struct promised_backup *b)
{
	const int64_t age_s = clock_wall_s() - b->at_s;

	if (b->is_rotten)
		return NULL;
	if (b->is_kept)
		return "a kept backup";
	if (age_s < WEEK_S && (b->is_manual || is_last_of_day(b)))
		return "a week of daily and manual backups";
	if (is_held(b))
		return held;
	if (clock_wall_s() - b->current_s < DAY_S)
		return hourly;
	return clock_wall_s() - b->burst_s < WEEK_S ? before_burst : NULL;
}

/* Half of the data within an hour is either a surge or an excused burst. */
static void
measure(struct promised_backup *b)
{
	struct base *base = &bases[b->vm][b->host];
	const int changed = base->backup != NULL ?
	    image_distance(base->backup->state->image, b->state->image) :
	    0;

	if (2 * changed >= IMAGE_CHUNKS &&
	    b->at_s - base->since_s < HOUR_S + SLACK_S) {
		base->backup->burst_s = b->at_s;
		base->backup->quiet_s = base->quiet_s;
	}
	*base = (struct base){ b, b->at_s,
		changed <= QUIET_CHUNKS ? b->at_s : base->quiet_s };
}

static struct stored_archive *
archive_of(const struct promised_backup *b, const char *part)
{
	struct stored_repository *r = programs_repository(b->vm, b->host);
	char name[2 * FAKE_NAME];

	snprintf(name, sizeof name, "%s.%s", b->id, part);
	for (size_t i = 0; i < r->n; i++)
		if (strcmp(r->archives[i].name, name) == 0)
			return &r->archives[i];
	return NULL;
}

static bool
is_known(const struct promised_backup *b)
{
	FOR_EACH_BACKUP (o, b->vm)
		if (o->host == b->host && o->at_s == b->at_s)
			return true;
	return false;
}

static void
find_new_backups(int vm, int host, bool is_manual)
{
	const struct stored_repository *r = programs_repository(vm, host);

	for (size_t i = 0; r != NULL && i < r->n; i++) {
		const char *name = r->archives[i].name,
			   *dot = strchr(name, '.');
		struct promised_backup b = { vm, host, .state = truth_of(vm),
			.is_manual = is_manual };

		if (!str_same(dot, ".manifest"))
			continue;
		memcpy(b.id, name, (size_t)(dot - name));
		b.at_s = b.current_s = utc_parse_ms(b.id) / 1000;
		if (is_known(&b))
			continue;
		b.stored = image_of(&archive_of(&b, "xvda")->data);
		tally(TALLY_BACKUP);
		tally_check(TALLY_STORED,
		    image_same(image_as_written(b.stored), b.state->image),
		    "backup %s of %s has other data", b.id, site_vms[vm]);
		assert(nbackups < BACKUPS);
		backups[nbackups] = b;
		measure(&backups[nbackups++]);
	}
}

static void
judge_loss(const struct promised_backup *b)
{
	const char *why = promises_reason(b);

	tally(TALLY_PRUNED);
	if ((why == hourly || why == before_burst) &&
	    fake_host(site_hosts[b->host])->fill >= RESERVE_PERCENT) {
		tally(TALLY_EARLY);
		tally_check(TALLY_SAID, strstr(site_output(), "early") != NULL,
		    "backup %s of %s goes early, without a word", b->id,
		    site_vms[b->vm]);
		return;
	}
	tally_check(TALLY_EXPIRED, why == NULL,
	    "backup %s of %s on %s is deleted, although xendeck promises %s",
	    b->id, site_vms[b->vm], site_hosts[b->host], why);
}

/* Since the last call. */
static bool
has_store_changed(int vm)
{
	static unsigned seen[SITE_VMS];
	const unsigned before = seen[vm];

	seen[vm] = 0;
	FOR_EACH_SITE_HOST (host)
		if (programs_repository(vm, host) != NULL)
			seen[vm] += programs_repository(vm, host)->version;
	return seen[vm] != before;
}

/* An hour without a backup gives its promise to the last one. */
static void
review_current(struct base *base)
{
	struct promised_backup *b = base->backup;
	char said[128];

	if (b == NULL)
		return;
	snprintf(said, sizeof said, "%.16s of %s in on-%s is still current",
	    b->id, site_vms[b->vm], site_hosts[b->host]);
	if (strstr(site_output(), said) == NULL)
		return;
	tally_check(TALLY_CURRENT,
	    image_same(b->state->image, truth_of(b->vm)->image),
	    "backup %s of %s is not current", b->id, site_vms[b->vm]);
	b->current_s = base->since_s = base->quiet_s = clock_wall_s();
}

static void
review_backups(int vm, bool is_manual)
{
	FOR_EACH_SITE_HOST (host)
		review_current(&bases[vm][host]);
	if (!has_store_changed(vm))
		return;
	FOR_EACH_SITE_HOST (host)
		find_new_backups(vm, host, is_manual);
	FOR_EACH_BACKUP (b, vm) {
		const bool is_old = clock_wall_s() - b->at_s > 2 * DAY_S;

		b->is_gone = archive_of(b, "manifest") == NULL ||
		    archive_of(b, "xvda") == NULL;
		if (b->is_gone)
			judge_loss(b);
		else if (is_old && promises_reason(b) == held)
			tally(TALLY_HELD);
		else if (is_old && promises_reason(b) == before_burst)
			tally(TALLY_BURST);
	}
}

/* --- Volumes --- */

#define FOR_EACH_COPY(f, vm)                                                   \
	for (const struct fake_file *f = fake->files;                          \
	     f < fake->files + FAKE_FILES; f++)                                \
		if (site_is_copy(f, vm))

void
promises_set_aside(const struct state *s)
{
	assert(nasides < ASIDES);
	asides[nasides++] = s;
}

void
promises_return(int vm, const struct state *s)
{
	for (size_t i = 0; i < nasides; i++)
		if (asides[i] == s)
			asides[i] = NULL;
	FOR_EACH_SITE_HOST (host)
		bases[vm][host].backup = NULL;
	FOR_EACH_BACKUP (b, vm)
		if (b->state == s)
			bases[vm][b->host] =
			    (struct base){ b, clock_wall_s(), b->at_s };
	truth_return(vm, s);
}

static bool
has_volume(const struct state *s, bool is_aside)
{
	FOR_EACH_SITE_VM (vm)
		FOR_EACH_COPY (f, vm)
			if ((!is_aside ||
				strstr(f->path, "/deleted.") != NULL) &&
			    image_same(image_as_written(image_of(f)), s->image))
				return true;
	return false;
}

/* A purge ends the promise, even if an old replica has the same bytes. */
static void
review_asides(bool is_purge)
{
	for (size_t i = 0; i < nasides; i++) {
		const bool exists =
		    asides[i] != NULL && has_volume(asides[i], is_purge);

		if (asides[i] != NULL && !is_purge)
			tally_check(TALLY_ASIDE, exists,
			    "a disk is destroyed without a purge");
		if (!exists)
			asides[i] = NULL;
	}
}

/* A bit for each chunk of the VM's state that some volume has as it was
 * written. */
static uint64_t
intact_chunks(int vm)
{
	const struct image *written = &truth_of(vm)->image;
	uint64_t bits = 0;

	FOR_EACH_COPY (f, vm)
		for (int k = 0; k < IMAGE_CHUNKS; k++)
			if (fake_chunk_hash(f, k) == written->chunks[k])
				bits |= UINT64_C(1) << k;
	return bits;
}

/* The same for those that have decayed beneath its disk, and that no write
 * explains: the disk shares them with the snapshot of its last round. */
static uint64_t
unexplained_chunks(int vm)
{
	const struct fake_file *disk = site_disk(vm), *mark = NULL;
	char pattern[FAKE_PATH];
	uint64_t bits = 0;

	snprintf(pattern, sizeof pattern, SITE_POOL "xdrep.*..%s",
	    site_vms[vm]);
	if (disk != NULL)
		mark = fake_match(disk->host, pattern);
	for (int k = 0; mark != NULL && k < IMAGE_CHUNKS; k++)
		if (disk->chunks[k] == mark->chunks[k] &&
		    fake_chunk_hash(disk, k) != truth_of(vm)->image.chunks[k])
			bits |= UINT64_C(1) << k;
	return bits;
}

/* --- Commands --- */

int
promises_run(const char *fmt, ...)
{
	const struct fake_file *disks[SITE_VMS];
	uint64_t good[SITE_VMS];
	char line[256];
	bool is_purge;
	int status;

	FORMAT_ARGS(line, fmt);
	is_purge = str_begins(line, "purge ");
	FOR_EACH_SITE_VM (vm) {
		disks[vm] = site_disk(vm);
		good[vm] = unexplained_chunks(vm) & intact_chunks(vm);
	}
	status = site_run(line);
	FOR_EACH_SITE_VM (vm) {
		review_backups(vm, str_begins(line, "backup create "));
		/* Going back rejects the replica, whatever it has. */
		if (good[vm] != 0 && !is_purge && site_disk(vm) == disks[vm])
			tally_check(TALLY_BLOCK,
			    (good[vm] & ~intact_chunks(vm)) == 0,
			    "the last good version of a block of %s is "
			    "overwritten",
			    site_vms[vm]);
	}
	review_asides(is_purge);
	return status;
}

/* --- Alarms --- */

static const char *
member(json_object *o, const char *key)
{
	return json_object_get_string(json_object_object_get(o, key));
}

/* The item of a surge is its last good backup, and that of a difference its
 * time. Returns whether the alarm is one of those. */
static bool
read_alarm(struct open_alarm *a, const char *line)
{
	json_object *o = json_tokener_parse(line);
	const char *kind = member(o, "kind"), *item = member(o, "item");
	const bool holds =
	    str_same(kind, "surge") || str_same(kind, "difference");

	if (holds) {
		*a = (struct open_alarm){ .vm = !str_same(member(o, "vm"),
					      site_vms[0]),
			.is_surge = str_same(kind, "surge"),
			.seen_s = clock_wall_s() };
		a->until_s = a->is_surge ? utc_parse_ms(item) / 1000 :
					   strtoll(item, NULL, 10);
	}
	json_object_put(o);
	return holds;
}

static void
note_alarm(struct open_alarm shown)
{
	struct open_alarm *a = alarms;

	while (a < alarms + nalarms &&
	    (a->vm != shown.vm || a->is_surge != shown.is_surge ||
		a->until_s != shown.until_s))
		a++;
	if (a == alarms + nalarms) {
		assert(nalarms < ALARMS);
		alarms[nalarms++] = shown;
		tally(a->is_surge ? TALLY_SURGE : TALLY_DIFFERENCE);
	}
	a->is_shown = true;
}

static void
list_alarms(void)
{
	struct open_alarm a;

	promises_run("alarms --json");
	for (size_t i = 0; i < nalarms; i++)
		alarms[i].is_shown = false;
	for (const char *s = site_output(); *s != '\0'; s = str_next_line(s))
		if (*s == '{' && read_alarm(&a, s))
			note_alarm(a);
}

/* Of many alarms of one kind, only some are listed. */
static bool
is_kind_shown(const struct open_alarm *a)
{
	for (const struct open_alarm *o = alarms; o < alarms + nalarms; o++)
		if (o->is_shown && o->vm == a->vm && o->is_surge == a->is_surge)
			return true;
	return false;
}

void
promises_read_alarms(void)
{
	list_alarms();
	for (const struct open_alarm *a = alarms; a < alarms + nalarms; a++)
		if (a->until_s != 0 && site_host_of(a->vm) != SITE_NOWHERE)
			tally_check(TALLY_ALARM_STAYS, is_kind_shown(a),
			    "an alarm of %s has ended by itself",
			    site_vms[a->vm]);
}

static bool
is_open(const struct open_alarm *a, int vm, const char *kind)
{
	return a->vm == vm && a->until_s != 0 &&
	    a->is_surge == str_same(kind, "surge");
}

int64_t
promises_alarm_s(int vm, const char *kind)
{
	for (size_t i = nalarms; i-- > 0;)
		if (is_open(&alarms[i], vm, kind))
			return alarms[i].seen_s;
	return 0;
}

/* A surge that was shown stands for all bursts up to the next quiet backup. */
static void
release_bursts(const struct open_alarm *a)
{
	FOR_EACH_BACKUP (b, a->vm)
		if (a->until_s >= b->quiet_s - SLACK_S &&
		    a->until_s < b->burst_s)
			b->burst_s = 0;
}

void
promises_acknowledge(int vm, const char *kind)
{
	promises_read_alarms();
	if (promises_alarm_s(vm, kind) == 0 ||
	    site_host_of(vm) == SITE_NOWHERE ||
	    promises_run("acknowledge %s %s", kind, site_vms[vm]) != 0)
		return;
	tally(TALLY_ACK);
	list_alarms();
	for (struct open_alarm *a = alarms; a < alarms + nalarms; a++) {
		if (!is_open(a, vm, kind) || a->is_shown)
			continue;
		if (a->is_surge)
			release_bursts(a);
		a->until_s = 0;
	}
}

/* --- The newest good state --- */

static bool
can_be_had(int vm, const struct state *s)
{
	FOR_EACH_BACKUP (b, vm)
		if (b->state == s && promises_reason(b) != NULL &&
		    image_same(b->stored, s->image))
			return true;
	FOR_EACH_COPY (f, vm)
		if (!str_begins(f->path, SITE_POOL "replica.") &&
		    image_same(image_of(f), s->image))
			return true;
	return false;
}

const struct state *
promises_newest_good(int vm)
{
	const struct state *s = truth_of(vm);

	while (s != NULL && (s->infected_s != 0 || !can_be_had(vm, s)))
		s = s->parent;
	return s;
}
