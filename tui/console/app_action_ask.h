#ifndef TUI_APP_ACTION_ASK_H
#define TUI_APP_ACTION_ASK_H

/* The question before ui.act is done. */

struct app;

/* All is known that its plan wants: makes it, and asks, where that is wanted. */
void app_action_ask(struct app *a);
/* The same, after listing the storage if the plan needs that. */
void app_action_list_and_ask(struct app *a);
/* The answer is yes. */
void app_action_agreed(struct app *a);

#endif
