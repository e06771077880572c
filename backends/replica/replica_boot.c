/* A boot file that cannot be copied fails no round, as the disks matter more.
 * The host then reports it as missing, and that is a gap in the protection. */
#include "backends/replica/replica_boot.h"

#include <stdio.h>
#include <string.h>

#include "backends/pool/bootfile.h"
#include "backends/pool/hostcall.h"
#include "core/base/str.h"
#include "core/pools/bootcopy.h"
#include "core/xen/defread.h"

static const char *
last_copy(const struct record *x, const struct need *n)
{
	struct def was;

	def_read(&was, &x->t->mem, x->r.def_text, strlen(x->r.def_text));
	for (size_t i = 0; i < was.nneeds; i++) {
		const char *path = was.needs[i].path;

		if (was.needs[i].kind == n->kind &&
		    bootcopy_is(x->t->conf, path) &&
		    str_same(str_base_name(path), str_base_name(n->path)))
			return path;
	}
	return NULL;
}

/* NULL: the definition keeps its path. */
static const char *
find_copy(const struct record *x, const char *source, const struct need *n)
{
	const char *copy;
	struct err why;

	if (!needs_is_carried(n))
		return NULL;
	if (source == NULL)
		return last_copy(x, n);
	copy = bootfile_send(x->t, &(struct disk){ source, n->path, "raw" },
	    x->host, &why);
	if (copy != NULL)
		return strcmp(copy, n->path) != 0 ? copy : NULL;
	printf("warning: cannot copy its %s to %s: %s\n", needs_noun(n),
	    x->host, why.msg);
	return last_copy(x, n);
}

const char *
replica_boot_carry(const struct record *replica, const char *source,
    const char *text)
{
	struct arena *mem = &replica->t->mem;
	struct buf changed;
	struct def d;
	int rc;

	def_read(&d, mem, text, strlen(text));
	buf_init(&changed, DEFS_FILE_MAX);
	rc = buf_puts(&changed, text);
	for (size_t i = 0; rc == 0 && i < d.nneeds; i++) {
		const char *copy = find_copy(replica, source, &d.needs[i]);

		if (copy != NULL)
			rc = bootcopy_use(&changed, &d.needs[i], copy, NULL);
	}
	if (rc == 0)
		text = arena_strdup(mem, changed.p);
	buf_free(&changed);
	return text;
}

static bool
has_disks(const struct copyrecord *r, const struct copyrecord_list *disks)
{
	for (size_t i = 0; i < disks->n; i++)
		if (!copyrecord_has(&r->disks, disks->v[i]))
			return false;
	return r->disks.n == disks->n;
}

const char *
replica_boot_last_good(const struct record *replica, const char *text,
    const struct copyrecord_list *disks, struct err *err)
{
	struct taskrun *t = replica->t;
	const char *fault;
	struct def d;

	if (str_same(text, replica->r.def_text))
		return text;
	def_read(&d, &t->mem, text, strlen(text));
	fault = d.fault != NULL ?
	    d.fault :
	    hostcall(t, replica->host, TOOL_ARGV("xl_accepts", text), err);
	if (fault == NULL)
		return NULL;
	if (fault[0] == '\0')
		return text;
	if (replica->r.mark[0] == '\0' || !has_disks(&replica->r, disks)) {
		err_set(err, ERR_FAILED,
		    "xl on %s rejects the definition of %s: %s; run: xendeck "
		    "edit %s",
		    replica->host, replica->r.vm, fault, replica->r.vm);
		return NULL;
	}
	printf("warning: the replica keeps its last good definition, as xl on "
	       "%s rejects the present one: %s\n",
	    replica->host, fault);
	return replica->r.def_text;
}
