/* DRBD resources: each change is made on both hosts of the pair. core/pools/
 * pool.c writes the layer line. A secret travels only in the input and the
 * answers of requests, which are not recorded. */
#include "backends/pool/drbd.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "backends/pool/hostpair.h"
#include "backends/pool/sectors.h"
#include "core/base/ranges.h"
#include "core/base/str.h"
#include "core/commands/argv.h"
#include "core/config/poolkind.h"

#define PLAIN ARGV_LOWER ARGV_UPPER ARGV_DIGITS "+._-"

enum { VG, ONE, ONE_ADDRESS, TWO, TWO_ADDRESS };

struct node {
	const char *host;
	char name[128], address[16], group[128];
	const char *thin; /* the pool for a new LV; or "-" */
	char minor[8];    /* the resource's, or else the lowest free one */
	char mode[8];     /* "fenced" or "plain" */
	char secret[65];  /* "-": none */
};

/* What its file says, which is the same on both hosts. */
struct resource {
	const char *path, *minor;
	const char *secret; /* a line */
	bool is_plain;      /* it has no fencing */
	struct node nodes[2];
};

const char *
drbd_partner(struct taskrun *t, const char *host, const char *path)
{
	const char *layer[HOSTCALL_FIELDS];

	if (pooldriver_of(path)->access != POOL_MIRRORED ||
	    !hostcall_layer(layer, t, path))
		return NULL;
	return layer[strcmp(layer[ONE], host) == 0 ? TWO : ONE];
}

static int
insist(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return hostcall_with(t, host, words, HOSTCALL_INSIST, err) != NULL ? 0 :
									     -1;
}

int64_t
drbd_ask_size(struct taskrun *t, const char *host, const char *path,
    struct err *err)
{
	const char *answer = hostcall_with(t, host,
	    TOOL_ARGV("drbd_size", path), HOSTCALL_INSIST, err);
	int64_t bytes;

	if (answer == NULL)
		return -1;
	if (ranges_number(&bytes, answer, '\0') != NULL && bytes > 0)
		return bytes;
	return err_set(err, ERR_FAILED, "%s did not report the size of %s",
	    host, path);
}

/* For a new side. The answer goes into the other host's resource file. */
static int
ask_node(struct node *n, struct taskrun *t, struct drbd_side side,
    struct err *err)
{
	uint32_t host = conf_find_host(t->conf, side.host);
	const char *slash = strchr(side.pool, '/'), *answer;
	char more;

	*n = (struct node){ .host = side.host,
		.secret = "-",
		.thin = slash != NULL ? slash + 1 : "-" };
	if (host == CONF_NO_HOST ||
	    sscanf(side.pool, "%127[" PLAIN "]", n->group) != 1)
		return err_set(err, ERR_FAILED, "%s has no pool '%s'",
		    side.host, side.pool);
	answer = hostcall(t, side.host,
	    TOOL_ARGV("drbd_node",
		conf_migration_address(&t->conf->hosts[host])),
	    err);
	if (answer == NULL)
		return -1;
	if (sscanf(answer, "%127[" PLAIN "] %15[0-9.] %5[0-9] %7[a-z]%c",
		n->name, n->address, n->minor, n->mode, &more) == 4)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s reports no plain node name and address", side.host);
}

/* The same for a side that exists. */
static int
ask_side(struct node *n, struct taskrun *t, const char *host, const char *path,
    struct err *err)
{
	const char *answer =
	    hostcall(t, host, TOOL_ARGV("drbd_facts", path), err);
	char more;

	*n = (struct node){ .host = host };
	if (answer == NULL)
		return -1;
	if (sscanf(answer,
		"made %5[0-9] %127[" PLAIN "] %127[" PLAIN
		"] %15[0-9.] %64[/=" PLAIN "] %7[a-z]%c",
		n->minor, n->group, n->name, n->address, n->secret, n->mode,
		&more) == 6)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s has no resource file of %s as xendeck writes it", host, path);
}

/* A secret that one side has already stays. */
static int
choose_secret(struct resource *r, struct taskrun *t, struct err *err)
{
	uint64_t bits[2];

	for (size_t i = 0; i < 2; i++)
		if (!str_same(r->nodes[i].secret, "-")) {
			r->secret = taskrun_text(t, "%s\n", r->nodes[i].secret);
			return 0;
		}
	if (getrandom(bits, sizeof bits, 0) != (ssize_t)sizeof bits)
		return err_set(err, ERR_FAILED,
		    "cannot generate a secret for %s", r->path);
	r->secret =
	    taskrun_text(t, "%016" PRIx64 "%016" PRIx64 "\n", bits[0], bits[1]);
	return 0;
}

/* An operation that writes the file: its words end with host_drbd.sh's LAYOUT.
 */
static int
write_side(struct taskrun *t, const struct resource *r, const struct node *on,
    const char *const *words, struct hostcall_how how, struct err *err)
{
	const struct node *a = &r->nodes[0], *b = &r->nodes[1];

	if (str_same(a->name, b->name))
		return err_set(err, ERR_FAILED,
		    "DRBD needs two host names, but %s and %s both call "
		    "themselves %s",
		    a->host, b->host, a->name);
	how.input = r->secret;
	words = hostpair_join(t, words,
	    TOOL_ARGV(r->minor, r->is_plain ? "plain" : "fenced", a->name,
		a->address, a->group, b->name, b->address, b->group));
	return hostcall_with(t, on->host, words, how, err) != NULL ? 0 : -1;
}

static int
check_sectors(struct taskrun *t, const struct resource *r, struct err *err)
{
	const struct node *a = &r->nodes[0], *b = &r->nodes[1];

	return sectors_check(t, (struct sectors_place){ a->host, a->group },
	    (struct sectors_place){ b->host, b->group }, err);
}

/* The caller holds the pool's lock until a host has the minor in a file. Each
 * host also refuses one that it has given away meanwhile. */
static int
choose_minor(struct resource *r, struct taskrun *t,
    const struct drbd_side sides[2], struct err *err)
{
	struct node *a = &r->nodes[0], *b = &r->nodes[1];

	if (ask_node(a, t, sides[0], err) != 0 ||
	    ask_node(b, t, sides[1], err) != 0)
		return -1;
	r->minor = strtol(a->minor, NULL, 10) > strtol(b->minor, NULL, 10) ?
	    a->minor :
	    b->minor;
	return 0;
}

static int
draft(struct taskrun *t, const char *path, int64_t kb,
    const struct drbd_side sides[2], struct err *err)
{
	struct resource r = { .path = path };

	for (size_t i = 0; i < 2; i++)
		if (insist(t, sides[i].host, TOOL_ARGV("drbd_discard", path),
			err) != 0)
			return -1;
	if (choose_minor(&r, t, sides, err) != 0 ||
	    check_sectors(t, &r, err) != 0 || choose_secret(&r, t, err) != 0)
		return -1;
	for (size_t i = 0; i < 2; i++)
		if (write_side(t, &r, &r.nodes[i],
			TOOL_ARGV("drbd_draft", path, taskrun_decimal(t, kb)),
			HOSTCALL_INSIST, err) != 0)
			return -1;
	return 0;
}

int
drbd_prepare(struct taskrun *t, const char *path, int64_t kb,
    const struct drbd_side sides[2], struct err *err)
{
	struct poollock lock = POOLLOCK_NONE;
	int rc = poollock_take(&lock, t, path, err);

	if (rc == 0)
		rc = draft(t, path, kb, sides, err);
	poollock_release(&lock);
	return rc;
}

/* The VM is down meanwhile, so the hosts work side by side. */
int
drbd_cover(struct taskrun *t, const char *path, const char *const hosts[2],
    const char *const lvs[2], struct err *err)
{
	struct hostcall calls[] = {
		{ hosts[0], TOOL_ARGV("drbd_cover", path, lvs[0]),
		    .how = HOSTCALL_INSIST },
		{ hosts[1], TOOL_ARGV("drbd_cover", path, lvs[1]),
		    .how = HOSTCALL_INSIST },
	};

	if (hostcall_all(t, calls, 2, err) != 0)
		return -1;
	return insist(t, hosts[0], TOOL_ARGV("drbd_finish", path, "create"),
	    err);
}

int
drbd_uncover(struct taskrun *t, const char *path, const char *host,
    const char *lv, struct err *err)
{
	return insist(t, host, TOOL_ARGV("drbd_uncover", path, lv), err);
}

static int
rewrite(struct taskrun *t, const struct resource *r, const struct node *on,
    struct err *err)
{
	return write_side(t, r, on, TOOL_ARGV("drbd_rewrite", r->path),
	    HOSTCALL_INSIST, err);
}

static int
check_same_minor(const struct node *a, const struct node *b, const char *path,
    struct err *err)
{
	if (str_same(a->minor, b->minor))
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s is /dev/drbd%s on %s, but /dev/drbd%s on %s", path, a->minor,
	    a->host, b->minor, b->host);
}

int
drbd_add_side(struct taskrun *t, const char *path, const char *survivor,
    struct drbd_side empty, struct err *err)
{
	struct resource r = { .path = path };
	struct node *old = &r.nodes[0], *fresh = &r.nodes[1], begun;
	struct hostcall_how how = HOSTCALL_INSIST;
	const char *size;

	if (ask_side(old, t, survivor, path, err) != 0 ||
	    ask_node(fresh, t, empty, err) != 0 ||
	    check_sectors(t, &r, err) != 0 || choose_secret(&r, t, err) != 0)
		return -1;
	if (ask_side(&begun, t, empty.host, path, NULL) == 0 &&
	    check_same_minor(old, &begun, path, err) != 0)
		return -1;
	if ((how.bytes = drbd_ask_size(t, survivor, path, err)) < 0)
		return -1;
	size = taskrun_decimal(t, how.bytes);
	if (!str_same(fresh->thin, "-") &&
	    insist(t, empty.host,
		TOOL_ARGV("drbd_check_room", empty.pool, size, path), err) != 0)
		return -1;
	r.minor = old->minor;
	if (rewrite(t, &r, old, err) != 0 ||
	    insist(t, survivor, TOOL_ARGV("drbd_current", path), err) != 0 ||
	    write_side(t, &r, fresh,
		TOOL_ARGV("drbd_create", path,
		    taskrun_decimal(t, how.bytes / 1024), fresh->thin),
		how, err) != 0)
		return -1;
	return insist(t, empty.host, TOOL_ARGV("drbd_await_peer", path), err);
}

int
drbd_upgrade(struct taskrun *t, const char *path, const char *const hosts[2],
    struct err *err)
{
	struct resource r = { .path = path };
	struct node *a = &r.nodes[0], *b = &r.nodes[1];

	if (ask_side(a, t, hosts[0], path, err) != 0 ||
	    ask_side(b, t, hosts[1], path, err) != 0 ||
	    check_same_minor(a, b, path, err) != 0 ||
	    choose_secret(&r, t, err) != 0)
		return -1;
	r.minor = a->minor;
	return rewrite(t, &r, a, err) != 0 ? -1 : rewrite(t, &r, b, err);
}

static int
on_both(struct taskrun *t, const char *const *layer, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	if (hostcall_with(t, layer[ONE], words, how, err) == NULL ||
	    hostcall_with(t, layer[TWO], words, how, err) == NULL)
		return -1;
	return 0;
}

/* words: create PATH KIB, then "-" or each host's thin pool. */
static int
create(struct taskrun *t, const char *const *layer, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *const *pools = hostcall_words(t, words[3]);
	bool thin = pools[0] != NULL && pools[1] != NULL;
	const struct drbd_side sides[] = {
		{ layer[ONE], thin ? pools[0] : layer[VG] },
		{ layer[TWO], thin ? pools[1] : layer[VG] },
	};
	struct resource r = { .path = words[1] };

	if (choose_minor(&r, t, sides, err) != 0 ||
	    check_sectors(t, &r, err) != 0 || choose_secret(&r, t, err) != 0)
		return -1;
	r.is_plain = !str_same(r.nodes[0].mode, "fenced") ||
	    !str_same(r.nodes[1].mode, "fenced");
	for (const struct node *n = r.nodes; n < r.nodes + 2; n++)
		if (write_side(t, &r, n,
			TOOL_ARGV("create", r.path, words[2], n->thin), how,
			err) != 0)
			return -1;
	return 0;
}

/* An earlier attempt may have left a side down, under either name. */
static int
begin(struct taskrun *t, const char *const *layer, const char *const *words,
    struct err *err)
{
	const char *op = words[0], *path = words[1];

	if (!str_same(op, "grow") &&
	    on_both(t, layer, TOOL_ARGV("idle", path), HOSTCALL_INSIST, err) !=
		0)
		return -1;
	if (str_same(op, "remove"))
		return 0;
	if (on_both(t, layer,
		TOOL_ARGV("adopt", path,
		    str_same(op, "rename") ? words[2] : NULL),
		HOSTCALL_INSIST, err) != 0)
		return -1;
	return on_both(t, layer, TOOL_ARGV("drbd_begin", path, op),
	    HOSTCALL_INSIST, err);
}

int
drbd_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *layer[HOSTCALL_FIELDS], *op = words[0];
	int rc;

	hostcall_layer(layer, t, words[1]);
	if (str_same(op, "snapshot") ||
	    str_same(op, "cow")) /* of this host's side */
		return hostcall_with(t, host, words, how, err) != NULL ? 0 : -1;
	if (str_same(op, "create"))
		rc = create(t, layer, words, how, err);
	else if (!str_same(op, "rename") && !str_same(op, "remove") &&
	    !str_same(op, "grow"))
		rc = err_set(err, ERR_FAILED, "DRBD volumes do not support %s",
		    op);
	else if ((rc = begin(t, layer, words, err)) == 0)
		rc = on_both(t, layer, words, how, err);
	if (rc != 0 || str_same(op, "remove"))
		return rc;
	return insist(t, host,
	    TOOL_ARGV("drbd_finish", words[str_same(op, "rename") ? 2 : 1], op,
		words[2]),
	    err);
}
