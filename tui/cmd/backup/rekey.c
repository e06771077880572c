/* backup rekey: changes the passphrase of all stores. */
#include "core/base/mem.h"
#include "core/storage/backup.h"
#include "tui/call/call.h"
#include "tui/call/form_fields.h"
#include "tui/session/passphrase.h"

static uint32_t
add_step(struct plan *p, uint32_t cluster, const char *store,
    const struct model *m)
{
	struct task t;

	backup_task(&t, p,
	    (struct backup_set){ .cluster = cluster,
		.vm = "",
		.repository = "",
		.store = store != NULL ? store : CONFSTORE_MAIN },
	    model_conf(m));
	backup_put_hosts_off(&t.args, m);
	if (store == NULL)
		task_step(&t, TASK_FINISH, TASKSTEP_NEW_PASSPHRASE,
		    "create a new passphrase");
	else
		task_step(&t, TASK_FINISH, TASKSTEP_REKEY,
		    "change the passphrase of %s in the store %s",
		    t.conf->clusters[cluster].name, store);
	return task_add(p, &t, "%s", t.steps[0].text);
}

/* A store that fails stops no other. */
static void
add_cluster(struct plan *p, uint32_t cluster, const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));

	if (p->n == 0)
		add_step(p, cluster, NULL, m);
	for (size_t i = 0; i < all.n; i++)
		plan_after(p, add_step(p, cluster, all.v[i], m), 0);
}

static int
plan_rekey(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);

	(void)call;
	if (passphrase_check_change(conf, err) != 0)
		return -1;
	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (conf->clusters[i].role == ROLE_XEN &&
		    !conf->clusters[i].read_only)
			add_cluster(&out->plan, i, m);
	if (out->plan.n == 0)
		return err_set(err, ERR_REFUSED, "all clusters are read-only");
	x_free(out->plan.title);
	out->plan.title = x_strdup("change the passphrase of the backups");
	verb_preview(out,
	    "Replace the passphrase with a random one, in every store. That "
	    "calls for a new emergency sheet.");
	verb_warn(out, PASSPHRASE_ADVICE);
	return 0;
}

const struct verb verb_backup_rekey = {
	.name = "backup rekey",
	.title = "Change the backups' passphrase",
	.help = "change the passphrase of the backups",
	.details = "The passphrase's file keeps the earlier ones, so a store "
		   "that is down gets the new one when it is next used.",
	.search = "rotate password encryption",
	.callings = "change passphrase, new passphrase",
	.examples = "backup rekey",
	.plan = plan_rekey,
	.subjects = FOR_CLUSTER | FOR_BACKUP,
	.rare = true,
	.relatives = RELATIVES({ "--if-needed", "*", false,
	    "each run makes a new passphrase, so leave --if-needed out" }),
};
