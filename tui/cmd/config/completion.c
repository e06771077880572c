/* completion: prints a script of share/completion, for a program that was only
 * built or copied. */
#include <stdio.h>
#include <string.h>

#include "tui/cli/verb.h"

extern const char xendeck_bash[], xendeck_zsh[];

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const char *shell = call->args.v[0];

	(void)ctx;
	if (strcmp(shell, "bash") == 0)
		fputs(xendeck_bash, stdout);
	else if (strcmp(shell, "zsh") == 0)
		printf("_xendeck() {\n%s}\ncompdef _xendeck xendeck\n",
		    xendeck_zsh);
	else
		return verb_usage(call->verb, "expected bash or zsh");
	return 0;
}

const struct verb verb_completion = {
	.name = "completion",
	.title = "Set up Tab completion",
	.operands = { { "bash|zsh", .type = IS_CHOICE } },
	.help = "print the script for Tab completion in a shell",
	.details = "Add `source <(xendeck completion bash)` to ~/.bashrc, or "
		   "the same with zsh "
		   "to ~/.zshrc, after compinit. The package and `make "
		   "install` also install these scripts.",
	.examples = "completion bash",
	.run = run,
	.is_local = true,
};
