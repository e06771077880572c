/* iSCSI pools. tgt cannot change a LUN in use, so a VM's target goes away while
 * one of its volumes changes. core/pools/pool.c writes the layer line. */
#include "backends/pool/iscsi.h"

#include <string.h>

#include "core/config/poolkind.h"

enum { VG, SERVER, INITIATORS, STANDBYS };

const char *
iscsi_vm(struct taskrun *t, const char *path)
{
	const char *name, *dash;

	if (pooldriver_of(path)->access != POOL_SERVED)
		return NULL;
	name = strrchr(path, '/') + 1;
	dash = strrchr(name, '-');
	return dash != NULL ?
	    arena_strndup(&t->mem, name, (size_t)(dash - name)) :
	    name;
}

/* Scratch volumes, snapshots and what is set aside are not. */
static bool
is_exported(const char *path)
{
	return path != NULL && strstr(path, "..") == NULL;
}

static int
find_layer(const char *layer[HOSTCALL_FIELDS], struct taskrun *t,
    const char *path, struct err *err)
{
	return hostcall_layer(layer, t, path) ?
	    0 :
	    err_set(err, ERR_FAILED, "no storage server offers %s", path);
}

/* Appends the name of the host's initiator to *gone. */
static int
log_out(struct taskrun *t, const char *host, const char *path,
    const char **gone, struct err *err)
{
	const char *portal = path + strlen(pooldriver_of(path)->prefix);
	const char *name = hostcall_with(t, host,
	    TOOL_ARGV("iscsi_logout", iscsi_vm(t, path),
		arena_strndup(&t->mem, portal, strcspn(portal, "/"))),
	    HOSTCALL_INSIST, err);

	if (name == NULL)
		return -1;
	*gone = taskrun_text(t, "%s %s", *gone, name);
	return 0;
}

static int
withdraw(struct taskrun *t, const char *host, const char *path, struct err *err)
{
	const char *layer[HOSTCALL_FIELDS], *gone = "";

	if (!is_exported(path))
		return 0;
	if (find_layer(layer, t, path, err) != 0 ||
	    log_out(t, host, path, &gone, err) != 0)
		return -1;
	for (const char *const *peer = hostcall_peers(t, path); *peer != NULL;
	     peer++)
		if (strcmp(*peer, host) != 0 &&
		    log_out(t, *peer, path, &gone, err) != 0)
			return -1;
	return hostcall_with(t, layer[SERVER],
		   TOOL_ARGV("iscsi_withdraw", iscsi_vm(t, path), gone),
		   HOSTCALL_INSIST, err) != NULL ?
	    0 :
	    -1;
}

int
iscsi_export(struct taskrun *t, const char *path, struct err *err)
{
	const char *layer[HOSTCALL_FIELDS], *vm, *text;

	if (!is_exported(path))
		return 0;
	if (find_layer(layer, t, path, err) != 0)
		return -1;
	vm = iscsi_vm(t, path);
	text = hostcall_with(t, layer[SERVER],
	    TOOL_ARGV("iscsi_describe", vm, layer[VG], layer[INITIATORS]),
	    HOSTCALL_INSIST, err);
	if (text == NULL ||
	    hostcall_with(t, layer[SERVER],
		TOOL_ARGV("iscsi_store", vm, text, "active"), HOSTCALL_INSIST,
		err) == NULL)
		return -1;
	for (const char *const *h = hostcall_words(t, layer[STANDBYS]);
	     *h != NULL; h++)
		if (hostcall_with(t, *h,
			TOOL_ARGV("iscsi_store", vm, text, "standby"),
			HOSTCALL_INSIST, err) == NULL)
			return -1;
	return 0;
}

int
iscsi_change(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *paths[] = { strcmp(words[0], "snapshot") == 0 ? NULL :
								    words[1],
		strcmp(words[0], "rename") == 0 ? words[2] : NULL };
	int rc = 0;

	/* Else another job could export the target during this change. */
	if (is_exported(paths[0]))
		how.lock = NULL;
	if (withdraw(t, host, paths[0], err) != 0 ||
	    withdraw(t, host, paths[1], err) != 0 ||
	    hostcall_with(t, host, words, how, err) == NULL)
		rc = -1;
	for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++)
		if (iscsi_export(t, paths[i], rc == 0 ? err : NULL) != 0)
			rc = -1;
	return rc;
}
