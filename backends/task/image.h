#ifndef BACKENDS_IMAGE_H
#define BACKENDS_IMAGE_H

#include "backends/step/taskrun.h"

/* Sparse raw images on the admin machine. */

/* The step that builds the image `file` in the task's directory. `kind` is
 * template, image, seed or swap; `kb` 0 keeps the source's size. `disk` picks
 * one of the source's disks; only the first, 0, is set up for its VM. */
taskrun_step image_step_prepare;

/* The public keys in the file `key`, one a line; "" without that argument. Any
 * other line is dropped, so a private key never reaches a guest. */
const char *image_public_keys(struct taskrun *t, struct err *err);

#endif
