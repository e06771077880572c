#ifndef TUI_COMMAND_REMEDY_H
#define TUI_COMMAND_REMEDY_H

struct app;

/* For Enter on a problem, with the line of remedy_form(). It changes nothing
 * before the operator has confirmed. */
void command_remedy(struct app *a, const char *line);

#endif
