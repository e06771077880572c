#ifndef TUI_COMMAND_WORDS_H
#define TUI_COMMAND_WORDS_H

#include <stddef.h>

#include "core/base/err.h"
#include "core/model/model.h"
#include "tui/term/words.h"

/* A command line as the verbs want it. */

struct command_words {
	int argc;
	char **argv;       /* may be put in another order */
	struct words held; /* theirs */
};

/* Cuts it as a shell would, the verb first; but names of VMs may have blanks in
 * them. */
void command_cut(struct command_words *c, const struct model *m,
    const char *verb, const char *args);
void command_words_free(struct command_words *c);

/* Bytes of the VM's name that s begins with: as many words as make one; or 0. */
size_t command_vm_length(const struct model *m, const char *s);

/* A verb's complaint as a sentence on the screen. */
struct app;
void command_say(struct app *a, const struct err *err);

#endif
