/* See consent.h. A word is for what a finger that slips could do: the wrong
 * row, a mark that was forgotten, the shell of another cluster. */
#include "core/actions/consent.h"

#include <stdio.h>

const char *
consent_production(const struct action *v, size_t n, const struct model *m)
{
	for (size_t i = 0; i < n; i++) {
		const struct vm *vm = model_vm(m, v[i].vm);
		const struct conf_cluster *c = vm != NULL ?
		    &model_conf(m)->clusters[vm->cluster] : NULL;

		if (c != NULL && c->production && action_interrupts(&v[i], m))
			return c->name;
	}
	return NULL;
}

void
consent_word(char *out, size_t size, const struct action *v, size_t n,
    const struct model *m)
{
	out[0] = '\0';
	if (n > 1)
		snprintf(out, size, "%zu", n);
	else if (consent_production(v, n, m) != NULL)
		snprintf(out, size, "%s", model_vm(m, v[0].vm)->name);
}
