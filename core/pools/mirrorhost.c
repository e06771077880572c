/* Plans the steps of backends/hasetup/drbd_setup.c. */
#include "core/pools/mirrorhost.h"

#include "core/base/str.h"

void
mirrorhost_set_up(struct task *t, uint32_t host)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_HA_SETUP,
	    "set up DRBD, its fence handler and an LVM filter");

	s->host = host;
	STEP_PUT(&s->args, .part = "mirror");
}

void
mirrorhost_upgrade(struct task *t, const char *path, uint32_t host,
    uint32_t peer)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_HA_SETUP,
	    "switch DRBD's fencing on for %s", str_base_name(path));

	s->host = host;
	STEP_PUT(&s->args, .part = "fencing", .path = path,
	    .peer = t->conf->hosts[peer].name);
}
