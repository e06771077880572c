/* Each change of a PCI device looks at it before and afterwards, so it can be
 * repeated, and trusts neither the plan nor the exit code of xl. */
#include <stdio.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "backends/step/taskrun.h"

/* The fields of pci_look in host_pci.sh. */
enum field { KIND, ADDRESS, ID, DRIVER, OBSTACLE, DOMAIN, FIELDS };

struct device {
	struct taskrun *t;
	const char *host, *address, *vm;
	const char *seen[FIELDS];
	struct err *err;
};

static bool
has(const struct device *d, enum field f, const char *value)
{
	return strcmp(d->seen[f], value) == 0;
}

static int
look(struct device *d)
{
	const char *s = hostcall_with(d->t, d->host,
	    TOOL_ARGV("pci_list", d->address), HOSTCALL_INSIST, d->err);

	if (s == NULL)
		return -1;
	hostcall_split(d->seen, FIELDS, d->t, s);
	if (!has(d, ID, d->t->args.id))
		return err_set(d->err, ERR_FAILED,
		    "%s is gone, or is another device now", d->address);
	if (!has(d, DOMAIN, "") && !has(d, DOMAIN, d->vm))
		return err_set(d->err, ERR_FAILED, "%s has %s", d->seen[DOMAIN],
		    d->address);
	return 0;
}

static int
call(const struct device *d, const char *operation)
{
	return hostcall_with(d->t, d->host,
		   TOOL_ARGV(operation, d->address, d->vm), HOSTCALL_INSIST,
		   d->err) != NULL ?
	    0 :
	    -1;
}

/* Runs the operation unless the field has that value, or lacks it, as wanted.
 */
static int
ensure(struct device *d, const char *operation, enum field f, const char *value,
    bool wanted)
{
	if (has(d, f, value) == wanted)
		return 0;
	if (call(d, operation) != 0 || look(d) != 0)
		return -1;
	if (has(d, f, value) != wanted)
		return err_set(d->err, ERR_FAILED,
		    "xl reported no error, but did not %s %s",
		    d->t->args.server.change, d->address);
	return 0;
}

/* If losing the device cuts the host off, a reboot still brings it back. */
static int
reserve(struct device *d)
{
	if (!has(d, OBSTACLE, ""))
		return err_set(d->err, ERR_FAILED, "%s cannot be assigned: %s",
		    d->address, d->seen[OBSTACLE]);
	/* After a failed quarantine, libxl leaves it bound to pciback. */
	if (has(d, DRIVER, "pciback") && has(d, DOMAIN, "") &&
	    call(d, "pci_reserve") != 0)
		return -1;
	if (ensure(d, "pci_reserve", DRIVER, "pciback", true) != 0)
		return -1;
	return call(d, "pci_keep");
}

static int
apply(struct device *d, const char *change)
{
	if (strcmp(change, "reserve") == 0)
		return reserve(d);
	if (strcmp(change, "attach") == 0)
		return ensure(d, "pci_attach", DOMAIN, d->vm, true);
	if (strcmp(change, "detach") == 0)
		return ensure(d, "pci_detach", DOMAIN, d->vm, false);
	if (strcmp(change, "release") != 0)
		return err_set(d->err, ERR_FAILED,
		    "another version of xendeck planned this job");
	if (call(d, "pci_forget") != 0)
		return -1;
	return ensure(d, "pci_release", DRIVER, "pciback", false);
}

/* The step of pci_plan in core/hardware/pci.h. */
int
passthrough_step(struct taskrun *t, struct err *err)
{
	struct device d = { t, t->args.host, t->args.server.device, t->args.vm,
		.err = err };

	if (look(&d) != 0 || apply(&d, t->args.server.change) != 0)
		return -1;
	if (!has(&d, DOMAIN, ""))
		printf("%s has %s\n", d.vm, d.address);
	else
		printf("%s is %s\n", d.address,
		    has(&d, DRIVER, "pciback") ? "reserved for VMs" :
						 "the host's again");
	return 0;
}
