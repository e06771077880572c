/* Whether ssh should prefer AES-GCM, which takes a third less CPU than its own
 * favourite, ChaCha20. An option would override ssh_config, so it is given only
 * if no file can name a cipher. `ssh -G` would cost each login two processes.
 * backends/pool/prefer_aes.sh decides the same on a host. */
#include "backends/ssh/sshcipher.h"

#include <glob.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/sshopts.h"
#include "core/base/str.h"

#define DROP_INS "/etc/ssh/ssh_config.d/*.conf"

enum { LINE_BYTES = 4096 };

static bool
has_line(const char *path, bool (*matches)(const char *line))
{
	FILE *in = fopen(path, "re");
	char line[LINE_BYTES];
	bool found = false;

	if (in == NULL)
		return false;
	while (!found && fgets(line, sizeof line, in) != NULL)
		found = matches(line + strspn(line, " \t"));
	fclose(in);
	return found;
}

static bool
lists_aes(const char *line)
{
	return strstr(line, " aes ") != NULL;
}

/* A file that is included might name one. */
static bool
may_choose_cipher(const char *line)
{
	return strncasecmp(line, "Ciphers", strlen("Ciphers")) == 0 ||
	    (strncasecmp(line, "Include", strlen("Include")) == 0 &&
		!str_same(line, "Include " DROP_INS "\n"));
}

/* A pipe could block, and only ssh may consume what it has. */
static bool
may_have_chosen(const char *path)
{
	struct stat file;

	if (stat(path, &file) != 0)
		return false;
	return !S_ISREG(file.st_mode) || has_line(path, may_choose_cipher);
}

static bool
has_drop_in_chosen(void)
{
	glob_t files = { 0 };
	bool found = false;

	if (glob(DROP_INS, GLOB_NOSORT, NULL, &files) == 0)
		for (size_t i = 0; !found && i < files.gl_pathc; i++)
			found = may_have_chosen(files.gl_pathv[i]);
	globfree(&files);
	return found;
}

/* ssh ignores HOME. */
static bool
has_user_chosen(void)
{
	const struct passwd *pw = getpwuid(getuid());
	char *path = x_asprintf("%s/.ssh/config", pw != NULL ? pw->pw_dir : "");
	bool found = may_have_chosen(path);

	x_free(path);
	return found;
}

static bool
is_chosen(const char *config)
{
	if (has_drop_in_chosen())
		return true;
	if (config != NULL)
		return may_have_chosen(config);
	return has_user_chosen() || may_have_chosen("/etc/ssh/ssh_config");
}

const char *
sshcipher_options(const char *config)
{
	return !is_chosen(config) && has_line("/proc/cpuinfo", lists_aes) ?
	    SSHOPTS_AES :
	    "";
}
