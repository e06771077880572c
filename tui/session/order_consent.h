#ifndef TUI_ORDER_CONSENT_H
#define TUI_ORDER_CONSENT_H

#include "tui/session/order.h"

/* The one rule for confirmations: see CONFIRMATIONS in xendeck(1). All of these
 * take an order that has been planned. */

enum { ORDER_WORD = OBS_NAME_MAX + 1 };

/* Whether nothing is lost, interrupted or moved by it. */
bool order_is_harmless(const struct order *o, const struct model *m);
/* Appends a line for each thing to know beforehand, although it is allowed. */
void
order_warnings(struct buf *out, const struct order *o, const struct model *m);
/* Appends a sentence for each risk of its plan, accepted or not. */
void order_risks(struct buf *out, const struct order *o);
/* Whether it has a risk that only the typed word can accept now. */
bool order_is_risky(const struct order *o);
/* To be called once the operator has typed the word. */
void order_accept(struct order *o);
/* What the operator must type; "" if yes is enough. It begins with the words of
 * the risks that no option has accepted. */
void
order_word(char out[ORDER_WORD], const struct order *o, const struct model *m);
/* The production cluster in which it interrupts VMs or hosts; or NULL. */
const char *order_production(const struct order *o, const struct model *m);

#endif
