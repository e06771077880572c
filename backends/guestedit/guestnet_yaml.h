#ifndef BACKENDS_GUESTNET_YAML_H
#define BACKENDS_GUESTNET_YAML_H

enum { GUESTNET_YAML_DEPTH = 8, GUESTNET_YAML_WORD = 64 };

/* The keys that lead to a place in a document. Lists add none. */
struct guestnet_yaml {
	int depth;
	char keys[GUESTNET_YAML_DEPTH][GUESTNET_YAML_WORD];
};

/* `value` is a scalar, or NULL after a key and at the start of a list's item.
 */
typedef void guestnet_yaml_visit(void *arg, const struct guestnet_yaml *at,
    const char *value);

/* Walks a document in block or flow style. Long words are cut, and it stops
 * where the nesting is too deep. Aliases are not resolved. */
void
guestnet_yaml_walk(const char *text, guestnet_yaml_visit *visit, void *arg);

#endif
