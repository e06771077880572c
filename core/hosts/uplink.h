#ifndef CORE_UPLINK_H
#define CORE_UPLINK_H

#include "core/hosts/joining.h"
#include "core/hosts/provision.h"

/* The network's part of `host add`. A server's uplink is the interface of its
 * default route. The survey gives each bridge a reach:
 *
 *	uplink    the default route goes through it
 *	guests    it has another NIC and no address, so it is there for VMs
 *	other     it has another NIC, and an address in some other network
 *	isolated  it has no NIC with a link
 *
 * The first two reach the LAN. */

/* The bridge to create. NULL: it gets none. */
const char *
uplink_choose_bridge(const struct joining *j, const struct server *s);
/* A VM can only move to a bridge of the same name. NULL: no host has one. */
const char *uplink_common_bridge(const struct joining *j);
/* The bridge that xl gives to VMs which name none. */
const char *uplink_default_bridge(const struct server *s);
/* Whether that may change, as nobody chose it and no VM can rely on it. */
bool uplink_default_is_unused(const struct server *s);
/* The existing bridge that should take its place; or NULL. */
const char *uplink_new_default(const struct server *s);

/* The firewall rule after prev that matches the uplink, but not the new bridge.
 */
const struct setup_fact *
uplink_next_rule(const struct server *s, const struct setup_fact *prev);
/* Whether there is such a rule, and none for the bridge. */
bool uplink_loses_firewall(const struct server *s);

/* Appends the new text of s->interfaces. doubts: see ifupdown.h. */
int uplink_interfaces(struct buf *out, struct buf *doubts,
    const struct server *s, struct err *err);

/* --- uplink_words.c --- */

/* These append lines. The ways on, after the bridge was refused: */
void uplink_advise(struct buf *out, const struct server *s);
/* For the preview: */
void uplink_warn_of_part(struct buf *out, const char *name,
    const struct server *s, enum provision_part part);
void uplink_warn_of_server(struct buf *out, const char *name,
    const struct server *s, const struct joining *j);

#endif
