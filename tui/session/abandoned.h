/* Jobs whose xendeck has died, and which no other has taken over yet. */
#ifndef TUI_ABANDONED_H
#define TUI_ABANDONED_H

#include "tui/session/session.h"

/* Notes in the model which VMs such jobs have left off. It writes nothing. */
void abandoned_note(struct session *s);
/* The same for the debts that the hosts have reported so far, also those of
 * jobs that this journal lacks. */
void abandoned_note_debts(struct session *s);

#endif
