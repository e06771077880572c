#ifndef BACKENDS_AGENT_DEFFILES_H
#define BACKENDS_AGENT_DEFFILES_H

#include <stdbool.h>

#include "backends/agent/caller.h"
#include "core/base/buf.h"
#include "core/base/mono.h"
#include "core/xen/obs.h"

/* The files of the VMs that this host could start: *.cfg in some directories,
 * links followed, no subdirectories. Nothing in them is read here but bytes. */

enum { DEFFILES_EVERY_MS = 5000 };

struct deffiles;

/* dirs: absolute, separated by blanks. Those that the links of xendomains lead
 * to are read too. */
struct deffiles *deffiles_new(const char *dirs);
void deffiles_free(struct deffiles *d);
/* From now on passwords in them are blanked out. */
void deffiles_blank(struct deffiles *d);
/* From now on a file that this user may not read is sent only if it is a guest's
 * that root has put in place, and without its passwords. caller is borrowed;
 * NULL sets no limit. */
void deffiles_for_caller(struct deffiles *d, const struct caller *caller);

/* When it is worth looking again. */
struct mono deffiles_due(const struct deffiles *d);
/* Looks whether any file has changed, come or gone since the last time, by
 * stat(2); then adds a line with all of them. Returns whether it did. */
bool deffiles_look(struct deffiles *d, struct buf *out, struct mono now);

/* From now on the host's set-up goes with the files. o has the running domains,
 * whose disks are resolved too; it is borrowed. */
void deffiles_with_setup(struct deffiles *d, const struct obs *o);

/* Adds these facts to the set-up, at once. They are borrowed until the next call. */
void deffiles_with_health(struct deffiles *d, const char *facts);

/* The lines of hostsetup_add_def for needs.sh. The caller frees them. */
char *deffiles_questions(const struct deffiles *d);
/* Whether the last look has found new ones. It then sends nothing until the next
 * facts, as a report without the answers would withdraw promises. */
bool deffiles_awaits_answers(const struct deffiles *d);

#endif
