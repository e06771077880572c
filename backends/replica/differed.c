/* Keeps the other version of a disk that has differed. Nothing here removes an
 * earlier one, since any may be the only good one. So once DIFFERENCE_KEPT of
 * them exist, the two versions stay where they are. */
#include "backends/replica/differed.h"

#include <stdlib.h>
#include <string.h>

#include "backends/os/clock.h"
#include "backends/pool/diskvols.h"
#include "backends/pool/hostcall.h"
#include "backends/repository/backup_compare.h"
#include "backends/repository/backup_difference.h"
#include "core/base/str.h"
#include "core/model/asidename.h"
#include "core/pools/marks.h"

enum { JUDGED_BYTES = 64 << 20 }; /* more would take too many questions */

/* What both hosts have beside the disks. */
struct survey {
	struct repository_names *bases; /* of backups, for each disk */
	unsigned number;                /* the highest among the labels */
	int kept;                       /* the most copies of one disk */
};

/* Returns how many copies of that disk are set aside there; or -1. */
static int
survey_side(struct survey *s, struct repository_names *bases,
    const struct differed *x, const char *host, const char *disk,
    struct err *err)
{
	const char *answer =
	    hostcall(x->t, host, TOOL_ARGV("names", disk), err);
	struct diskvols kin;
	struct asidename n;
	int kept = 0;

	if (diskvols_parse(&kin, x->t, host, disk, answer, err) != 0)
		return -1;
	for (size_t i = 0; i < kin.n; i++)
		if (marks_is_kind(kin.v[i].name, MARKS_BACKUP))
			repository_add_name(bases, x->t, kin.v[i].name);
	for (const char *const *w = hostcall_words(x->t, answer); *w != NULL;
	     w++) {
		unsigned number;

		if (!asidename_read(&n, *w) || n.cause != ASIDE_DIFFERENCE)
			continue;
		kept += str_same(n.disk, str_base_name(disk));
		number = (unsigned)strtoul(n.label + n.vm_length +
			strlen("-differed"),
		    NULL, 10);
		number = number > 1 ? number : 1;
		if (asidename_is_for(&n, x->t->args.vm) && number > s->number)
			s->number = number;
	}
	return kept;
}

static int
survey(struct survey *s, const struct differed *x, struct err *err)
{
	*s = (struct survey){ .bases = arena_array(&x->t->mem, x->n,
				  sizeof *s->bases) };
	for (size_t i = 0; i < x->n; i++) {
		int here = survey_side(s, &s->bases[i], x, x->host,
		    x->v[i].own.disk, err);
		int there = here < 0 ? -1 :
				       survey_side(s, &s->bases[i], x, x->peer,
					   x->v[i].other.disk, err);

		if (there < 0)
			return -1;
		s->kept = here + there > s->kept ? here + there : s->kept;
	}
	return 0;
}

/* --- Which side is bad --- */

/* Whether `a` has a part of that place which `b` lacks. */
static bool
has_alone(const struct ranges *a, const struct ranges *b, struct range place)
{
	const struct ranges one = { a->disk_bytes, &place, 1, 1 };
	struct ranges there, elsewhere, both, alone;
	bool has;

	ranges_split(&there, &elsewhere, &one, a);
	ranges_split(&both, &alone, &there, b);
	has = alone.n > 0;
	ranges_free(&there);
	ranges_free(&elsewhere);
	ranges_free(&both);
	ranges_free(&alone);
	return has;
}

/* Each list has where that side differs from a backup. After a write since that
 * backup, both do. The same side must be the odd one in each place. */
static enum difference_side
odd_side(const struct ranges *places, const struct ranges *own,
    const struct ranges *other)
{
	size_t of_host = 0, of_peer = 0;

	for (size_t i = 0; i < places->n; i++) {
		of_host += has_alone(own, other, places->v[i]);
		of_peer += has_alone(other, own, places->v[i]);
	}
	if (of_host == places->n && of_peer == 0)
		return DIFFERENCE_HOST;
	return of_peer == places->n && of_host == 0 ? DIFFERENCE_PEER :
						      DIFFERENCE_EITHER;
}

static enum difference_side
ask_record(const struct differed *x, const struct differed_disk *d,
    const struct segments *record)
{
	const struct disk here = { x->host, d->own.volume, "raw" };
	const struct disk there = { x->peer, d->other.volume, "raw" };
	struct ranges own, other = { .v = NULL };
	enum difference_side side = DIFFERENCE_EITHER;
	struct err unknown;

	if (backup_compare(&own, x->t, &here, record, d->ranges, &unknown) ==
		0 &&
	    backup_compare(&other, x->t, &there, record, d->ranges, &unknown) ==
		0)
		side = odd_side(d->ranges, &own, &other);
	ranges_free(&own);
	ranges_free(&other);
	return side;
}

/* A backup that has stored the decay would blame the good side, so no record
 * may contradict another. */
static enum difference_side
ask_records(const struct differed *x, const struct differed_disk *d,
    const struct repository_names *bases)
{
	bool blames[DIFFERENCE_SIDES] = { false };
	struct segments record;

	if (bases->n == 0 || d->ranges->n == 0 ||
	    ranges_bytes(d->ranges) > JUDGED_BYTES)
		return DIFFERENCE_EITHER;
	for (size_t at = 0;
	     backup_difference_next_record(&record, x->t, bases, &at);) {
		blames[ask_record(x, d, &record)] = true;
		segments_free(&record);
	}
	if (blames[DIFFERENCE_HOST] == blames[DIFFERENCE_PEER])
		return DIFFERENCE_EITHER;
	return blames[DIFFERENCE_HOST] ? DIFFERENCE_HOST : DIFFERENCE_PEER;
}

static enum difference_side
find_bad_side(const struct differed *x, const struct survey *s)
{
	bool blames[DIFFERENCE_SIDES] = { false };

	for (size_t i = 0; i < x->n; i++)
		if (x->v[i].ranges != NULL)
			blames[ask_records(x, &x->v[i], &s->bases[i])] = true;
	if (blames[DIFFERENCE_EITHER] ||
	    blames[DIFFERENCE_HOST] == blames[DIFFERENCE_PEER])
		return DIFFERENCE_EITHER;
	return blames[DIFFERENCE_HOST] ? DIFFERENCE_HOST : DIFFERENCE_PEER;
}

/* --- The point --- */

static int
set_aside(struct difference *d, const struct differed *x,
    const struct survey *s, struct err *err)
{
	struct asidecopy copy = { x->t, x->peer, ASIDE_DIFFERENCE,
		s->number + 1, d->at_s,
		arena_array(&x->t->mem, x->n, sizeof *copy.v), x->n };
	const char *label;

	if (s->kept >= DIFFERENCE_KEPT)
		return err_set(err, ERR_FAILED,
		    "%d earlier copies are set aside; purge those that you no "
		    "longer need, from: xendeck rewind %s",
		    s->kept, x->t->args.vm);
	for (size_t i = 0; i < x->n; i++)
		copy.v[i] = x->v[i].other;
	if ((label = asidecopy_keep(&copy, err)) == NULL)
		return -1;
	d->point = label;
	return 0;
}

/* It names the first disk that differs, and counts the data of all. */
static struct difference
difference_of(const struct differed *x)
{
	const struct differed_disk *first = x->v;
	struct difference d;

	while (first->ranges == NULL && first + 1 < x->v + x->n)
		first++;
	d = difference_new(x->kind, clock_wall_s(),
	    str_base_name(first->own.disk), x->host, x->peer);
	for (const struct differed_disk *v = first; v < x->v + x->n; v++) {
		if (v->ranges == NULL)
			continue;
		for (size_t i = 0; v == first && i < v->ranges->n; i++)
			difference_add(&d, v->ranges->v[i]);
		d.kb += v != first ? ranges_bytes(v->ranges) / 1024 : 0;
	}
	return d;
}

/* The first report is for a step that dies before the second. */
int
differed_keep(struct differed *x, struct err *err)
{
	struct difference d = difference_of(x);
	const bool is_complete = d.kb >= x->kb;
	struct survey s;
	int rc;

	d.kb = is_complete ? d.kb : x->kb;
	backup_difference_report(x->t, &d);
	if ((rc = survey(&s, x, err)) == 0) {
		rc = set_aside(&d, x, &s, err);
		d.bad = is_complete ? find_bad_side(x, &s) : DIFFERENCE_EITHER;
	}
	x->found = d;
	x->sentence = backup_difference_report(x->t, &d);
	return rc == 0 ?
	    0 :
	    err_prefix(err, "%s. That is not repaired", x->sentence);
}

void
differed_add(struct differed *x, const struct difference *first)
{
	struct err unknown;
	struct survey s;

	x->found = *first;
	x->found.kb += x->kb;
	if (difference_of(x).kb < x->kb || survey(&s, x, &unknown) != 0 ||
	    find_bad_side(x, &s) != first->bad)
		x->found.bad = DIFFERENCE_EITHER;
	x->sentence = backup_difference_report(x->t, &x->found);
}
