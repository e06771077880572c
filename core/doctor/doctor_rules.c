/* Doctor's list of the rules that may not do what their author meant. */
#include "core/base/units.h"
#include "core/config/confkey.h"
#include "core/doctor/doctor.h"
#include "core/model/mirror.h"
#include "core/model/unmatched.h"
#include "core/storage/protect.h"

static void
report(void *arg, const char *key, const char *word)
{
	static const struct fault fault = { TOPIC_DEFINITIONS, GRADE_HINT,
		"If it is a mistake, correct it with `xendeck config set`." };
	struct doctor *d = arg;

	findings_check(&d->found, true, &fault, key, "\"%s\" matches nothing",
	    word);
}

static void
report_max_loss(struct doctor *d, const struct conf_replica *rule,
    int64_t advised_ms)
{
	const struct conf *conf = model_conf(d->m);
	struct buf fix = BUF_INIT(BUF_UNLIMITED);
	char key[CONFKEY_TEXT];
	struct confkey k;

	confkey_entry_at(&k, conf, confkey_kind(CONF_REPLICA),
	    (size_t)(rule - conf->replicas));
	confkey_text(key, &k);
	buf_puts(&fix,
	    "To let guard decide, run `xendeck config set %s.max_loss '");
	units_put_ms(&fix, advised_ms);
	buf_puts(&fix, "'`.");
	findings_check(&d->found, true,
	    &(struct fault){ TOPIC_GUARD, GRADE_HINT, fix.p }, key,
	    "Under the rule %s, a replica may exceed max_loss while guard "
	    "waits "
	    "for a host that hangs in a reboot. The failover then needs you.",
	    key);
	buf_free(&fix);
}

/* A saved max_loss does not follow boot_grace, nor that setting's default. */
static void
check_max_loss(struct doctor *d, const struct vm *vm)
{
	const struct conf *conf = model_conf(d->m);
	const struct conf_cluster *c = &conf->clusters[vm->cluster];
	const struct conf_replica *rule =
	    conf_find_replica(conf, vm->cluster, vm->name);

	if (rule != NULL && rule->max_loss_ms > 0 && !mirror_has(d->m, vm) &&
	    rule->max_loss_ms < protect_reboot_loss_ms(rule->every_ms, c))
		report_max_loss(d, rule,
		    protect_default_loss_ms(rule->every_ms, c));
}

void
doctor_rules(struct doctor *d)
{
	FOR_EACH_VM (vm, d->m)
		check_max_loss(d, vm);
	/* A host that has not answered may have the VM. */
	FOR_EACH_HOST (h, d->m)
		if (h->health != HOST_LIVE)
			return;
	unmatched_each(model_conf(d->m), d->m, report, d);
}
