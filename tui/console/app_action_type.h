#ifndef TUI_APP_ACTION_TYPE_H
#define TUI_APP_ACTION_TYPE_H

/* The argument that ui.act wants, typed into its box. */

struct app;

/* Opens the line for it. arg: what was said of it before; "": nothing. */
void app_action_type(struct app *a, const char *arg);
/* Some more of the line was typed. */
void app_action_typed(struct app *a);
/* All of it was. */
void app_action_type_done(struct app *a);

#endif
