/* Leads from a new VM's start to its installer. */
#include <string.h>

#include "core/pools/vmdisk.h"
#include "tui/console/app.h"
#include "tui/console/app_cmd.h"

static const struct vm *
started_vm(const struct app *a, const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (r->op == REQ_START && strcmp(r->name, a->installing) == 0)
			return vmdisk_existing(a->model, r->cluster, r->name);
	}
	return NULL;
}

/* The selection does not move under someone who has gone on to other work. */
void
app_offer_installer(struct app *a, const struct job *job)
{
	const struct vm *vm = started_vm(a, job);
	char screen[KEYMAP_NAME], console[KEYMAP_NAME];

	if (vm == NULL)
		return;
	a->installing[0] = '\0';
	if (!a->awaiting || a->clicked) {
		app_say(a, STYLE_STATUS,
		    "%s has started; :vnc %s shows its installer.", vm->name,
		    vm->name);
		return;
	}
	app_reveal(a,
	    (struct row_id){ .kind = ROW_VM, .id = vm->id, .host = vm->host });
	app_say(a, STYLE_STATUS,
	    "Install %s: %s opens its screen, %s its console.", vm->name,
	    keymap_first(screen, &a->keys, "vnc"),
	    keymap_first(console, &a->keys, "console"));
}
