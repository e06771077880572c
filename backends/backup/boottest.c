/* Boots a restored backup for a test. */
#include "backends/backup/boottest.h"

#include <stdio.h>
#include <string.h>

#include "backends/backup/backups.h"
#include "backends/pool/guests.h"
#include "backends/pool/hostcall.h"

/* A cancel or a lost host shows nothing about the backup. */
int
boottest_step(struct taskrun *t, struct err *err)
{
	const char *answer = hostcall_with(t, taskrun_arg(t, "host"),
	    TOOL_ARGV("boot_test", taskrun_arg(t, "test_vm"),
		taskrun_arg(t, "seconds")),
	    (struct hostcall_how){ .input = taskrun_arg(t, "text"),
		.more_ms = taskrun_number(t, "seconds") * 1000 },
	    err);

	if (answer == NULL) {
		if (err->kind == ERR_FAILED && tool_check_cancel(NULL) == 0)
			backups_record_test(t, false, NULL);
		return -1;
	}
	if (strcmp(answer, "boots") != 0)
		return err_set(err, ERR_FAILED, "the test gave no result");
	if (backups_record_test(t, true, err) != 0)
		return -1;
	printf("backup %s of %s boots\n", taskrun_arg(t, "backup"),
	    taskrun_arg(t, "vm"));
	return 0;
}

/* The first call waits for an xl create that is still under way. */
int
boottest_end(struct taskrun *t, struct err *err)
{
	const char *name = taskrun_arg(t, "test_vm");
	const char *host = taskrun_arg(t, "host");
	struct guest g;

	if (name[0] == '\0')
		return 0;
	if (hostcall(t, host, TOOL_ARGV("await_domain", name), err) == NULL ||
	    guests_look(&g, t, host, name, err) != 0)
		return -1;
	if (g.present &&
	    (hostcall(t, host, TOOL_ARGV("destroy", g.domid), err) == NULL ||
		guests_look(&g, t, host, name, err) != 0))
		return -1;
	return g.present ?
	    err_set(err, ERR_FAILED, "%s was not destroyed", name) :
	    0;
}
