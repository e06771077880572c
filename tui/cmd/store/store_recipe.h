#ifndef TUI_STORE_RECIPE_H
#define TUI_STORE_RECIPE_H

#include "tui/call/call.h"

/* Adds to the preview what the server of that location needs. Returns false,
 * and adds nothing, for NULL, a folder, or a host. */
bool store_recipe_show(struct verb_result *out, const char *location,
    const struct conf *conf);
/* Adds what is known about erasing that store, and the way to a safe one. */
void store_recipe_review(struct verb_result *out, const char *store,
    const struct model *m);

#endif
