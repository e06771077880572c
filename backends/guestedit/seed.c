/* Seed disks: cloud-init's NoCloud files, or a Windows answer file. The planner
 * has checked the name and the addresses, so they need no escaping; a key's
 * comment does. */
#include "backends/guestedit/seed.h"

#include <string.h>

#include "backends/guestedit/guestnet_priv.h"
#include "backends/guestedit/seed_windows.h"
#include "backends/guestedit/userdata.h"
#include "backends/ssh/sshkey.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"

extern const char seed_boot_sh[];

enum {
	BASE64_LINE = 57, /* bytes that make 76 characters */
};

static int
put(struct taskrun *t, const char *directory, const char *name,
    const char *text, struct err *err)
{
	return files_write(taskrun_text(t, "%s/%s", directory, name), text,
	    strlen(text), err);
}

static void
put_keys(struct buf *out, const char *keys)
{
	if (*keys != '\0')
		buf_puts(out, "ssh_authorized_keys:\n  - '");
	for (; *keys != '\0'; keys++) {
		if (*keys == '\n')
			buf_puts(out, keys[1] != '\0' ? "'\n  - '" : "'\n");
		else if (*keys == '\'')
			buf_puts(out, "''");
		else
			buf_add(out, keys, 1);
	}
}

/* The call of seed_boot.sh. The machine-id is the UUID. */
static void
put_boot_command(struct buf *out, const char *uuid,
    const struct guestnet_new *n, bool routes)
{
	buf_puts(out, "bootcmd:\n  - - sh\n    - -c\n    - |\n");
	for (const char *line = seed_boot_sh; *line != '\0';) {
		size_t length = strcspn(line, "\n");

		buf_printf(out, "      %.*s\n", (int)length, line);
		line += length + (line[length] == '\n');
	}
	buf_puts(out, "    - sh\n    - '");
	for (; *uuid != '\0'; uuid++)
		if (*uuid != '-')
			buf_add(out, uuid, 1);
	buf_puts(out, "'\n    - '");
	for (int i = 0; i < n->net.ndns; i++)
		buf_printf(out, "%s%s", i > 0 ? " " : "", n->net.dns[i]);
	buf_puts(out, "'\n");
	for (int i = 0; routes && i < n->net.nnics; i++)
		for (int f = 0; f < NETSPEC_FAMILIES; f++)
			if (n->net.nics[i].gateways[f][0] != '\0')
				buf_printf(out, "    - %s\n    - '%s'\n",
				    n->names[i], n->net.nics[i].gateways[f]);
}

static void
put_config(struct buf *out, struct taskrun *t, const char *keys,
    const struct guestnet_new *n, bool routes)
{
	const char *swap = t->args.image.swap;

	buf_puts(out,
	    "#cloud-config\n"
	    "disable_root: false\n"
	    "manage_etc_hosts: localhost\n"
	    "preserve_hostname: false\n"
	    "ssh_deletekeys: true\n");
	put_keys(out, keys);
	if (*swap != '\0')
		buf_printf(out,
		    "mounts: [ [ /dev/%s, none, swap, nofail, \"0\", \"0\" ] "
		    "]\n",
		    strncmp(swap, "xvd", 3) == 0 ? swap : "xvdb");
	put_boot_command(out, t->args.image.uuid, n, routes);
}

/* cloud-init takes the type of a text/plain part from its first line. It would
 * damage anything but ASCII in a part that is not encoded. */
static void
put_part(struct buf *out, const char *text)
{
	buf_puts(out,
	    "Content-Type: text/plain; charset=\"utf-8\"\n"
	    "Content-Transfer-Encoding: base64\n\n");
	for (size_t left = strlen(text), n; left > 0; left -= n, text += n) {
		char *line;

		n = left < BASE64_LINE ? left : BASE64_LINE;
		line = sshkey_base64_encode((const uint8_t *)text, n);
		buf_printf(out, "%s\n", line);
		x_free(line);
	}
}

/* The user's data, then ours. Ours adds to the user's lists, and replaces none
 * of the user's settings. */
static int
put_both(struct buf *out, struct taskrun *t, const char *ours, struct err *err)
{
	const char *boundary =
	    taskrun_text(t, "xendeck-%s", t->args.image.uuid);
	const char *theirs =
	    userdata_read(&t->mem, t->args.image.user_data, err);

	if (theirs == NULL)
		return -1;
	buf_printf(out,
	    "Content-Type: multipart/mixed; boundary=\"%s\"\n"
	    "MIME-Version: 1.0\n\n--%s\n",
	    boundary, boundary);
	if (userdata_is_mime(theirs))
		buf_puts(out, theirs);
	else
		put_part(out, theirs);
	buf_printf(out,
	    "\n--%s\n"
	    "Merge-Type: list(append)+dict(no_replace,recurse_list)+str()\n",
	    boundary);
	put_part(out, ours);
	buf_printf(out, "\n--%s--\n", boundary);
	return 0;
}

static int
write_cloud_init(struct taskrun *t, const char *directory, const char *keys,
    const struct guestnet_new *n, struct err *err)
{
	const char *meta =
	    taskrun_text(t, "instance-id: \"%s\"\nlocal-hostname: \"%s\"\n",
		t->args.image.uuid, t->args.name);
	struct buf network, ours, both;
	int rc = -1;

	buf_init(&network, BUF_UNLIMITED);
	buf_init(&ours, BUF_UNLIMITED);
	buf_init(&both, BUF_UNLIMITED);
	put_config(&ours, t, keys, n, guestnet_write_cloud_init(&network, n));
	if (t->args.image.user_data[0] != '\0' &&
	    put_both(&both, t, ours.p, err) != 0)
		goto out;
	if (put(t, directory, "meta-data", meta, err) == 0 &&
	    put(t, directory, "network-config", network.p, err) == 0)
		rc = put(t, directory, "user-data",
		    both.len > 0 ? both.p : ours.p, err);
out:
	buf_free(&network);
	buf_free(&ours);
	buf_free(&both);
	return rc;
}

static int
write_windows(struct taskrun *t, const char *directory,
    const struct netspec *net, struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	seed_windows_answers(&text, t->args.name, net);
	rc = put(t, directory, "unattend.xml", text.p, err);
	if (rc == 0)
		rc = put(t, directory, "Autounattend.xml", text.p, err);
	buf_free(&text);
	return rc;
}

int
seed_make(struct taskrun *t, const char *image, const char *keys,
    struct err *err)
{
	const char *directory = taskrun_path(t, "seed-files", err);
	struct guestnet_new *n = arena_alloc(&t->mem, sizeof *n);
	int rc;

	if (directory == NULL ||
	    netspec_get(&n->net, &t->args.image, err) != 0 ||
	    tool_need("genisoimage", "genisoimage", err) != 0 ||
	    files_remove_tree(directory, err) != 0 ||
	    files_make_directories(directory, err) != 0)
		return -1;
	guestnet_default_names(n);
	if (strcmp(t->args.image.setup, "windows") == 0)
		rc = write_windows(t, directory, &n->net, err);
	else
		rc = write_cloud_init(t, directory, keys, n, err);
	if (rc != 0)
		return -1;
	return tool_run(TOOL_ARGV("genisoimage", "-quiet", "-V", "cidata", "-J",
			    "-r", "-o", image, directory),
	    NULL, NULL, 0, err);
}
