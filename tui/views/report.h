#ifndef TUI_REPORT_H
#define TUI_REPORT_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/jobs/ledger.h"
#include "core/model/model.h"
#include "core/query/query.h"
#include "tui/call/listing.h"

/* What the verbs tell about the model, as text: for the shell, and for the
 * command line of the console. Each returns how many hosts or VMs it told
 * about. */

enum { REPORT_MAX = 1 << 26 }; /* bytes: tens of thousands of VMs */

/* Reads whether the first operand of `list` is "hosts". Returns how many
 * operands come before its filter. */
struct verb_call;
size_t report_list_kind(bool *hosts, const struct verb_call *call);
/* Every host and VM of that name or UUID. */
/* With out NULL, it prints one JSON object for each on standard output. */
size_t report_info(struct buf *out, const struct model *m, const char *name);

enum report_rows { REPORT_HOSTS, REPORT_VMS };

/* The hosts or VMs that match. Other formats than text go to standard output.
 * A person reads "stopped" where scripts rely on "dormant". */
size_t report_list(struct buf *out, enum listing_format format, enum report_rows rows,
    bool for_person, const struct model *m, const struct query *q);

/* Jobs of the journal, the newest first in v, told the oldest first: a line
 * each; and one with all of its steps. wall_ms: now. */
void report_jobs(struct buf *out, const struct ledger_job *v, size_t n,
    bool with_changes);
/* Appends at most so many lines of what it has changed in the settings and in
 * definitions. */
void report_job_changes(struct buf *out, const struct ledger_job *l,
    const char *indent, size_t most);
void report_jobs_table(struct listing *out, const struct ledger_job *v, size_t n);
void report_job(struct buf *out, const struct ledger_job *l, int64_t wall_ms);
/* "done"; "running"; "left", by a console that is gone. */
const char *report_job_state(const struct ledger_job *l);
/* What a step does, without its host. */
void report_step(char *out, size_t size, const struct ledger_step *s);

#endif
