/* xl and libxl tell why something failed in the first of many lines, each in
 * the words of another layer; what the operator needs is that one, and what to
 * do about it. The texts are those of Xen 4.14 to 4.20 (tools/libs/light,
 * tools/libs/guest, tools/xl) and of OpenSSH, which xl migrate runs. */
#include "core/xen/xlwords.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

/* The first row that is found anywhere counts: special ones before general
 * ones. What follows the mark, up to a character of `until` or the end of the
 * line, replaces the % in the sentence. */
static const struct row {
	const char *mark, *until, *say;
} rows[] = {
	{ "xl would ignore a value: ", "", "%" }, /* from def_check.sh */
	{ "Migration failed during final handshake", "",
	    "the migration failed in its final handshake: check both hosts "
	    "first" },
	{ "Failed to enable logdirty", "",
	    "this Xen cannot migrate a PV guest live (it is built without "
	    "shadow paging): move it cold" },
	{ "Domain with name \"", "\"",
	    "a domain named % already exists: rename or stop it first" },
	{ "Could not find bridge device ", "",
	    "there is no bridge %: create it, or change the VM's network "
	    "interface" },
	{ "failed to stat: ", ":",
	    "the disk % is missing: activate the volume, or correct the path "
	    "in the definition" },
	{ "is mounted in a guest domain", "",
	    "one of its disks is in use by another VM of that host" },
	{ "is mounted in the privileged domain", "",
	    "one of its disks is mounted in dom0: unmount it" },
	{ "segment kernel too large", "",
	    "the VM's memory is too small for its kernel: give it more" },
	{ "segment padding too large", "",
	    "the VM's memory is too small for its kernel: give it more" },
	{ "shadow_memkb value ", "",
	    "its definition has no valid memory: set it to a number of MiB" },
	{ "Hard affinity completely outside", "",
	    "this host has none of the CPUs that it is pinned to: correct "
	    "cpus in its definition" },
	{ "Setting vcpu affinity: Invalid argument", "",
	    "its CPU pool has none of those CPUs" },
	{ "unsupported virtual disk identifier ", "",
	    "% is not a virtual device such as xvdb" },
	{ "no loader found: Invalid kernel", "",
	    "xl cannot load its kernel (Invalid kernel): the file is damaged, "
	    "or not one for this type of guest" },
	{ "Action for shutdown reason code 1 is ", "",
	    "its definition sets on_reboot to %" },
	{ "failed to open file '", "'",
	    "the file % that it boots from is missing" },
	{ "can't allocate low memory for domain", "",
	    "there is not enough free memory: free some, or give the VM "
	    "less" },
	{ "Failed to populate physmap", "",
	    "there is not enough free memory on the target: free some, or "
	    "choose another host" },
	{ "failed to free memory for the domain", "",
	    "there is not enough free memory: free some, or give the VM "
	    "less" },
	{ "No space left on device", "",
	    "there is no space left at the destination" },
	{ "config parsing error near ", "",
	    "the definition has a syntax error near %" },
	{ "Neither kernel nor bootloader specified", "",
	    "the definition names neither a kernel nor a bootloader" },
	{ "Failed to read config file: ", "",
	    "the definition cannot be read: %" },
	{ "Can't open restore file: ", "",
	    "the saved state cannot be read: %" },
	{ "truncated reading header from ", "",
	    "% is not an xl save file" },
	{ "guest didn't acknowledge control request: ", "",
	    "the guest did not answer within a minute: it is paused, hung or "
	    "still booting; unpause it, or kill it" },
	{ "guest didn't acknowledge suspend", "",
	    "the guest did not answer within a minute: it is paused, hung or "
	    "still booting" },
	{ "unable to remove device with path /local/domain/0/backend/vbd/", "",
	    "the guest has not released the disk, and may still do so: check "
	    "that it is not hung, and unmount the disk there" },
	{ "external graceful reboot not possible", "",
	    "the guest has no PV drivers: use reboot --cold" },
	{ "external graceful shutdown not possible", "",
	    "the guest has no PV drivers: send it the trigger power, or kill "
	    "it" },
	{ "Send trigger 'reset' failed", "",
	    "Xen has no reset button on x86: use reboot, or kill and start "
	    "it" },
	{ "is an invalid domain identifier", "",
	    "that domain no longer exists" },
	{ "memory_dynamic_max must be less than", "",
	    "that is more than the VM's maximum (maxmem)" },
	{ "VCPUs, however maxcpus is ", "!",
	    "the VM's vCPU limit is %: raise maxvcpus in its definition, then "
	    "stop and start it" },
	{ "You are overcommmitting!", "",
	    "the host does not have that many processors" },
	{ "Not destroying domain 0", "", "domain 0 cannot be killed" },
	{ "unexpected data instead of banner", "",
	    "root's login on the target prints text, which breaks xl migrate: "
	    "silence its .bashrc there" },
	{ "Host key verification failed", "",
	    "the source does not know the target's SSH host key: add it to "
	    "root's known_hosts there" },
	{ "Permission denied (", "",
	    "the target refuses SSH logins from root on the source: add its "
	    "key to root's authorized_keys there" },
	{ "Could not resolve hostname ", ":",
	    "the source host cannot resolve %: add that name to its /etc/hosts, "
	    "or configure the target's migration address" },
	{ "connect to host ", ":",
	    "the source cannot reach % by SSH: check the network, or configure "
	    "the target's migration address" },
	{ "/block add because of timeout", "",
	    "unable to add disk devices: their hotplug script timed out. The "
	    "dom0 is too busy, or a disk hangs" },
	{ "killing execution of ", " ",
	    "the hotplug script % timed out: its dom0 is too busy, or the "
	    "device hangs" },
	{ "Timeout, server ", " ",
	    "% stopped answering by SSH: check that host and the network" },
};

static void
put_sentence(char *out, size_t size, const struct row *r, const char *after)
{
	const char *hole = strchr(r->say, '%');
	size_t n = strcspn(after, "\n");

	if (hole == NULL) {
		snprintf(out, size, "%s", r->say);
		return;
	}
	if (r->until[0] != '\0' && strcspn(after, r->until) < n)
		n = strcspn(after, r->until);
	snprintf(out, size, "%.*s%.*s%s", (int)(hole - r->say), r->say,
	    (int)(n < 160 ? n : 160), after, hole + 1);
}

/* "libxl: error: libxl_create.c:1640:domcreate_rebuild_done: Domain 1:" */
static const char *
skip_prefix(const char *line, size_t *n)
{
	static const char *const heads[] = { "libxl: ", "xc: ", "xl: ",
		"fatal error: ", "error: " };
	const char *s = line, *end = line + *n, *c;

	for (size_t i = 0; i < sizeof heads / sizeof heads[0]; i++) {
		size_t len = strlen(heads[i]);

		if ((size_t)(end - s) > len && strncmp(s, heads[i], len) == 0)
			s += len;
	}
	c = memchr(s, ' ', (size_t)(end - s));
	if (c != NULL && c > s + 3 && c[-1] == ':' &&
	    strncmp(s, "lib", 3) == 0)
		s = c + 1;
	if (end - s > 7 && strncmp(s, "Domain ", 7) == 0) {
		c = memchr(s, ':', (size_t)(end - s));
		if (c != NULL && c + 1 < end)
			s = c + 1;
	}
	*n = (size_t)(end - s);
	return s;
}

static bool
has_any(const char *line, size_t n, const char *const *marks)
{
	char text[512];

	snprintf(text, sizeof text, "%.*s", (int)(n < 500 ? n : 500), line);
	while (*marks != NULL && strstr(text, *marks) == NULL)
		marks++;
	return *marks != NULL;
}

/* What always comes after a failure and says nothing of it. */
static bool
is_noise(const char *line, size_t n)
{
	static const char *const noise[] = { "Non-existant domain",
		"Unable to destroy guest", "Destruction of domain failed",
		"exited with error status", "died due to fatal signal",
		"cannot (re-)build domain", "Parsing config from",
		"libxl: info:", "xc: info:", "libxl: notice:",
		"Domain creation failed (code", "reading ready message",
		"resuming at sender", "failed to suspend at sender",
		"libxl_domain_suspend failed", " not suspended: ",
		"xc_domain_resume failed", "Getting domain info", NULL };

	return has_any(line, n, noise);
}

/* What a save, a restore or a migration says while all is well: no reason, also when
 * there is no other line, as of one that was cancelled. */
static bool
is_progress(const char *line, size_t n)
{
	static const char *const progress[] = { "Ready to receive domain",
		"new xl format (info", "Loading new save file",
		"Savefile contains xl domain config",
		"Parsing config from <saved>", "xc: info: ", NULL };

	return has_any(line, n, progress);
}

static bool
has_error(const char *line, size_t n)
{
	for (size_t i = 0; i + 5 <= n; i++)
		if (strncasecmp(line + i, "error", 5) == 0 ||
		    strncasecmp(line + i, "fail", 4) == 0)
			return true;
	return false;
}

enum rank { RANK_NONE, RANK_NOISE, RANK_PLAIN, RANK_ERROR, RANK_XEN_ERROR };

static enum rank
rank_of(const char *line, size_t n)
{
	static const char *const libraries[] = { "libxl: error: ", "xc: error: ",
		NULL };

	if (n == 0 || is_progress(line, n))
		return RANK_NONE;
	if (is_noise(line, n))
		return RANK_NOISE;
	if (has_any(line, n, libraries))
		return RANK_XEN_ERROR;
	return has_error(line, n) ? RANK_ERROR : RANK_PLAIN;
}

/* Puts the line of the highest rank. Xen's libraries report the cause first,
 * and then what follows from it. Other programs end with their reason. */
static bool
put_best_line(char *out, size_t size, const char *words)
{
	enum rank rank = RANK_NONE;
	const char *best = NULL;
	size_t nbest = 0;

	while (*words != '\0') {
		size_t n = strcspn(words, "\n");
		enum rank r = rank_of(words, n);

		if (r > rank ||
		    (r == rank && r != RANK_NONE && r != RANK_XEN_ERROR)) {
			rank = r;
			best = words;
			nbest = n;
		}
		words += n + (words[n] != '\0');
	}
	if (best == NULL)
		return false;
	best = skip_prefix(best, &nbest);
	snprintf(out, size, "%.*s", (int)(nbest < 400 ? nbest : 400), best);
	return true;
}

bool
xlwords_explain(char *out, size_t size, const char *words)
{
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		const char *at = strstr(words, rows[i].mark);

		if (at == NULL)
			continue;
		put_sentence(out, size, &rows[i], at + strlen(rows[i].mark));
		return true;
	}
	return put_best_line(out, size, words);
}
