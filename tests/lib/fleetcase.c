/* Cases for planners as text. What is written is read back as the same case. */
#include "tests/lib/fleetcase.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/ready.h"
#include "core/base/units.h"

enum { WORDS = 64 };

static const char *const goals[REORG_GOALS] = {
	[REORG_DOWN] = "down", [REORG_EVACUATE] = "evacuate",
	[REORG_RETURN] = "return", [REORG_BALANCE] = "balance",
	[REORG_START] = "start-all", [REORG_PLACE] = "place",
};

void
fleetcase_free(struct fleetcase *c)
{
	fleet_free(&c->f);
}

/* --- Reading ------------------------------------------------------------------ */

struct reader {
	struct fleet *f;
	struct err *err;
	int line;
	char *goal; /* that line, read last */
};

static int
bad(const struct reader *r, const char *what, const char *word)
{
	return err_set(r->err, ERR_FAILED, "line %d: %s: %s", r->line, what,
	    word);
}

static size_t
split(char *words[WORDS], char *s, const char *by)
{
	size_t n = 0;
	char *rest = NULL;

	for (char *w = strtok_r(s, by, &rest); w != NULL && n < WORDS;
	    w = strtok_r(NULL, by, &rest))
		words[n++] = w;
	return n;
}

/* "cpus=8" */
static bool
number(const char *word, const char *name, int64_t *n)
{
	size_t len = strlen(name);

	if (strncmp(word, name, len) != 0 || word[len] != '=')
		return false;
	*n = strtol(word + len + 1, NULL, 10);
	return true;
}

static int
read_vm(struct reader *r, char *text, uint32_t at)
{
	char *w[WORDS], *start;
	size_t n = split(w, text, " \t");
	struct fleet_vm *vm;

	if (n == 0)
		return 0;
	start = n > 1 ? strchr(w[1], '/') : NULL;
	if (start != NULL)
		*start++ = '\0';
	vm = fleet_add_vm(r->f, w[0]);
	vm->at = at;
	vm->vcpus = n > 2 ? (int32_t)strtol(w[2], NULL, 10) : 1;
	return n >= 2 && units_parse_kb(&vm->mem_kb, w[1]) == 0 &&
	    (start == NULL || units_parse_kb(&vm->start_kb, start) == 0) ? 0 :
	    bad(r, "no VM with its memory", w[0]);
}

static int
read_vms(struct reader *r, char *text, uint32_t at)
{
	char *rest = NULL;

	for (char *s = strtok_r(text, ",", &rest); s != NULL;
	    s = strtok_r(NULL, ",", &rest))
		if (read_vm(r, s, at) != 0)
			return -1;
	return 0;
}

static int
read_host(struct reader *r, char **w, size_t n, char *vms)
{
	struct fleet_host *h;
	int64_t v;

	if (n < 3)
		return bad(r, "a host has a name and memory", w[0]);
	h = fleet_add_host(r->f, w[1]);
	h->cpus = 8;
	if (units_parse_kb(&h->mem_kb, w[2]) != 0)
		return bad(r, "no memory", w[2]);
	for (size_t i = 3; i < n; i++) {
		if (strcmp(w[i], "closed") == 0)
			h->use = FLEET_CLOSED;
		else if (strcmp(w[i], "silent") == 0)
			h->silent = true;
		else if (strcmp(w[i], "empty") == 0)
			h->use = FLEET_EMPTY;
		else if (strcmp(w[i], "down") == 0)
			h->use = FLEET_DOWN;
		else if (number(w[i], "cpus", &v))
			h->cpus = (int32_t)v;
		else if (number(w[i], "vcpus", &v))
			h->vcpus_max = (int32_t)v;
		else if (number(w[i], "kind", &v))
			h->kind = (uint32_t)v;
		else
			return bad(r, "what is that of a host", w[i]);
	}
	return read_vms(r, vms, (uint32_t)r->f->nhosts - 1);
}

static uint32_t
find_host(const struct fleet *f, const char *name)
{
	for (uint32_t i = 0; i < f->nhosts; i++)
		if (strcmp(f->hosts[i].name, name) == 0)
			return i;
	return FLEET_NONE;
}

static uint32_t
find_vm(const struct fleet *f, const char *name)
{
	for (uint32_t i = 0; i < f->nvms; i++)
		if (strcmp(f->vms[i].name, name) == 0)
			return i;
	return FLEET_NONE;
}

static int
set_hosts(struct reader *r, struct fleet_vm *vm, char **w, size_t n)
{
	struct fleet *f = r->f;
	uint32_t *list = arena_array(&f->mem, n, sizeof *list);
	uint64_t *bits = arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *bits);

	for (size_t i = 1; i < n; i++) {
		uint32_t h = list[i - 1] = find_host(f, w[i]);

		if (h == FLEET_NONE)
			return bad(r, "no such host", w[i]);
		bits[h / 64] |= UINT64_C(1) << (h % 64);
	}
	if (strcmp(w[0], "allow") == 0) {
		vm->allowed = bits;
	} else if (strcmp(w[0], "gave-way") == 0) {
		vm->gave_way = list[0];
	} else {
		vm->prefer = list;
		vm->nprefer = n - 1;
	}
	return 0;
}

/* "refused cs2 no bridge br1" */
static int
set_refusal(struct reader *r, struct fleet_vm *vm, char **w, size_t n)
{
	struct fleet_refusal *v = arena_array(&r->f->mem, vm->nrefused + 1,
	    sizeof *v);
	struct buf why;

	buf_init(&why, 400);
	for (size_t i = 2; i < n; i++)
		buf_printf(&why, "%s%s", i > 2 ? " " : "", w[i]);
	for (size_t i = 0; i < vm->nrefused; i++)
		v[i] = vm->refused[i];
	v[vm->nrefused++] = (struct fleet_refusal){ n > 2 ?
		find_host(r->f, w[1]) : FLEET_NONE,
		strcmp(w[0], "refused") == 0,
		arena_strdup(&r->f->mem, why.p) };
	vm->refused = v;
	buf_free(&why);
	return v[vm->nrefused - 1].host != FLEET_NONE ? 0 :
	    bad(r, "a refusal has a host and words", w[0]);
}

static int
set_ready(struct reader *r, struct fleet_vm *vm, char **w, size_t n)
{
	struct ready ready;

	if (n < 3 || ready_parse(&ready, w[1], r->err) != 0)
		return bad(r, "when is it ready", w[n - 1]);
	vm->ready = ready_waits(w[1]) ? arena_strdup(&r->f->mem, w[1]) : NULL;
	vm->ready_s = (int32_t)strtol(w[2], NULL, 10);
	vm->ready_must = n > 3;
	return 0;
}

/* "22:00", "Sat 22:00" */
static int
set_later(struct reader *r, struct fleet_vm *vm, char **w, size_t n)
{
	char *text = n > 1 ? x_asprintf("%s%s%s", w[1], n > 2 ? " " : "",
	    n > 2 ? w[2] : "") : NULL;

	vm->not_before = arena_strdup(&r->f->mem, text);
	x_free(text);
	return n > 1 ? 0 : bad(r, "from when on", w[0]);
}

static int
set_rule(struct reader *r, struct fleet_vm *vm, char **w, size_t n)
{
	long v = n > 1 ? strtol(w[1], NULL, 10) : 0;

	if (strcmp(w[0], "ready") == 0)
		return set_ready(r, vm, w, n);
	if (strcmp(w[0], "later") == 0)
		return set_later(r, vm, w, n);
	if (strncmp(w[0], "refused", 7) == 0)
		return set_refusal(r, vm, w, n);
	if (strcmp(w[0], "prefer") == 0 || strcmp(w[0], "allow") == 0 ||
	    (strcmp(w[0], "gave-way") == 0 && n == 2))
		return set_hosts(r, vm, w, n);
	if (strcmp(w[0], "priority") == 0 && v >= 1 && v <= 9)
		vm->priority = (uint8_t)v;
	else if (strcmp(w[0], "order") == 0)
		vm->order = (uint8_t)v;
	else if (strcmp(w[0], "load") == 0)
		vm->load = (int32_t)v;
	else if (strcmp(w[0], "expendable") == 0)
		vm->expendable = true;
	else if (strcmp(w[0], "away") == 0)
		vm->away = true;
	else if (strcmp(w[0], "unwanted") == 0)
		vm->wanted = false;
	else if (strcmp(w[0], "live+cold") == 0)
		vm->cold = true;
	else if (strcmp(w[0], "cold") == 0)
		vm->cold = !(vm->live = false);
	else if (strcmp(w[0], "stays") == 0)
		vm->live = false;
	else
		return bad(r, "no such rule", w[0]);
	return 0;
}

static int
read_rule(struct reader *r, char **w, size_t n, char *text)
{
	char *names[WORDS];
	size_t nnames = split(names, text, ", \t");
	uint32_t *vms = arena_array(&r->f->mem, nnames, sizeof *vms);
	bool group = strcmp(w[0], "apart") == 0 || strcmp(w[0], "together") == 0;

	for (size_t i = 0; i < nnames; i++) {
		vms[i] = find_vm(r->f, names[i]);
		if (vms[i] == FLEET_NONE)
			return bad(r, "no such VM", names[i]);
		if (!group && set_rule(r, &r->f->vms[vms[i]], w, n) != 0)
			return -1;
	}
	if (group) {
		struct fleet_group *g = fleet_add_group(r->f, w[n - 1]);

		g->apart = w[0][0] == 'a';
		g->hard = n < 3 || strcmp(w[1], "soft") != 0;
		g->vms = vms;
		g->n = nnames;
	}
	return 0;
}

static int
read_limit(struct reader *r, char **w, size_t n)
{
	bool starts = n > 1 && strcmp(w[1], "starts") == 0;

	if (n != 4)
		return bad(r, "a limit has two numbers", w[0]);
	*(starts ? &r->f->starts_host : &r->f->migrations_host) =
	    (uint32_t)strtoul(w[2], NULL, 10);
	*(starts ? &r->f->starts : &r->f->migrations) =
	    (uint32_t)strtoul(w[3], NULL, 10);
	return 0;
}

static int
read_line(struct reader *r, char *line)
{
	char *w[WORDS], *colon = strrchr(line, ':'), none[] = "";
	size_t n;

	if (line[0] == '#')
		return 0;
	if (strncmp(line, "plan ", 5) == 0) {
		r->goal = line + 5;
		return 0;
	}
	if (colon != NULL)
		*colon = '\0';
	n = split(w, line, " \t");
	if (n == 0)
		return 0;
	if (strcmp(w[0], "host") == 0)
		return read_host(r, w, n, colon != NULL ? colon + 1 : none);
	if (strcmp(w[0], "limit") == 0)
		return read_limit(r, w, n);
	if (colon == NULL)
		return bad(r, "a colon is missing", w[0]);
	if (strcmp(w[0], "off") == 0)
		return read_vms(r, colon + 1, FLEET_NONE);
	return read_rule(r, w, n, colon + 1);
}

/* Of the sealed fleet. */
static int
read_goal(struct reader *r, struct reorg_want *want)
{
	char *w[WORDS];
	size_t n = r->goal != NULL ? split(w, r->goal, " \t") : 0;
	uint32_t *hosts = arena_array(&r->f->mem, n + 1, sizeof *hosts);

	*want = (struct reorg_want){ .goal = REORG_GOALS, .hosts = hosts,
		.vm = FLEET_NONE };
	for (int i = 0; i < REORG_GOALS && n > 0; i++)
		if (strcmp(w[0], goals[i]) == 0)
			want->goal = (enum reorg_goal)i;
	if (want->goal == REORG_GOALS)
		return bad(r, "a case ends with", "plan GOAL");
	if (strcmp(w[n - 1], "still") == 0) {
		want->still = true;
		n--;
	}
	if (want->goal == REORG_PLACE) {
		want->vm = n > 1 ? fleet_find_vm(r->f, w[1]) : FLEET_NONE;
		return want->vm != FLEET_NONE ? 0 : bad(r, "place which VM",
		    w[n - 1]);
	}
	for (size_t i = 1; i < n; i++) {
		hosts[want->nhosts] = fleet_find_host(r->f, w[i]);
		if (hosts[want->nhosts++] == FLEET_NONE)
			return bad(r, "no such host", w[i]);
	}
	return 0;
}

int
fleetcase_read(struct fleetcase *c, const char *text, struct err *err)
{
	struct reader r = { .f = &c->f, .err = err };
	char *copy = x_strdup(text), *next = copy;
	int rc = 0;

	fleet_init(&c->f);
	while (next != NULL && rc == 0) {
		char *line = next;

		next = strchr(line, '\n');
		if (next != NULL)
			*next++ = '\0';
		r.line++;
		rc = read_line(&r, line);
	}
	if (rc == 0) {
		fleet_seal(&c->f);
		rc = read_goal(&r, &c->want);
	}
	x_free(copy);
	return rc;
}

/* --- Writing ------------------------------------------------------------------ */

/* In the largest unit that keeps it exact. */
static void
put_size(struct buf *out, const char *before, int64_t kb)
{
	int unit = kb % (1 << 20) == 0 ? 2 : kb % (1 << 10) == 0;

	buf_printf(out, "%s%lld%c", before, (long long)(kb >> 10 * unit),
	    "KMG"[unit]);
}

static void
put_vms(struct buf *out, const struct fleet *f, uint32_t at)
{
	const char *comma = "";

	for (size_t i = 0; i < f->nvms; i++) {
		const struct fleet_vm *vm = &f->vms[i];

		if (vm->at != at)
			continue;
		buf_printf(out, "%s %s", comma, vm->name);
		put_size(out, " ", vm->mem_kb);
		if (vm->start_kb != vm->mem_kb)
			put_size(out, "/", vm->start_kb);
		if (vm->vcpus != 1)
			buf_printf(out, " %dcpu", (int)vm->vcpus);
		comma = ",";
	}
	buf_puts(out, "\n");
}

static void
put_host(struct buf *out, const struct fleet *f, uint32_t i)
{
	static const char *const use[] = { "", " closed", " empty", " down" };
	const struct fleet_host *h = &f->hosts[i];

	buf_printf(out, "host %s", h->name);
	put_size(out, " ", h->mem_kb);
	buf_puts(out, use[h->use]);
	buf_puts(out, h->silent ? " silent" : "");
	if (h->cpus != 8)
		buf_printf(out, " cpus=%d", (int)h->cpus);
	if (h->vcpus_max != INT32_MAX)
		buf_printf(out, " vcpus=%d", (int)h->vcpus_max);
	if (h->kind != 0)
		buf_printf(out, " kind=%lu", (unsigned long)h->kind);
	buf_puts(out, ":");
	put_vms(out, f, i);
}

static void
put_hosts(struct buf *out, const struct fleet *f, const struct fleet_vm *vm)
{
	if (vm->nprefer > 0) {
		buf_puts(out, "prefer");
		for (size_t i = 0; i < vm->nprefer; i++)
			buf_printf(out, " %s", f->hosts[vm->prefer[i]].name);
		buf_printf(out, ": %s\n", vm->name);
	}
	if (vm->allowed != NULL) {
		buf_puts(out, "allow");
		for (uint32_t i = 0; i < f->nhosts; i++)
			if (fleet_allows(vm, i))
				buf_printf(out, " %s", f->hosts[i].name);
		buf_printf(out, ": %s\n", vm->name);
	}
}

static void
put_refusals(struct buf *out, const struct fleet *f, const struct fleet_vm *vm)
{
	for (size_t i = 0; i < vm->nrefused; i++)
		buf_printf(out, "refused%s %s %s: %s\n", vm->refused[i].cold ?
		    "" : "-live", f->hosts[vm->refused[i].host].name,
		    vm->refused[i].why, vm->name);
}

static void
put_rules(struct buf *out, const struct fleet *f, const struct fleet_vm *vm)
{
	if (vm->priority != 5)
		buf_printf(out, "priority %d: %s\n", vm->priority, vm->name);
	if (vm->order != 5)
		buf_printf(out, "order %d: %s\n", vm->order, vm->name);
	if (vm->ready != NULL || vm->ready_must)
		buf_printf(out, "ready %s %d%s: %s\n", vm->ready != NULL ?
		    vm->ready : "running", (int)vm->ready_s, vm->ready_must ?
		    " must" : "", vm->name);
	if (vm->not_before != NULL)
		buf_printf(out, "later %s: %s\n", vm->not_before, vm->name);
	if (vm->load >= 0)
		buf_printf(out, "load %d: %s\n", (int)vm->load, vm->name);
	if (vm->expendable)
		buf_printf(out, "expendable: %s\n", vm->name);
	if (vm->away)
		buf_printf(out, "away: %s\n", vm->name);
	if (vm->gave_way != FLEET_NONE)
		buf_printf(out, "gave-way %s: %s\n",
		    f->hosts[vm->gave_way].name, vm->name);
	if (!vm->wanted)
		buf_printf(out, "unwanted: %s\n", vm->name);
	if (vm->cold || !vm->live)
		buf_printf(out, "%s: %s\n", !vm->cold ? "stays" : vm->live ?
		    "live+cold" : "cold", vm->name);
	put_hosts(out, f, vm);
	put_refusals(out, f, vm);
}

static void
put_goal(struct buf *out, const struct fleetcase *c)
{
	const struct reorg_want *w = &c->want;

	buf_printf(out, "plan %s", goals[w->goal]);
	for (size_t i = 0; i < w->nhosts; i++)
		buf_printf(out, " %s", c->f.hosts[w->hosts[i]].name);
	if (w->goal == REORG_PLACE)
		buf_printf(out, " %s", c->f.vms[w->vm].name);
	buf_puts(out, w->still ? " still\n" : "\n");
}

static void
put_limits(struct buf *out, const struct fleet *f)
{
	struct fleet plain;

	fleet_init(&plain);
	if (f->migrations_host != plain.migrations_host ||
	    f->migrations != plain.migrations)
		buf_printf(out, "limit migrations %lu %lu\n",
		    (unsigned long)f->migrations_host,
		    (unsigned long)f->migrations);
	if (f->starts_host != plain.starts_host || f->starts != plain.starts)
		buf_printf(out, "limit starts %lu %lu\n",
		    (unsigned long)f->starts_host, (unsigned long)f->starts);
}

void
fleetcase_text(struct buf *out, const struct fleetcase *c)
{
	const struct fleet *f = &c->f;

	for (uint32_t i = 0; i < f->nhosts; i++)
		put_host(out, f, i);
	for (size_t i = 0; i < f->nvms; i++)
		if (f->vms[i].at == FLEET_NONE) {
			buf_puts(out, "off:");
			put_vms(out, f, FLEET_NONE);
			break;
		}
	for (size_t i = 0; i < f->nvms; i++)
		put_rules(out, f, &f->vms[i]);
	for (size_t i = 0; i < f->ngroups; i++) {
		const struct fleet_group *g = &f->groups[i];

		buf_printf(out, "%s%s %s:", g->apart ? "apart" : "together",
		    g->hard ? "" : " soft", g->name);
		for (size_t k = 0; k < g->n; k++)
			buf_printf(out, " %s", f->vms[g->vms[k]].name);
		buf_puts(out, "\n");
	}
	put_limits(out, f);
	put_goal(out, c);
}
