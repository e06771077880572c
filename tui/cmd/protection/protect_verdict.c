/* The last words of `protect`: the verdict on its VMs. */
#include "tui/cmd/protection/protect_verdict.h"

#include <stdio.h>

#include "core/model/notice.h"
#include "core/planner/prospect.h"
#include "core/protect/protection.h"
#include "tui/cli/verb.h"
#include "tui/session/session.h"
#include "tui/session/settings.h"

enum { NAMED_MAX = 5 };

static void
print_half(const char *label, const struct protection *p)
{
	printf("  %-9s %s\n", label, p->gap[0] != '\0' ? p->gap : p->text);
}

static void
print_verdict(const struct vm *vm, const struct model *m)
{
	struct protection backup, failover;

	protection_backup(&backup, m, vm);
	protection_failover(&failover, m, vm);
	printf("%s is %s.\n", vm->name,
	    protection_has_gap(m, vm) ? "not fully protected yet" :
					"protected");
	print_half("Backup:", &backup);
	print_half("Failover:", &failover);
}

static void
print_all(const struct targets *t, const struct model *m)
{
	size_t gaps = 0;

	for (size_t i = 0; i < t->n; i++) {
		const struct vm *vm = model_vm(m, t->v[i]);

		gaps += protection_has_gap(m, vm);
		if (t->n <= NAMED_MAX)
			print_verdict(vm, m);
	}
	if (t->n > NAMED_MAX)
		printf("Protected now: %zu of %zu VMs.\n", t->n - gaps, t->n);
	if (gaps > 0)
		printf("To see how to close each gap, run: xendeck protection "
		       "--gaps\n");
}

void
verb_protect_conclude(const struct verb_call *call, struct session *s)
{
	struct targets t = { .v = NULL };
	struct err err;
	bool many;

	if (settings_follow(s, false, &err) == SETTINGS_INVALID ||
	    !notice_is_followed(s->model))
		return;
	verb_read_inventory(s, (struct inventory_want){ .parts = WANT_POOLS });
	prospects_note_now(s->model);
	for (size_t i = 0; i < call->args.n; i++)
		targets_add(&t, s->model, call->args.v[i], &many, NULL);
	print_all(&t, s->model);
	targets_free(&t);
}
