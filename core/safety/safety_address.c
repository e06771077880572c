/* A new VM's addresses were free when it was planned. Another job may have
 * given one away while its disks were made. */
#include <string.h>

#include "core/base/globs.h"
#include "core/model/nicowner.h"
#include "core/safety/safety_priv.h"
#include "core/xen/defread.h"

int
safety_check_addresses(const struct model *m, const struct request *r,
    struct err *err)
{
	struct arena a = { NULL };
	char address[GLOBS_WORD];
	struct def d;
	int rc = 0;

	def_read(&d, &a, r->body, strlen(r->body));
	for (size_t i = 0; i < d.nnics; i++) {
		const char *list = d.nics[i].ip;

		while (list != NULL && globs_word(&list, address)) {
			const struct vm *vm;

			address[strcspn(address, "/")] = '\0';
			vm = nicowner_of(m, r->cluster, address);
			if (vm != NULL && strcmp(vm->name, d.name) != 0)
				rc = err_set(err, ERR_REFUSED,
				    "%s has become the address of %s meanwhile",
				    address, vm->name);
		}
	}
	arena_free(&a);
	return rc;
}
