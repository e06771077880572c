/* Decides what is changed inside a root disk. What is slow, and the same for
 * every VM, is done once: when a template is added or a disk is imported. */
#include "backends/guestedit/guestsetup.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/biosboot.h"
#include "backends/guestedit/guestboot.h"
#include "backends/guestedit/guestedit.h"
#include "backends/guestedit/guestgrow.h"
#include "backends/guestedit/guestidentity.h"
#include "backends/guestedit/guestlabel.h"
#include "backends/guestedit/guestnet.h"
#include "backends/guestedit/guestnet_stale.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

/* A disk that is only rounded up is not worth a start of libguestfs. */
enum { GROWTH_MIN = 16 << 20 };

struct work {
	bool grow;     /* the root, to the end of the image */
	bool boot;     /* adapt it to Xen */
	bool clear;    /* remove its identity */
	bool renew;    /* give it a new one */
	bool complete; /* keep it, and add what it lacks */
	bool settings; /* network, swap and keys */
	bool optional; /* a disk that cannot be opened stays as it is */
	bool for_template;
	const char *keys;
};

static bool
is_setup(struct taskrun *t, const char *name)
{
	return strcmp(t->args.image.setup, name) == 0;
}

static int
append(struct guestfs *g, const char *path, const char *lines, mode_t mode,
    struct err *err)
{
	const char *text = guestfs_read(g, path, err);

	if (text == NULL)
		return -1;
	return guestfs_write(g, path, guestedit_append(g, text, lines), mode,
	    err);
}

static int
add_swap(struct guestfs *g, struct err *err)
{
	const char *device = g->run->args.image.swap;

	if (*device == '\0')
		return 0;
	return append(g, "/etc/fstab",
	    taskrun_text(g->run, "/dev/%s none swap nofail 0 0\n",
		strncmp(device, "xvd", 3) == 0 ? device : "xvdb"),
	    0644, err);
}

static int
apply_settings(struct guestfs *g, const char *keys, struct err *err)
{
	enum guestnet_mode mode =
	    is_setup(g->run, "import") ? GUESTNET_IMPORT : GUESTNET_NEW;

	if (guestnet_apply(g, mode, err) != 0 || add_swap(g, err) != 0)
		return -1;
	if (*keys == '\0')
		return 0;
	return append(g, "/root/.ssh/authorized_keys", keys, 0600, err);
}

/* Whether cloud-init will grow the root at the first boot. */
static bool
grows_itself(struct guestfs *g)
{
	return is_setup(g->run, "cloud-init") && guestgrow_works_at_boot(g);
}

/* Leaves the network to cloud-init, and says what that will not be able to do.
 */
static int
prepare_cloud_init(struct guestfs *g, const struct work *w, struct err *err)
{
	int installed = guestfs_has(g, "/usr/bin/cloud-init", err);

	if (installed < 0)
		return -1;
	if (!installed && guestnet_is_fixed(g) &&
	    guestnet_stale_refuse(g,
		"it has no cloud-init, so it needs --setup debian", err) != 0)
		return -1;
	if (!installed)
		puts(
		    "warning: the guest has no cloud-init, so it needs --setup "
		    "debian to get its name, address and keys");
	else if (w->for_template && !grows_itself(g))
		puts("warning: cloud-init cannot grow this guest's root to a "
		     "larger disk; --setup debian can");
	return installed ? guestnet_reset(g, err) : 0;
}

static int
close_with_loader(struct guestfs *g, struct err *err)
{
	struct biosboot b;

	if (biosboot_find(&b, g, err) != 0 || guestfs_close(g, err) != 0 ||
	    biosboot_install(&b, g, err) != 0)
		return err_prefix(err, "cannot add a BIOS boot loader");
	return 0;
}

static int
edit(struct guestfs *g, const struct work *w, struct err *err)
{
	if ((w->grow && !grows_itself(g) && guestgrow_root(g, err) != 0) ||
	    (w->boot && guestboot_fix(g, err) != 0) ||
	    (w->clear && guestidentity_clear(g, err) != 0) ||
	    (w->renew && guestidentity_renew(g, err) != 0) ||
	    (w->complete && guestidentity_complete(g, err) != 0) ||
	    (w->settings && apply_settings(g, w->keys, err) != 0) ||
	    (is_setup(g->run, "cloud-init") &&
		prepare_cloud_init(g, w, err) != 0) ||
	    guestlabel_fix(g, err) != 0)
		return -1;
	return g->run->args.image.loader ? close_with_loader(g, err) :
					   guestfs_close(g, err);
}

/* A template's /var was cleared when it was added. */
static int
open_flags(struct taskrun *t, const struct work *w)
{
	if (w->boot)
		return GUESTFS_WHOLE;
	return is_setup(t, "clone") ? GUESTFS_VAR : 0;
}

/* After the whole guest could not be opened, as with a separate /boot and no
 * libguestfs. */
static int
edit_root_alone(struct taskrun *t, const char *image, struct work w,
    const char *why, struct err *err)
{
	struct guestfs g = { .run = t };
	int rc;

	if (w.boot && guestfs_open(&g, t, image, GUESTFS_QUICK, NULL) == 0) {
		printf("The guest's boot files stay as they are: %s\n", why);
		w.boot = false;
		rc = edit(&g, &w, err);
	} else {
		printf("warning: nothing inside the disk is changed, not even "
		       "its machine-id: %s\n",
		    why);
		rc = tool_check_cancel(err);
	}
	guestfs_free(&g);
	return rc;
}

static int
run(struct taskrun *t, const char *image, const struct work *w, struct err *err)
{
	struct err why = { 0 };
	struct guestfs g;
	int rc = guestfs_open(&g, t, image, open_flags(t, w), &why);

	if (rc == 0) {
		rc = edit(&g, w, err);
	} else if (g.foreign && w->optional && !t->args.image.loader) {
		guestfs_free(&g);
		rc = edit_root_alone(t, image, *w, why.msg, err);
	} else {
		err_set(err, why.kind, "%s%s", why.msg,
		    g.foreign && !is_setup(t, "clone") ?
			"; --setup none copies it unchanged" :
			"");
	}
	guestfs_free(&g);
	return rc;
}

static bool
is_edited(struct taskrun *t)
{
	return is_setup(t, "debian") || is_setup(t, "opensuse") ||
	    is_setup(t, "import") || is_setup(t, "clone");
}

int
guestsetup_template(struct taskrun *t, const char *image, struct err *err)
{
	const struct work w = { .boot = true,
		.clear = true,
		.optional = !is_edited(t),
		.for_template = true };

	if (!is_edited(t) && !is_setup(t, "cloud-init"))
		return 0;
	return run(t, image, &w, err);
}

/* 1 if it has extended the image to the size of its disk, else 0; -1 and why.
 */
static int
extend(struct taskrun *t, const char *image, struct err *err)
{
	int64_t bytes = t->args.kb * 1024;
	struct stat st;

	if (stat(image, &st) != 0)
		return files_fail("read", image, err);
	if (bytes - st.st_size < GROWTH_MIN)
		return 0;
	return truncate(image, bytes) == 0 ? 1 : files_fail("grow", image, err);
}

int
guestsetup_apply(struct taskrun *t, const char *image, const char *keys,
    struct err *err)
{
	struct work w = {
		.boot = strcmp(t->args.image.kind, "image") == 0,
		.renew = !is_setup(t, "import"),
		.complete = is_setup(t, "import"),
		.settings = true,
		.keys = keys,
	};
	int extended;

	if (w.boot && is_setup(t, "cloud-init"))
		w = (struct work){
			.boot = true, .clear = true, .optional = true
		};
	else if (!is_edited(t))
		return 0;
	extended = is_setup(t, "clone") ? 0 : extend(t, image, err);
	w.grow = extended == 1;
	return extended < 0 ? -1 : run(t, image, &w, err);
}
