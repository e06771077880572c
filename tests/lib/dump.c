/* The product's state as text, which tests compare. So that of a model holds
 * nothing that depends on the order or the moment in which events came. */
#include "tests/lib/dump.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/model_priv.h"
#include "core/query/query_priv.h"
#include "tui/term/style.h"

static void
dump_host(const struct host *h, struct buf *out)
{
	buf_printf(out, "host %s %s", h->name, host_health_name(h->health));
	if (h->seen)
		buf_printf(out, " xen=%s cpus=%d mem=%lld free=%lld vms=%u",
		    h->facts.xen_version != NULL ? h->facts.xen_version : "?",
		    h->facts.cpus, (long long)h->facts.mem_kb,
		    (long long)h->facts.free_kb, h->ncopies);
	if (host_kept_empty(h))
		buf_printf(out, " kept-empty=%lld", (long long)h->kept_ms);
	if (h->nsworn > 0)
		buf_printf(out, " sworn=%zu", h->nsworn);
	buf_puts(out, "\n");
}

static void
dump_copy(const struct model *m, const struct vm_copy *c, struct buf *out)
{
	static const char *const roles[] = {
		[COPY_PLAIN] = "",
		[COPY_INCOMING] = ":incoming",
		[COPY_MIGRATEDAWAY] = ":migratedaway",
	};

	buf_printf(out, " %s/%u%s:%s:%x:%lld%s", m->hosts[c->host].pub.name,
	    c->domid, roles[c->role], vm_type_name(c->type), c->flags,
	    (long long)c->mem_kb, c->sworn ? ":sworn" : "");
}

static void
dump_vm(const struct model *m, const struct vm *vm, struct buf *out)
{
	static const char *const conflicts[] = {
		[CONFLICT_NONE] = "",
		[CONFLICT_UUID] = " TWICE",
		[CONFLICT_MAYBE] = " MAYBE-TWICE",
		[CONFLICT_NAME] = " SAME-NAME",
	};
	char uuid[UUID_STR];

	uuid_format(uuid, &vm->uuid);
	if (vm->ncopies == 0) /* what it had last, if it ever ran */
		snprintf(uuid, sizeof uuid, "-");
	buf_printf(out, "vm %s %s %s%s%s", vm->name, uuid,
	    vm_state_name(vm->state), vm->defined ? " defined" : "",
	    conflicts[vm->conflict]);
	if (vm->peer != MODEL_NONE)
		buf_printf(out, " %s->%s", m->hosts[vm->host].pub.name,
		    m->hosts[vm->peer].pub.name);
	for (size_t i = 0; i < vm->ncopies; i++)
		dump_copy(m, &vm->copies[i], out);
	buf_puts(out, "\n");
}

static int
by_name(const void *a, const void *b)
{
	const struct vm *x = *(const struct vm *const *)a;
	const struct vm *y = *(const struct vm *const *)b;
	int c = strcmp(x->name, y->name);

	if (x->cluster != y->cluster)
		return x->cluster < y->cluster ? -1 : 1;
	return c != 0 ? c : uuid_cmp(&x->uuid, &y->uuid);
}

void
model_dump(const struct model *m, struct buf *out)
{
	const struct vm **all = x_calloc(m->vms.n, sizeof *all);

	for (size_t i = 0; i < m->nhosts; i++)
		dump_host(&m->hosts[i].pub, out);
	for (size_t i = 0; i < m->vms.n; i++)
		all[i] = &m->vms.all[i]->vm;
	qsort(all, m->vms.n, sizeof(const struct vm *), by_name);
	for (size_t i = 0; i < m->vms.n; i++)
		dump_vm(m, all[i], out);
	x_free(all);
}

static int
put_node(const struct query *q, uint8_t i, enum query_node_kind outer,
    struct buf *out)
{
	const struct query_node *node = &q->node[i];
	bool group;

	if (node->kind == NODE_TERM)
		return buf_puts(out, q->term[node->a].source);
	if (node->kind == NODE_NOT)
		return buf_puts(out, "!") != 0 ?
		    -1 :
		    put_node(q, node->a, NODE_NOT, out);
	group = node->kind == NODE_OR ? outer != NODE_OR : outer == NODE_NOT;
	if (group && buf_puts(out, "(") != 0)
		return -1;
	if (put_node(q, node->a, node->kind, out) != 0 ||
	    buf_puts(out, node->kind == NODE_OR ? " or " : " ") != 0 ||
	    put_node(q, node->b, node->kind, out) != 0)
		return -1;
	return group ? buf_puts(out, ")") : 0;
}

int
query_print(const struct query *q, struct buf *out)
{
	return query_empty(q) ? buf_puts(out, "") :
				put_node(q, q->root, NODE_OR, out);
}

void
canvas_dump_styles(const struct canvas *c, struct buf *out)
{
	for (int y = 0; y < c->h; y++) {
		bool selected = false;

		for (int x = 0; x < c->w; x++) {
			char mark = style_mark(canvas_at(c, x, y)->style);

			selected |= canvas_at(c, x, y)->style & STYLE_SELECTED;
			buf_add(out, &mark, 1);
		}
		buf_puts(out, selected ? "  <\n" : "\n");
	}
}

const char *
run_what_name(enum run_what w)
{
	static const char *const names[] = {
		[RUN_STARTED] = "started",
		[RUN_OUTPUT] = "output",
		[RUN_ENDED] = "ended",
		[RUN_GUARDED] = "guarded",
		[RUN_ABSENT] = "absent",
		[RUN_GONE] = "gone",
		[RUN_UNHEARD] = "unheard",
	};

	return names[w];
}
