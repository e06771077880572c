/* Loads libguestfs, and keeps its VM within a step's limits. */
#include "backends/guestedit/appliance.h"

#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/kvm.h"
#include "backends/os/library.h"
#include "backends/step/tool.h"

/* From guestfs.h. */
enum { EVENT_PROGRESS = 0x08, EVENT_ENTER = 0x80 };
enum drive_option {
	DRIVE_END = -1,
	DRIVE_READONLY = 0,
	DRIVE_FORMAT = 1,
	DRIVE_PROTOCOL = 5,
	DRIVE_SERVER = 6,
};

enum { WATCH_MS = 100 };

typedef void
event_handler(struct guestfs_h *g, void *arg, uint64_t event, int handle,
    int flags, const char *text, size_t len, const uint64_t *values, size_t n);

typedef void error_handler(struct guestfs_h *g, void *arg, const char *text);

static struct appliance_calls calls;
static struct {
	struct guestfs_h *(*create)(void);
	void (*close)(struct guestfs_h *g);
	void (*set_error_handler)(struct guestfs_h *g, error_handler *fn,
	    void *arg);
	int (*set_event_callback)(struct guestfs_h *g, event_handler *fn,
	    uint64_t events, int flags, void *arg);
	int (*set_backend)(struct guestfs_h *g, const char *name);
	int (*set_backend_setting)(struct guestfs_h *g, const char *name,
	    const char *value);
	int (*add_drive_opts)(struct guestfs_h *g, const char *path, ...);
	int (*launch)(struct guestfs_h *g);
	int (*get_pid)(struct guestfs_h *g);
	const char *(*last_error)(struct guestfs_h *g);
} own;

#define SYMBOL(table, name)                                                    \
	{                                                                      \
		"guestfs_" #name, &(table).name                                \
	}

static const struct library_symbol symbols[] = {
	SYMBOL(own, create),
	SYMBOL(own, close),
	SYMBOL(own, set_error_handler),
	SYMBOL(own, set_event_callback),
	SYMBOL(own, set_backend),
	SYMBOL(own, set_backend_setting),
	SYMBOL(own, add_drive_opts),
	SYMBOL(own, launch),
	SYMBOL(own, get_pid),
	SYMBOL(own, last_error),
	SYMBOL(calls, version),
	SYMBOL(calls, free_version),
	SYMBOL(calls, list_devices),
	SYMBOL(calls, inspect_os),
	SYMBOL(calls, inspect_get_mountpoints),
	SYMBOL(calls, list_filesystems),
	SYMBOL(calls, canonical_device_name),
	SYMBOL(calls, mount_ro),
	SYMBOL(calls, umount_all),
	SYMBOL(calls, ls),
	SYMBOL(calls, lstatns),
	SYMBOL(calls, free_statns),
	SYMBOL(calls, lstatnslist),
	SYMBOL(calls, free_statns_list),
	SYMBOL(calls, readlink),
	SYMBOL(calls, realpath),
	SYMBOL(calls, pread),
	SYMBOL(calls, dmesg),
	SYMBOL(calls, last_errno),
	SYMBOL(calls, mount_options),
	SYMBOL(calls, shutdown),
	SYMBOL(calls, is_dir),
	SYMBOL(calls, download),
	SYMBOL(calls, upload),
	SYMBOL(calls, chmod),
	SYMBOL(calls, mkdir),
	SYMBOL(calls, rm),
	SYMBOL(calls, ln_s),
	SYMBOL(calls, lgetxattr),
	SYMBOL(calls, command),
	SYMBOL(calls, mountable_device),
	SYMBOL(calls, is_lv),
	SYMBOL(calls, vg_activate_all),
	SYMBOL(calls, part_expand_gpt),
	SYMBOL(calls, part_resize),
	SYMBOL(calls, pvresize),
	SYMBOL(calls, lvresize_free),
	SYMBOL(calls, resize2fs),
	SYMBOL(calls, xfs_growfs),
	SYMBOL(calls, btrfs_filesystem_resize),
	{ NULL, NULL },
};

int
appliance_need(struct err *err)
{
	return library_load(LIBRARY_GUESTFS, symbols, err);
}

bool
appliance_kernel(char out[PATH_MAX])
{
	const char *kernel = getenv("SUPERMIN_KERNEL");
	glob_t found = { 0 };

	glob("/boot/vmlinuz-*", 0, NULL, &found);
	for (size_t i = 0; kernel == NULL && i < found.gl_pathc; i++)
		if (access(found.gl_pathv[i], R_OK) == 0)
			kernel = found.gl_pathv[i];
	snprintf(out, PATH_MAX, "%s", kernel != NULL ? kernel : "");
	globfree(&found);
	return out[0] != '\0';
}

int
appliance_check(struct err *err)
{
	char kernel[PATH_MAX];

	if (appliance_need(NULL) != 0)
		return err_set(err, ERR_FAILED, "libguestfs is not installed");
	if (!appliance_kernel(kernel))
		return err_set(err, ERR_FAILED,
		    "libguestfs finds no kernel in /boot that this user can "
		    "read");
	return 0;
}

static void
hear(struct guestfs_h *g, void *arg, uint64_t event, int handle, int flags,
    const char *text, size_t len, const uint64_t *values, size_t n)
{
	struct appliance *a = arg;

	(void)g, (void)event, (void)handle, (void)flags;
	(void)text, (void)len, (void)values, (void)n;
	a->heard_ms = tool_now_ms();
}

static const char *
why_ended(const struct appliance *a)
{
	if (a->stalled)
		return "libguestfs hangs; libguestfs-test-tool shows why";
	return tool_check_cancel(NULL) != 0 ? "cancelled" : NULL;
}

/* The VM's process is unknown until it is up. libguestfs ends it when this
 * process is gone. */
static void *
watch(void *arg)
{
	struct appliance *a = arg;

	for (; !a->closing; poll(NULL, 0, WATCH_MS)) {
		a->stalled = tool_now_ms() - a->heard_ms > a->stall_ms;
		if (why_ended(a) == NULL)
			continue;
		if (a->pid <= 0) {
			fprintf(stderr, "%s\n", why_ended(a));
			_exit(EXIT_FAILURE);
		}
		kill(a->pid, SIGKILL);
		break;
	}
	return NULL;
}

int
appliance_open(struct appliance *a, struct taskrun *t, struct err *err)
{
	*a = (struct appliance){ .call = &calls, .stall_ms = TOOL_STALL_MS };
	if (appliance_need(err) != 0)
		return -1;
	a->g = own.create();
	if (a->g == NULL)
		return err_set(err, ERR_FAILED, "cannot set up libguestfs");
	own.set_error_handler(a->g, NULL, NULL);
	/* Only this backend's VM is a child that we can end. */
	if (own.set_backend(a->g, "direct") != 0 ||
	    (kvm_is_broken(t) &&
		own.set_backend_setting(a->g, "force_tcg", "1") != 0) ||
	    own.set_event_callback(a->g, hear, EVENT_ENTER | EVENT_PROGRESS, 0,
		a) < 0)
		return appliance_fail(a, err);
	a->heard_ms = tool_now_ms();
	a->watched = pthread_create(&a->watcher, NULL, watch, a) == 0;
	if (!a->watched)
		return err_set(err, ERR_FAILED, "cannot start a thread");
	return 0;
}

int
appliance_add_file(struct appliance *a, const char *path, const char *format,
    bool readonly, struct err *err)
{
	if (own.add_drive_opts(a->g, path, DRIVE_FORMAT, format, DRIVE_READONLY,
		(int)readonly, DRIVE_END) != 0)
		return appliance_fail(a, err);
	return 0;
}

int
appliance_add_socket(struct appliance *a, const char *path, struct err *err)
{
	char server[256];

	snprintf(server, sizeof server, "unix:%s", path);
	if (own.add_drive_opts(a->g, "", DRIVE_FORMAT, "raw", DRIVE_READONLY, 1,
		DRIVE_PROTOCOL, "nbd", DRIVE_SERVER, TOOL_ARGV(server),
		DRIVE_END) != 0)
		return appliance_fail(a, err);
	return 0;
}

int
appliance_launch(struct appliance *a, struct err *err)
{
	if (own.launch(a->g) != 0) {
		const char *cause = own.last_error(a->g);

		return err_set(err, ERR_FAILED,
		    "libguestfs does not start: %.*s It needs a kernel in "
		    "/boot "
		    "that this user can read; libguestfs-test-tool shows more",
		    (int)strcspn(cause, "\n"), cause);
	}
	a->pid = own.get_pid(a->g);
	return 0;
}

void
appliance_close(struct appliance *a)
{
	a->closing = true;
	if (a->watched)
		pthread_join(a->watcher, NULL);
	if (a->g != NULL)
		own.close(a->g);
	a->watched = false;
	a->g = NULL;
}

int
appliance_fail(const struct appliance *a, struct err *err)
{
	const char *cause = own.last_error(a->g);

	if (why_ended(a) != NULL)
		return err_set(err, ERR_FAILED, "%s", why_ended(a));
	if (cause == NULL)
		return err_set(err, ERR_FAILED, "libguestfs has failed");
	return err_set(err, ERR_FAILED, "%.*s", (int)strcspn(cause, "\n"),
	    cause);
}

char *
appliance_text(struct arena *mem, char *text)
{
	char *copy = arena_strdup(mem, text);

	free(text);
	return copy;
}

const char **
appliance_list(struct arena *mem, char **list)
{
	const char **copy;
	size_t n = 0;

	if (list == NULL)
		return NULL;
	while (list[n] != NULL)
		n++;
	copy = (const char **)arena_array(mem, n + 1, sizeof *copy);
	for (size_t i = 0; i < n; i++)
		copy[i] = appliance_text(mem, list[i]);
	free((void *)list);
	return copy;
}
