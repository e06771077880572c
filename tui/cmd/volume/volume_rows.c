/* The rows of volume list for one pool and its volumes. */
#include "tui/cmd/volume/volume_rows.h"

#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/pools/vmdisk.h"
#include "core/protect/health.h"
#include "core/protect/poolforecast.h"
#include "core/protect/space.h"
#include "core/storage/owners.h"

const char *const volume_rows_columns[] = { "host", "pool", "volume", "size",
	"free", "vm", "health", "type", "use", "hosts", "forecast", "used",
	"total", "owner", "content", "disk", NULL };

enum {
	FREE_COLUMN = 4,
	HEALTH_COLUMN = 6,
	FORECAST_COLUMN = 10,
	USED_COLUMN = 11,
	CONTENT_COLUMN = 14,
};

/* --- The pool --- */

/* The worst state on that host, or that of one DRBD resource. */
static void
put_health(struct listing *out, const struct model *m, uint32_t host,
    const char *resource)
{
	struct health_row worst = { .word = "" };

	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_HOST);)
		if (r.level >= worst.level &&
		    (resource == NULL ||
			(strncmp(r.fact->key, "drbd ", 5) == 0 &&
			    strcmp(r.fact->key + 5, resource) == 0)))
			worst = r;
	listing_text(out, worst.word);
	listing_alert(out, worst.level != NOTE_INFO);
}

/* The host is left open if the whole cluster shares the pool. */
static struct subject
subject_of(const struct pool *p, const struct model *m)
{
	const struct host *h = model_host(m, p->host);
	struct subject s = { .kind = FOR_POOL,
		.cluster = model_conf(m)->clusters[h->cluster].name,
		.pool = p->name };

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == h->cluster &&
		    pool_on(m, p, i) == NULL)
			s.host = h->name;
	return s;
}

/* -1 is unknown, and scripts then get no number. */
static void
put_figure(struct listing *out, int64_t kb)
{
	if (kb >= 0)
		listing_size(out, kb);
	else
		listing_number(out, "", "_kb", -1);
}

/* `owners` ends its details. */
static void
put_pool(struct listing *out, const struct pool *p, const char *owners,
    bool on_screen, const struct model *m)
{
	enum { READABLE_HOSTS = 20 };
	const struct subject about = subject_of(p, m);
	const char *type = poolkind_word(p->kind);
	const bool is_active = p->free_kb >= 0;
	int64_t used = p->size_kb > p->free_kb ? p->size_kb - p->free_kb : 0;
	int64_t percent = p->size_kb > 0 ? used * 100 / p->size_kb : 0;
	char use[24] = "", size[UNITS_TEXT], left[UNITS_TEXT];
	int64_t days = poolforecast_days(m, p->host, p->name);
	char full[POOLFORECAST_TEXT] = "", advice[SPACE_ADVICE];
	struct space *account = arena_array(&out->mem, 1, sizeof *account);
	struct buf hosts = BUF_INIT(BUF_UNLIMITED);

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (pool_on(m, p, i) != NULL)
			buf_printf(&hosts, "%s%s", hosts.len > 0 ? "," : "",
			    model_host(m, i)->name);
	if (on_screen && about.host == NULL && hosts.len > READABLE_HOSTS) {
		buf_clear(&hosts);
		buf_printf(&hosts, "all of %s", about.cluster);
	}
	if (is_active)
		snprintf(use, sizeof use, "%d%%", (int)percent);
	else
		used = percent = -1;
	listing_row(out);
	out->rows[out->n - 1].inner = false;
	listing_about(out, &about);
	listing_text(out, model_host(m, p->host)->name);
	listing_text(out, p->name);
	listing_style(out, STYLE_HOST);
	listing_text(out, "");
	listing_size(out, p->size_kb);
	put_figure(out, p->free_kb);
	listing_text(out, "");
	if (is_active)
		put_health(out, m, p->server, NULL);
	else
		listing_text(out, "inactive");
	listing_text(out, type);
	listing_number(out, use, "_percent", (double)percent);
	listing_text(out, hosts.len > 0 ? hosts.p : "");
	if (days >= 0)
		poolforecast_text(full, days);
	listing_number(out, full, "_days", (double)days);
	put_figure(out, used);
	*account = space_of(m, p);
	out->rows[out->n - 1].space = account;
	out->rows[out->n - 1].graphed_host = p->host + 1;
	if (is_active)
		listing_detail(out,
		    "%s/%s has %s of %s used, %s free%s%s. Type %s, on %s%s.%s",
		    about.cluster, p->name, use, units_memory(size, p->size_kb),
		    units_memory(left, p->free_kb), days >= 0 ? ", " : "", full,
		    type, hosts.len > 0 ? hosts.p : "",
		    percent >= SPACE_TIGHT_PERCENT ?
			space_advice(advice, m, p) :
			"",
		    owners);
	else
		listing_detail(out,
		    "%s/%s is not active, so its use is unknown.",
		    about.cluster, p->name);
	buf_free(&hosts);
}

/* The shell has no room for a pool's own columns, so its CONTENT sums them up:
 * "lvm, shared, 3.4T free, full in 289 days". */
static void
put_summary(struct listing *out, const struct pool *p, const struct model *m)
{
	const struct listing_row *row = &out->rows[out->n - 1];
	const char *health = row->cells[HEALTH_COLUMN];
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&text, poolkind_word(p->kind));
	if (pool_count_hosts(m, p) > 1)
		buf_puts(&text, ", shared");
	if (p->free_kb >= 0)
		buf_printf(&text, ", %s free", row->cells[FREE_COLUMN]);
	if (health[0] != '\0' && strcmp(health, "ok") != 0)
		buf_printf(&text, ", %s", health);
	if (row->cells[FORECAST_COLUMN][0] != '\0')
		buf_printf(&text, ", %s", row->cells[FORECAST_COLUMN]);
	while (row->n < CONTENT_COLUMN)
		listing_text(out, "");
	listing_text(out, text.p);
	buf_free(&text);
}

/* "2.4G"; ">2.4G" or "unknown" if a part is unknown. Returns out. */
static const char *
total_text(char out[2 * UNITS_TEXT], const struct owned *x)
{
	char size[UNITS_TEXT];

	if (x->is_total_partial && x->total_kb == 0)
		snprintf(out, 2 * UNITS_TEXT, "unknown");
	else
		snprintf(out, 2 * UNITS_TEXT, "%s%s",
		    x->is_total_partial ? ">" : "",
		    units_memory(size, x->total_kb));
	return out;
}

/* Appends a newline, and a sentence on who fills the pool. */
static void
put_owners(struct buf *out, const struct owners *o)
{
	enum { NAMED = 3 };
	const char *lead = o->may_count_twice ?
	    "\nLargest, counting clones in full: " :
	    "\nLargest: ";
	char size[2 * UNITS_TEXT], owner[OWNERS_TEXT];
	size_t named = 0;

	for (const struct owned *x = o->v; x < o->v + o->n && named < NAMED;
	     x++)
		if (x->is_first && x->total_kb > 0)
			buf_printf(out, "%s%s %s", named++ == 0 ? lead : ", ",
			    x->vm != NULL ? x->vm : owners_describe(owner, x),
			    total_text(size, x));
	if (named > 0 && o->snapshots_kb > 0)
		buf_printf(out, ". All snapshots take about %s more",
		    units_memory(size, o->snapshots_kb));
	if (named > 0)
		buf_puts(out, ".");
}

/* --- Its volumes --- */

/* For the column "vm", which has a name only for a disk. */
static const char *
user_of(const struct owned *x)
{
	static const char *const words[] = { [OWNED_REPLICA] = "(replica)",
		[OWNED_SNAPSHOT] = "(snapshot)",
		[OWNED_ASIDE] = "(set aside)",
		[OWNED_MARK] = "(tracks changes)",
		[OWNED_STORE] = "(backup store)",
		[OWNED_TEMPLATE] = "(template)" };

	if (x->kind <= OWNED_MIRROR && x->vm != NULL)
		return x->vm;
	if (x->kind < sizeof words / sizeof *words && words[x->kind] != NULL)
		return words[x->kind];
	return "(no VM)";
}

/* Scripts get no word in place of a number. */
static void
put_used(struct listing *out, const struct owned *x,
    const struct verb_call *call)
{
	const char *word = x->kb == OWNED_SHARED ? "shared" : "unknown";

	if (x->kb >= 0) {
		listing_size(out, x->kb);
		return;
	}
	listing_number(out, call->format == FORMAT_TEXT ? word : "", "_kb", -1);
	listing_style(out, STYLE_FAINT);
}

/* The screen may show only the titles of the pools, so the cell says what it
 * is. */
static void
put_total(struct listing *out, const struct owned *x,
    const struct verb_call *call)
{
	char total[2 * UNITS_TEXT], text[3 * UNITS_TEXT] = "";
	const bool has_total =
	    x->is_first && (x->total_kb > 0 || x->kb != OWNED_SHARED);

	if (has_total && call->format == FORMAT_TEXT)
		snprintf(text, sizeof text, "%s%s", total_text(total, x),
		    call->on_screen ? " in all" : "");
	listing_number(out, text, "_kb",
	    has_total && !x->is_total_partial ? (double)x->total_kb : -1);
	listing_style(out, STYLE_HOST);
}

/* The NAME of "KIND.LABEL..NAME", or the whole name. */
static const char *
disk_name(const struct volume *v)
{
	const char *dots = strstr(v->name, "..");

	return dots != NULL ? dots + 2 : v->name;
}

/* A side of a mirror stands for the volume of the pool "mirror". */
static struct subject
subject_of_volume(const struct owned *x, struct subject pool,
    const struct model *m)
{
	const struct pool *own = pool_of_volume(m, x->volume);

	pool.kind = FOR_VOLUME;
	pool.volume = x->volume->path;
	if (own != NULL)
		pool.pool = own->name;
	return pool;
}

static void
put_volume(struct listing *out, const struct owned *x, const struct pool *p,
    const struct verb_call *call, const struct model *m)
{
	const struct volume *v = x->volume;
	char content[OWNERS_TEXT];

	listing_text(out, model_host(m, p->host)->name);
	listing_text(out, p->name);
	listing_text(out, v->name);
	listing_size(out, v->kb);
	listing_text(out, "");
	listing_text(out, user_of(x));
	if (pool_access(p) == POOL_MIRRORED)
		put_health(out, m, p->host, v->name);
	while (out->rows[out->n - 1].n < USED_COLUMN)
		listing_text(out, "");
	put_used(out, x, call);
	put_total(out, x, call);
	listing_text(out, x->vm != NULL ? x->vm : "");
	listing_text(out, owners_describe(content, x));
	listing_style(out, x->is_first ? STYLE_HOST : STYLE_NORMAL);
	listing_text(out, disk_name(v));
}

static void
set_graphed(struct listing_row *row, const struct volume *v,
    const struct model *m)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);

	row->graphed_vm = vm != NULL ? vm->id + 1 : 0;
	row->graphed_host = v->host + 1;
}

bool
volume_rows_are_brief(const struct verb_call *call)
{
	return call->format == FORMAT_TEXT && !call->on_screen &&
	    call->verb->tab != 0 && call->args.n == 0;
}

/* An overview skips the marks that xendeck itself renews. Scripts get a mirror
 * only once, in the pool "mirror". */
static bool
is_skipped(const struct owned *x, const struct verb_call *call)
{
	if (x->kind == OWNED_MARK)
		return !x->is_first &&
		    (volume_rows_are_brief(call) ||
			(call->on_screen && call->verb->tab != 0));
	return x->kind == OWNED_MIRROR && call->format != FORMAT_TEXT;
}

void
volume_rows_add(struct listing *out, const struct pool *p,
    const struct verb_call *call, const struct model *m)
{
	const struct subject pool = subject_of(p, m);
	struct buf largest = BUF_INIT(BUF_UNLIMITED);
	struct owners o;

	owners_of(&o, m, p);
	put_owners(&largest, &o);
	put_pool(out, p, largest.len > 0 ? largest.p : "", call->on_screen, m);
	if (volume_rows_are_brief(call))
		put_summary(out, p, m);
	if (o.may_count_twice)
		out->legend =
		    "TOTAL omits shared snapshots, and counts clones in full";
	for (const struct owned *x = o.v; x < o.v + o.n; x++) {
		const struct subject about = subject_of_volume(x, pool, m);

		if (is_skipped(x, call))
			continue;
		listing_row(out);
		out->rows[out->n - 1].inner = true;
		if (call->on_screen)
			set_graphed(&out->rows[out->n - 1], x->volume, m);
		listing_detail(out, "%s%s", x->volume->path,
		    x->kb == OWNED_SHARED ?
			"\nIt shares blocks with its disk, and the pool does "
			"not report its own." :
			"");
		listing_about(out, &about);
		put_volume(out, x, p, call, m);
	}
	buf_free(&largest);
	owners_free(&o);
}

/* --- Their sums --- */

static void
put_sum(struct listing *out, const struct pool *p, const char *owner,
    const char *used, const struct model *m)
{
	listing_row(out);
	listing_text(out, model_host(m, p->host)->name);
	listing_text(out, p->name);
	while (out->rows[out->n - 1].n < USED_COLUMN)
		listing_text(out, "");
	listing_text(out, used);
	listing_text(out, "");
	listing_text(out, owner);
}

void
volume_rows_add_sums(struct listing *out, const struct pool *p,
    const struct model *m)
{
	char used[2 * UNITS_TEXT], owner[OWNERS_TEXT];
	struct owners o;

	owners_of(&o, m, p);
	put_pool(out, p, "", false, m);
	if (o.may_count_twice)
		out->legend = "USED of a VM omits shared snapshots, and counts "
			      "clones in full";
	for (const struct owned *x = o.v; x < o.v + o.n; x++)
		if (x->is_first)
			put_sum(out, p,
			    x->kind <= OWNED_MIRROR && x->vm != NULL ?
				x->vm :
				owners_describe(owner, x),
			    total_text(used, x), m);
	if (o.snapshots_kb > 0)
		put_sum(out, p, "all snapshots, about",
		    units_memory(used, o.snapshots_kb), m);
	owners_free(&o);
}
