/* The operations of host_drbd.sh, host_mirror.sh and host_heal.sh that mirrors
 * use. Two sides that meet compare their UUIDs as DRBD does. */
#include "tests/sweep/fake_mirror.h"

#include <stdlib.h>
#include <string.h>

#include "backends/step/tool.h"
#include "core/base/str.h"

static const char *const hosts[] = { "alpha", "beta" };

struct fake_mirror *fake_mirror;

/* The side that a call is about. */
struct place {
	size_t disk;
	struct fake_side *own, *peer;
	const char *lv;
};

void
fake_mirror_reset(void)
{
	fake_mirror = sweep_shared(sizeof *fake_mirror);
}

struct fake_side *
fake_side(const char *host, size_t disk)
{
	return &fake_mirror->sides[str_same(host, "beta")][disk];
}

static const char *
lv_of(const char *host, size_t disk)
{
	return guest_text("/dev/%s/xdrbd.%s", host, guest_disks[disk]);
}

struct fake_file *
fake_side_lv(const char *host, size_t disk)
{
	return fake_find(host, lv_of(host, disk));
}

static struct place
place_of(const struct sweep_call *c)
{
	size_t disk = str_same(str_base_name(c->words[1]), guest_disks[1]);

	return (struct place){ disk, fake_side(c->host, disk),
		fake_side(hosts[str_same(c->host, "alpha")], disk),
		lv_of(c->host, disk) };
}

static bool
is(const struct fake_side *s, const char *disk)
{
	return s->up && str_same(s->disk, disk);
}

/* --- The link --- */

void
fake_side_new_uuid(struct fake_side *s)
{
	s->earlier_uuid = s->uuid;
	s->uuid = ++fake_mirror->uuids;
}

void
fake_mirror_unlink(size_t disk)
{
	fake_mirror->linked[disk] = false;
	for (size_t i = 0; i < 2; i++)
		fake_mirror->sides[i][disk].replication = NULL;
}

static void
resync(size_t disk, size_t source)
{
	struct fake_side *from = &fake_mirror->sides[source][disk];
	struct fake_side *to = &fake_mirror->sides[!source][disk];
	struct fake_file *lv = fake_side_lv(hosts[!source], disk);

	EXPECT(!to->primary || !is(to, "UpToDate"),
	    "a resync overwrites a Primary");
	memcpy(lv->chunks, fake_side_lv(hosts[source], disk)->chunks,
	    sizeof lv->chunks);
	if (fake_mirror->rots)
		fake_scribble(lv, 0, 1);
	to->uuid = from->uuid;
	to->disk = from->disk = "UpToDate";
	to->differing_kb = from->differing_kb = 0;
	to->discards = false;
}

static bool
is_behind(const struct fake_side *s, const struct fake_side *other)
{
	if (is(other, "Inconsistent"))
		return false;
	if (is(s, "Inconsistent") || s->uuid == other->earlier_uuid)
		return true;
	if (s->uuid == other->uuid)
		return s->differing_kb > 0 ? other->primary : is(s, "Outdated");
	return s->discards && other->uuid != s->earlier_uuid;
}

static void
meet(size_t disk)
{
	struct fake_side *a = fake_side("alpha", disk),
			 *b = fake_side("beta", disk);

	if (fake_mirror->linked[disk] || fake_mirror->cut || !a->connects ||
	    !b->connects)
		return;
	fake_mirror->linked[disk] = true;
	if (is(a, "Diskless") || is(b, "Diskless"))
		return;
	if (is_behind(a, b) || is_behind(b, a))
		resync(disk, is_behind(a, b));
	else if (a->uuid != b->uuid)
		fake_mirror->linked[disk] = a->connects = b->connects = false;
}

static void
bring_up(struct place p, const char *disk)
{
	p.own->up = p.own->connects = true;
	p.own->disk = disk;
	fake_mirror_unlink(p.disk);
	meet(p.disk);
}

/* --- Questions --- */

static void
go_on_comparing(struct place p)
{
	const struct fake_file *a = fake_side_lv("alpha", p.disk);
	const struct fake_file *b = fake_side_lv("beta", p.disk);

	if (!str_same(p.own->replication, "VerifyS") || fake_mirror->stalls)
		return;
	p.own->read_kb += a->bytes / 2048;
	p.own->left_kb -= a->bytes / 2048;
	if (p.own->left_kb > 0 && !fake_mirror->ends_early)
		return;
	p.own->replication = NULL;
	p.own->differing_kb = p.peer->differing_kb =
	    fake_digest(a) != fake_digest(b) ? FAKE_CHUNK / 1024 : 0;
}

static int
state(const struct sweep_call *c)
{
	const struct place p = place_of(c);
	const struct fake_file *lv = fake_find(c->host, p.lv);
	bool linked;

	if (!p.own->up)
		return 0;
	meet(p.disk);
	go_on_comparing(p);
	linked = fake_mirror->linked[p.disk];
	fprintf(c->out, "exists resource name:x role:%s\n",
	    p.own->primary ? "Primary" : "Secondary");
	fprintf(c->out, "exists connection name:x connection:%s role:%s\n",
	    linked              ? "Connected" :
		p.own->connects ? "Connecting" :
				  "StandAlone",
	    p.peer->primary ? "Primary" : "Secondary");
	fprintf(c->out, "exists device name:x disk:%s size:%d read:%d\n",
	    p.own->disk, (int)(lv->bytes / 1024), (int)p.own->read_kb);
	fprintf(c->out,
	    "exists peer-device name:x replication:%s peer-disk:%s "
	    "out-of-sync:%d\n",
	    !linked                        ? "Off" :
		p.own->replication != NULL ? p.own->replication :
					     "Established",
	    linked ? p.peer->disk : "DUnknown", (int)p.own->differing_kb);
	return 0;
}

static int
disks(const struct sweep_call *c)
{
	const struct place p = place_of(c);

	return fprintf(c->out, "%s/%s\n",
		   p.own->up ? p.own->disk : "Unconfigured",
		   fake_mirror->linked[p.disk] ? p.peer->disk : "DUnknown") < 0;
}

static int
definition(const struct sweep_call *c)
{
	const char *text = fake_text(c->host, c->words[1]);

	return fprintf(c->out, "%s.\n", text != NULL ? text : "") < 0;
}

static int
covers(const struct sweep_call *c)
{
	bool yes = place_of(c).own->stage == MIRROR_MADE &&
	    fake_find(c->host, c->words[2]) == NULL;

	return fputs(yes ? "yes\n" : "no\n", c->out) < 0;
}

static int
port(const struct sweep_call *c)
{
	return fake_mirror->cut ? fake_die(c, "cannot connect") :
				  fputs("open\n", c->out) < 0;
}

static int
node(const struct sweep_call *c)
{
	return fprintf(c->out, "%s 192.0.2.1 100 fenced\n", c->host) < 0;
}

static int
facts(const struct sweep_call *c)
{
	enum mirror_stage stage = place_of(c).own->stage;

	if (stage == MIRROR_NONE)
		return fputs("absent\n", c->out) < 0;
	return fprintf(c->out, "%s 100 %s %s 192.0.2.1 secret fenced\n",
		   stage == MIRROR_MADE ? "made" : "draft", c->host,
		   c->host) < 0;
}

static int
below(const struct sweep_call *c)
{
	return fprintf(c->out, "%s\n", place_of(c).lv) < 0;
}

static int
size(const struct sweep_call *c)
{
	return fake_run(&(struct sweep_call){ c->host,
	    TOOL_ARGV("size_of", place_of(c).lv), .out = c->out,
	    .err = c->err });
}

static int
do_nothing(const struct sweep_call *c)
{
	(void)c;
	return 0;
}

/* --- Making and ending a side --- */

static int
draft(const struct sweep_call *c)
{
	struct fake_side *s = place_of(c).own;

	if (s->stage != MIRROR_NONE)
		return fake_die(c, "%s exists already", c->words[1]);
	s->stage = MIRROR_DRAFT;
	return 0;
}

static int
discard(const struct sweep_call *c)
{
	const struct place p = place_of(c);

	if (p.own->stage == MIRROR_DRAFT && fake_find(c->host, p.lv) != NULL)
		return fake_die(c, "%s has the data", p.lv);
	if (p.own->stage == MIRROR_DRAFT)
		p.own->stage = MIRROR_NONE;
	return 0;
}

static int
cover(const struct sweep_call *c)
{
	const struct place p = place_of(c);
	struct fake_file *f = fake_find(c->host, c->words[2]);

	if (p.own->stage != MIRROR_DRAFT || f == NULL || f->open)
		return fake_die(c, "%s was not prepared", c->words[1]);
	fake_rename(f, p.lv);
	p.own->stage = MIRROR_MADE;
	bring_up(p, "Inconsistent");
	return 0;
}

/* Its caller vouches that both sides are equal. */
static int
finish(const struct sweep_call *c)
{
	const struct place p = place_of(c);

	if (p.own->stage != MIRROR_MADE)
		return 0;
	if (!fake_mirror->linked[p.disk])
		return fake_die(c, "%s does not connect to its peer",
		    c->words[1]);
	p.own->disk = p.peer->disk = "UpToDate";
	p.own->uuid = p.peer->uuid = ++fake_mirror->uuids;
	return 0;
}

static int
uncover(const struct sweep_call *c)
{
	const struct place p = place_of(c);
	struct fake_file *f = fake_find(c->host, p.lv);

	if (f != NULL && fake_find(c->host, c->words[2]) != NULL)
		return fake_die(c, "%s exists already", c->words[2]);
	if (f != NULL)
		fake_rename(f, c->words[2]);
	*p.own = (struct fake_side){ .stage = MIRROR_NONE };
	fake_mirror_unlink(p.disk);
	return 0;
}

/* PATH KIB ...: an empty side. */
static int
create(const struct sweep_call *c)
{
	const struct place p = place_of(c);

	if (fake_find(c->host, p.lv) != NULL)
		return 0;
	fake_create(c->host, p.lv, strtoll(c->words[2], NULL, 10) * 1024);
	p.own->stage = MIRROR_MADE;
	bring_up(p, "Inconsistent");
	return 0;
}

/* --- drbdadm --- */

static int
hold(const struct sweep_call *c)
{
	struct fake_side *s = place_of(c).own;

	s->primary = is(s, "UpToDate") || is(place_of(c).peer, "UpToDate");
	return fprintf(c->out, "%s %s\n", s->primary ? "Primary" : "Secondary",
		   s->up ? s->disk : "") < 0;
}

/* PATH up|attach. Of two failed disks, the Primary's failed first. */
static int
load(const struct sweep_call *c)
{
	const struct place p = place_of(c);

	if (p.own->broken)
		return fake_die(c, "Can not open backing device");
	if (is(p.own, "Diskless") && is(p.peer, "Diskless") && p.own->primary)
		return fake_die(c, "Can only attach to the data we lost last");
	bring_up(p,
	    fake_mirror->rejects       ? "Diskless" :
		is(p.peer, "UpToDate") ? "Inconsistent" :
					 "UpToDate");
	return 0;
}

static int
admin(const struct sweep_call *c)
{
	const struct place p = place_of(c);
	const char *command = c->words[2];

	if (str_same(command, "get-gi"))
		return fprintf(c->out, "%015X0:%015X0\n", p.own->uuid,
			   p.own->earlier_uuid) < 0;
	if (str_same(command, "secondary")) {
		p.own->primary = false;
		return 0;
	}
	p.own->connects = str_same(command, "connect");
	p.own->discards = c->words[3] != NULL;
	fake_mirror_unlink(p.disk);
	meet(p.disk);
	return 0;
}

static int
force(const struct sweep_call *c)
{
	struct fake_side *s = place_of(c).own;

	s->disk = "UpToDate";
	fake_side_new_uuid(s);
	return 0;
}

static int
trust(const struct sweep_call *c)
{
	place_of(c).own->trusted = true;
	return 0;
}

/* PATH invalidate|outdate */
static int
setup(const struct sweep_call *c)
{
	place_of(c).own->disk =
	    str_same(c->words[2], "outdate") ? "Outdated" : "Inconsistent";
	return 0;
}

static int
compare(const struct sweep_call *c)
{
	const struct place p = place_of(c);

	p.own->replication =
	    str_same(c->words[2], "--start=0") ? "VerifyS" : NULL;
	p.own->left_kb = fake_find(c->host, p.lv)->bytes / 1024;
	return 0;
}

static int
differences(const struct sweep_call *c)
{
	enum { SECTORS = FAKE_CHUNK / 512 };
	const struct fake_file *a = fake_side_lv("alpha", place_of(c).disk);
	const struct fake_file *b = fake_side_lv("beta", place_of(c).disk);

	for (int i = 0; i < a->bytes / FAKE_CHUNK; i++)
		if (fake_chunk_hash(a, i) != fake_chunk_hash(b, i))
			fprintf(c->out, "%d %d;", i * SECTORS, SECTORS);
	return fputs("\n", c->out) < 0;
}

static int
resend(const struct sweep_call *c)
{
	resync(place_of(c).disk, str_same(c->host, "beta"));
	return 0;
}

const struct sweep_fake fake_mirror_ops[] = {
	{ "drbd_await_peer", do_nothing },
	{ "drbd_below", below },
	{ "drbd_check_room", do_nothing },
	{ "drbd_cover", cover },
	{ "drbd_create", create },
	{ "drbd_current", do_nothing },
	{ "drbd_discard", discard },
	{ "drbd_draft", draft },
	{ "drbd_facts", facts },
	{ "drbd_finish", finish },
	{ "drbd_node", node },
	{ "drbd_rewrite", do_nothing },
	{ "drbd_setup", setup },
	{ "drbd_size", size },
	{ "drbd_uncover", uncover },
	{ "mirror_admin", admin },
	{ "mirror_compare", compare },
	{ "mirror_covers", covers },
	{ "mirror_definition", definition },
	{ "mirror_differences", differences },
	{ "mirror_disks", disks },
	{ "mirror_force", force },
	{ "mirror_hold", hold },
	{ "mirror_load", load },
	{ "mirror_port", port },
	{ "mirror_resend", resend },
	{ "mirror_state", state },
	{ "mirror_trust", trust },
	{ NULL, NULL },
};
