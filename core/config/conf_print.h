#ifndef CORE_CONF_PRINT_H
#define CORE_CONF_PRINT_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/config/conf_schema.h"

/* The configuration in effect, as a file that reads back to the same: the
 * settings for everything in full, of the rest what differs from the default.
 * 0, or -1 when out is full. */
int conf_print(const struct conf *c, struct buf *out);
/* The same as a string, to be freed. */
char *conf_print_text(const struct conf *c);
/* The same with "REMOVED" for each text that may hold a password. */
int conf_print_public(const struct conf *c, struct buf *out);

/* Whether both say the same, wherever they were read from. */
bool conf_equal(const struct conf *a, const struct conf *b);

/* One entry of vms, on one line. */
void conf_print_vm(const struct conf_vm *v, struct buf *out);

/* In the file's syntax: a string, and "a b" as a list of strings. */
void conf_print_string(struct buf *out, const char *s);
void conf_print_words(struct buf *out, const char *s);

bool conf_print_is_default(const struct conf_setting *s, const void *at);
/* As `config set` takes it; "" if it has none. Returns out. */
enum { CONF_PRINT_VALUE = 4096 };
const char *conf_print_value(char out[CONF_PRINT_VALUE],
    const struct conf_setting *s, const void *at);

/* Whether the entry itself decides that setting: it has another value than the
 * default, or is an heir and does not leave it to its parent. */
bool conf_print_is_own(enum conf_section_id id, const struct conf_setting *s,
    const void *at);

#endif
