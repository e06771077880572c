#ifndef CORE_STEPARGS_H
#define CORE_STEPARGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* struct stepargs: the arguments of steps, by family. A step also gets those
 * that its task shares, which may be of any family. stepargs_table.h has a row
 * for each member, and stepcodec.h reads and writes them. */

struct step_texts {
	const char *const *v;
	size_t n;
};

/* For a number whose 0 differs from its absence. */
struct step_optional {
	bool given;
	int64_t value;
};

struct path_pair {
	const char *from, *to;
};

struct path_pairs {
	const struct path_pair *v;
	size_t n;
};

/* clang-format off */
#define STRUCT(name)                   struct name {
#define END_STRUCT                     };
#define TEXT(of, member, key)          const char *member;
#define NUMBER(of, member, key)        int64_t member;
#define OPTIONAL(of, member, key)      struct step_optional member;
#define FLAG(of, member, key)          bool member;
#define TEXTS(of, member, key)         struct step_texts member;
#define PAIRS(of, member, key, to_key) struct path_pairs member;
#define LIST(of, member, item)         struct { const struct item *v; size_t n; } member;
#define FAMILY(of, member, family)     struct family member;
#define UNSTORED(of, member)           const char *member;
/* clang-format on */
#include "core/commands/stepargs_table.h"

#endif
