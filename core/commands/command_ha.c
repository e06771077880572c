/* Fencing and holding HA: commands for the admin machine. */
#include "core/commands/command_priv.h"

extern const char fence_sh[];

int
command_fence(struct argv *w)
{
	const struct conf_host *h = &w->conf->hosts[w->r->host];

	if (h->nfences == 0)
		return err_set(w->err, ERR_FAILED,
		    "%s has no fence device in the configuration", h->name);
	if (argv_check_chars(w, "fence action", w->r->arg, ARGV_LOWER, 8) != 0)
		return -1;
	argv_add_script_as(w, fence_sh, "xendeck-fence");
	argv_add(w, w->r->arg);
	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];

		argv_add_number(w, f->level != 0 ? f->level : (int64_t)i + 1,
		    "");
		argv_add(w, f->agent);
		argv_add_number(w, f->timeout_ms / 1000, "");
		argv_add(w, f->options != NULL ? f->options : "");
		argv_add(w, f->password_file != NULL ? f->password_file : "");
		argv_add(w, f->secrets_file != NULL ? f->secrets_file : "");
		w->c->limit_ms += 2 * (int64_t)f->timeout_ms;
	}
	return 0;
}

/* The journal's record of the step is its whole effect. */
int
command_hold(struct argv *w)
{
	argv_add(w, "true");
	return 0;
}
