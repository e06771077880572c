/* The steps that change only a host's record. Each can be repeated after a
 * failure. */
#include <stdio.h>
#include <string.h>

#include "backends/pool/volume.h"
#include "backends/replica/record.h"
#include "backends/replica/replica.h"
#include "backends/replica/replica_boot.h"
#include "backends/step/taskrun.h"
#include "core/pools/replica_def.h"

/* A host may have the definition without the disks. */
static int
find_disks(struct copyrecord_list *disks, const struct record *x,
    struct err *err)
{
	struct look v;

	for (size_t i = 0; i < x->t->args.disks.n; i++) {
		const char *path = x->t->args.disks.v[i];

		if (volume_look(&v, x->t, x->host, path, "raw", err) != 0)
			return -1;
		if (!v.present)
			return err_set(err, ERR_FAILED,
			    "%s does not exist on %s", path, x->host);
		copyrecord_add(disks, &x->t->mem, path);
	}
	return 0;
}

int
record_step_claim(struct taskrun *t, struct err *err)
{
	struct copyrecord_list disks = { .n = 0 };
	struct record x;

	if (record_read(&x, t, t->args.host, err) != 0 ||
	    find_disks(&disks, &x, err) != 0)
		return -1;
	if (disks.n > 0)
		x.r.disks = disks;
	else if (x.found && x.r.role != COPYRECORD_CURRENT)
		return err_set(err, ERR_FAILED,
		    "%s no longer has the current disks of %s", x.host, x.r.vm);
	record_raise(&x);
	if (record_write(&x, err) != 0)
		return -1;
	printf("%s has the current disks of %s\n", x.host, x.r.vm);
	return 0;
}

/* Another job may have chosen this copy since. */
int
record_step_outdate(struct taskrun *t, struct err *err)
{
	struct record x, successor;

	if (record_read(&x, t, t->args.host, err) != 0 ||
	    record_read(&successor, t, t->args.copy.successor, err) != 0)
		return -1;
	if (x.r.role != COPYRECORD_CURRENT)
		return 0;
	if (!lineage_outdates(&successor.r.lineage, &x.r.lineage))
		return err_set(err, ERR_FAILED,
		    "another job has chosen a copy of %s meanwhile", x.r.vm);
	x.r.role = COPYRECORD_OUTDATED;
	x.r.source = successor.host;
	x.r.moved = false;
	return record_write(&x, err);
}

static int
redefine(struct record *x, const char *text, struct err *err)
{
	struct buf fitted = BUF_INIT(DEFS_FILE_MAX);
	int rc;

	rc = replica_def_fit(&fitted, text, &x->r, err);
	if (rc == 0)
		copyrecord_define(&x->r, &x->t->mem,
		    replica_boot_carry(x, NULL, fitted.p));
	buf_free(&fitted);
	return rc;
}

int
record_step_update(struct taskrun *t, struct err *err)
{
	struct record x;

	if (record_read(&x, t, t->args.host, err) != 0)
		return -1;
	if (!x.found)
		return 0;
	x.r.vm = t->args.copy.new_name;
	if (uuid_parse(&x.r.uuid, t->args.copy.new_uuid) != 0)
		x.r.uuid = (struct uuid){ { 0 } };
	if ((x.r.mark[0] != '\0' &&
		redefine(&x, t->args.move.def_text, err) != 0) ||
	    record_write(&x, err) != 0)
		return -1;
	printf("the record of %s on %s is up to date\n", x.r.vm, x.host);
	return 0;
}

/* Else rounds would be refused once the replaced volume is purged. */
int
record_step_volume(struct taskrun *t, struct err *err)
{
	const char *path = t->args.path, *old;
	struct record x;
	struct look v;

	if (record_read(&x, t, t->args.host, err) != 0 ||
	    volume_look(&v, t, x.host, path, "raw", err) != 0)
		return -1;
	if (!v.present ||
	    (old = copyrecord_value(&x.r.volumes, path)) == NULL ||
	    strcmp(old, t->args.id) != 0)
		return 0;
	copyrecord_drop(&x.r.volumes, &t->mem,
	    taskrun_text(t, "%s\t%s", path, old));
	copyrecord_add(&x.r.volumes, &t->mem,
	    taskrun_text(t, "%s\t%s", path, v.id));
	return record_write(&x, err);
}

/* A round that is under way may be sending the rejected data. The claim keeps
 * it from completing, and so from clearing the rejection. */
int
record_step_reject(struct taskrun *t, struct err *err)
{
	struct record x;

	if (record_read(&x, t, t->args.host, err) != 0)
		return -1;
	if (!x.found)
		return 0;
	copyrecord_go_back(&x.r, t->args.rewinds, t->args.rewinds_to);
	if (x.r.role == COPYRECORD_REPLICA && replica_open_round(&x)[0] != '\0')
		return replica_claim(&x, "round", err);
	return record_write(&x, err);
}

/* A copy on a host that is away would count as current again without it. */
int
record_step_retire(struct taskrun *t, struct err *err)
{
	struct record x;

	if (record_read(&x, t, t->args.host, err) != 0)
		return -1;
	if (t->args.peer[0] == '\0')
		return record_remove(&x, err);
	if (x.r.role != COPYRECORD_GONE)
		record_raise(&x);
	x.r.role = COPYRECORD_GONE;
	x.r.disks.n = x.r.peers.n = 0;
	for (size_t i = 0; i < t->args.peers.n; i++) {
		const char *peer = t->args.peers.v[i];

		copyrecord_set_peer(&x.r, &t->mem, peer, "");
		copyrecord_add(&x.r.overruled, &t->mem, peer);
	}
	return record_write(&x, err);
}
