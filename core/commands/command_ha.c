/* The commands of high availability: fencing, replicated disks and Pacemaker.
 */
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/commands/blockscript.h"
#include "core/commands/command_priv.h"
#include "core/commands/task.h"
#include "core/validate/conf_fence.h"

extern const char connect_sh[], fence_sh[], fence_sbd_sh[], pacemaker_sh[],
    primary_sh[], stonith_sh[];

static bool
has_moving_guard(const struct argv *w)
{
	return conf_ha_cluster(w->conf) == w->conf->hosts[w->r->host].cluster;
}

static void
add_stonith_script(struct argv *w, const char *operation)
{
	enum { PACEMAKER_MS = 900000 };

	argv_add_script_as(w, stonith_sh, "xendeck-stonith");
	argv_add(w, operation);
	argv_add(w, w->conf->hosts[w->r->host].name);
	w->c->limit_ms += PACEMAKER_MS;
}

/* The words of fence.sh that precede the devices. */
static void
add_fence_script(struct argv *w)
{
	const struct request *r = w->r;
	const struct conf_host *peer =
	    request_on_peer(r) ? &w->conf->hosts[r->to] : NULL;
	char *script = x_asprintf("%s%s", fence_sbd_sh, fence_sh);
	const char *action = r->arg;

	if (has_moving_guard(w) && r->arg != NULL && r->arg2 != NULL &&
	    strcmp(r->arg, "off") == 0) {
		bool by_guard =
		    (r->flags & (REQUEST_DEAD | REQUEST_HARD)) == REQUEST_DEAD;

		add_stonith_script(w, by_guard ? "lost" : "off");
		if (by_guard)
			action = "verify";
	}
	if (has_moving_guard(w) && action != NULL &&
	    strcmp(action, "off") == 0) {
		char *target = x_asprintf("XENDECK_FENCE_TARGET=%s",
		    w->conf->hosts[r->host].name);

		argv_add(w, "env");
		argv_add(w, target);
		x_free(target);
	}
	argv_add_script_as(w, script, "xendeck-fence");
	argv_add(w, action);
	argv_add(w, peer != NULL ? peer->name : "");
	argv_add(w, r->arg2 != NULL ? r->arg2 : "");
	x_free(script);
}

/* Of a device that is not in the configuration yet. */
static int
add_fence_test(struct argv *w)
{
	struct arena mem = { NULL };
	const struct fence_args f = stepcodec_read(&mem, w->r->body).fence;

	add_fence_script(w);
	argv_add(w, "1");
	argv_add(w, f.agent);
	argv_add(w, f.seconds);
	argv_add(w, f.options);
	argv_add(w, f.password_file);
	argv_add(w, f.secrets_file);
	arena_free(&mem);
	w->c->limit_ms += w->r->value;
	return 0;
}

static void
add_device(struct argv *w, const struct conf_fence *f, int64_t level,
    int timeout_ms)
{
	argv_add_number(w, level, "");
	argv_add(w, f->agent);
	argv_add_number(w, timeout_ms / 1000, "");
	argv_add(w, f->options != NULL ? f->options : "");
	argv_add(w, f->password_file != NULL ? f->password_file : "");
	argv_add(w, f->secrets_file != NULL ? f->secrets_file : "");
	w->c->limit_ms += 3 * (int64_t)timeout_ms;
}

/* Those that cannot all be off while the host runs: its BMC, or else every one,
 * as an outlet may feed one of two power supplies. They get little time, since
 * a host cannot reach a BMC that shares its NIC. */
static void
add_own_devices(struct argv *w, const struct conf_host *h)
{
	static const char bmcs[] = "*_ipmilan* *_redfish *_ilo* *_idrac *_imm";
	enum { OWN_MS = 8000 };
	size_t n = h->nfences;

	_Static_assert(OWN_MS / CONF_FENCES_MAX >= 1000, "0 s means no limit");
	if (n > 0 && globs_match(bmcs, h->fences[0].agent))
		n = 1;
	for (size_t i = 0; i < n; i++)
		add_device(w, &h->fences[i], 0, OWN_MS / (int)n);
}

int
command_fence(struct argv *w)
{
	const struct conf_host *h = &w->conf->hosts[w->r->host];

	if (w->r->arg != NULL && strcmp(w->r->arg, "confirm") == 0) {
		if (has_moving_guard(w) && conf_self(w->conf) != CONF_NO_HOST)
			add_stonith_script(w, "confirm");
		argv_add(w, "echo");
		argv_add(w, "confirmed down");
		return 0;
	}
	if (w->r->arg != NULL && strcmp(w->r->arg, "test") == 0)
		return add_fence_test(w);
	if (h->nfences == 0)
		return err_set(w->err, ERR_FAILED,
		    "%s has no fence device in the configuration", h->name);
	if (argv_check_chars(w, "fence action", w->r->arg, ARGV_LOWER, 8) != 0)
		return -1;
	if (conf_fence_on_peer(h) && h->transport != TRANSPORT_SIM &&
	    w->r->to >= w->conf->nhosts)
		return err_set(w->err, ERR_UNREACHABLE,
		    "%s has no reachable peer to run its fence agent", h->name);
	add_fence_script(w);
	for (size_t i = 0; i < h->nfences; i++)
		add_device(w, &h->fences[i], conf_fence_level(h, i),
		    h->fences[i].timeout_ms);
	if (has_moving_guard(w) && w->r->to < w->conf->nhosts &&
	    globs_match("off own", w->r->arg))
		add_own_devices(w, &w->conf->hosts[w->r->to]);
	return 0;
}

/* The journal's record of the step is its whole effect. */
int
command_hold(struct argv *w)
{
	argv_add(w, "true");
	return 0;
}

static void
add_disk_script(struct argv *w, const char *function, const char *name)
{
	char *installer = blockscript_installer();
	char *script = x_asprintf("%s%s%s%s \"$@\"", installer, connect_sh,
	    primary_sh, function);

	argv_add_script_as(w, script, name);
	x_free(script);
	x_free(installer);
}

int
command_two_primaries(struct argv *w)
{
	if (w->r->arg2 == NULL)
		return 0;
	if (argv_check_chars(w, "DRBD resources", w->r->arg2,
		ARGV_LOWER ARGV_UPPER ARGV_DIGITS "_.+- ",
		8 * ARGV_SPEC_MAX) != 0)
		return -1;
	add_disk_script(w,
	    (w->r->flags & REQUEST_PAUSED) != 0 ? "migrate_paused" : "migrate",
	    "xendeck-two-primaries");
	argv_add(w, w->r->arg2);
	return 0;
}

int
command_connect(struct argv *w)
{
	if (argv_check_path(w, "disk", w->r->arg) != 0 ||
	    argv_check_chars(w, "mode", w->r->arg2, ARGV_LOWER, 16) != 0)
		return -1;
	add_disk_script(w, "prepare", "xendeck-connect");
	argv_add(w, w->r->arg);
	argv_add(w, w->r->arg2);
	return 0;
}

int
command_pacemaker(struct argv *w)
{
	const char *words = w->r->arg2;
	char word[GLOBS_WORD];

	if (argv_check_chars(w, "resource or node", words,
		ARGV_LOWER ARGV_UPPER ARGV_DIGITS "._:- ", GLOBS_WORD - 1) != 0)
		return -1;
	argv_add_script_as(w, pacemaker_sh, "xendeck-pacemaker");
	while (globs_word(&words, word))
		argv_add(w, word);
	w->c->input = w->r->body;
	return 0;
}
