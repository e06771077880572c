/* From a request to an argv. One row per operation says how long it may take
 * and what it has to name; one function per kind of operation adds its words:
 * command_life.c, command_set.c, command_host.c, command_ready.c. */
#include "core/commands/command.h"

#include <string.h>

#include "core/base/str.h"
#include "core/base/weburl.h"
#include "core/commands/command_priv.h"
#include "core/base/mem.h"
#include "core/base/quote.h"

#define S COMMAND_S
#define MIN COMMAND_MIN
#define HOUR (60 * MIN)

enum op_needs { NEEDS_HOST, NEEDS_VM, NEEDS_DOMAIN, NEEDS_BODY };

static const struct op_row {
	command_put *put;
	int64_t limit_ms; /* 0: a minute */
	enum op_needs needs;
} rows[REQ_OPS] = {
	[REQ_START] = { command_start, 3 * MIN, NEEDS_VM },
	[REQ_RESTORE] = { command_restore, 30 * MIN, NEEDS_VM },
	/* xl itself waits a minute for the guest's word. */
	[REQ_SHUTDOWN] = { command_shutdown, 75 * S, NEEDS_DOMAIN },
	[REQ_REBOOT] = { command_plain, 75 * S, NEEDS_DOMAIN },
	[REQ_DESTROY] = { command_destroy, 0, NEEDS_DOMAIN },
	[REQ_PAUSE] = { command_plain, 0, NEEDS_DOMAIN },
	[REQ_UNPAUSE] = { command_plain, 0, NEEDS_DOMAIN },
	[REQ_RELEASE] = { command_release, 0, NEEDS_DOMAIN },
	[REQ_RESUME] = { command_resume, 30 * MIN, NEEDS_DOMAIN },
	[REQ_SAVE] = { command_save, 30 * MIN, NEEDS_DOMAIN },
	[REQ_RENAME] = { command_rename, 0, NEEDS_DOMAIN },
	[REQ_MEM_SET] = { command_memory, 0, NEEDS_DOMAIN },
	[REQ_VCPU_SET] = { command_vcpus, 0, NEEDS_DOMAIN },
	[REQ_VCPU_PIN] = { command_pin, 0, NEEDS_DOMAIN },
	[REQ_SCHED] = { command_sched, 0, NEEDS_DOMAIN },
	[REQ_DISK_ATTACH] = { command_disk, 0, NEEDS_DOMAIN },
	[REQ_DISK_DETACH] = { command_disk, 0, NEEDS_DOMAIN },
	[REQ_NIC_ATTACH] = { command_nic_attach, 0, NEEDS_DOMAIN },
	[REQ_NIC_DETACH] = { command_nic_detach, 0, NEEDS_DOMAIN },
	[REQ_CD_INSERT] = { command_cd, 0, NEEDS_DOMAIN },
	[REQ_CD_EJECT] = { command_cd, 0, NEEDS_DOMAIN },
	[REQ_TRIGGER] = { command_trigger, 0, NEEDS_DOMAIN },
	[REQ_SYSRQ] = { command_sysrq, 0, NEEDS_DOMAIN },
	[REQ_DUMP_CORE] = { command_dump, 30 * MIN, NEEDS_DOMAIN },
	[REQ_MIGRATE] = { command_migrate, HOUR, NEEDS_DOMAIN },
	[REQ_DEF_CHECK] = { command_def_check, 0, NEEDS_BODY },
	[REQ_DEF_WRITE] = { command_def_write, 0, NEEDS_BODY },
	[REQ_PROBE] = { command_probe, 0, NEEDS_HOST },
	[REQ_LV_ACTIVATE] = { command_volume, 0, NEEDS_HOST },
	[REQ_LV_DEACTIVATE] = { command_volume, 0, NEEDS_HOST },
	[REQ_READY] = { command_ready, 2 * MIN, NEEDS_BODY },
	[REQ_AUTOSTART_OFF] = { command_autostart, 0, NEEDS_HOST },
	[REQ_AUTOSTART_ON] = { command_autostart, 0, NEEDS_HOST },
	[REQ_CONNECT] = { command_connect, 4 * MIN, NEEDS_HOST },
	[REQ_PACEMAKER] = { command_pacemaker, HOUR, NEEDS_HOST },
	[REQ_HALT_TIMER] = { command_halt, 0, NEEDS_HOST },
	[REQ_HALT_GUESTS] = { command_halt, 0, NEEDS_HOST },
	[REQ_HALT_OFF] = { command_halt, 0, NEEDS_HOST },
	[REQ_HALT_CANCEL] = { command_halt, 0, NEEDS_HOST },
	[REQ_STOP_NOTE] = { command_hold, 0, NEEDS_VM },
	[REQ_SILENCE] = { command_hold, 0, NEEDS_HOST },
	[REQ_UNSILENCE] = { command_hold, 0, NEEDS_HOST },
	[REQ_FENCE] = { command_fence, 0, NEEDS_HOST },
	[REQ_DEF_NOTE] = { command_hold, 0, NEEDS_VM },
	[REQ_TASK] = { command_task, 48 * HOUR, NEEDS_BODY },
	[REQ_HOLD] = { command_hold, 0, NEEDS_HOST },
	[REQ_CONFIGURE] = { command_hold, 0, NEEDS_HOST },
	[REQ_UNHOLD] = { command_hold, 0, NEEDS_HOST },
};

static int
check_request(const struct conf *conf, const struct request *r,
    struct err *err)
{
	enum op_needs needs;

	if (r->op <= REQ_NONE || r->op >= REQ_OPS)
		return err_set(err, ERR_USAGE, "empty request");
	if (r->host >= conf->nhosts)
		return err_set(err, ERR_USAGE, "%s: missing host",
		    request_op_name(r->op));
	needs = rows[r->op].needs;
	if ((needs == NEEDS_VM || needs == NEEDS_DOMAIN) &&
	    (r->name == NULL || r->name[0] == '\0'))
		return err_set(err, ERR_USAGE, "%s: missing VM",
		    request_op_name(r->op));
	if (needs == NEEDS_DOMAIN &&
	    (r->domid == 0 || r->domid == REQUEST_NO_DOMID))
		return err_set(err, ERR_USAGE, "%s: %.200s has no domain on %s",
		    request_op_name(r->op), r->name, conf->hosts[r->host].name);
	if (needs == NEEDS_DOMAIN && r->domid == REQUEST_LATER_DOMID)
		return err_set(err, ERR_USAGE, "%s: the domain ID of %.200s on "
		    "%s is determined when the step starts",
		    request_op_name(r->op), r->name, conf->hosts[r->host].name);
	if (needs == NEEDS_BODY && (r->body == NULL || r->body[0] == '\0'))
		return err_set(err, ERR_USAGE, "%s: the text is missing",
		    request_op_name(r->op));
	return 0;
}

int
command_build(struct command *c, const struct conf *conf,
    const struct request *r, struct err *err)
{
	struct argv w = { .c = c, .conf = conf, .r = r, .err = err };
	const struct op_row *row;
	int rc;

	*c = (struct command){ 0 };
	if (check_request(conf, r, err) != 0)
		return -1;
	row = &rows[(r->flags & REQUEST_PACEMAKER) != 0 ? REQ_PACEMAKER :
	    request_runs_task(r) ? REQ_TASK : r->op];
	c->argv = x_calloc(ARGV_MAX + 1, sizeof *c->argv);
	c->input = row->needs == NEEDS_BODY ? r->body : NULL;
	c->limit_ms = row->limit_ms != 0 ? row->limit_ms : MIN;
	rc = row->put != NULL ? row->put(&w) : err_set(err, ERR_FAILED,
	    "%s: there is no command for it", request_op_name(r->op));
	if (rc == 0 && w.n == ARGV_MAX)
		rc = err_set(err, ERR_USAGE, "%s: too many words",
		    request_op_name(r->op));
	if (rc != 0)
		command_free(c);
	return rc;
}

static void
free_argv(char **argv)
{
	for (size_t i = 0; argv != NULL && argv[i] != NULL; i++)
		x_free(argv[i]);
	x_free(argv);
}

void
command_free(struct command *c)
{
	free_argv(c->argv);
	free_argv(c->there);
	*c = (struct command){ 0 };
}

/* A receiver's URL is secret. That of an image is, if it has a login or a query. */
static int
put_argument(struct buf *out, const char *line)
{
	char *shown = str_begins(line, "url=") || strpbrk(line, "@?") != NULL ?
	    weburl_mask(line) : x_strdup(line);
	int rc = quote_argv(out, (const char *const[]){ shown, NULL });

	x_free(shown);
	return rc;
}

int
command_put_arguments(struct buf *out, const struct command *c)
{
	char *lines = x_strdup(c->has_arguments ? c->input : ""), *rest = lines;
	const char *line;
	int rc = 0;

	while (rc == 0 && (line = strtok_r(rest, "\n", &rest)) != NULL)
		rc = buf_puts(out, " ") == 0 ? put_argument(out, line) : -1;
	x_free(lines);
	return rc;
}

int
command_text(struct buf *out, const struct command *c)
{
	if (quote_argv(out, (const char *const *)c->argv) != 0 ||
	    command_put_arguments(out, c) != 0)
		return -1;
	if (c->there == NULL)
		return 0;
	if (buf_puts(out, "\n# and on the target host:\n") != 0)
		return -1;
	return quote_argv(out, (const char *const *)c->there);
}
