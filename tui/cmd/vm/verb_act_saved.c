/* The file from which a VM is restored. Who has just saved one does not know it by
 * heart; and one that was started since has other disks than its memory remembers,
 * which ruins them. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/vmsaves.h"
#include "tui/session/wiring.h"

/* What the journal knows of that VM. */
static int
look_up(struct vmpast *past, const struct vm *vm, const struct session *s)
{
	const struct ledger_filter f = { .word = vm->name };
	struct ledger_job *v = NULL;
	struct err err = { 0 };
	size_t n = 0;

	if (wiring_history(&s->conf, &f, &v, &n, &err) != 0)
		return verb_fail(&err);
	vmpast_add(past, v, n, &s->conf);
	wiring_history_free(v, n);
	return 0;
}

static const struct vmsave *
find(const struct vmsaves *s, const char *path)
{
	if (path[0] == '\0')
		return s->n > 0 ? &s->v[0] : NULL;
	for (size_t i = 0; i < s->n; i++)
		if (strcmp(s->v[i].path, path) == 0)
			return &s->v[i];
	return NULL;
}

/* Who names the file may have set the disks back as well, so that is only a risk. What
 * runs is refused by the rules. */
static int
check(const struct vmsave *save, const struct vm *vm,
    const struct verb_act_args *a, const struct session *s)
{
	bool named = a->text[0] != '\0';

	if (!save->stale && strcmp(save->name, vm->name) != 0) {
		fprintf(stderr, "xendeck: %s was saved as %s, and would get that "
		    "name back; first run: xendeck rename %s %s\n", vm->name,
		    save->name, vm->name, save->name);
		return ERR_REFUSED;
	}
	if (!save->stale || vm->ncopies > 0 || named)
		return 0;
	fprintf(stderr, "xendeck: %s has run since it was saved to %s on %s, "
	    "or its disks were replaced: restoring that state destroys "
	    "them; start it, or name the file if they were rolled back too\n",
	    vm->name, save->path, model_host(s->model, save->host)->name);
	return ERR_REFUSED;
}

int
verb_act_saved(struct order_target *t, const struct verb_act_args *a,
    const struct session *s)
{
	const struct vm *vm = model_vm(s->model, t->vm);
	struct vmpast past = { .n = 0 };
	const struct vmsave *save;
	struct vmsaves saves;
	int rc = look_up(&past, vm, s);

	vmsaves_find(&saves, NULL, &past, s->model, t->vm);
	save = find(&saves, a->text);
	if (save != NULL) {
		rc = check(save, vm, a, s);
		if (t->host == MODEL_NONE)
			t->host = save->host;
	} else if (rc == 0 && a->text[0] == '\0') {
		fprintf(stderr, "xendeck: the journal has no save file for %s: "
		    "name the file. For a backup, run: xendeck backup restore %s\n",
		    vm->name, vm->name);
		rc = ERR_USAGE;
	}
	t->path = x_strdup(save != NULL ? save->path : a->text);
	vmpast_free(&past);
	return rc;
}
