/* See consent.h. A word is for what a finger that slips could do: the wrong
 * row, a mark that was forgotten, the shell of another cluster. */
#include "core/actions/consent.h"

#include "core/commands/task.h"

#include <stdio.h>
#include <string.h>

const char *
consent_production(const struct action *v, size_t n, const struct model *m)
{
	for (size_t i = 0; i < n; i++) {
		const struct vm *vm = model_vm(m, v[i].vm);
		const struct conf_cluster *c = vm != NULL ?
		    &model_conf(m)->clusters[vm->cluster] : NULL;

		if (c != NULL && c->production && action_interrupts(&v[i], m))
			return c->name;
	}
	return NULL;
}

void
consent_word(char *out, size_t size, const struct action *v, size_t n,
    const struct model *m)
{
	out[0] = '\0';
	if (n > 1)
		snprintf(out, size, "%zu", n);
	else if (consent_production(v, n, m) != NULL)
		snprintf(out, size, "%s", model_vm(m, v[0].vm)->name);
}

static bool
reboots_host(const struct request *r)
{
	char part[TASK_VALUE];

	return taskstep_of(r)->reboots ||
	    (taskstep_of(r)->id == TASKSTEP_HOST_SETUP &&
	    strcmp(STEP_NAME(part, r->body, part), "reboot") == 0);
}

static bool
interrupts(const struct request *r)
{
	return r->op == REQ_SHUTDOWN || r->op == REQ_REBOOT ||
	    r->op == REQ_DESTROY || r->op == REQ_SAVE || reboots_host(r);
}

const char *
consent_plan_production(const struct plan *p, const struct conf *conf)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const struct conf_cluster *c =
		    &conf->clusters[conf->hosts[r->host].cluster];

		if (c->production && interrupts(r))
			return c->name;
	}
	return NULL;
}

void
consent_plan_word(char *out, size_t size, const struct plan *p,
    const struct conf *conf)
{
	const char *production = consent_plan_production(p, conf);
	const struct request *last = NULL;
	size_t n = 0;

	out[0] = '\0';
	for (size_t i = 0; i < p->n; i++)
		if (interrupts(&p->steps[i].req)) {
			last = &p->steps[i].req;
			n++;
		}
	if (last == NULL)
		return;
	if (production != NULL && reboots_host(last))
		snprintf(out, size, "%s", production);
	else if (n > 1 || reboots_host(last))
		snprintf(out, size, "%zu", n);
	else if (production != NULL)
		snprintf(out, size, "%s", last->name);
}
