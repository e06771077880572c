#ifndef CORE_STEPCODEC_H
#define CORE_STEPCODEC_H

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/commands/stepargs.h"

/* A step's arguments are stored as KEY=VALUE lines. Outside a list, the first
 * value of a key counts. */

enum { TASK_MAX = 1 << 20, TASK_VALUE = 1024 };

/* Appends the members that are not NULL, 0 or false. Lists add up. */
void stepcodec_write(struct buf *lines, const struct stepargs *a);

/* As in STEP_PUT(args, .path = path, .peers = ONE_TEXT(name)). */
#define STEP_PUT(lines, ...)                                                   \
	stepcodec_write(lines, &(struct stepargs){ __VA_ARGS__ })
/* clang-format off */
#define ONE_ITEM(type, ...) { &(struct type){ __VA_ARGS__ }, 1 }
#define ONE_TEXT(text)      { (const char *[]){ text }, 1 }
/* clang-format on */

/* A missing text is "". It reads on after a bad key. `lines` may be NULL. */
struct stepargs stepcodec_read(struct arena *mem, const char *lines);

bool stepcodec_lists(struct step_texts list, const char *text);
/* Whether the key has a value, for the table of steps. */
bool stepcodec_has_key(const char *lines, const char *key);

/* These read one member, for code that looks through many steps. STEP_NAME
 * returns `out`; taskstep_check() refuses a name that does not fit it. */
#define STEP_HAS(lines, member)                                                \
	stepcodec_has(lines, offsetof(struct stepargs, member))
#define STEP_NUMBER(lines, member)                                             \
	stepcodec_number(lines, offsetof(struct stepargs, member))
#define STEP_NAME(out, lines, member)                                          \
	stepcodec_name(out, lines, offsetof(struct stepargs, member))

bool stepcodec_has(const char *lines, size_t member);
int64_t stepcodec_number(const char *lines, size_t member);
const char *
stepcodec_name(char out[TASK_VALUE], const char *lines, size_t member);

#endif
