#ifndef XENDECK_CHECK_H
#define XENDECK_CHECK_H

#include "core/model/services.h"
#include "core/monitor/checkrun.h"

/* The first ip= of the VM's definition, up to a blank or slash; or NULL. */
const char *check_defined_address(const struct model *m, const struct vm *vm);
/* NULL and why: the command cannot be made. */
struct checkrun *
check_new_run(const struct model *m, const struct service *s, struct err *err);
/* Only its words. A remote one has its own time limit, and is always a command.
 */
int check_add_command(struct checkrun *e, const struct conf_check *c,
    const struct vmcommand_about *about, bool remote, struct err *err);
/* For a check that has a service. */
struct checkrun *
check_new_restart(const struct model *m, const struct service *s);

struct check_result {
	enum service_state state;
	char output[256], perfdata[SPAN_TEXT_MAX];
};

/* Reads a plugin's untrusted output, by the Monitoring Plugins' guidelines. */
void
check_read(struct check_result *r, int status, const char *output, size_t n);

struct check_value {
	char label[256], unit[32];
	double value;
};

/* Takes the next valid 'label'=value[unit];... off the performance data. It
 * skips a value that it cannot pass on exactly. */
bool check_next_value(struct check_value *v, const char **perfdata);

#endif
