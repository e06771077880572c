/* Plans of moves as text, and back from anybody's. */
#include "core/planner/planfile.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/ready.h"
#include "core/planner/reorg_check.h"
#include "core/planner/route.h"
#include "core/xen/xledit.h"

enum { WORDS_MAX = 2100, READY_S = 120 /* where it is not said */ };

struct planfile_move {
	enum move_kind kind;
	char *vm, *from, *to; /* hosts, or NULL */
	/* Of a start, as struct fleet_vm has them. */
	char *ready;
	int ready_s;
	bool ready_must;
};

const char *const planfile_verbs[] = {
	[MOVE_START] = "start", [MOVE_STOP] = "stop",
	[MOVE_LIVE] = "migrate", [MOVE_COLD] = "move",
};

/* --- Writing ---------------------------------------------------------------- */

static void
put_name(struct buf *out, const char *lead, const char *name)
{
	buf_printf(out, "%s ", lead);
	if (name[0] != '\0' && strpbrk(name, " \t\"\\#") == NULL)
		buf_puts(out, name);
	else
		xledit_quote(out, name);
}

static void
put_move(struct buf *out, size_t i, const struct move *m,
    const struct fleet *f)
{
	const struct fleet_vm *vm = &f->vms[m->vm];
	char why[400];

	buf_printf(out, "%zu %s", i + 1, planfile_verbs[m->kind]);
	put_name(out, "", vm->name);
	if (m->from != FLEET_NONE)
		put_name(out, " from", f->hosts[m->from].name);
	if (m->to != FLEET_NONE)
		put_name(out, m->kind == MOVE_START ? " on" : " to",
		    f->hosts[m->to].name);
	if (m->gate)
		buf_printf(out, " ready %s within %d", vm->ready,
		    (int)vm->ready_s);
	if (m->kind == MOVE_START && vm->ready_must)
		buf_puts(out, " else stop");
	for (size_t k = 0; k < m->nafter; k++)
		buf_printf(out, "%s %u", k == 0 ? " after" : "",
		    m->after[k] + 1);
	reorg_move_why(why, sizeof why, m, f);
	buf_printf(out, "\t# %s\n", why);
}

int
planfile_write(struct buf *out, const char *cluster, const struct goal *g,
    const struct reorg *r, const struct fleet *f)
{
	buf_puts(out, "plan 1\n");
	put_name(out, "cluster", cluster);
	buf_printf(out, "\ngoal %s", goal_infos[g->kind].word);
	for (size_t i = 0; i < g->n; i++)
		put_name(out, "", g->names[i]);
	buf_puts(out, "\n");
	for (size_t i = 0; i < r->n; i++)
		put_move(out, i, &r->v[i], f);
	return buf_puts(out, "end\n");
}

/* --- Reading ---------------------------------------------------------------- */

/* A line's words, unquoted in place. */
struct line {
	char *text;
	const char *v[WORDS_MAX];
	size_t n;
	unsigned number;
};

static int
not_understood(const struct line *l, const char *what, struct err *err)
{
	return err_set(err, ERR_FAILED, "line %u of the plan is invalid: "
	    "%.200s", l->number, what);
}

static char *
unquote(char *s, char **end)
{
	char *to = s;

	for (s++; *s != '"' && *s != '\0'; s++) {
		if (*s == '\\' && s[1] != '\0')
			s++;
		*to++ = *s;
	}
	*end = *s == '"' ? s + 1 : NULL;
	*to = '\0';
	return to;
}

static int
split(struct line *l, struct err *err)
{
	char *s = l->text;

	l->n = 0;
	for (;;) {
		s += strspn(s, " \t\r");
		if (*s == '\0' || *s == '#')
			return 0;
		if (l->n == WORDS_MAX)
			return not_understood(l, "it has too many words", err);
		l->v[l->n++] = s;
		if (*s == '"') {
			unquote(s, &s);
			if (s == NULL)
				return not_understood(l, "a quote is not "
				    "closed", err);
			continue;
		}
		s += strcspn(s, " \t\r");
		if (*s != '\0')
			*s++ = '\0';
	}
}

/* What waits for what is worked out anew; here it only has to make sense. */
static int
read_after(const struct line *l, size_t i, size_t number, struct err *err)
{
	for (; i < l->n; i++) {
		char *end;
		unsigned long k = strtoul(l->v[i], &end, 10);

		if (*end != '\0' || k == 0 || k >= number)
			return not_understood(l, "expected numbers of earlier "
			    "steps after \"after\"", err);
	}
	return 0;
}

/* "ready tcp:5432", "within 120", "else stop" */
static int
read_ready(struct planfile_move *m, const char *const v[2], struct err *err)
{
	struct ready r;
	char *end;

	if (strcmp(v[0], "else") == 0) {
		m->ready_must = strcmp(v[1], "stop") == 0;
		return m->ready_must ? 0 : err_set(err, ERR_FAILED, "expected "
		    "\"stop\" after \"else\"");
	}
	if (strcmp(v[0], "within") == 0) {
		m->ready_s = (int)strtol(v[1], &end, 10);
		return *end == '\0' && m->ready_s >= 1 && m->ready_s <=
		    READY_S_MAX && strlen(v[1]) <= 4 ? 0 : err_set(err,
		    ERR_FAILED, "expected seconds, 1 to %d, after \"within\"",
		    READY_S_MAX);
	}
	if (ready_parse(&r, v[1], err) != 0)
		return -1;
	x_free(m->ready);
	m->ready = ready_waits(v[1]) ? x_strdup(v[1]) : NULL;
	return 0;
}

/* A word behind the VM, and what stands behind that. */
static int
read_pair(struct planfile_move *m, const struct line *l, size_t i,
    struct err *err)
{
	const char *word = l->v[i];
	char **host = strcmp(word, "from") == 0 ? &m->from :
	    strcmp(word, "to") == 0 || strcmp(word, "on") == 0 ? &m->to : NULL;
	struct err why;

	if (host != NULL && *host == NULL) {
		*host = x_strdup(l->v[i + 1]);
		return 0;
	}
	if (m->kind != MOVE_START || (strcmp(word, "ready") != 0 &&
	    strcmp(word, "within") != 0 && strcmp(word, "else") != 0))
		return not_understood(l, "expected from HOST, to HOST or after "
		    "STEP after the VM; a start also takes ready, within and "
		    "else", err);
	return read_ready(m, &l->v[i], &why) == 0 ? 0 :
	    not_understood(l, why.msg, err);
}

static int
read_move(struct planfile *p, const struct line *l, struct err *err)
{
	struct planfile_move *m;
	char number[24];
	size_t kind = 0, i;

	m = X_APPEND(p->v, p->n, p->cap);
	*m = (struct planfile_move){ .vm = NULL };
	snprintf(number, sizeof number, "%zu", p->n);
	if (strcmp(l->v[0], number) != 0)
		return not_understood(l, "steps are numbered 1, 2, 3, ...",
		    err);
	while (kind < 4 && (l->n < 2 || strcmp(l->v[1], planfile_verbs[kind]) != 0))
		kind++;
	if (kind == 4 || l->n < 3)
		return not_understood(l, "a step starts, stops, migrates or "
		    "moves a VM", err);
	m->kind = (enum move_kind)kind;
	m->vm = x_strdup(l->v[2]);
	m->ready_s = READY_S;
	for (i = 3; i + 1 < l->n && strcmp(l->v[i], "after") != 0; i += 2)
		if (read_pair(m, l, i, err) != 0)
			return -1;
	if ((m->from != NULL) != (m->kind != MOVE_START) ||
	    (m->to != NULL) != (m->kind != MOVE_STOP))
		return not_understood(l, "from and to do not match this kind "
		    "of step", err);
	if (i < l->n && strcmp(l->v[i], "after") != 0)
		return not_understood(l, "its last word needs a value",
		    err);
	return i < l->n ? read_after(l, i + 1, p->n, err) : 0;
}

static int
read_line(struct planfile *p, const struct line *l, unsigned *part,
    struct err *err)
{
	static const char *const heads[] = { "plan", "cluster", "goal" };

	if (*part == 4)
		return not_understood(l, "unexpected text after the end", err);
	if (*part == 3 && l->n == 1 && strcmp(l->v[0], "end") == 0) {
		*part = 4;
		return 0;
	}
	if (*part == 3)
		return read_move(p, l, err);
	if (l->n < 2 || strcmp(l->v[0], heads[*part]) != 0)
		return not_understood(l, *part == 0 ? "a plan begins with "
		    "\"plan 1\"" : *part == 1 ? "expected the cluster" :
		    "expected the goal", err);
	switch ((*part)++) {
	case 0:
		return strcmp(l->v[1], "1") == 0 ? 0 : err_set(err, ERR_FAILED,
		    "the plan has version %.20s, which this xendeck does not "
		    "support: use the one that made it", l->v[1]);
	case 1:
		p->cluster = x_strdup(l->v[1]);
		return 0;
	default:
		return goal_parse(&p->goal, l->v + 1, l->n - 1, err) == 0 ? 0 :
		    err_prefix(err, "line %u of the plan", l->number);
	}
}

int
planfile_read(struct planfile *p, const char *text, size_t n,
    struct err *err)
{
	struct line *l = x_calloc(1, sizeof *l);
	unsigned part = 0;
	char *copy = x_strndup(text, n), *next = copy;
	int rc = strlen(copy) == n ? 0 : err_set(err, ERR_FAILED,
	    "the plan contains a NUL byte: it is not a text file");

	*p = (struct planfile){ .cluster = NULL };
	while (rc == 0 && next != NULL && *next != '\0') {
		l->text = next;
		l->number++;
		next = strchr(next, '\n');
		if (next != NULL)
			*next++ = '\0';
		rc = split(l, err);
		if (rc == 0 && l->n > 0)
			rc = read_line(p, l, &part, err);
	}
	if (rc == 0 && part != 4)
		rc = err_set(err, ERR_FAILED, "the plan has no end: it was cut "
		    "short after line %u", l->number);
	x_free(copy);
	x_free(l);
	return rc;
}

static void
free_move(struct planfile_move *m)
{
	x_free(m->vm);
	x_free(m->from);
	x_free(m->to);
	x_free(m->ready);
}

void
planfile_free(struct planfile *p)
{
	for (size_t i = 0; i < p->n; i++)
		free_move(&p->v[i]);
	x_free(p->v);
	x_free(p->cluster);
	goal_free(&p->goal);
	*p = (struct planfile){ .cluster = NULL };
}

/* --- In the world of now -------------------------------------------------------- */

size_t
planfile_starts(const struct planfile *p, const char **v)
{
	size_t n = 0;

	for (size_t i = 0; i < p->n; i++)
		if (p->v[i].kind == MOVE_START)
			v[n++] = p->v[i].vm;
	return n;
}

void
planfile_without(struct planfile *p, const char *vm)
{
	size_t n = 0;

	for (size_t i = 0; i < p->n; i++)
		if (strcmp(p->v[i].vm, vm) == 0)
			free_move(&p->v[i]);
		else
			p->v[n++] = p->v[i];
	p->n = n;
}

void
planfile_recall(const struct planfile *p, struct fleet *f, uint32_t dead)
{
	for (size_t i = 0; i < p->n; i++) {
		uint32_t vm = p->v[i].kind == MOVE_START ?
		    fleet_find_vm(f, p->v[i].vm) : FLEET_NONE;

		if (vm == FLEET_NONE || f->vms[vm].at != FLEET_NONE)
			continue;
		f->vms[vm].at = dead;
		f->vms[vm].wanted = true;
		f->hosts[dead].mem_kb += f->vms[vm].mem_kb;
	}
}

static int
find_host(uint32_t *host, const char *name, const struct fleet *f,
    struct err *err)
{
	*host = name != NULL ? fleet_find_host(f, name) : FLEET_NONE;
	return name == NULL || *host != FLEET_NONE ? 0 : err_set(err,
	    ERR_REFUSED, "the plan names host %.64s, which is no longer in the "
	    "cluster", name);
}

/* Where it is when its turn comes: at[] follows the moves. */
static int
check_from(const struct planfile_move *m, uint32_t vm, uint32_t from,
    const uint32_t *at, const struct fleet *f, struct err *err)
{
	if (at[vm] == from)
		return 0;
	if (at[vm] == FLEET_NONE)
		return err_set(err, ERR_REFUSED, "%.100s ran on %.64s when the "
		    "plan was made, and is not running now: create a new plan",
		    m->vm,
		    m->from);
	if (from == FLEET_NONE)
		return err_set(err, ERR_REFUSED, "the plan starts %.100s, "
		    "which already runs on %.64s: create a new plan", m->vm,
		    f->hosts[at[vm]].name);
	return err_set(err, ERR_REFUSED, "%.100s was on %.64s when the plan "
	    "was made, and is on %.64s now: create a new plan", m->vm, m->from,
	    f->hosts[at[vm]].name);
}

static void
set_ready(struct fleet *f, uint32_t vm, const struct planfile_move *m)
{
	f->vms[vm].ready = arena_strdup(&f->mem, m->ready);
	f->vms[vm].ready_s = m->ready_s;
	f->vms[vm].ready_must = m->ready_must;
}

static int
add_leg(struct route *r, const struct planfile_move *m, uint32_t *at,
    struct fleet *f, struct err *err)
{
	struct leg l = { .vm = fleet_find_vm(f, m->vm),
		.live = m->kind == MOVE_LIVE };

	if (l.vm == FLEET_NONE)
		return err_set(err, ERR_REFUSED, "the plan names VM %.100s, "
		    "which no reachable host has", m->vm);
	if (find_host(&l.from, m->from, f, err) != 0 ||
	    find_host(&l.to, m->to, f, err) != 0 ||
	    check_from(m, l.vm, l.from, at, f, err) != 0)
		return -1;
	at[l.vm] = l.to;
	if (m->kind == MOVE_START)
		set_ready(f, l.vm, m);
	*X_APPEND(r->v, r->n, r->cap) = l;
	return 0;
}

/* No way was looked for: the steps are what the file says. */
static void
blame_file(struct reorg *r)
{
	for (size_t i = 0; i < r->nleft; i++)
		if (r->left[i].why == LEFT_ORDER)
			r->left[i].why = LEFT_OMITTED;
}

int
planfile_plan(struct reorg *r, const struct planfile *p,
    struct fleet *f, const struct reorg_want *want, struct err *err)
{
	uint32_t *at = x_calloc(f->nvms + 1, sizeof *at);
	struct route legs = { .v = NULL };
	int rc = 0;

	for (size_t i = 0; i < f->nvms; i++)
		at[i] = want->goal == REORG_DOWN &&
		    reorg_names_host(want, f->vms[i].at) ? FLEET_NONE :
		    f->vms[i].at;
	for (size_t i = 0; i < p->n && rc == 0; i++)
		rc = add_leg(&legs, &p->v[i], at, f, err);
	x_free(at);
	*r = (struct reorg){ .v = NULL };
	if (rc == 0) {
		reorg_of_route(r, f, want, &legs);
		blame_file(r);
		rc = reorg_check_moves(f, want, r, err) == 0 ? 0 :
		    err_prefix(err, "the plan can no longer be applied");
	}
	route_free(&legs);
	return rc;
}
