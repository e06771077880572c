#ifndef BACKENDS_COMPANIONS_H
#define BACKENDS_COMPANIONS_H

#include "backends/source/bundle.h"

/* Lists a source, and then the files beside it that unpacking would read. Texts
 * are in t's arena. What is invalid or missing is left for unpacking to report.
 */
const struct bundle *companions_list(struct taskrun *t, const char *path);
/* The file that a source stands for: a folder's only .vmx file, or else the
 * source itself. NULL and why. */
const char *
companions_main_file(struct taskrun *t, const char *source, struct err *err);

#endif
