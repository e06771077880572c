/* Confined services cannot read a file without a label. The guest's own
 * setfiles labels just the new files. Where that fails, /.autorelabel makes the
 * guest label all files at its first boot, which is slow and ends in a reboot.
 */
#include "backends/guestedit/guestlabel.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestmount.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

#define AUTORELABEL "/.autorelabel"

/* The value in /etc/selinux/config, or "". */
static const char *
setting(struct guestfs *g, const char *config, const char *key)
{
	const char *start = taskrun_text(g->run, "\n%s=", key);
	const char *at = strstr(taskrun_text(g->run, "\n%s", config), start);

	if (at == NULL)
		return "";
	at += strlen(start);
	at += *at == '"';
	return arena_strndup(&g->run->mem, at, strcspn(at, "\" \t\r\n"));
}

/* setfiles exits with 0 even if it has skipped a file system. FAT has no
 * labels. */
static bool
are_labelled(struct guestfs *g)
{
	struct appliance *a = g->appliance;

	for (size_t i = 0; i < g->nchanged; i++) {
		size_t n = 0;
		char *label = a->call->lgetxattr(a->g, g->changed[i],
		    "security.selinux", &n);
		bool found = label != NULL;

		free(label);
		if (!found && !str_begins(g->changed[i], GUESTMOUNT_EFI "/") &&
		    guestfs_has(g, g->changed[i], NULL) != 0)
			return false;
	}
	return true;
}

/* 1 if it worked, 0 if not; -1 if the guest cannot be changed any more. */
static int
run_setfiles(struct guestfs *g, const char *policy, struct err *err)
{
	const char *program = guestfs_first(g,
	    TOOL_ARGV("/usr/sbin/setfiles", "/sbin/setfiles"), err);
	const char *const start[] = { program, "-F", "-i", "-m",
		taskrun_text(g->run,
		    "/etc/selinux/%s/contexts/files/file_contexts", policy) };
	const size_t n = sizeof start / sizeof start[0];
	const char **argv;

	if (program == NULL)
		return -1;
	if (*program == '\0' || appliance_need(NULL) != 0)
		return 0;
	if (guestfs_use_appliance(g, err) != 0)
		return -1;
	argv = (const char **)arena_array(&g->run->mem, n + g->nchanged + 1,
	    sizeof *argv);
	for (size_t i = 0; i < n + g->nchanged; i++)
		argv[i] = i < n ? start[i] : g->changed[i - n];
	return guestfs_run(g, argv, NULL) == 0 && are_labelled(g);
}

int
guestlabel_fix(struct guestfs *g, struct err *err)
{
	const char *config = guestfs_read(g, "/etc/selinux/config", err), *mode;
	int done;

	if (config == NULL)
		return -1;
	mode = setting(g, config, "SELINUX");
	if (g->nchanged == 0 || *mode == '\0' || strcmp(mode, "disabled") == 0)
		return 0;
	done = guestfs_has(g, AUTORELABEL, err);
	if (done != 0)
		return done > 0 ? 0 : -1;
	done = run_setfiles(g, setting(g, config, "SELINUXTYPE"), err);
	if (done > 0)
		puts("set the SELinux labels of the changed files");
	if (done != 0)
		return done > 0 ? 0 : -1;
	puts(
	    "the guest will set its SELinux labels at its first boot, and then "
	    "reboot");
	return guestfs_write(g, AUTORELABEL, "", 0644, err);
}
