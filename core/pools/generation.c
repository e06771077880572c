/* The part of replication's steps that the simulator shares with real hosts. */
#include "core/pools/generation.h"

#include <stdlib.h>

void
generation_take_peers(struct copyrecord *r, struct arena *a, const char *host,
    const struct copyrecord *from, const char *boot_id)
{
	const struct copyrecord was = *from; /* it may be r */
	char name[COPYRECORD_HOST];

	for (size_t i = 0; i < was.peers.n; i++) {
		copyrecord_peer_name(name, was.peers.v[i]);
		copyrecord_set_peer(r, a, name,
		    boot_id != NULL ? boot_id : copyrecord_peer(&was, name));
	}
	copyrecord_set_peer(r, a, host, NULL);
}

static void
raise_lineage(struct lineage *l, const struct stepargs *args, uint32_t token)
{
	struct lineage known;

	if (lineage_parse(&known, args->copy.generation))
		lineage_merge(l, &known);
	/* The plan names the token if it has the journal cache the result. */
	if (args->copy.generation_token[0] != '\0')
		token =
		    (uint32_t)strtoul(args->copy.generation_token, NULL, 16);
	lineage_raise(l, token);
}

void
generation_raise(struct copyrecord *r, struct arena *a, const char *host,
    const struct stepargs *args, uint32_t token)
{
	const struct copyrecord was = *r;
	const char *boot_id = args->copy.boot_id;

	copyrecord_init(r, was.vm, &was.uuid);
	r->role = COPYRECORD_CURRENT;
	r->lineage = was.lineage;
	r->source = was.source;
	r->disks = was.disks;
	r->overruled = was.overruled;
	r->rewinds = was.rewinds;
	if (was.role == COPYRECORD_CURRENT)
		r->promoted = was.promoted;
	raise_lineage(&r->lineage, args, token);
	for (size_t i = 0; i < args->peers.n; i++)
		copyrecord_set_peer(r, a, args->peers.v[i], boot_id);
	generation_take_peers(r, a, host, &was, boot_id);
	for (size_t i = 0; i < args->copy.overrules.n; i++)
		copyrecord_add(&r->overruled, a, args->copy.overrules.v[i]);
}
