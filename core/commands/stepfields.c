/* Makes an array NAME_fields for each struct of stepargs_table.h. */
#include "core/commands/stepfields.h"

#include "core/commands/stepargs.h"

/* clang-format off */
#define VALUE(of, member, name, kind) \
	{ .key = name, .type = kind, .offset = offsetof(struct of, member) },
#define ITEMS(of, member, size, fields) \
	{ "", STEPFIELD_LIST, offsetof(struct of, member), size, fields },
#define FIELDS(...) ((const struct stepfield[]){ __VA_ARGS__ { NULL } })

#define STRUCT(name)              static const struct stepfield name##_fields[] = {
#define END_STRUCT                { NULL } };
#define TEXT(of, member, key)     VALUE(of, member, key, STEPFIELD_TEXT)
#define NUMBER(of, member, key)   VALUE(of, member, key, STEPFIELD_NUMBER)
#define OPTIONAL(of, member, key) VALUE(of, member, key, STEPFIELD_OPTIONAL)
#define FLAG(of, member, key)     VALUE(of, member, key, STEPFIELD_FLAG)
#define TEXTS(of, member, name) \
	ITEMS(of, member, sizeof(const char *), \
	    FIELDS({ .key = name, .type = STEPFIELD_TEXT },))
#define PAIRS(of, member, key, to_key) \
	ITEMS(of, member, sizeof(struct path_pair), \
	    FIELDS(TEXT(path_pair, from, key) TEXT(path_pair, to, to_key)))
#define LIST(of, member, item) \
	ITEMS(of, member, sizeof(struct item), item##_fields)
#define FAMILY(of, member, family) \
	{ "", STEPFIELD_FAMILY, offsetof(struct of, member), 0, family##_fields },
#define UNSTORED(of, member)
/* clang-format on */
#include "core/commands/stepargs_table.h"

const struct stepfield *const stepfields = stepargs_fields;
