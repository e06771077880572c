/* Requests as data: copying them and comparing them, and their words. One table
 * has both words of each op, so that none can be forgotten. */
#include "core/commands/request.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"

/* How the sentence goes on after the verb. */
enum tail { TAIL_VM, TAIL_VM_ARG, TAIL_ARG_VM, TAIL_ARG, TAIL_NUMBER,
	TAIL_MEMORY, TAIL_SHARE, TAIL_NONE };

static const struct op {
	const char *name;          /* for the journal: never changed */
	const char *doing, *rest;  /* "shut" NAME "down" */
	enum tail tail;
} ops[REQ_OPS] = {
	[REQ_NONE] = { "none", "do nothing", "", TAIL_NONE },
	[REQ_START] = { "start", "start", "", TAIL_VM },
	[REQ_RESTORE] = { "restore", "restore", "from", TAIL_VM_ARG },
	[REQ_SHUTDOWN] = { "shutdown", "shut", "down", TAIL_VM },
	[REQ_REBOOT] = { "reboot", "reboot", "", TAIL_VM },
	[REQ_DESTROY] = { "destroy", "kill", "", TAIL_VM },
	[REQ_PAUSE] = { "pause", "pause", "", TAIL_VM },
	[REQ_UNPAUSE] = { "unpause", "unpause", "", TAIL_VM },
	[REQ_RELEASE] = { "release", "unpause", "", TAIL_VM },
	[REQ_RESUME] = { "resume", "wake", "", TAIL_VM },
	[REQ_SAVE] = { "save", "save", "to", TAIL_VM_ARG },
	[REQ_RENAME] = { "rename", "rename", "to", TAIL_VM_ARG },
	[REQ_MEM_SET] = { "mem-set", "set the memory of", "to", TAIL_MEMORY },
	[REQ_VCPU_SET] = { "vcpu-set", "set the vCPUs of", "to", TAIL_NUMBER },
	[REQ_VCPU_PIN] = { "vcpu-pin", "pin the vCPUs of", "to", TAIL_VM_ARG },
	[REQ_SCHED] = { "sched", "set weight and cap of", "to",
	    TAIL_SHARE },
	[REQ_DISK_ATTACH] = { "disk-attach", "attach the disk", "to",
	    TAIL_ARG_VM },
	[REQ_DISK_DETACH] = { "disk-detach", "detach the disk", "from",
	    TAIL_ARG_VM },
	[REQ_NIC_ATTACH] = { "nic-attach", "attach the network interface",
	    "to", TAIL_ARG_VM },
	[REQ_NIC_DETACH] = { "nic-detach", "detach the network interface",
	    "from", TAIL_ARG_VM },
	[REQ_CD_INSERT] = { "cd-insert", "insert a CD into", "of",
	    TAIL_ARG_VM },
	[REQ_CD_EJECT] = { "cd-eject", "eject the CD from", "of",
	    TAIL_ARG_VM },
	[REQ_TRIGGER] = { "trigger", "send the trigger", "to", TAIL_ARG_VM },
	[REQ_SYSRQ] = { "sysrq", "send SysRq", "to", TAIL_ARG_VM },
	[REQ_DUMP_CORE] = { "dump-core", "dump the memory of", "to",
	    TAIL_VM_ARG },
	[REQ_MIGRATE] = { "migrate", "migrate", "to", TAIL_VM_ARG },
	[REQ_DEF_CHECK] = { "def-check", "check the definition", "", TAIL_ARG },
	[REQ_DEF_WRITE] = { "def-write", "write the definition", "", TAIL_ARG },
	[REQ_PROBE] = { "probe", "run the preflight checks", "", TAIL_NONE },
	[REQ_LV_ACTIVATE] = { "lv-activate", "activate the volume", "",
	    TAIL_ARG },
	[REQ_LV_DEACTIVATE] = { "lv-deactivate", "deactivate the volume", "",
	    TAIL_ARG },
	[REQ_READY] = { "ready", "wait for", "", TAIL_ARG },
	[REQ_AUTOSTART_OFF] = { "autostart-off", "disable the autostart entry",
	    "", TAIL_ARG },
	[REQ_AUTOSTART_ON] = { "autostart-on", "enable the autostart entry", "",
	    TAIL_ARG },
	[REQ_CONNECT] = { "connect", "prepare the disk", "", TAIL_ARG },
	[REQ_PACEMAKER] = { "pacemaker", NULL, "", TAIL_NONE },
	[REQ_HALT_TIMER] = { "halt-timer", "hold HA and set the deadline", "",
	    TAIL_NONE },
	[REQ_HALT_GUESTS] = { "halt-guests", "request the shutdown of", "", TAIL_ARG },
	[REQ_HALT_OFF] = { "halt-off", "begin to power off", "", TAIL_NONE },
	[REQ_HALT_CANCEL] = { "halt-cancel", "cancel the power-off", "", TAIL_NONE },
	[REQ_STOP_NOTE] = { "stop-note", "keep", "stopped", TAIL_VM },
	[REQ_SILENCE] = { "silence", "silence the alarms of", "", TAIL_ARG },
	[REQ_UNSILENCE] = { "unsilence", "end the silence of", "", TAIL_ARG },
	[REQ_FENCE] = { "fence", "run fence", "", TAIL_ARG },
	[REQ_DEF_NOTE] = { "def-note", "record the change to",
	    "for the other hosts", TAIL_VM },
	[REQ_CONFIGURE] = { "configure", "save the settings", "", TAIL_NONE },
	[REQ_TASK] = { "task", NULL, "", TAIL_NONE },
	[REQ_HOLD] = { "hold", "put HA on hold", "", TAIL_NONE },
	[REQ_UNHOLD] = { "unhold", "resume HA", "", TAIL_NONE },
};

void
request_init(struct request *r, enum request_op op)
{
	*r = (struct request){
		.op = op,
		.host = REQUEST_NO_HOST,
		.domid = REQUEST_NO_DOMID,
		.to = REQUEST_NO_HOST,
		.value = -1,
		.cap = -1,
	};
}

void
request_copy(struct request *to, const struct request *from)
{
	*to = *from;
	to->name = x_strdup(from->name);
	to->boot_id = x_strdup(from->boot_id);
	to->arg = x_strdup(from->arg);
	to->arg2 = x_strdup(from->arg2);
	to->body = x_strdup(from->body);
}

void
request_free(struct request *r)
{
	x_free(r->name);
	x_free(r->boot_id);
	x_free(r->arg);
	x_free(r->arg2);
	x_free(r->body);
	request_init(r, REQ_NONE);
}

const char *
request_op_name(enum request_op op)
{
	return ops[op].name;
}

enum request_op
request_op_find(const char *name)
{
	for (int op = REQ_NONE + 1; op < REQ_OPS; op++)
		if (strcmp(ops[op].name, name) == 0)
			return (enum request_op)op;
	return REQ_NONE;
}

bool
request_op_on_domain(enum request_op op)
{
	return op >= REQ_SHUTDOWN && op <= REQ_MIGRATE;
}

bool
request_in_task(const struct request *r)
{
	return r->op == REQ_TASK || (r->flags & REQUEST_IN_TASK) != 0;
}

bool
request_runs_task(const struct request *r)
{
	return r->op == REQ_TASK || (r->op == REQ_MIGRATE && request_in_task(r));
}

bool
request_is_local(const struct request *r)
{
	return r->op >= REQ_FENCE || request_runs_task(r);
}

bool
request_on_peer(const struct request *r)
{
	return r->op == REQ_FENCE && r->to != REQUEST_NO_HOST;
}

uint32_t
request_run_host(const struct request *r)
{
	return request_on_peer(r) ? r->to : r->host;
}

bool
request_proves_off(const struct request *r)
{
	return r->op == REQ_FENCE &&
	    (str_same(r->arg, "off") || str_same(r->arg, "verify"));
}

static void
put_value(char *out, size_t size, const struct request *r)
{
	char memory[UNITS_TEXT];

	if (r->value < 0)
		snprintf(out, size, "?");
	else if (ops[r->op].tail == TAIL_MEMORY)
		snprintf(out, size, "%s", units_memory_exact(memory, r->value));
	else
		snprintf(out, size, "%lld", (long long)r->value);
}

/* One of them may stay as it is. */
static void
put_share(char *out, size_t size, const struct request *r, const char *vm)
{
	if (r->arg2 != NULL)
		snprintf(out, size, "set the budget of %s to %lld us in %lld us", vm,
		    (long long)r->cap, (long long)r->value);
	else if (r->cap < 0)
		snprintf(out, size, "set the weight of %s to %lld", vm,
		    (long long)r->value);
	else if (r->value < 0)
		snprintf(out, size, "set the cap of %s to %lld %%", vm,
		    (long long)r->cap);
	else
		snprintf(out, size, "%s %s to %lld and %lld %%",
		    ops[r->op].doing, vm, (long long)r->value,
		    (long long)r->cap);
}

void
request_text(char *out, size_t size, const struct request *r)
{
	const struct op *op = &ops[r->op == REQ_DEF_NOTE && r->arg != NULL ?
	    REQ_RENAME : r->op];
	const char *vm = r->name != NULL ? r->name : "?";
	const char *arg = r->arg != NULL ? r->arg : "?";
	const char *blank = op->rest[0] != '\0' ? " " : "";
	char value[32];

	if (r->op == REQ_CONNECT && str_same(r->arg2, "yield")) {
		snprintf(out, size, "release the disk %s", arg);
		return;
	}
	if (r->op == REQ_CONNECT && str_same(r->arg2, "script")) {
		snprintf(out, size, "install the hotplug script for DRBD");
		return;
	}
	switch (op->tail) {
	case TAIL_NONE:
		snprintf(out, size, "%s", op->doing != NULL ? op->doing : arg);
		break;
	case TAIL_VM:
		snprintf(out, size, "%s %s%s%s", op->doing, vm, blank,
		    op->rest);
		break;
	case TAIL_VM_ARG:
		snprintf(out, size, "%s %s %s %s", op->doing, vm, op->rest,
		    arg);
		break;
	case TAIL_ARG_VM:
		snprintf(out, size, "%s %s %s %s", op->doing, arg, op->rest,
		    vm);
		break;
	case TAIL_ARG:
		snprintf(out, size, "%s %s", op->doing, arg);
		break;
	case TAIL_SHARE:
		put_share(out, size, r, vm);
		break;
	case TAIL_NUMBER:
	case TAIL_MEMORY:
		put_value(value, sizeof value, r);
		snprintf(out, size, "%s %s %s %s", op->doing, vm, op->rest,
		    value);
		break;
	}
}
