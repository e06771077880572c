/* Collects a bug report: the settings, xendeck's own reports, and each host's
 * facts. All parts run at once. Nothing reaches the file except through
 * core/doctor/redact.h. */
#include "backends/hosts/bugreport.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>

#include "backends/os/argvcopy.h"
#include "backends/step/files.h"
#include "backends/step/hostexec.h"
#include "core/base/mem.h"
#include "core/config/conf_print.h"
#include "core/doctor/redact.h"

extern const char bugreport_sh[];

enum {
	PART_MAX = 4 << 20,
	HOST_STALL_MS = 60 * 1000,
	/* doctor prints nothing until slow hosts have answered. */
	COMMAND_STALL_MS = 10 * 60 * 1000,
};

static const char *const commands[] = { "doctor", "status", "health",
	"history" };

enum { COMMANDS = sizeof commands / sizeof *commands };

struct part {
	char *title;
	struct tool tool;
	struct err err; /* of its start */
	bool is_command;
};

static void
start_command(struct part *p, const char *command, const char *const *options)
{
	char program[PATH_MAX];
	char **argv =
	    argvcopy_new(TOOL_ARGV(realpath("/proc/self/exe", program) != NULL ?
		    program :
		    "xendeck"));

	for (; *options != NULL; options++)
		argv = argvcopy_add(argv, *options);
	argv = argvcopy_add(argv, command);
	p->title = x_asprintf("xendeck %s", command);
	p->is_command = true;
	tool_start(&p->tool, command, (const char *const *)argv, SPAWN_QUIET,
	    &p->err);
	p->tool.stall_ms = COMMAND_STALL_MS;
	argvcopy_free(argv);
}

static void
start_host(struct part *p, const struct conf *conf, uint32_t host)
{
	p->title = x_asprintf("host %s", conf->hosts[host].name);
	hostexec_script(&p->tool, HOSTEXEC_AT(conf, host),
	    TOOL_ARGV(bugreport_sh), TOOL_ARGV(NULL), SPAWN_PIPES, &p->err);
	p->tool.stall_ms = HOST_STALL_MS;
}

/* It frees the text. */
static void
put(FILE *out, const char *title, struct buf *text)
{
	fprintf(out, "\n===== %s =====\n%s", title,
	    text->len > 0 ? text->p : "");
	fflush(out);
	buf_free(text);
}

static void
put_settings(FILE *out, const struct conf *conf, const struct redact *r)
{
	struct buf raw = BUF_INIT(BUF_UNLIMITED);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	conf_print_public(conf, &raw);
	redact_known(&text, r, raw.p, raw.len);
	put(out, "settings on this machine", &text);
	buf_free(&raw);
}

/* A command's exit code is one of its results. */
static void
finish(FILE *out, struct part *p, const struct redact *r)
{
	struct buf raw = BUF_INIT(PART_MAX), text = BUF_INIT(BUF_UNLIMITED);

	if (p->err.kind == ERR_NONE)
		tool_finish(&p->tool, &raw, &p->err);
	/* A line that is cut short may end in half a secret. */
	while (raw.len > 0 && raw.p[raw.len - 1] != '\n')
		raw.len--;
	redact_output(&text, r, raw.p, raw.len);
	if (p->is_command && p->tool.status >= 0) {
		buf_printf(&text, "(exit code %d)\n", p->tool.status);
	} else if (p->err.kind != ERR_NONE) {
		buf_puts(&text, "INCOMPLETE: ");
		redact_output(&text, r, p->err.msg, strlen(p->err.msg));
	}
	put(out, p->title, &text);
	buf_free(&raw);
	tool_free(&p->tool);
	x_free(p->title);
}

static void
read_secret(struct buf *out, const char *path)
{
	files_read(out, path, &(struct err){ 0 });
}

void
bugreport_write(FILE *out, const struct conf *conf, const char *const *options)
{
	const size_t n = COMMANDS + conf->nhosts;
	struct part *parts = x_calloc(n, sizeof *parts);
	struct redact secrets = { .v = NULL };
	struct utsname here = { .sysname = "" };

	for (size_t i = 0; i < COMMANDS; i++)
		start_command(&parts[i], commands[i], options);
	for (uint32_t i = 0; i < conf->nhosts; i++)
		start_host(&parts[COMMANDS + i], conf, i);
	redact_learn(&secrets, conf, read_secret);
	uname(&here);
	fprintf(out, "Bug report of xendeck " XENDECK_VERSION " on %s %s %s\n",
	    here.sysname, here.release, here.machine);
	put_settings(out, conf, &secrets);
	for (size_t i = 0; i < n; i++)
		finish(out, &parts[i], &secrets);
	redact_free(&secrets);
	x_free(parts);
}
