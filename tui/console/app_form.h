#ifndef TUI_APP_FORM_H
#define TUI_APP_FORM_H

#include "tui/console/app.h"

/* Opens the command's form, with the call's arguments and options filled in. */
void app_form_open(struct app *a, const struct verb_call *call);
/* Selects the field of the option that the text begins with, unless the form
 * still lacks its subject. */
void app_form_go_to_option(struct app *a, const char *text);
void app_form_close(struct app *a);
/* The line editor's text has changed. */
void app_form_typed(struct app *a);
/* Whether the open form has used the key. b may be NULL. */
bool app_form_key(struct app *a, const struct binding *b, uint32_t key);
/* Once no question and no listing is open; whether anything has changed. */
bool app_form_follow(struct app *a);
/* Selects the field or the choice there; on the selected field, the next
 * choice. */
void app_form_click(struct app *a, int x, int y);

#endif
