/* See defedit.h. xl judges whether a definition is right; only what xl cannot
 * know is looked at here: that it is still this VM's, and no other's. */
#include "core/model/defedit.h"

#include <string.h>

#include "core/xen/defread.h"
#include "core/base/mem.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

int
defedit_take(struct def *d, struct arena *a, const struct model *m,
    const struct vm *vm, const char *text, size_t len, struct err *err)
{
	const struct vm *other;

	*d = (struct def){ .text = text, .len = len };
	if (len == 0)
		return err_set(err, ERR_USAGE, "the text is empty");
	if (len > DEFS_FILE_MAX)
		return err_set(err, ERR_USAGE, "the text is longer than %d "
		    "bytes", DEFS_FILE_MAX);
	if (memchr(text, '\0', len) != NULL)
		return err_set(err, ERR_USAGE, "the text has a NUL byte in it");
	if (!def_read(d, a, text, len))
		return 0;
	/* xl words a syntax error better. */
	if (d->fault != NULL && d->error == NULL)
		return err_set(err, ERR_FAILED, "xl could not start %.100s with "
		    "this text: %s", vm->name, d->fault);
	/* By nothing but the UUID: no VM is called "". */
	other = model_find_vm(m, vm->cluster, &d->uuid, "");
	if (other == NULL && strcmp(d->name, vm->name) != 0)
		other = model_find_vm(m, vm->cluster, &d->uuid, d->name);
	if (other == NULL || other->id == vm->id)
		return 0;
	return err_set(err, ERR_REFUSED, "the text defines %.100s instead of "
	    "%.100s", other->name, vm->name);
}

int
defedit_path(struct buf *out, const struct conf *conf, uint32_t host,
    const char *name, struct err *err)
{
	static const char good[] = "abcdefghijklmnopqrstuvwxyz"
	    "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+_.-";
	char *any, *path;
	int rc;

	if (name[0] == '\0' || name[0] == '-' || name[0] == '.' ||
	    name[strspn(name, good)] != '\0')
		return err_set(err, ERR_USAGE, "a new VM's name may contain "
		    "letters, digits and + _ . - and must not begin with . or "
		    "-");
	any = x_asprintf("/%s.cfg", name);
	path = conf_definition_path(conf, host, any);
	rc = buf_puts(out, path);
	x_free(path);
	x_free(any);
	return rc != 0 ? err_set(err, ERR_USAGE, "the name is too long") : 0;
}

void
defedit_template(struct buf *out, const char *name)
{
	buf_printf(out, "# See xl.cfg(5). Nothing is written unless xl accepts "
	    "it.\n"
	    "name = \"%s\"\n"
	    "type = \"pvh\"\n"
	    "memory = 512\n"
	    "vcpus = 1\n"
	    "kernel = \"/boot/vmlinuz\"\n"
	    "#ramdisk = \"/boot/initrd.img\"\n"
	    "#disk = [ '/dev/vg/%s,raw,xvda,rw' ]\n"
	    "#vif = [ 'bridge=xenbr0' ]\n", name, name);
}

/* --- Another name --------------------------------------------------------- */

/* Where the name stands in the line of its setting, in quotes; or NULL. */
static const char *
find_name(const struct def *d)
{
	struct arena a = { NULL };
	const struct xlcfg_setting *s;
	const char *line = d->text, *at = NULL;
	struct xlcfg c;
	char *quoted;

	xlcfg_read(&c, &a, d->text, d->len);
	s = xlcfg_find(&c, "name");
	for (unsigned i = 1; s != NULL && i < s->line && line != NULL; i++) {
		line = strchr(line, '\n');
		line = line != NULL ? line + 1 : NULL;
	}
	for (const char *q = "\"'"; s != NULL && line != NULL && *q != '\0' &&
	    at == NULL; q++) {
		quoted = x_asprintf("%c%s%c", *q, d->name, *q);
		at = strstr(line, quoted);
		if (at != NULL && at >= line + strcspn(line, "\n"))
			at = NULL;
		x_free(quoted);
	}
	arena_free(&a);
	return at != NULL ? at + 1 : NULL;
}

static bool
is_called(const char *text, size_t len, const char *name)
{
	struct arena a = { NULL };
	struct def d = { .text = text, .len = len };
	bool is = def_read(&d, &a, text, len) && strcmp(d.name, name) == 0;

	arena_free(&a);
	return is;
}

int
defedit_rename(struct buf *out, const struct def *d, const char *name)
{
	const char *at = find_name(d);
	size_t from = out->len;

	if (at == NULL || name[strcspn(name, "\"'\\\n")] != '\0' ||
	    buf_add(out, d->text, (size_t)(at - d->text)) != 0 ||
	    buf_puts(out, name) != 0 ||
	    buf_puts(out, at + strlen(d->name)) != 0)
		return -1;
	return is_called(out->p + from, out->len - from, name) ? 0 : -1;
}

static bool
needs_setting(const char *name, const char *repository)
{
	return repository[0] != '\0' && strcmp(repository, name) != 0;
}

void
defedit_put_repository(struct buf *patch, const char *name,
    const char *repository)
{
	xlpatch_text(patch, DEF_BACKUPS,
	    needs_setting(name, repository) ? repository : NULL);
}

int
defedit_rename_keeping(struct buf *out, const struct def *d, const char *name,
    const char *repository, struct err *err)
{
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (strcmp(d->name, name) == 0 ? buf_puts(out, d->text) != 0 :
	    defedit_rename(out, d, name) != 0)
		return err_set(err, ERR_FAILED, "cannot write the name %.100s into "
		    "the definition of %.100s", name, d->name);
	if (d->backups == NULL && !needs_setting(name, repository))
		return 0;
	defedit_put_repository(&patch, name, repository);
	rc = xlpatch_apply(out, patch.p, err);
	buf_free(&patch);
	return rc;
}
