#ifndef BACKENDS_IMAGE_H
#define BACKENDS_IMAGE_H

#include "backends/step/taskrun.h"

/* Sparse raw images on the admin machine. */

/* The public keys in the file `key`, one a line; "" without that argument. Any
 * other line is dropped, so a private key never reaches a guest. */
const char *image_public_keys(struct taskrun *t, struct err *err);

#endif
