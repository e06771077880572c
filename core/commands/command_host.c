/* Commands about a host's own things: definitions, volumes, and questions. */
#include "core/commands/command_priv.h"

#include <string.h>

#include "core/commands/probe.h"
#include "core/xen/defname.h"
#include "core/xen/defs.h"

extern const char def_check_sh[];

/* $1 the path, $2 what cksum(1) must say of the file that is there: what was
 * read before it was edited; "-": there must be none; "": whatever it is. Of a
 * link the file behind it is written. The same text once more changes nothing;
 * else the file that was there stays as FILE.~N~, the highest N being the
 * latest, as cp --backup=numbered has it. $3 goes before that name. A new
 * file is private, as its source may be. With $4, so is one that is replaced. */
static const char write_script[] =
	"f=$(readlink -f -- \"$1\") && [ -n \"$f\" ] || exit 1\n"
	"case $2 in\n"
	"''|-) ;;\n"
	"*) [ -e \"$f\" ] || { echo \"$f is not there any more\" >&2; exit 3; }\n"
	"esac\n"
	"t=$(mktemp \"$f.XXXXXX\") || exit 1\n"
	"trap 'rm -f \"$t\"' EXIT\n"
	"trap 'exit 1' HUP INT TERM\n"
	"if [ -e \"$f\" ]; then\n"
	"	cp -p -- \"$f\" \"$t\" || exit 1\n"
	"	[ -z \"${4:-}\" ] || chmod go= \"$t\" || exit 1\n"
	"fi\n"
	"cat >\"$t\" || exit 1\n"
	"sync \"$t\" || sync\n"
	"if [ -e \"$f\" ]; then\n"
	"	cmp -s -- \"$f\" \"$t\" && exit 0\n"
	"	[ -z \"$2\" ] || [ \"$(cksum <\"$f\")\" = \"$2\" ] || {\n"
	"		echo \"$f has changed since it was read\" >&2\n"
	"		exit 3\n"
	"	}\n"
	"	n=1 b=${f%/*}/${3:-}${f##*/}\n"
	"	while [ -e \"$b.~$n~\" ]; do n=$((n + 1)); done\n"
	"	ln -- \"$f\" \"$b.~$n~\" || cp -p -- \"$f\" \"$b.~$n~\" ||\n"
	"	    exit 1\n"
	"fi\n"
	"mv -f -- \"$t\" \"$f\" || exit 1\n"
	"d=${f%/*}\n"
	"sync \"${d:-/}\" || sync\n";

int
command_def_check(struct argv *w)
{
	if (argv_check_path(w, "definition", w->r->arg) != 0)
		return -1;
	argv_add_script(w, def_check_sh);
	argv_add(w, strrchr(w->r->arg, '/') + 1);
	if (w->r->arg2 != NULL) /* see defplan_mark_edited */
		argv_add(w, w->r->arg);
	return 0;
}

/* Nothing but definitions, and none where a host starts it by itself. */
static int
check_def_path(const struct argv *w)
{
	const char *path = w->r->arg;

	if (argv_check_path(w, "definition", path) != 0)
		return -1;
	if (((w->r->flags & REQUEST_OBSERVED) == 0 &&
	    !conf_has_definition(w->conf, w->r->host, path)) ||
	    !defname_is_candidate(path) || (!defname_is_cfg(path) &&
	    strstr(path, "/scripts/") != NULL))
		return err_set(w->err, ERR_USAGE, "definition: '%.200s' is not "
		    "a guest's file in a directory of definitions", path);
	return 0;
}

static bool
has_password(const char *text)
{
	struct buf shown = BUF_INIT(BUF_UNLIMITED);
	bool has = def_redact(&shown, text, strlen(text)) != 0 ||
	    (shown.len > 0 && strcmp(shown.p, text) != 0);

	buf_free(&shown);
	return has;
}

int
command_def_write(struct argv *w)
{
	const bool is_hidden = (w->r->flags & REQUEST_HIDDEN) != 0;
	const bool is_private = w->r->body != NULL && has_password(w->r->body);

	if (check_def_path(w) != 0)
		return -1;
	argv_add_script(w, write_script);
	argv_add(w, w->r->arg);
	argv_add(w, w->r->arg2 != NULL ? w->r->arg2 : "");
	if (is_hidden || is_private)
		argv_add(w, is_hidden ? "." : "");
	if (is_private)
		argv_add(w, "private");
	return 0;
}

int
command_probe(struct argv *w)
{
	int n;

	n = probe_argv(w->c->argv + w->n, ARGV_MAX - w->n, true, w->r->arg,
	    w->err);
	if (n < 0)
		return -1;
	w->n += (size_t)n;
	return 0;
}

/* The volume is VG/LV, not a path: that is what it is called while there is
 * none. */
int
command_volume(struct argv *w)
{
	const char *slash;

	if (argv_check_chars(w, "volume", w->r->arg, ARGV_LOWER ARGV_UPPER
	    ARGV_DIGITS "+_.-/", 255) != 0)
		return -1;
	slash = strchr(w->r->arg, '/');
	if (slash == NULL || slash == w->r->arg || slash[1] == '\0' ||
	    slash[1] == '-' || strchr(slash + 1, '/') != NULL)
		return err_set(w->err, ERR_USAGE, "volume: '%.200s' is not of "
		    "the form GROUP/VOLUME", w->r->arg);
	argv_add(w, "lvchange");
	argv_add(w, w->r->op == REQ_LV_ACTIVATE ? "-ay" : "-an");
	argv_add(w, w->r->arg);
	return 0;
}

extern const char autostart_sh[], autostart_link_sh[];

static int
link_autostart(struct argv *w)
{
	if (argv_check_path(w, "definition", w->r->arg2) != 0)
		return -1;
	argv_add_script_as(w, autostart_link_sh, "xendeck-autostart-link");
	argv_add(w, w->r->arg);
	argv_add(w, w->r->arg2);
	if ((w->r->flags & REQUEST_OBSERVED) != 0)
		argv_add(w, "replace");
	return 0;
}

int
command_autostart(struct argv *w)
{
	if (argv_check_path(w, "autostart entry", w->r->arg) != 0)
		return -1;
	if (w->r->op == REQ_AUTOSTART_ON && w->r->arg2 != NULL)
		return link_autostart(w);
	argv_add_script_as(w, autostart_sh, "xendeck-autostart");
	argv_add(w, w->r->op == REQ_AUTOSTART_ON ? "enable" : "disable");
	argv_add(w, w->r->arg);
	return 0;
}
