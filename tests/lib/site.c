/* Builds a site's model: its configuration, and what its hosts report. */
#include "tests/lib/site.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/config/confread.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/inventory.h"
#include "core/model/lost.h"
#include "core/model/noticekind.h"
#include "core/xen/defread.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/site_priv.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { TURNS = 12, TURN_MS = 5000, FAILING_TURN = 4, FILES_MAX = 16 };

struct builder {
	struct site *site;
	struct sitelines lines;
	struct mono now;
	int64_t wall_ms;
};

#define FOR_EACH_LINE(o, b, of, what)                                          \
	for (const struct siteline *(o) = (b)->lines.v;                        \
	     (o) < (b)->lines.v + (b)->lines.n; (o)++)                         \
		if (str_same((o)->host, of) && str_same((o)->kind, what))

static const char *
plain(struct builder *b, const char *text)
{
	return siteline_unescape(&b->lines.mem, text);
}

static bool
is(const struct builder *b, const char *host, const char *states)
{
	const struct siteline *o = sitelines_find(&b->lines, host, "is", NULL);

	return o != NULL && globs_match(states, o->words[0]);
}

/* --- The configuration --- */

static void
put_cluster(struct buf *out, const struct builder *b, const struct siteline *c)
{
	buf_printf(out, "{ name = \"%s\"; %s hosts = (", c->words[0], c->tail);
	for (size_t i = 1; i < c->nwords; i++) {
		buf_printf(out, "%s{ name = \"%s\"; ", i > 1 ? "," : "",
		    c->words[i]);
		FOR_EACH_LINE(o, b, c->words[i], "conf")
		buf_puts(out, o->text);
		buf_puts(out, "}");
	}
	buf_puts(out, "); }");
}

static void
configure(struct builder *b)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct conf_errors errors;
	size_t n = 0;

	buf_puts(&text, "clusters = (");
	FOR_EACH_LINE(o, b, "", "cluster")
	{
		buf_puts(&text, n++ > 0 ? "," : "");
		put_cluster(&text, b, o);
	}
	buf_puts(&text, ");\n");
	FOR_EACH_LINE(o, b, "", "conf")
	buf_printf(&text, "%s\n", o->text);
	conf_init(&b->site->conf);
	conf_errors_init(&errors);
	if (confread_text("site.conf", text.p, text.len, &b->site->conf,
		&errors) != 0)
		fail_msg("%s in:\n%s", errors.v[0].text, text.p);
	conf_errors_free(&errors);
	buf_free(&text);
}

/* --- A host's reports --- */

static void
apply(const struct builder *b, struct event e)
{
	e.at = e.looked = b->now;
	e.wall_ms = b->wall_ms;
	model_apply(b->site->model, &e);
}

static void
send_link(const struct builder *b, uint32_t host, enum link_state state)
{
	apply(b,
	    (struct event){ .type = EVENT_LINK,
		.host = host,
		.u.link = { .state = state,
		    .reason = state == LINK_DOWN ? "no route to host" : NULL,
		    .transport = "test",
		    .observer = "test",
		    .retry = MONO_NEVER } });
}

static void
describe_domain(struct obs_dom *d, struct builder *b,
    const struct siteline *runs)
{
	const struct siteline *vm =
	    sitelines_find(&b->lines, runs->host, "vm", runs->words[0]);
	struct arena *a = &b->lines.mem;
	const char *text = site_definition(a, vm != NULL ? vm : runs, 1);
	struct def def;

	def_read(&def, a, text, strlen(text));
	d->name = runs->words[0];
	d->uuid = uuid_is_nil(&def.uuid) ?
	    world_uuid(0x100 + (unsigned)(runs - b->lines.v)) :
	    def.uuid;
	d->type = def.type;
	d->mem_kb = d->maxmem_kb = def.mem_kb;
	if (runs->nwords > 1) {
		text = site_definition(a, runs, 1);
		def_read(&def, a, text, strlen(text));
	}
	d->disks = def.disks;
	d->ndisks = def.ndisks;
}

static struct obs_dom *
add_domain(struct obs *o)
{
	struct obs_dom *d = &o->doms[o->ndoms];

	obs_dom_init(d);
	d->domid = (uint32_t)o->ndoms++;
	d->name = "Domain-0";
	d->flags = DOM_BLOCKED;
	d->vcpus = d->vcpus_max = 1;
	d->mem_kb = d->maxmem_kb = siteline_kb("1G");
	return d;
}

static void
send_observation(struct builder *b, uint32_t host)
{
	const char *name = b->site->conf.hosts[host].name;
	const struct siteline *left =
	    sitelines_find(&b->lines, name, "free", NULL);
	char rebooting[OBS_NAME_MAX] = "";
	struct obs o;

	obs_init(&o);
	o.t_ns = b->now.ns;
	o.seq = (uint64_t)b->now.ns;
	o.wall_ms = b->wall_ms;
	o.host.boot_id = "this-boot";
	o.host.xen_version = "4.17.7";
	o.host.cpus = 8;
	o.host.mem_kb = siteline_kb("64G");
	o.host.free_kb = siteline_kb(left != NULL ? left->words[0] : "32G");
	o.host.whole = true;
	FOR_EACH_LINE(vm, b, name, "reboots")
	snprintf(rebooting, sizeof rebooting, "%s/", vm->words[0]);
	o.host.rebooting = rebooting;
	o.doms = arena_array(&o.mem, b->lines.n + 1, sizeof *o.doms);
	add_domain(&o);
	FOR_EACH_LINE(runs, b, name, "runs")
	describe_domain(add_domain(&o), b, runs);
	apply(b,
	    (struct event){ .type = EVENT_OBS, .host = host, .u.obs = &o });
	obs_free(&o);
}

static void
put_record(struct buf *out, struct builder *b, const struct siteline *r)
{
	struct siteline def;

	buf_printf(out, "copy\tformat\t1\ncopy\tvm\t%s\ncopy\trole\t%s\n",
	    r->words[0], r->words[1]);
	for (size_t i = 2; i < r->nwords; i++) {
		int n = (int)strcspn(r->words[i], "=");

		buf_printf(out, "copy\t%.*s\t%s\n", n, r->words[i],
		    plain(b, r->words[i] + n + 1));
	}
	if (r->tail[0] != '\0') {
		char *text = x_asprintf("%s %s", r->words[0], r->tail);

		siteline_split(&def, &b->lines.mem, text);
		x_free(text);
		for (const char *s = site_definition(&b->lines.mem, &def, 1);
		     *s != '\0'; s = str_next_line(s))
			buf_printf(out, "copy\tdef\t%.*s\n",
			    (int)strcspn(s, "\n"), s);
	}
	buf_puts(out, "copy\tend\t1\n");
}

static void
put_setup(struct buf *out, struct builder *b, const char *host)
{
	FOR_EACH_LINE(o, b, host, "record")
	put_record(out, b, o);
	buf_puts(out, "copies\tlisted\tyes\nlisted\tdrbd\tyes\n");
	FOR_EACH_LINE(o, b, host, "volume")
	if (str_begins(o->words[0], "/dev/") &&
	    !globs_match("/dev/zvol/* /dev/drbd/*", o->words[0]))
		buf_printf(out, "id\t%s\tLVM-%s\n", o->words[0],
		    site_volume_id(&b->lines.mem, o));
	FOR_EACH_LINE(o, b, host, "side")
	buf_printf(out,
	    "drbd\t/dev/drbd/by-res/%s\t%s %s %s\n"
	    "drbd-side\t/dev/drbd/by-res/%s\tminor:100 %s\n",
	    o->words[0], o->words[1], o->words[2], o->words[3], o->words[0],
	    siteline_from(o, 4));
	FOR_EACH_LINE(o, b, host, "fact")
	buf_printf(out, "%s\n", plain(b, o->text));
}

static void
add_file(struct def_file *v, size_t *n, const char *path, const char *text)
{
	assert_true(*n < FILES_MAX);
	v[(*n)++] = (struct def_file){ path, text, strlen(text), -1 };
}

static void
send_definitions(struct builder *b, uint32_t host)
{
	const char *name = b->site->conf.hosts[host].name;
	struct buf setup = BUF_INIT(BUF_UNLIMITED);
	struct def_file files[FILES_MAX];
	const struct defs *d;
	size_t n = 0;

	put_setup(&setup, b, name);
	add_file(files, &n, HOSTSETUP_PATH, setup.p);
	FOR_EACH_LINE(o, b, name, "vm")
	{
		char path[OBS_NAME_MAX];

		snprintf(path, sizeof path, "/etc/xen/%s.cfg", o->words[0]);
		add_file(files, &n, plain(b, path),
		    site_definition(&b->lines.mem, o, 1));
	}
	FOR_EACH_LINE(o, b, name, "file")
	add_file(files, &n, o->words[0], plain(b, siteline_from(o, 1)));
	d = defs_read(NULL, files, n, NULL);
	apply(b,
	    (struct event){ .type = EVENT_DEFS, .host = host, .u.defs = d });
	defs_unref(d);
	buf_free(&setup);
}

static void
take_turn(struct builder *b, uint32_t host, int turn)
{
	const char *name = b->site->conf.hosts[host].name;
	bool fails = is(b, name, "down off");

	if (turn == 0)
		send_link(b, host, LINK_LIVE);
	if (!fails || turn < FAILING_TURN)
		send_observation(b, host);
	if (turn == 0 && !is(b, name, "silent"))
		send_definitions(b, host);
	if (fails && turn == FAILING_TURN)
		send_link(b, host, LINK_DOWN);
}

/* --- The journal --- */

static void
add_notice(struct builder *b, const struct siteline *o)
{
	struct model *m = b->site->model;
	struct notice n;
	int kind = 0;

	while (!str_same(noticekinds[kind].name, o->words[0]))
		assert_true(++kind < NOTICE_KINDS);
	n = notice_now(m, (enum notice_kind)kind, 0,
	    str_same(o->words[1], "-") ? "" : plain(b, o->words[1]),
	    plain(b, siteline_from(o, 2)));
	if (noticekinds[kind].life_ms == 0)
		n.until_ms += NOTICE_LASTING_MS;
	notice_apply(m, &n);
}

static void
add_journal(struct builder *b)
{
	struct model *m = b->site->model;

	FOR_EACH_HOST (h, m) {
		const struct notice off =
		    notice_now(m, NOTICE_DOWN, h->cluster, h->name, NOTICE_OFF);

		if (is(b, h->name, "off"))
			notice_apply(m, &off);
		if (is(b, h->name, "kept"))
			model_maintain(m,
			    &(struct maintenance_record){
				b->site->conf.clusters[h->cluster].name,
				h->name, .who = "root",
				.since_ms = b->wall_ms });
	}
	FOR_EACH_LINE(o, b, "", "notice")
	add_notice(b, o);
}

static void
pass(struct builder *b, int64_t ms)
{
	struct mono next = MONO_NEVER;

	b->now = mono_add_ms(b->now, ms);
	b->wall_ms += ms;
	model_tick(b->site->model, b->now, b->wall_ms, &next);
}

void
site_build(struct site *s, const char *description)
{
	struct builder *b = x_calloc(1, sizeof *b);
	struct buf listing = BUF_INIT(BUF_UNLIMITED);

	b->site = s;
	b->now = (struct mono){ 1000000000 };
	b->wall_ms = SITE_NOW_MS - (int64_t)TURNS * TURN_MS;
	sitelines_add(&b->lines, "cluster c0 h0 h1");
	sitelines_add(&b->lines, description);
	configure(b);
	s->model = model_new(&s->conf);
	notice_follow(s->model);
	for (int turn = 0; turn < TURNS; turn++) {
		pass(b, TURN_MS);
		for (uint32_t host = 0; host < s->conf.nhosts; host++)
			take_turn(b, host, turn);
	}
	add_journal(b);
	pass(b, 0);
	site_put_inventory(&listing, &b->lines, &s->conf);
	inventory_read(s->model, listing.p, listing.len);
	buf_free(&listing);
	arena_free(&b->lines.mem);
	x_free(b);
}

void
site_free(struct site *s)
{
	model_free(s->model);
	conf_free(&s->conf);
}

const struct vm *
site_vm(const struct site *s, const char *name)
{
	const struct vm *vm = lost_find(s->model, CONF_NO_CLUSTER, name);

	FOR_EACH_VM (o, s->model)
		if (str_same(o->name, name) && (vm == NULL || o->ncopies > 0))
			vm = o;
	if (vm == NULL)
		fail_msg("the site has no VM %s", name);
	return vm;
}

uint32_t
site_host(const struct site *s, const char *name)
{
	uint32_t host = conf_find_host(&s->conf, name);

	if (host == CONF_NO_HOST)
		fail_msg("the site has no host %s", name);
	return host;
}
