/* Commands by which domains come, go and move, and what is said to them while
 * they are there. */
#include "core/commands/command_priv.h"

#include <stdio.h>
#include <string.h>

#include "core/base/sshopts.h"
#include "core/model/model.h"
#include "core/xen/obs.h"

/* Of a migration's own connection between the hosts: it must never wait for a
 * password, and must notice within half a minute that the other end is gone. */
static const char migrate_ssh[] = "ssh" SSHOPTS_MIGRATE;

extern const char memory_file_sh[];

/* Without a domain there. */
static int
make_domain(struct argv *w, const char *verb, const char *file_kind)
{
	if (argv_check_path(w, file_kind, w->r->arg) != 0)
		return -1;
	argv_add_xl(w, verb);
	if ((w->r->flags & REQUEST_PAUSED) != 0)
		argv_add(w, "-p");
	argv_add(w, w->r->arg);
	return 0;
}

int
command_start(struct argv *w)
{
	return make_domain(w, "create", "definition");
}

int
command_restore(struct argv *w)
{
	return make_domain(w, "restore", "saved state");
}

/* What is only said to the domain. */
int
command_plain(struct argv *w)
{
	static const char *const names[REQ_OPS] = {
		[REQ_SHUTDOWN] = "shutdown",
		[REQ_REBOOT] = "reboot",
		[REQ_DESTROY] = "destroy",
		[REQ_PAUSE] = "pause",
		[REQ_UNPAUSE] = "unpause",
	};

	argv_add_xl(w, names[w->r->op]);
	argv_add_domid(w);
	return 0;
}

int
command_release(struct argv *w)
{
	argv_add_xl(w, (w->r->flags & REQUEST_UNDO) != 0 ? "destroy" :
	    "unpause");
	argv_add_domid(w);
	return 0;
}

enum { HARD_MAX_S = 3600 };

extern const char shutdown_sh[];

int
command_shutdown(struct argv *w)
{
	int64_t seconds = 0;

	if ((w->r->flags & (REQUEST_HARD | REQUEST_FALLBACK)) == 0)
		return command_plain(w);
	if ((w->r->flags & REQUEST_HARD) != 0) {
		seconds = w->r->value;
		if (argv_check_range(w, "seconds", seconds, 1, HARD_MAX_S) != 0)
			return -1;
		w->c->limit_ms += seconds * COMMAND_S + COMMAND_MIN;
	}
	argv_add_script_as(w, shutdown_sh, "xendeck-shutdown");
	argv_add_domid(w);
	argv_add_number(w, seconds, "");
	return 0;
}

extern const char orphan_sh[];

int
command_destroy(struct argv *w)
{
	if ((w->r->flags & REQUEST_HARD) == 0 || w->r->arg == NULL)
		return command_plain(w);
	argv_add_script_as(w, orphan_sh, "xendeck-orphan");
	argv_add_domid(w);
	return 0;
}

/* The last word is a path that must not be there yet. */
static void
add_keep(struct argv *w)
{
	argv_add_script(w, memory_file_sh);
	argv_add(w, w->r->arg);
	argv_add_number(w, w->r->value, "");
	argv_add(w, "xl");
}

int
command_save(struct argv *w)
{
	if (argv_check_path(w, "saved state", w->r->arg) != 0)
		return -1;
	add_keep(w);
	argv_add(w, "save");
	if ((w->r->flags & REQUEST_LEAVE) != 0)
		argv_add(w, "-c");
	argv_add_domid(w);
	return 0;
}

/* Up to Xen 4.19 nothing but saving can wake a domain that is suspended: xl
 * resumes it when the saving is over, or fails, and the rest is thrown away
 * (tools/xl/xl_saverestore.c, save_domain). It first asks the guest, which
 * cannot answer, for a minute. */
int
command_resume(struct argv *w)
{
	argv_add_xl(w, "save");
	argv_add(w, "-c");
	argv_add_domid(w);
	argv_add(w, "/dev/null");
	return 0;
}

int
command_dump(struct argv *w)
{
	if (argv_check_path(w, "core file", w->r->arg) != 0)
		return -1;
	add_keep(w);
	argv_add(w, "dump-core");
	argv_add_domid(w);
	return 0;
}

int
command_rename(struct argv *w)
{
	const char *name = w->r->arg;
	size_t len;

	if (argv_check_text(w, "new name", name, OBS_NAME_MAX) != 0)
		return -1;
	if (name[strspn(name, ARGV_DIGITS)] == '\0')
		return argv_bad(w, "new name", "is a number, which xl would "
		    "take for a domain ID");
	if (strchr(name, '/') != NULL)
		return argv_bad(w, "new name", "has a '/' in it");
	if (copy_role_of(name, &len) != COPY_PLAIN)
		return argv_bad(w, "new name", "ends in a suffix that xl "
		    "reserves for migration");
	argv_add_xl(w, "rename");
	argv_add_domid(w);
	argv_add(w, name);
	return 0;
}

/* xl hands the address to a shell on its host. */
int
command_migrate(struct argv *w)
{
	uint32_t cluster = w->conf->hosts[w->r->host].cluster;
	const char *more = w->conf->clusters[cluster].migration_ssh;
	char ssh[512];

	if ((w->r->flags & REQUEST_CARRIED) != 0)
		return command_carry(w);
	if (more != NULL && !conf_ssh_options(more))
		return argv_bad(w, "migration_ssh", "is not a list of ssh "
		    "options");
	if (argv_check_chars(w, "address to migrate to", w->r->arg,
	    ARGV_LOWER ARGV_UPPER ARGV_DIGITS ".:_-", 255) != 0)
		return -1;
	if (command_two_primaries(w) != 0)
		return -1;
	argv_add(w, "xl");
	argv_add(w, "migrate");
	argv_add(w, "-s");
	snprintf(ssh, sizeof ssh, "%s%s%s", migrate_ssh, more != NULL ? " " :
	    "", more != NULL ? more : "");
	argv_add(w, ssh);
	if ((w->r->flags & REQUEST_PAUSED) != 0)
		argv_add(w, "-p");
	argv_add_domid(w);
	argv_add(w, w->r->arg);
	return 0;
}
