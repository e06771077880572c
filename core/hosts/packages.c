/* Which steps need which of the packages that ha enable leaves out. */
#include "core/hosts/packages.h"

#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/model/inventory.h"

enum purpose {
	FOR_FILES = 1 << 0,
	FOR_GROWING = 1 << 1, /* without it, the step only warns */
	FOR_DEBOOTSTRAP = 1 << 2,
	FOR_OPENING = 1 << 3,
	FOR_LOADER = 1 << 4,
};

enum { GROWTH_MIN_KB = 16 << 10 };

static const struct {
	const char *name, *file;
	unsigned purposes;
} packages[] = {
	/* It brings the library, whose package differs between releases. */
	{ "libguestfs-xfs", "/usr/lib/*/guestfs/supermin.d/packages-xfs",
	    FOR_FILES | FOR_GROWING | FOR_OPENING },
	{ "fuse3", "/usr/bin/fusermount3", FOR_FILES },
	{ "python3-pyfuse3", "/usr/lib/python3/dist-packages/*fuse*",
	    FOR_FILES },
	{ "mmdebstrap", "/usr/bin/mmdebstrap", FOR_DEBOOTSTRAP },
	{ "grub-pc-bin", "/usr/lib/grub/i386-pc/boot.img", FOR_LOADER },
	{ "fdisk", "sfdisk", FOR_LOADER },
};

/* cloud-init grows its own root, and a tree gets a file system of full size. */
static bool
grows_root(const struct stepargs *a, const struct sourceinfo *source)
{
	const char *setup = a->image.setup;

	return str_same(a->image.kind, "image") &&
	    (source->kind == SOURCE_DISK || source->kind == SOURCE_EXPORT) &&
	    a->kb - source->disk_kb[0] >= GROWTH_MIN_KB &&
	    (str_same(setup, "import") || str_same(setup, "debian") ||
		str_same(setup, "opensuse"));
}

static unsigned
purposes_of(const struct request *r, const struct model *m)
{
	enum taskstep_id id = taskstep_of(r)->id;
	struct arena mem = { NULL };
	unsigned purposes = 0;
	struct stepargs a;

	if (id != TASKSTEP_PREPARE && id != TASKSTEP_TEMPLATE_BUILD)
		return id == TASKSTEP_GET_FILES ? FOR_FILES : 0;
	a = stepcodec_read(&mem, r->body);
	if (str_begins(a.source, "debootstrap:"))
		purposes = FOR_DEBOOTSTRAP;
	else if (grows_root(&a, &inventory_of(m)->source))
		purposes = FOR_GROWING;
	arena_free(&mem);
	return purposes;
}

/* A host that reaches no mirror can still import. */
static void
make_optional(struct plan *p)
{
	p->steps[0].req.flags |= REQUEST_OPTIONAL;
	for (uint32_t i = 1; i < p->n; i++)
		if (p->steps[i].nafter == 1 && p->steps[i].after[0] == 0) {
			p->steps[i].nafter = 0;
			plan_behind(p, i, 0);
		}
}

/* Returns whether it has added a step. */
static bool
add_step(struct plan *p, struct packages *k, unsigned purposes,
    const struct conf *conf)
{
	struct buf *names = &k->names;
	uint32_t self = conf_self(conf);
	struct task t;

	if (self == CONF_NO_HOST ||
	    conf->hosts[self].transport == TRANSPORT_SIM)
		return false;
	for (size_t i = 0; i < sizeof packages / sizeof *packages; i++)
		if ((packages[i].purposes & purposes) != 0 &&
		    !k->exists(packages[i].file))
			buf_printf(names, "%s%s", names->len > 0 ? " " : "",
			    packages[i].name);
	if (names->len == 0)
		return false;
	task_init(&t, p, conf, self);
	STEP_PUT(&t.args, .server.packages = names->p);
	task_step(&t, TASK_PREPARE, TASKSTEP_INSTALL, "install %s", names->p);
	task_add(p, &t, "install %s", names->p);
	plan_lead(p);
	return true;
}

void
packages_offer(struct plan *p, struct packages *k, const struct model *m)
{
	unsigned purposes = 0;

	for (size_t i = 0; i < p->n; i++)
		purposes |= purposes_of(&p->steps[i].req, m);
	if (purposes == FOR_GROWING && k->only_required)
		return;
	if (add_step(p, k, purposes, model_conf(m)) && purposes == FOR_GROWING)
		make_optional(p);
}

void
packages_offer_for_source(struct plan *p, struct packages *k,
    const struct model *m, const struct err *refusal)
{
	const struct sourceinfo *s = &inventory_of(m)->source;
	unsigned purposes = (s->needs_guestfs ? FOR_OPENING : 0U) |
	    (s->needs_grub ? FOR_LOADER : 0U);

	if (!k->only_required && refusal->kind == ERR_REFUSED)
		add_step(p, k, purposes, model_conf(m));
}
