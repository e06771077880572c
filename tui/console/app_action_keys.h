#ifndef TUI_APP_ACTION_KEYS_H
#define TUI_APP_ACTION_KEYS_H

#include <stdbool.h>
#include <stdint.h>

/* Keys while ui.act is in its box, whatever its stage. */

struct app;

/* Whether the key is for a question that has not come yet, and so for nobody. */
bool app_action_holds_key(struct app *a, uint32_t key);
/* Enter: the word or argument was typed. */
void app_action_accept(struct app *a);
/* Up and down. */
void app_action_move(struct app *a, long by);
/* Reports a key that was ignored, since its question was not shown yet. */
void app_action_say_early(struct app *a);

#endif
