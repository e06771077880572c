/* Measures the free space of a backup store, and finds the machine that has its
 * data. A login that allows only `borg serve` shows no space. */
#include "backends/repository/storeprobe.h"

#include <ifaddrs.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backends/observe/link.h"
#include "backends/os/testenv.h"
#include "backends/repository/backup_browse.h"
#include "backends/repository/storelogin.h"
#include "backends/repository/storemount.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/model/storestate.h"
#include "core/xen/progress.h"

#define MARK "xendeck-space"

enum { SHORT_PERCENT = 90, ROOMY_PERCENT = 50, DF_MS = 20000 };

enum space { SPACE_KNOWN, SPACE_HIDDEN /* by the login */, SPACE_FAILED };

/* --- Its space --- */

/* Tests set XENDECK_STORE_PERCENT, as their own disk may be nearly full. */
static void
judge_space(struct storestate *s, int64_t used_kb, int64_t free_kb)
{
	const char *limit = testenv_get("XENDECK_STORE_PERCENT");
	double all_kb = (double)used_kb + (double)free_kb;

	if (used_kb < 0 || free_kb < 0 || all_kb <= 0)
		return;
	s->percent = (int64_t)(100 * (double)used_kb / all_kb);
	s->free_kb = free_kb;
	s->is_short = free_kb < STORESTATE_FULL_KB ||
	    s->percent >=
		(limit != NULL ? strtol(limit, NULL, 10) : SHORT_PERCENT);
	s->is_ample = !s->is_short;
	if (limit != NULL && s->is_ample && s->percent > ROOMY_PERCENT)
		s->percent = ROOMY_PERCENT; /* or hourly backups would stop */
}

static enum space
measure_remote(struct storestate *s, struct taskrun *t, const char *folder)
{
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	char used_kb[20], free_kb[20];
	enum space space = SPACE_FAILED;
	const char *mark;
	struct err ignored;
	struct tool ssh;
	int rc = backup_browse_log_in(&ssh, t,
	    taskrun_text(t, "echo " MARK "; df -Pk '%s'", folder), &ignored);

	ssh.stall_ms = DF_MS;
	if (rc == 0)
		rc = tool_finish(&ssh, &out, &ignored);
	mark = out.len > 0 ? strstr(out.p, MARK "\n") : NULL;
	if (rc == 0 && mark == NULL) {
		space = SPACE_HIDDEN;
	} else if (rc == 0 &&
	    sscanf(str_next_line(str_next_line(mark)),
		"%*s %*[0-9] %18[0-9] %18[0-9]", used_kb, free_kb) == 2) {
		judge_space(s, strtoll(used_kb, NULL, 10),
		    strtoll(free_kb, NULL, 10));
		space = SPACE_KNOWN;
		storelogin_probe(t, true);
	}
	tool_free(&ssh);
	buf_free(&out);
	return space;
}

static enum space
measure(struct storestate *s, struct taskrun *t)
{
	const char *store = taskrun_store(t), *folder = backup_browse_folder(t);
	struct statvfs fs;

	*s = (struct storestate){ .is_short = false };
	if (store[0] != '/')
		return folder != NULL ? measure_remote(s, t, folder) :
					SPACE_HIDDEN;
	if (statvfs(store, &fs) != 0)
		return SPACE_FAILED;
	judge_space(s,
	    (int64_t)((fs.f_blocks - fs.f_bfree) * fs.f_frsize / 1024),
	    (int64_t)(fs.f_bavail * fs.f_frsize / 1024));
	return SPACE_KNOWN;
}

bool
storeprobe_is_full(struct taskrun *t)
{
	struct storestate s;

	return measure(&s, t) == SPACE_KNOWN && storestate_is_full(s);
}

/* --- Its origin --- */

static bool
is_own_address(const char *address, const struct ifaddrs *all)
{
	char text[256] = "";
	const char *domain;

	gethostname(text, sizeof text - 1);
	domain = str_after(address, text);
	if (str_same(domain, "") || str_begins(domain, ".") ||
	    str_same(address, "localhost"))
		return true;
	for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next)
		if (a->ifa_addr != NULL &&
		    getnameinfo(a->ifa_addr,
			a->ifa_addr->sa_family == AF_INET ?
			    sizeof(struct sockaddr_in) :
			    sizeof(struct sockaddr_in6),
			text, sizeof text, NULL, 0, NI_NUMERICHOST) == 0 &&
		    str_same(text, address))
			return true;
	return false;
}

/* Another port of this machine may be a tunnel. */
static const char *
own_host(const struct conf *conf)
{
	struct ifaddrs *all = NULL;
	const char *name = NULL;

	if (getifaddrs(&all) != 0)
		all = NULL;
	for (size_t i = 0; name == NULL && i < conf->nhosts; i++) {
		const struct conf_host *h = &conf->hosts[i];

		if (link_is_local(h) ||
		    ((h->port == 0 || h->port == 22) && h->jump == NULL &&
			is_own_address(h->address, all)))
			name = h->name;
	}
	freeifaddrs(all);
	return name;
}

/* A host's name, or a Xen guest's UUID, with a colon; else "-". */
static const char *
own_machine(struct taskrun *t)
{
	const char *host = own_host(t->conf), *origin = "-";
	struct buf uuid = BUF_INIT(STORESTATE_TEXT);

	if (host != NULL)
		origin = taskrun_text(t, "%s:", host);
	else if (files_read(&uuid, "/sys/hypervisor/uuid", NULL) == 0 &&
	    uuid.len > 0)
		origin = taskrun_text(t, "%.36s:", uuid.p);
	buf_free(&uuid);
	return origin;
}

static void
print_report(struct storestate s, struct taskrun *t)
{
	const char *store = taskrun_store(t), *origin = "-";
	char text[STORESTATE_TEXT];
	struct storemount mount = { .is_local = false };

	if (store[0] == '/')
		storemount_find(&mount, store);
	if (mount.export[0] != '\0' && strpbrk(mount.export, " \t\n") == NULL)
		origin = mount.export;
	else if (mount.is_local ||
	    confstore_location(t->conf, taskrun_store_name(t)) == NULL)
		origin = own_machine(t);
	else if (store[0] != '/' && storelogin_is_restricted(t))
		origin = STORESTATE_RESTRICTED;
	snprintf(s.origin, sizeof s.origin, "%.255s", origin);
	printf(PROGRESS_STORE " %s\n", storestate_format(text, &s));
}

void
storeprobe_report(struct taskrun *t)
{
	struct storestate s;

	if (measure(&s, t) == SPACE_KNOWN)
		print_report(s, t);
}

void
storeprobe_report_backup(struct taskrun *t)
{
	struct storestate s;
	enum space space = measure(&s, t);
	bool is_news = false;

	if (space != SPACE_KNOWN && taskrun_store(t)[0] != '/') {
		/* Such a login has never shown figures that this would end. */
		is_news = storelogin_is_restricted(t);
		storelogin_probe(t, false);
		is_news |= storelogin_is_restricted(t);
	}
	if (space != SPACE_FAILED || t->args.backup.was_full || is_news)
		print_report(s, t);
}

/* "No space left" may also mean borg's cache on this machine. */
int
storeprobe_report_failure(struct taskrun *t, const struct err *err)
{
	const char *cache = borg_directory(t, BORG_CACHE);

	if (err->reason == BECAUSE_STORE_FULL &&
	    (cache == NULL || !borg_is_unwritable(cache)))
		print_report((struct storestate){ .is_short = true,
				 .percent = 100 },
		    t);
	return -1;
}
