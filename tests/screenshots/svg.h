#ifndef TESTS_SVG_H
#define TESTS_SVG_H

#include <stdio.h>

#include "tui/term/canvas.h"

/* A canvas as an SVG picture, in the colours of a theme for 256 or none. */
void svg_write(FILE *out, const struct canvas *c, const struct theme *t);

#endif
