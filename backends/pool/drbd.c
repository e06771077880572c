/* DRBD pools: each change is made on both hosts of the pair. core/storage/
 * pool.c writes the layer line. */
#include "backends/pool/drbd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/commands/argv.h"
#include "core/config/poolkind.h"

enum { VG, ONE, ONE_ADDRESS, TWO, TWO_ADDRESS };

struct node {
	char name[128], address[16], minor[8]; /* the lowest free one */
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

/* The answer goes into the other host's resource file. */
static int
ask_node(struct node *n, struct taskrun *t, const char *host,
    const char *address, struct err *err)
{
	const char *answer =
	    hostcall(t, host, TOOL_ARGV("drbd_node", address), err);
	char more;

	if (answer == NULL)
		return -1;
	if (sscanf(answer,
		"%127[" ARGV_LOWER ARGV_UPPER ARGV_DIGITS
		"._-] %15[0-9.] %5[0-9]%c",
		n->name, n->address, n->minor, &more) == 3)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s reports no plain node name and address", host);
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

static int
create(struct taskrun *t, const char *const *layer, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	struct node a, b;
	const char *minor;

	if (ask_node(&a, t, layer[ONE], layer[ONE_ADDRESS], err) != 0 ||
	    ask_node(&b, t, layer[TWO], layer[TWO_ADDRESS], err) != 0)
		return -1;
	minor = strtol(a.minor, NULL, 10) > strtol(b.minor, NULL, 10) ?
	    a.minor :
	    b.minor;
	return on_both(t, layer,
	    TOOL_ARGV("create", words[1], words[2], layer[VG], minor, a.name,
		a.address, b.name, b.address),
	    how, err);
}

int
drbd_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *layer[HOSTCALL_FIELDS], *op = words[0];
	bool renames = strcmp(op, "rename") == 0;
	bool removes = strcmp(op, "remove") == 0;
	int rc;

	hostcall_layer(layer, t, words[1]);
	if ((renames || removes) &&
	    on_both(t, layer, TOOL_ARGV("idle", words[1]), HOSTCALL_INSIST,
		err) != 0)
		return -1;
	if (strcmp(op, "create") == 0)
		rc = create(t, layer, words, how, err);
	else if (renames || removes || strcmp(op, "grow") == 0)
		rc = on_both(t, layer, words, how, err);
	else
		rc = err_set(err, ERR_FAILED, "DRBD volumes do not support %s",
		    op);
	if (rc != 0 || removes)
		return rc;
	return hostcall_with(t, host,
		   TOOL_ARGV("drbd_finish", words[renames ? 2 : 1], op),
		   HOSTCALL_INSIST, err) != NULL ?
	    0 :
	    -1;
}
