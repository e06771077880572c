#ifndef TUI_USERFILES_H
#define TUI_USERFILES_H

#include "core/base/err.h"

/* Each checks a file for a new VM as the job will read it, so that a plan or a
 * form can refuse it. */
int userfiles_check_keys(const char *path, struct err *err);
int userfiles_check_user_data(const char *path, struct err *err);

#endif
