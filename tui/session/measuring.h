#ifndef TUI_SESSION_MEASURING_H
#define TUI_SESSION_MEASURING_H

#include "tui/session/session.h"

/* Turns a new session until slow_of() has a verdict on that VM, or for
 * MODEL_NONE on all. That takes about 15 s, which it announces on a terminal.
 * The hosts must have reported once. */
void measuring_await(struct session *s, uint32_t vm);

#endif
