/* Turns a tar of a root directory into an ext4 image. A stream counts only if
 * the program that sends it succeeds: tar accepts one that is cut between two
 * files. */
#include "backends/source/rootfs.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/pool/hostcall.h"
#include "backends/pool/hostpair.h"
#include "backends/source/spool.h"
#include "backends/source/unarchive.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/sshopts.h"
#include "core/create/create.h"

extern const char rootfs_pack_sh[], rootfs_send_sh[];

enum {
	SILENT_MS = 6 * 60 * 60 * 1000, /* these programs report no progress */
	BLOCK = 65536,
	NOTE_MAX = 300,
	TAR_FAILED = 65, /* rootfs_pack.sh */
};

static int
start(struct tool *tool, const char *name, const char *const *argv,
    struct err *err)
{
	mode_t mask = umask(022);
	int rc = tool_start(tool, name, argv, SPAWN_PIPES, err);

	umask(mask);
	tool->stall_ms = SILENT_MS;
	if (tool->is_ssh)
		tool_expect_mark(tool);
	return rc;
}

/* Passes on the tool's warnings and errors: tar's last line names no cause. */
static void
show_errors(const struct tool *tool)
{
	if (tool->errors.len > 0)
		fputs(tool->errors.p, stderr);
}

/* Replaces tar's closing remark in the error by the line before it. */
static int
finish_sender(struct tool *sender, struct err *err)
{
	const char *text, *end, *line;

	if (tool_finish(sender, NULL, err) == 0)
		return 0;
	text = sender->errors.len > 0 ? sender->errors.p : "";
	end = strstr(text, "\ntar: Exiting with failure status");
	if (end == NULL)
		return -1;
	for (line = end; line > text && line[-1] != '\n';)
		line--;
	return err_set(err, ERR_FAILED, "%s: %.*s", sender->name,
	    (int)(end - line), line);
}

static int
relay(struct tool *packer, const char *image, const char *const *argv,
    struct err *err)
{
	char block[BLOCK];
	struct tool sender;
	ssize_t n = BLOCK;
	int rc = start(&sender, argv[0], argv, err);

	spawn_close_fd(&sender.child.in);
	while (rc == 0 && n == BLOCK) {
		n = tool_read(&sender, block, sizeof block, err);
		if (n < 0 || (n < BLOCK && finish_sender(&sender, err) != 0) ||
		    spool_check_space(image, err) != 0)
			rc = -1;
		else
			rc = tool_write(packer, block, (size_t)n, err);
	}
	show_errors(&sender);
	tool_free(&sender);
	return rc;
}

/* The members are only counted here, against the limits. */
static int
relay_file(struct tool *packer, const char *image, const char *file,
    struct err *err)
{
	const struct unarchive_tee tee = { packer, image };
	struct unarchive *archive = unarchive_open(file, &tee, err);
	struct unarchive_member member;
	int rc = archive != NULL ? 1 : -1;

	while (rc == 1)
		rc = unarchive_next(archive, &member, err);
	unarchive_close(archive);
	return rc;
}

/* A SIGTERM while fakeroot starts would end only its daemon, for which the
 * script would then wait for ever. So not even a cancel ends this wait. */
static int
await_script(struct tool *packer, struct err *err)
{
	int rc;

	tool_expect_mark(packer);
	packer->insist = true;
	packer->stall_ms = TOOL_STALL_MS;
	rc = tool_await_mark(packer, err);
	packer->insist = false;
	packer->stall_ms = SILENT_MS;
	return rc;
}

/* Reads the tarball `file`, or the output of `sender` if there is one. */
static int
pack(struct taskrun *t, const char *image, const char *file,
    const char *const *sender, struct err *err)
{
	const char *tree = taskrun_text(t, "%s.tree", image);
	const char *script = taskrun_text(t, TOOL_OPENING "%s", rootfs_pack_sh);
	const char *const plain[] = { "sh", "-c", script, "sh", tree, image,
		NULL };
	/* If SIGTERM ended fakeroot itself, its daemon would stay for ever. */
	const char *const faked[] = { "env", "--ignore-signal=TERM", "fakeroot",
		"env", "--default-signal=TERM", "sh", "-c", script, "sh", tree,
		image, NULL };
	bool root = geteuid() == 0;
	struct tool packer;
	int rc;

	if (tool_need("mke2fs", "e2fsprogs", err) != 0 ||
	    (!root && tool_need("fakeroot", "fakeroot", err) != 0) ||
	    files_remove_tree(tree, err) != 0 ||
	    files_write(image, "", 0, err) != 0) /* for a private mode */
		return -1;
	rc = start(&packer, "cannot create the file system",
	    root ? plain : faked, err);
	if (rc == 0)
		rc = await_script(&packer, err);
	if (rc == 0)
		rc = sender != NULL ? relay(&packer, image, sender, err) :
				      relay_file(&packer, image, file, err);
	if (rc == 0)
		rc = spool_finish(&packer, image, err);
	if (packer.status == TAR_FAILED)
		err_set(err, ERR_FAILED,
		    "tar cannot unpack it: it is damaged, has a path that "
		    "leaves its root, or does not fit on this machine");
	show_errors(&packer);
	tool_free(&packer);
	return files_remove_tree(tree, rc == 0 ? err : NULL) == 0 ? rc : -1;
}

int
rootfs_from_tarball(struct taskrun *t, const char *image, const char *file,
    struct err *err)
{
	return pack(t, image, file, NULL, err);
}

int
rootfs_from_debian(struct taskrun *t, const char *image, const char *suite,
    struct err *err)
{
	if (tool_need("mmdebstrap", "mmdebstrap", err) != 0)
		return -1;
	return pack(t, image, NULL,
	    TOOL_ARGV("mmdebstrap", "--quiet", "--variant=apt",
		"--include=linux-image-cloud-amd64,systemd-sysv,udev,dbus",
		"--include=cloud-init,ifupdown,isc-dhcp-client",
		"--include=openssh-server,sudo,e2fsprogs", "--", suite, "-"),
	    err);
}

static const char *const *
sender_on(struct taskrun *t, const char *url, const char *mode)
{
	return hostpair_join(t, hostcall_words(t, "ssh -n" SSHOPTS_PATIENT),
	    TOOL_ARGV("--", url,
		taskrun_text(t, TOOL_OPENING "set -- %s\n%s", mode,
		    rootfs_send_sh)));
}

int
rootfs_from_machine(struct taskrun *t, const char *image, const char *url,
    struct err *err)
{
	return pack(t, image, NULL, sender_on(t, url, "send"), err);
}

/* One note for all, since a machine may have dozens. */
static void
note_marked(struct sourceinfo *info, struct taskrun *t, const char *lines,
    const char *mark, const char *heading)
{
	const char *list = "";
	int more = 0;

	for (const char *s = lines; (s = strstr(s, mark)) != NULL;) {
		int n = (int)strcspn(s += strlen(mark), "\n");

		if (strlen(list) + (size_t)n < NOTE_MAX)
			list = taskrun_text(t, "%s%s%.*s", list,
			    *list != '\0' ? ", " : "", n, s);
		else
			more++;
	}
	if (more > 0)
		list = taskrun_text(t, "%s and %d more", list, more);
	if (*list != '\0')
		sourceinfo_add_note(info,
		    taskrun_text(t, "%s: %s.", heading, list));
}

/* Whether the journal's directory is known to be on an encrypted device. */
static bool
is_scratch_encrypted(struct taskrun *t)
{
	return tool_run(TOOL_ARGV("sh", "-c",
			    taskrun_text(t, TOOL_OPENING "%s", rootfs_send_sh),
			    "sh", "encrypted", t->state),
		   NULL, NULL, 0, &(struct err){ 0 }) == 0;
}

int
rootfs_look_at_machine(struct sourceinfo *info, struct taskrun *t,
    const char *url, struct err *err)
{
	struct tool ssh;
	int rc =
	    tool_start(&ssh, url, sender_on(t, url, "look"), SPAWN_PIPES, err);

	if (rc == 0)
		rc = tool_finish(&ssh, NULL, err);
	if (rc == 0 && ssh.errors.len > 0) {
		note_marked(info, t, ssh.errors.p,
		    "skipped: ", "These file systems are not copied");
		note_marked(info, t, ssh.errors.p,
		    "encrypted: ", CREATE_ENCRYPTED);
		if (strstr(ssh.errors.p, "encrypted: ") != NULL &&
		    !is_scratch_encrypted(t))
			sourceinfo_add_note(info,
			    taskrun_text(t, CREATE_PLAIN_SCRATCH ": %.200s.",
				t->state));
	}
	tool_free(&ssh);
	return rc;
}
