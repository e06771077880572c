#ifndef TUI_CONSOLE_FOLDING_H
#define TUI_CONSOLE_FOLDING_H

#include "tui/console/app.h"

struct folding {
	bool *was_troubled; /* by host; NULL: there are few */
};

/* Folds all hosts if there are many, unless the saved state has folded some. */
void folding_open(struct folding *f, struct app *a);
/* Then it unfolds each host when its trouble begins. */
void folding_follow(struct folding *f, struct app *a);
void folding_close(struct folding *f);

#endif
