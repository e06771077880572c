/* Turns a command's options into the settings that they are named after. */
#include "tui/cmd/config/settings_options.h"

#include <stdio.h>
#include <string.h>

#include "core/config/confedit.h"
#include "core/config/confkey.h"

/* "--fence-delay" of "cluster.a" is "cluster.a.fence_delay". Returns out. */
static const char *
key_of(char out[CONFKEY_TEXT], const char *entry, const char *option)
{
	snprintf(out, CONFKEY_TEXT, "%.600s.%s", entry, option + 2);
	for (char *c = out + strlen(out); *c != '.'; c--)
		*c = *c == '-' ? '_' : *c;
	return out;
}

void
verb_settings_changes(struct buf *changes, const char *entry,
    const struct verb_call *call)
{
	char key[CONFKEY_TEXT];
	struct confkey k;

	buf_puts(changes, "\n");
	for (const struct verb_option *o = call->verb->options; o->name != NULL;
	     o++) {
		const char *value = verb_call_option(call, o->name);

		if (value != NULL && o->value != NULL &&
		    confkey_parse(&k, key_of(key, entry, o->name), NULL) == 0 &&
		    k.setting != NULL)
			confedit_add(changes, key, NULL,
			    value[0] != '\0' ? value : NULL);
	}
}

void
verb_settings_offer(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	char entry[CONFKEY_TEXT], key[CONFKEY_TEXT];

	if (call->args.n == 0)
		return;
	snprintf(entry, sizeof entry, "%s.%s",
	    confkey_kind(call->verb->section)->word, call->args.v[0]);
	field_offer_setting(out, key_of(key, entry, out->field->option),
	    model_conf(m));
}
