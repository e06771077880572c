/* A copy is named by its content, so none is ever overwritten. It never takes
 * the original's path: update-grub would offer a kernel in /boot to dom0. A
 * stored firmware has such a name already, and keeps its place among the ISOs.
 */
#include "core/pools/bootcopy.h"

#include <stdio.h>
#include <stdlib.h>

#include "core/base/str.h"
#include "core/xen/firmware.h"
#include "core/xen/xlpatch.h"

const char *
bootcopy_path(char out[DISK_PATH_MAX], const struct conf *conf,
    const char *original, const char *sum)
{
	char *bytes;
	unsigned long crc = strtoul(sum, &bytes, 10);

	if (firmware_is_name(str_base_name(original))) {
		snprintf(out, DISK_PATH_MAX, "%s/%s", conf_iso_directory(conf),
		    str_base_name(original));
		return out;
	}
	snprintf(out, DISK_PATH_MAX, "%s/boot/%lx-%lx/%s",
	    conf_iso_directory(conf), crc, strtoul(bytes, NULL, 10),
	    str_base_name(original));
	return out;
}

bool
bootcopy_is(const struct conf *conf, const char *path)
{
	const char *rest = str_after(path, conf_iso_directory(conf));

	return str_begins(rest, "/boot/") ||
	    (str_begins(rest, "/") && firmware_is_name(rest + 1));
}

int
bootcopy_use(struct buf *text, const struct need *n, const char *copy,
    struct err *err)
{
	struct buf patch;
	int rc;

	buf_init(&patch, BUF_UNLIMITED);
	xlpatch_text(&patch, n->key, copy);
	rc = xlpatch_apply(text, patch.p, err);
	buf_free(&patch);
	return rc;
}
