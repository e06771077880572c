#ifndef TUI_COMMAND_WORDS_H
#define TUI_COMMAND_WORDS_H

#include <stddef.h>

#include "core/base/err.h"
#include "core/model/model.h"
#include "tui/call/call.h"
#include "tui/term/words.h"

struct app;

/* Appends the words, cut as a shell would; but names of VMs may have blanks. */
void command_cut(struct words *out, const struct model *m, const char *args);

size_t command_count_words(const char *s);
/* Parses the rest of a `:` line. False: why not is said, and there is no call to
 * free. */
bool command_read(struct app *a, struct verb_call *call, const struct verb *v,
    const char *args);

/* Bytes of the VM's name that s begins with: as many words as make one; or 0. */
size_t command_vm_length(const struct model *m, const char *s);

/* A verb's complaint as a sentence on the screen. */
void command_say(struct app *a, const struct err *err);

/* -1 if the call has an option for output that only the shell can give. */
int command_check_output(const struct verb_call *call, struct err *err);

#endif
