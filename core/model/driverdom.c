/* Relates driver domains and their clients. */
#include "core/model/driverdom.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/model/defdiff.h"
#include "core/model/mentions.h"
#include "core/xen/needs.h"

enum { DOMID_TEXT = 16 };

static const char *
domid_text(char out[DOMID_TEXT], const struct vm_copy *c)
{
	snprintf(out, DOMID_TEXT, "%u", c->domid);
	return out;
}

/* Whether `backend=` with that value means the VM's domain on that host. */
static bool
is_named(const struct vm *vm, uint32_t host, const char *value)
{
	const struct vm_copy *c = vm_copy_on(vm, host);
	char domid[DOMID_TEXT];

	return c != NULL &&
	    (str_same(value, vm->name) ||
		str_same(value, domid_text(domid, c)));
}

/* key: the kind of device, or NULL for any. */
static bool
is_client(const struct model *m, const struct vm *guest, const struct vm *vm,
    const char *key)
{
	const struct def *d = def_of_vm(m, guest, vm->host);

	if (guest == vm || d == NULL || vm_copy_on(guest, vm->host) == NULL ||
	    !vm_runs(guest))
		return false;
	for (size_t i = 0; i < d->nneeds; i++)
		if (d->needs[i].kind == NEED_BACKEND &&
		    (key == NULL || str_same(d->needs[i].key, key)) &&
		    is_named(vm, vm->host, d->needs[i].path))
			return true;
	return false;
}

bool
driverdom_has_disk_of(const struct model *m, const struct vm *vm,
    const struct vm *guest)
{
	return is_client(m, guest, vm, "disk");
}

size_t
driverdom_clients(const struct vm **first, const struct model *m,
    const struct vm *vm)
{
	struct mentions_vms guests = { .v = NULL };
	char domid[DOMID_TEXT];
	size_t n = 0;

	if (vm->ncopies == 0)
		return 0;
	mentions_add_clients(&guests, m, vm->name);
	mentions_add_clients(&guests, m, domid_text(domid, vm_main(vm)));
	for (size_t i = 0; i < guests.n; i++)
		if (is_client(m, guests.v[i], vm, NULL) && n++ == 0 &&
		    first != NULL)
			*first = guests.v[i];
	x_free(guests.v);
	return n;
}

bool
driverdom_say_clients(char out[DRIVERDOM_TEXT], const struct model *m,
    const struct vm *vm)
{
	const struct vm *first = NULL;
	size_t n = driverdom_clients(&first, m, vm);
	char more[40] = "";

	if (first == NULL)
		return false;
	if (n > 1)
		snprintf(more, sizeof more, " and %zu more VM%s", n - 1,
		    words_plural(n - 1));
	snprintf(out, DRIVERDOM_TEXT, "%.64s is the driver domain of %.64s%s",
	    vm->name, first->name, more);
	return true;
}

static bool
runs_on(const struct model *m, uint32_t host, const char *value)
{
	const struct vm *vm;

	for (size_t at = 0; (vm = mentions_on_host(m, host, &at)) != NULL;)
		if (is_named(vm, host, value) && vm_is_up(vm))
			return true;
	return false;
}

int
driverdom_check_running(const struct model *m, const struct def *d,
    uint32_t host, struct err *err)
{
	for (size_t i = 0; i < d->nneeds; i++)
		if (d->needs[i].kind == NEED_BACKEND &&
		    !runs_on(m, host, d->needs[i].path))
			return err_set(err, ERR_REFUSED,
			    "its driver domain %.64s is not running on %.64s",
			    d->needs[i].path, model_host(m, host)->name);
	return 0;
}

bool
driverdom_serves(const struct def *d, const char *key)
{
	for (size_t i = 0; i < d->nneeds; i++)
		if (d->needs[i].kind == NEED_BACKEND &&
		    str_same(d->needs[i].key, key))
			return true;
	return false;
}
