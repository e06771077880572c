/* Carries a moving VM's kernel, ramdisk and firmware. A copy's path depends on
 * its content, so the final definition is a note of the task. */
#include "backends/replica/moveboot.h"

#include <stdio.h>
#include <string.h>

#include "backends/pool/bootfile.h"
#include "core/pools/bootcopy.h"
#include "core/xen/defread.h"

static const char note_key[] = "definition";

static int
carry(struct buf *text, struct taskrun *t, const struct need *n,
    struct err *err)
{
	const struct disk here = { t->args.source, n->path, "raw" };
	const struct disk there = { t->args.target, n->path, "raw" };
	const char *copy = bootfile_send(t, &here, there.host, err);

	/* An upgrade may have removed the file since the guest booted. */
	if (copy == NULL && bootfile_exists(t, &here, NULL) == 0 &&
	    bootfile_exists(t, &there, NULL) > 0)
		return 0;
	if (copy == NULL)
		return err_prefix(err, "cannot copy its %s to %s",
		    needs_noun(n), there.host);
	if (strcmp(copy, n->path) == 0)
		return 0;
	printf("its %s on %s is %s\n", needs_noun(n), there.host, copy);
	return bootcopy_use(text, n, copy, err);
}

int
moveboot_carry(struct taskrun *t, struct err *err)
{
	const char *planned = t->args.move.def_text;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct def d;
	int rc = 0;

	if (planned[0] == '\0')
		return 0;
	def_read(&d, &t->mem, planned, strlen(planned));
	buf_puts(&text, planned);
	for (size_t i = 0; rc == 0 && i < d.nneeds; i++)
		if (needs_is_carried(&d.needs[i]))
			rc = carry(&text, t, &d.needs[i], err);
	if (rc == 0 && strcmp(text.p, planned) != 0)
		rc = taskrun_note(t, note_key, text.p, err);
	buf_free(&text);
	if (rc == 0 || t->args.domid == 0)
		return rc;
	/* A live migration does not boot the guest. */
	printf("warning: %s\n", err->msg);
	return 0;
}

const char *
moveboot_definition(struct taskrun *t, struct err *err)
{
	const char *text;

	if (taskrun_recall(t, note_key, &text, err) != 0)
		return NULL;
	return text != NULL ? text : t->args.move.def_text;
}
