/* See truth.h. */
#include "tests/baddays/truth.h"

#include <assert.h>

#include "backends/os/clock.h"
#include "tests/baddays/site.h"
#include "tests/baddays/tally.h"

enum { STATES = 1024 };

static struct state states[STATES];
static size_t nstates;
static const struct state *present[SITE_VMS];

static void
add_state(int vm, struct state s)
{
	assert(nstates < STATES);
	states[nstates] = s;
	present[vm] = &states[nstates++];
}

void
truth_begin(void)
{
	FOR_EACH_SITE_VM (vm)
		add_state(vm,
		    (struct state){ .image = image_of(site_disk(vm)) });
}

const struct state *
truth_of(int vm)
{
	return present[vm];
}

const struct state *
truth_find(struct image copy)
{
	copy = image_as_written(copy);
	for (size_t i = nstates; i-- > 0;)
		if (image_same(states[i].image, copy))
			return &states[i];
	return NULL;
}

bool
truth_descends(const struct state *s, const struct state *from)
{
	while (s != NULL && s != from)
		s = s->parent;
	return s != NULL;
}

bool
truth_is_sick(int vm)
{
	return present[vm]->infected_s != 0 ||
	    (site_disk(vm) != NULL &&
		!image_same(image_of(site_disk(vm)), present[vm]->image));
}

void
truth_write(int vm, enum truth_write how, int first, int n)
{
	struct fake_file *disk = site_disk(vm);
	struct state s = *present[vm];

	if (disk == NULL)
		return;
	tally_check(TALLY_RUNS,
	    image_same(image_as_written(image_of(disk)), s.image),
	    "%s runs on data that nobody has asked for", site_vms[vm]);
	for (int i = first; i < first + n; i++)
		(how == TRUTH_WIPE ? fake_discard : fake_scribble)(disk,
		    i % IMAGE_CHUNKS, 1);
	s.parent = present[vm];
	s.image = image_as_written(image_of(disk));
	if (how != TRUTH_WORK && s.infected_s == 0)
		s.infected_s = clock_wall_s();
	if (!image_same(s.image, s.parent->image))
		add_state(vm, s);
}

void
truth_return(int vm, const struct state *s)
{
	present[vm] = s;
}
