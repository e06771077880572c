/* Installs vif_filter.sh among Xen's hotplug scripts, with the addresses that
 * routed and NAT guests must not reach. */
#include <string.h>

#include "backends/step/hostexec.h"
#include "backends/step/taskrun.h"
#include "core/actions/nicfilter.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/commands/stepcodec.h"

extern const char filtersetup_sh[], vif_filter_sh[];

enum { ANSWER_MAX = 1 << 20 };

static int
run(struct buf *out, struct taskrun *t, const char *host, const char *script,
    const char *const *words, struct err *err)
{
	struct tool tool;
	int rc = hostexec_script(&tool, HOSTEXEC_OF(t, host), TOOL_ARGV(script),
	    words, SPAWN_PIPES, err);

	if (rc == 0)
		rc = tool_finish(&tool, out, err);
	tool_free(&tool);
	return rc;
}

/* The settings may name a host by an alias of ssh, and never name its second
 * link. A host that does not answer keeps the addresses that it had. */
static void
add_addresses(struct buf *names, struct taskrun *t, const char *host)
{
	static const char list[] = "ip -4 -o address show scope global | "
				   "awk '{ sub(\"/.*\", \"\", $4); print $4 }'";
	struct buf out = BUF_INIT(ANSWER_MAX);
	char address[GLOBS_WORD];

	if (stepcodec_lists(t->args.peers, host) &&
	    run(&out, t, host, list, (const char *[]){ NULL }, NULL) == 0 &&
	    out.len > 0) {
		for (char *s = out.p; (s = strchr(s, '\n')) != NULL;)
			*s = ' ';
		for (const char *s = out.p; globs_word(&s, address);)
			buf_printf(names, "@%s=%s ", host, address);
	} else {
		buf_printf(names, "@%s ", host);
	}
	buf_free(&out);
}

static bool
is_installed(struct taskrun *t)
{
	struct buf out = BUF_INIT(ANSWER_MAX);
	const int rc = run(&out, t, t->args.host,
	    "[ -x \"${FILTER_ROOT:-}$1\" ]", TOOL_ARGV(t->args.path), NULL);

	buf_free(&out);
	return rc == 0;
}

int
filtersetup_step(struct taskrun *t, struct err *err)
{
	const struct server_args *a = &t->args.server;
	struct buf out = BUF_INIT(ANSWER_MAX), names = BUF_INIT(BUF_UNLIMITED);
	int rc;

	/* A failover must wait neither for DNS nor for space on the disk. */
	if (str_same(t->args.part, NICFILTER_IF_MISSING) && is_installed(t))
		return 0;
	buf_puts(&names, a->kept_apart);
	for (size_t i = 0; a->kept_apart[0] != '\0' && i < t->conf->nhosts; i++)
		add_addresses(&names, t, t->conf->hosts[i].name);
	rc = run(&out, t, t->args.host, filtersetup_sh,
	    TOOL_ARGV(vif_filter_sh, t->args.path, a->stamp, a->allowed,
		names.len > 0 ? names.p : ""),
	    err);
	buf_free(&names);
	buf_free(&out);
	return rc;
}
