#ifndef TUI_CALL_CHOICES_H
#define TUI_CALL_CHOICES_H

#include "tui/call/form_fields.h"

/* Choices that several forms have. */

/* Where the call works: the cluster of --on, --cluster or the VM that is its
 * first argument, else the default one; or CONF_NO_CLUSTER. *host is that of
 * --on, or MODEL_NONE. */
uint32_t offer_place(uint32_t *host, const struct verb_call *call,
    const struct model *m);

/* For verb_field.offer. Only clusters and bridges have an initial value. */
void offer_clusters(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_hosts(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
/* Of every cluster, and servers too. */
void offer_all_hosts(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_pools(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_bridges(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_networks(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_isos(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_vms(struct field_offer *out, const struct verb_call *call,
    const struct model *m);
void offer_stopped_vms(struct field_offer *out, const struct verb_call *call,
    const struct model *m);

/* host may be MODEL_NONE. */
void offer_bridges_in(struct field_offer *out, uint32_t cluster, uint32_t host,
    const struct model *m);
/* Proposes "NAME-copy", or "NAME-copy2" if a VM has that name. */
void offer_copy_name(struct field_offer *out, const char *name,
    const struct model *m);
/* Proposes a label with today's date that none of the volumes has. */
void offer_free_label(struct field_offer *out, const struct volume *const *v,
    size_t n, const struct model *m);

/* For verb.fits. */
bool offer_fits_defined(const struct vm *vm, const struct model *m);

bool offer_fits_replicated(const struct vm *vm, const struct model *m);

#endif
