/* Finds the steps that delete a VM, bring it back, or give its name to another
 * one. */
#include "tui/session/exemptions.h"

#include "core/actions/defplan.h"
#include "core/base/str.h"
#include "core/config/confexempt.h"
#include "core/jobs/vmdeletion.h"
#include "core/model/vacancy.h"
#include "core/pools/vmdisk.h"
#include "core/storage/protect.h"
#include "tui/session/settings_step.h"

bool
exemptions_are_left(const struct model *m, uint32_t cluster, const char *name)
{
	return notice_find(m, NOTICE_DELETED, cluster, name) != NULL &&
	    confexempt_any(model_conf(m), cluster, name);
}

/* The name that the step gives to a VM which cannot be that name's deleted one;
 * or NULL. */
static const char *
name_taken(const struct request *r, const struct model *m)
{
	if (r->name == NULL)
		return NULL;
	if (request_op_renames(r->op))
		return str_same(r->arg, r->name) ? NULL : r->arg;
	if (r->op == REQ_DEF_WRITE && (r->flags & REQUEST_NEW_VM) != 0)
		return r->name;
	if (r->op != REQ_DEF_WRITE && r->op != REQ_START &&
	    !defplan_is_edited(r))
		return NULL;
	if (vmdisk_existing(m, r->cluster, r->name) == NULL)
		return defplan_is_edited(r) ? r->name : NULL;
	return vacancy_is(m, r->cluster, r->name) ? r->name : NULL;
}

int
exemptions_end(struct plan *p, struct buf *told, const struct model *m,
    struct err *err)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	const char *last = NULL; /* a VM's steps follow each other */
	uint32_t host = MODEL_NONE;
	int rc = 0;

	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const char *name = name_taken(r, m);
		const size_t before = changes.len;

		if (name == NULL || str_same(name, last) ||
		    !exemptions_are_left(m, r->cluster, name))
			continue;
		last = name;
		host = r->host;
		confexempt_put_end(&changes, model_conf(m), r->cluster, name,
		    protect_is_name_elsewhere(name, r->cluster, m));
		if (changes.len > before)
			buf_printf(told,
			    "This ends the exemptions of the deleted %s, such "
			    "as excluded disks; see xendeck protection.\n",
			    name);
	}
	if (changes.len > 0 &&
	    settings_step_lead(p, changes.p, host, m, err) != 0)
		rc = err_prefix(err,
		    "a deleted VM of that name has left exemptions");
	buf_free(&changes);
	return rc;
}

/* Whether the step deletes a VM, or may bring a deleted one back, by undelete
 * or from its backup. */
static bool
moves_exemptions(const struct request *r, const struct model *m)
{
	return vmdeletion_is_step(r) || vmdeletion_is_undone_by(r) ||
	    (r->op == REQ_DEF_WRITE && r->name != NULL &&
		vacancy_is(m, r->cluster, r->name) && name_taken(r, m) == NULL);
}

/* Whether an earlier step of that kind is about the same VM. */
static bool
is_repeated(const struct plan *p, size_t step, const struct model *m)
{
	const struct request *r = &p->steps[step].req;

	for (const struct step *s = p->steps; s < p->steps + step; s++)
		if (s->req.cluster == r->cluster &&
		    str_same(s->req.name, r->name) &&
		    moves_exemptions(&s->req, m))
			return true;
	return false;
}

static void
put_following(struct buf *changes, const struct request *r,
    const struct model *m)
{
	if (vmdeletion_is_step(r))
		confexempt_put_end(changes, model_conf(m), r->cluster, r->name,
		    protect_is_name_elsewhere(r->name, r->cluster, m));
	else
		vacancy_put_exemptions(changes, m, r->cluster, r->name);
}

void
exemptions_follow(struct plan *p, struct buf *told, const struct model *m)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	const size_t n = p->n;
	uint32_t host = MODEL_NONE;
	struct err err;

	for (size_t i = 0; i < n; i++) {
		const struct request *r = &p->steps[i].req;
		const size_t before = changes.len;

		if (moves_exemptions(r, m) && !is_repeated(p, i, m))
			put_following(&changes, r, m);
		if (changes.len > before)
			host = r->host;
	}
	if (changes.len > 0 &&
	    settings_step_add(p, changes.p, host, m, &err) != 0)
		buf_printf(told,
		    "The exemptions, such as excluded disks, stay as they are: "
		    "%s\n",
		    err.msg);
	for (size_t i = 0; p->n > n && i < n; i++)
		if (moves_exemptions(&p->steps[i].req, m))
			plan_after(p, (uint32_t)n, (uint32_t)i);
	buf_free(&changes);
}
