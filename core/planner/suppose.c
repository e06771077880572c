/* Suppositions change a sealed fleet; one that adds something seals it again. */
#include "core/planner/suppose.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/room.h"
#include "core/planner/settle.h"
#include "core/planner/survive.h"
#include "core/base/units.h"

enum { WORDS = 4 };

const char suppose_usage[] = "down HOST, maintenance HOST, add HOST SIZE CPUS, "
    "memory NAME SIZE, vcpus VM NUMBER, priority VM NUMBER, home VM HOST, "
    "allow VM HOST, forbid VM HOST, expendable VM yes|no, "
    "tolerate_failures NUMBER or start VM";

struct words {
	const char *v[WORDS];
	size_t n;
};

static int
no_such(const char *what, const char *name, struct err *err)
{
	return err_set(err, ERR_USAGE, "there is no %s %.100s in that cluster",
	    what, name);
}

static int
read_number(long *v, const char *word, long min, long max, struct err *err)
{
	char *end;

	*v = strtol(word, &end, 10);
	if (end != word && *end == '\0' && *v >= min && *v <= max)
		return 0;
	return err_set(err, ERR_USAGE, "%.40s is not a number from %ld to %ld",
	    word, min, max);
}

static int
read_size(int64_t *kb, const char *word, struct err *err)
{
	if (units_parse_kb(kb, word) == 0 && *kb > 0)
		return 0;
	return err_set(err, ERR_USAGE, "%.40s is not a size such as 4GiB",
	    word);
}

/* --- Each of them ------------------------------------------------------------ */

static int
suppose_down(struct fleet *f, const struct words *w, struct err *err)
{
	uint32_t host = fleet_find_host(f, w->v[1]);

	if (host == FLEET_NONE)
		return no_such("host", w->v[1], err);
	f->hosts[host].use = FLEET_DOWN;
	return 0;
}

/* Kept empty; what is still on it may leave. */
static int
suppose_maintenance(struct fleet *f, const struct words *w, struct err *err)
{
	uint32_t host = fleet_find_host(f, w->v[1]);

	if (host == FLEET_NONE)
		return no_such("host", w->v[1], err);
	f->hosts[host].use = FLEET_EMPTY;
	return 0;
}

static int64_t
for_vms(int64_t kb, int64_t own_kb)
{
	return kb > own_kb ? kb - own_kb : 0;
}

/* The host that takes VMs and is nearest to that size, or NULL. */
static const struct fleet_host *
find_like(const struct fleet *f, int64_t kb)
{
	const struct fleet_host *best = NULL;
	int64_t least = INT64_MAX;

	for (size_t i = 0; i < f->nhosts; i++) {
		const struct fleet_host *h = &f->hosts[i];
		int64_t off = llabs(h->mem_kb + h->own_kb - kb);

		if (h->use == FLEET_OPEN && off < least) {
			least = off;
			best = h;
		}
	}
	return best;
}

/* Of its memory VMs get as much as on the one that is like it, and as many vCPUs for
 * each CPU. */
static void
equip(struct fleet_host *h, const struct fleet_host *like, int64_t kb,
    int32_t cpus)
{
	h->mem_kb = kb;
	h->cpus = cpus;
	if (like == NULL)
		return;
	h->own_kb = like->own_kb;
	h->mem_kb = for_vms(kb, h->own_kb);
	if (like->vcpus_max != INT32_MAX && like->cpus > 0)
		h->vcpus_max = cpus * (like->vcpus_max / like->cpus);
}

/* Copies an array of one text per host, with none for the new host `at`. */
static const char **
widen(struct fleet *f, const char **texts, uint32_t at)
{
	const char **wider;

	if (texts == NULL)
		return NULL;
	wider = arena_array(&f->mem, f->nhosts, sizeof *wider);
	for (size_t i = 0; i + 1 < f->nhosts; i++)
		wider[i < at ? i : i + 1] = texts[i];
	return wider;
}

static int
suppose_add(struct fleet *f, const struct words *w, struct err *err)
{
	struct fleet_host h = { .id = FLEET_NONE, .vcpus_max = INT32_MAX };
	uint32_t at;
	int64_t kb;
	long cpus;

	if (fleet_find_host(f, w->v[1]) != FLEET_NONE)
		return err_set(err, ERR_USAGE, "host %.64s already exists",
		    w->v[1]);
	if (read_size(&kb, w->v[2], err) != 0 ||
	    read_number(&cpus, w->v[3], 1, 4096, err) != 0)
		return -1;
	h.name = w->v[1];
	equip(&h, find_like(f, kb), kb, (int32_t)cpus);
	*fleet_add_host(f, h.name) = h;
	fleet_seal(f);
	at = fleet_find_host(f, h.name);
	for (size_t i = 0; i < f->nvms; i++) {
		f->vms[i].replicas = widen(f, f->vms[i].replicas, at);
		f->vms[i].caveats = widen(f, f->vms[i].caveats, at);
	}
	return 0;
}

static int
suppose_memory(struct fleet *f, const struct words *w, struct err *err)
{
	uint32_t vm = fleet_find_vm(f, w->v[1]);
	uint32_t host = fleet_find_host(f, w->v[1]);
	int64_t kb;

	if (vm == FLEET_NONE && host == FLEET_NONE)
		return no_such("VM or host", w->v[1], err);
	if (read_size(&kb, w->v[2], err) != 0)
		return -1;
	if (vm != FLEET_NONE)
		f->vms[vm].mem_kb = f->vms[vm].start_kb = room_needed_kb(
		    VM_TYPE_UNKNOWN, kb, kb, f->vms[vm].vcpus);
	else
		f->hosts[host].mem_kb = for_vms(kb, f->hosts[host].own_kb);
	return 0;
}

static int
find_vm(uint32_t *vm, const struct fleet *f, const char *name,
    struct err *err)
{
	*vm = fleet_find_vm(f, name);
	return *vm != FLEET_NONE ? 0 : no_such("VM", name, err);
}

static int
suppose_vcpus(struct fleet *f, const struct words *w, struct err *err)
{
	uint32_t vm;
	long n;

	if (find_vm(&vm, f, w->v[1], err) != 0 ||
	    read_number(&n, w->v[2], 1, 4096, err) != 0)
		return -1;
	f->vms[vm].vcpus = (int32_t)n;
	return 0;
}

static int
suppose_priority(struct fleet *f, const struct words *w, struct err *err)
{
	struct fleet_vm *v;
	uint32_t vm;
	long n;

	if (find_vm(&vm, f, w->v[1], err) != 0 ||
	    read_number(&n, w->v[2], 1, 9, err) != 0)
		return -1;
	v = &f->vms[vm];
	v->priority = (uint8_t)n;
	if (v->by_priority)
		v->expendable = n >= FLEET_EXPENDABLE;
	return 0;
}

static int
find_both(uint32_t *vm, uint32_t *host, const struct fleet *f,
    const struct words *w, struct err *err)
{
	*host = fleet_find_host(f, w->v[2]);
	if (find_vm(vm, f, w->v[1], err) != 0)
		return -1;
	return *host != FLEET_NONE ? 0 : no_such("host", w->v[2], err);
}

static int
suppose_home(struct fleet *f, const struct words *w, struct err *err)
{
	uint32_t vm, host;

	if (find_both(&vm, &host, f, w, err) != 0)
		return -1;
	fleet_set_home(&f->mem, &f->vms[vm], host);
	f->vms[vm].away = false;
	return 0;
}

/* Whether it may run there. */
static int
suppose_allowed(struct fleet *f, const struct words *w, struct err *err)
{
	uint32_t vm, host;
	uint64_t *allowed;

	if (find_both(&vm, &host, f, w, err) != 0)
		return -1;
	allowed = arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *allowed);
	for (uint32_t i = 0; i < f->nhosts; i++)
		if (i == host ? strcmp(w->v[0], "allow") == 0 :
		    fleet_allows(&f->vms[vm], i))
			allowed[i / 64] |= UINT64_C(1) << (i % 64);
	f->vms[vm].allowed = allowed;
	return 0;
}

static int
suppose_expendable(struct fleet *f, const struct words *w, struct err *err)
{
	bool yes = strcmp(w->v[2], "yes") == 0;
	uint32_t vm;

	if (find_vm(&vm, f, w->v[1], err) != 0)
		return -1;
	if (!yes && strcmp(w->v[2], "no") != 0)
		return err_set(err, ERR_USAGE, "%.40s is neither yes nor no",
		    w->v[2]);
	f->vms[vm].expendable = yes;
	f->vms[vm].by_priority = false;
	return 0;
}

static int
suppose_failures(struct fleet *f, const struct words *w, struct err *err)
{
	long n;

	if (read_number(&n, w->v[1], 0, SURVIVE_MAX, err) != 0)
		return -1;
	f->failures = (uint32_t)n;
	return 0;
}

static int
suppose_start(struct fleet *f, const struct words *w, struct err *err)
{
	struct fleet_vm *v;
	struct seats s;
	uint32_t vm, host;

	if (find_vm(&vm, f, w->v[1], err) != 0)
		return -1;
	seats_init(&s, f);
	host = s.at[vm] != FLEET_NONE ? s.at[vm] : settle_host(&s, vm);
	seats_free(&s);
	if (host == FLEET_NONE)
		return err_set(err, ERR_FAILED, "no host has capacity for "
		    "%.100s",
		    w->v[1]);
	v = &f->vms[vm];
	if (v->at != host)
		v->mem_kb = v->start_kb;
	v->at = host;
	v->wanted = true;
	return 0;
}

static const struct {
	const char *word;
	size_t n; /* words, this one included */
	int (*apply)(struct fleet *f, const struct words *w, struct err *err);
} table[] = {
	{ "down", 2, suppose_down },
	{ "maintenance", 2, suppose_maintenance },
	{ "add", 4, suppose_add },
	{ "memory", 3, suppose_memory },
	{ "vcpus", 3, suppose_vcpus },
	{ "priority", 3, suppose_priority },
	{ "home", 3, suppose_home },
	{ "allow", 3, suppose_allowed },
	{ "forbid", 3, suppose_allowed },
	{ "expendable", 3, suppose_expendable },
	{ "tolerate_failures", 2, suppose_failures },
	{ "start", 2, suppose_start },
};

enum { TABLE = sizeof table / sizeof table[0] };

const char *
suppose_word(size_t i)
{
	return i < TABLE ? table[i].word : NULL;
}

int
suppose(struct fleet *f, const char *what, struct err *err)
{
	char *copy = x_strdup(what), *next = copy, *word;
	struct words w = { .n = 0 };
	size_t i = 0;
	int rc;

	while (w.n < WORDS && (word = strtok_r(next, " ", &next)) != NULL)
		w.v[w.n++] = word;
	while (i < TABLE && (w.n == 0 || strcmp(table[i].word, w.v[0]) != 0))
		i++;
	if (i == TABLE || table[i].n != w.n ||
	    (next != NULL && next[strspn(next, " ")] != '\0'))
		rc = err_set(err, ERR_USAGE, "invalid assumption '%.100s': %s",
		    what, suppose_usage);
	else
		rc = table[i].apply(f, &w, err);
	x_free(copy);
	return rc;
}

/* --- Several --------------------------------------------------------------------- */

int
supposed_add(struct supposed *s, uint32_t cluster, const char *what,
    struct err *err)
{
	if (s->n == SUPPOSED_MAX || strlen(what) >= SUPPOSED_TEXT)
		return err_set(err, ERR_USAGE, "too many assumptions");
	s->v[s->n].cluster = cluster;
	snprintf(s->v[s->n++].what, SUPPOSED_TEXT, "%s", what);
	return 0;
}

int
supposed_apply(const struct supposed *s, struct fleet *f, uint32_t cluster,
    struct err *err)
{
	for (size_t i = 0; i < s->n; i++)
		if ((s->v[i].cluster == cluster ||
		    s->v[i].cluster == FLEET_NONE) &&
		    suppose(f, s->v[i].what, err) != 0)
			return -1;
	return 0;
}
