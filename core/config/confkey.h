#ifndef CORE_CONFKEY_H
#define CORE_CONFKEY_H

#include "core/base/err.h"
#include "core/config/conf_schema.h"

/* The keys of `config`: SETTING, GROUP.SETTING or KIND.NAME.SETTING. Without
 * its setting, a key names the whole entry. */

enum { CONFKEY_NAME = 256, CONFKEY_TEXT = 3 * CONFKEY_NAME };

struct confkind {
	const char
	    *word; /* "host"; "" for the file itself; NULL ends the table */
	enum conf_section_id section;
	const char *named_by; /* the setting that names an entry; or NULL */
	bool in_cluster;      /* a name may begin with "CLUSTER/" */
};

extern const struct confkind confkinds[];

struct confkey {
	const struct confkind *kind;
	char cluster[CONFKEY_NAME]; /* or "" */
	char name[CONFKEY_NAME];    /* of a fence device: its host's */
	size_t number;              /* of an entry without a name, from 1 */
	const struct conf_setting *setting; /* or NULL */
};

int confkey_parse(struct confkey *k, const char *text, struct err *err);
/* -1 if it names a whole entry. */
int confkey_check_setting(const struct confkey *k, struct err *err);
/* Returns out. */
const char *confkey_text(char out[CONFKEY_TEXT], const struct confkey *k);

/* Entry i of that kind, and its key; NULL after the last. */
const void *confkey_entry_at(struct confkey *k, const struct conf *c,
    const struct confkind *kind, size_t i);
/* The entry that the key names; or NULL. */
const void *confkey_entry(const struct confkey *k, const struct conf *c);

/* A pattern that matches only that name. */
void confkey_escape(char out[CONFKEY_NAME], const char *name);
/* The same for a list, where ? must stand for a blank or a comma. */
void confkey_list_word(char out[CONFKEY_NAME], const char *name);
/* The section must have one. */
const struct confkind *confkey_kind(enum conf_section_id section);
/* The VM's rule among vms, backups or replicas, and its key; or NULL. */
const void *confkey_rule(struct confkey *k, const struct conf *c,
    enum conf_section_id section, uint32_t cluster, const char *vm);

#endif
