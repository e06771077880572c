/* Changes an HVM guest from the BIOS to a UEFI firmware, and back. */
#include "core/base/str.h"
#include "core/hardware/hardware_priv.h"
#include "core/storage/iso.h"
#include "core/xen/xlpatch.h"

/* What the definition boots with, for the operator. */
static const char *
present(const struct xlcfg *cfg)
{
	static const char *const keys[] = { "bios_path_override", "bios",
		"firmware" };

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (xlcfg_string(cfg, keys[i]) != NULL)
			return str_base_name(xlcfg_string(cfg, keys[i]));
	return "BIOS";
}

static int
supply(struct hardware *h, struct err *err)
{
	const struct firmware *f = h->c->firmware;
	struct task t;

	task_init(&t, h->p, model_conf(h->m), h->host);
	if (iso_spread_firmware(&t, &h->out->told, f, h->vm->cluster, h->m,
		err) != 0) {
		task_free(&t);
		return -1;
	}
	task_add(h->p, &t, "copy %s", f->name);
	return 0;
}

int
hardware_change_firmware(struct hardware *h, const struct xlcfg *cfg,
    struct err *err)
{
	const char *name = h->c->firmware->name, *was = present(cfg);
	bool uefi = name[0] != '\0';
	const char *now = uefi ? name : "BIOS";
	char path[DISK_PATH_MAX];

	if (h->d->type != VM_TYPE_HVM)
		return err_set(err, ERR_USAGE,
		    "--firmware: only an HVM guest has one, and %s is %s",
		    h->vm->name, vm_type_name(h->d->type));
	xlpatch_text(&h->patch, "firmware", NULL);
	firmware_put(&h->patch,
	    uefi ? iso_path(path, model_conf(h->m), name) : NULL);
	if (strcmp(was, now) != 0) {
		buf_printf(&h->out->told,
		    "firmware: %s -> %s%s\nWarning: %s then boots only if its "
		    "disk has a %s boot loader.\n",
		    was, now, hardware_later(h), h->vm->name,
		    uefi ? "UEFI" : "BIOS");
		h->out->doubtful = true;
	}
	return uefi ? supply(h, err) : 0;
}
