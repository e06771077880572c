/* Sets up a backup store on a host, with store.sh. */
#include "backends/hosts/storesetup.h"

#include <string.h>

#include "backends/hosts/servercall.h"
#include "backends/repository/repository.h"
#include "core/base/sshopts.h"
#include "core/config/confstore.h"

static int
call(struct taskrun *t, const char *const *words, struct err *err)
{
	return servercall(t, t->args.host, words, err) != NULL ? 0 : -1;
}

int
storesetup_format(struct taskrun *t, struct err *err)
{
	return call(t, TOOL_ARGV("store_format", t->args.path), err);
}

/* To the address `to`, as borg does it: without migration_ssh. */
static int
check_login(struct taskrun *t, const char *peer, struct err *err)
{
	const char *answer = servercall(t, peer,
	    TOOL_ARGV("login", SSHOPTS_PEER_TEST, t->args.to), err);

	if (answer == NULL)
		return -1;
	if (strcmp(answer, "works") == 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s cannot reach the store (%.200s); make \"ssh %s\" work for root "
	    "there",
	    peer, answer, t->args.to);
}

int
storesetup_mount(struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < t->args.peers.n; i++)
		if (check_login(t, t->args.peers.v[i], err) != 0)
			return -1;
	if (call(t,
		TOOL_ARGV("store_mount", t->args.path, CONFSTORE_MOUNT,
		    repository_encode(t, t->args.cluster)),
		err) != 0)
		return -1;
	return call(t, TOOL_ARGV("store_keepalive"), err);
}
