/* Any bytes as an inventory, whose backup is then restored; as a task's
 * argument; as a notice's key and text; as the name of a disk that is set
 * aside; and as an xm guest file. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/unfinished.h"
#include "core/model/asidename.h"
#include "core/model/notice.h"
#include "core/restore/restore.h"
#include "core/restore/restoretest.h"
#include "core/storage/leftovers.h"
#include "core/storage/trash.h"
#include "core/xen/xmconvert.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
try_inventory(const struct conf *conf, const char *text, struct buf *out)
{
	struct restoretest test = { .id = 1, .host = MODEL_NONE };
	struct model *m = model_new(conf);
	struct notice notice;
	struct err err;
	struct plan p;

	plan_init(&p);
	inventory_read(m, text, strlen(text));
	trash_recover(&p, out, NULL, "db", m, &err);
	trash_purge(&p, out, NULL, NULL, m, &err);
	if (restore_manifest(m, "db", NULL, &err) != NULL)
		restoretest_plan_backup(&p, &test, &inventory_of(m)->manifest,
		    m, &err);
	if (notice_read(&notice, conf, text, 1, text))
		notice_apply(m, &notice);
	notice = (struct notice){ NOTICE_UNFINISHED, 0, "1", text, INT64_MAX };
	notice_apply(m, &notice);
	unfinished_check_vm(m, 0, "db", &err);
	unfinished_check_path(m, "/a", &err);
	leftovers_plan(&p, m, &err);
	notice.kind = NOTICE_DISKS;
	notice.name = "h";
	notice_apply(m, &notice);
	inventory_read(m, NULL, 0);
	plan_free(&p);
	model_free(m);
}

/* As a volume's name; and as a VM's, whose label must read back. */
static void
try_name(const char *text)
{
	char label[ASIDENAME_LABEL], *name;
	struct asidename n;

	if (asidename_label_length(text) > strlen(text) ||
	    (asidename_read(&n, text) && !asidename_is_volume(text, text)))
		abort();
	if (text[0] == '\0')
		return;
	asidename_label(label, text, strlen(text) % 40, ASIDE_REWIND, 2);
	name = x_asprintf("deleted.%s.20260131T020000Z..root", label);
	if (!asidename_read(&n, name) || n.cause != ASIDE_REWIND ||
	    strcmp(n.disk, "root") != 0 || !asidename_is_for(&n, text) ||
	    !asidename_is_called(&n, label))
		abort();
	x_free(name);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup(n > 0 ? (const char *)data : "", n);
	struct conf conf;
	struct buf out;

	buf_init(&out, INVENTORY_MAX);
	try_name(text);
	xmconvert(&out, text, strlen(text), NULL);
	conf_init(&conf);
	x_replace(&conf_add_cluster(&conf)->name, "c");
	x_replace(&conf_add_host(&conf)->name, "h");
	try_inventory(&conf, text, &out);
	conf_free(&conf);
	buf_free(&out);
	x_free(text);
	return 0;
}
