#ifndef TUI_GUARD_UPGRADE_H
#define TUI_GUARD_UPGRADE_H

#include <stdbool.h>

/* Lets a daemon change to a newly installed xendeck. */
struct upgrade;

/* The new program must accept that configuration file. */
struct upgrade *upgrade_new(const char *conf_file);
void upgrade_free(struct upgrade *u);

/* Call it every few seconds; it does not block. True while a new program is
 * installed that has passed its test. */
bool upgrade_is_ready(struct upgrade *u);
/* Why the installed program is unusable; or "". */
const char *upgrade_trouble(const struct upgrade *u);
/* Runs it in this process, with the same arguments. Returns if that fails. */
void upgrade_exec(struct upgrade *u);

#endif
