/* Some nested KVMs accept a guest and never run it, and libguestfs would wait
 * for ever. The test boots a kernel without a root, whose panic ends QEMU. */
#include "backends/guestedit/kvm.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/appliance.h"
#include "backends/os/clock.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

#define QEMU "qemu-system-x86_64"

enum { BOOT_MS = 15 * 1000, VERDICT_S = 60 * 60 };

/* QEMU exits with 1 if there is no KVM, which libguestfs notices by itself. */
static bool
fails_to_boot(const char *kernel)
{
	struct err err;
	int status = tool_status(TOOL_ARGV(QEMU, "-accel", "kvm", "-cpu", "max",
				     "-m", "256", "-nodefaults", "-display",
				     "none", "-no-reboot", "-kernel", kernel,
				     "-append", "panic=-1"),
	    NULL, BOOT_MS, &err);

	return status != 0 && status != 1;
}

static const char *
verdict_file(struct taskrun *t, bool broken)
{
	return taskrun_text(t, "%s/kvm-%s.%lu", t->state,
	    broken ? "fails" : "works", (unsigned long)geteuid());
}

static bool
is_recent(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 &&
	    llabs(clock_wall_s() - st.st_mtime) < VERDICT_S;
}

bool
kvm_is_broken(struct taskrun *t)
{
	char kernel[PATH_MAX];
	bool broken = is_recent(verdict_file(t, true));

	if (getenv("LIBGUESTFS_BACKEND_SETTINGS") != NULL ||
	    !appliance_kernel(kernel) || !tool_exists(QEMU))
		return false;
	if (!broken && !is_recent(verdict_file(t, false))) {
		broken = fails_to_boot(kernel);
		if (tool_check_cancel(NULL) != 0)
			return false;
		files_write(verdict_file(t, broken), "", 0, NULL);
	}
	if (broken)
		puts("warning: KVM does not work on this machine, so "
		     "libguestfs uses emulation, which is slower");
	return broken;
}
