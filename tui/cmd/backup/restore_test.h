#ifndef TUI_CMD_BACKUP_RESTORE_TEST_H
#define TUI_CMD_BACKUP_RESTORE_TEST_H

#include "core/restore/restoretest.h"
#include "tui/call/call.h"

/* clang-format off */
#define OPTION_WAIT { "--wait", "SECONDS", .help = "for its answers; by default test_wait, 300" }
#define OPTION_FORCE { "--force", .help = "even with memory that a failover needs" }
/* clang-format on */

/* The options that the tests of a backup and of a replica have in common. */
int verb_test_read(struct restoretest *t, const struct verb_call *call,
    const struct model *m, struct err *err);
/* Adds what the test does to the preview. */
void verb_test_explain(struct verb_result *out, const struct restoretest *t,
    const char *vm, const struct model *m);

#endif
