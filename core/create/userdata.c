/* Checks the user data that a new VM gives to cloud-init. cloud-init goes by
 * the first line of user data, and boots without data whose first line it does
 * not know. */
#include "core/create/userdata.h"

#include <string.h>
#include <strings.h>

#include "core/base/str.h"

bool
userdata_is_mime(const char *text)
{
	return str_begins_in_any_case(text, "Content-Type:") ||
	    str_begins_in_any_case(text, "MIME-Version:");
}

int
userdata_check(const char *data, size_t n, struct err *err)
{
	static const char *const starts[] = { "#cloud-config", "#!", "#include",
		"#cloud-boothook", "#part-handler", "## template: jinja" };
	bool known = n > 0 && userdata_is_mime(data);

	if (n > USERDATA_MAX)
		return err_set(err, ERR_USAGE,
		    "--user-data: the file is larger than 1 MiB");
	for (size_t i = 0; n > 0 && i < sizeof starts / sizeof starts[0]; i++)
		known |= str_begins_in_any_case(data, starts[i]);
	if (!known || strlen(data) != n)
		return err_set(err, ERR_USAGE,
		    "--user-data: expected text that begins with "
		    "#cloud-config, #! or another of cloud-init's headers");
	return 0;
}
