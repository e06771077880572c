/* The interface to borg. Its exit status 2 stands for damage, a lock and a lost
 * connection alike, so causes come from the message IDs of --log-json
 * (borg's "Internals: All about JSON"). */
#include "backends/repository/borg.h"

#include <json-c/json.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

#include "backends/os/argvcopy.h"
#include "backends/repository/storessh.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/segments.h"
#include "core/base/str.h"

/* borg ignores the umask that it inherits, and has no variable for --umask. */
#define SHARED "XENDECK_BORG_SHARED"

/* What a log holds: the first message of each kind. */
struct causes {
	char error[TOOL_CAUSE], warning[TOOL_CAUSE], ssh[TOOL_CAUSE];
	char remote[TOOL_CAUSE]; /* the last line of ssh or the server */
	enum borg_fault fault;
	bool wrong_passphrase;
};

void
borg_set_passphrase(const char *passphrase)
{
	setenv("BORG_PASSPHRASE", passphrase, 1);
	setenv("BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK", "yes", 1);
	setenv("BORG_RELOCATED_REPO_ACCESS_IS_OK", "yes", 1);
}

/* As get_cache_dir and get_config_dir in borg's helpers/fs.py. */
const char *
borg_directory(struct taskrun *t, enum borg_directory which)
{
	static const struct {
		const char *borg, *xdg, *in_home;
	} names[] = {
		[BORG_CACHE] = { "BORG_CACHE_DIR", "XDG_CACHE_HOME", ".cache" },
		[BORG_CONFIG] = { "BORG_CONFIG_DIR", "XDG_CONFIG_HOME",
		    ".config" },
	};
	const char *set = getenv(names[which].borg);
	const char *base = getenv("BORG_BASE_DIR");

	if (set != NULL)
		return set;
	if (base == NULL || base[0] == '\0') {
		if ((set = getenv(names[which].xdg)) != NULL)
			return taskrun_text(t, "%s/borg", set);
		base = getenv("HOME");
	}
	return base != NULL ?
	    taskrun_text(t, "%s/%s/borg", base, names[which].in_home) :
	    NULL;
}

const char *
borg_security_directory(struct taskrun *t, const char *id)
{
	enum { ID_DIGITS = 64 };
	const char *config = borg_directory(t, BORG_CONFIG);
	const char *set = getenv("BORG_SECURITY_DIR");

	if (id == NULL || strlen(id) != ID_DIGITS ||
	    strspn(id, "0123456789abcdef") != ID_DIGITS)
		return NULL;
	if (set != NULL)
		return taskrun_text(t, "%s/%s", set, id);
	return config != NULL ? taskrun_text(t, "%s/security/%s", config, id) :
				NULL;
}

void
borg_set_shared(struct taskrun *t, bool shared)
{
	if (!shared) {
		unsetenv(SHARED);
		return;
	}
	for (enum borg_directory d = 0; d < BORG_DIRECTORIES; d++) {
		const char *own = borg_directory(t, d);

		if (own != NULL) /* borg reports a failure itself */
			files_make_directories(own, NULL);
	}
	setenv(SHARED, "yes", 1);
}

bool
borg_is_unwritable(const char *location)
{
	struct statvfs fs;

	return location[0] == '/' && statvfs(location, &fs) == 0 &&
	    ((fs.f_flag & ST_RDONLY) != 0 ||
		(fs.f_blocks > 0 && fs.f_bfree == 0));
}

/* These would move borg's log, change its exit codes or its JSON, or give a new
 * repository another passphrase: see "Environment Variables" in borg(1). */
static void
drop_user_settings(const char *const *words)
{
	unsetenv("BORG_LOGGING_CONF");
	unsetenv("BORG_JSON_INDENT");
	if (!str_same(words[0], "key"))
		unsetenv(BORG_NEXT_PASSPHRASE);
	setenv("BORG_EXIT_CODES", "legacy", 1);
}

/* Returns the word that names a repository on a server; or NULL. */
static const char *
remote_location(const char *const *words)
{
	while (*words != NULL && !str_begins(*words, "ssh://"))
		words++;
	return *words;
}

/* BORG_RSH differs by server, so only this borg gets it. Its option --rsh would
 * be stored in each archive. */
static int
start_for(struct tool *tool, const char *const *argv, const char *location,
    struct err *err)
{
	char *users, *ours;
	int rc;

	if (location == NULL)
		return tool_start(tool, "borg", argv, SPAWN_PIPES, err);
	if (storessh_connect(location, err) != 0)
		return -1;
	users = x_strdup(getenv("BORG_RSH"));
	ours = storessh_for_borg(location);
	setenv("BORG_RSH", ours, 1);
	rc = tool_start(tool, "borg", argv, SPAWN_PIPES, err);
	if (users != NULL)
		setenv("BORG_RSH", users, 1);
	else
		unsetenv("BORG_RSH");
	x_free(users);
	x_free(ours);
	return rc;
}

int
borg_start(struct tool *tool, const char *remote, const char *const *words,
    struct err *err)
{
	const char *location = remote_location(words);
	char **argv;
	int rc;

	*tool = TOOL_NONE;
	if (tool_need("borg", "borgbackup", err) != 0)
		return -1;
	drop_user_settings(words);
	/* Loading FUSE's modules takes a quarter of borg's start. */
	setenv("BORG_FUSE_IMPL",
	    strcmp(words[0], "mount") == 0 ? "pyfuse3,llfuse" : "none", 1);
	argv = argvcopy_new(TOOL_ARGV("borg", "--log-json"));
	if (getenv(SHARED) != NULL)
		argv = argvcopy_add(argv, "--umask=007");
	if (remote != NULL)
		argv =
		    argvcopy_add(argvcopy_add(argv, "--remote-path"), remote);
	for (; *words != NULL; words++)
		argv = argvcopy_add(argv, *words);
	rc = start_for(tool, (const char *const *)argv, location, err);
	argvcopy_free(argv);
	return rc;
}

static const char *
text_of(json_object *o, const char *key, const char *otherwise)
{
	json_object *value = json_object_object_get(o, key);

	return json_object_is_type(value, json_type_string) ?
	    json_object_get_string(value) :
	    otherwise;
}

/* A traceback names its exception last, before a block about the platform. */
static void
keep_first(char out[TOOL_CAUSE], const char *message)
{
	const char *end = strstr(message, "\nPlatform:"), *start = message;

	if (out[0] != '\0')
		return;
	if (strncmp(message, "Traceback", 9) == 0) {
		end = end != NULL ? end : message + strlen(message);
		while (end > message && end[-1] == '\n')
			end--;
		for (start = end; start > message && start[-1] != '\n';)
			start--;
	}
	snprintf(out, TOOL_CAUSE, "%.*s", (int)strcspn(start, "\r\n"), start);
}

/* borg makes its lock with mode 0700 whatever the umask, so another user gets
 * an exception instead of a timeout. */
static bool
is_foreign_lock(const char *message)
{
	return strstr(message, "PermissionError") != NULL &&
	    strstr(message, "/lock.exclusive'") != NULL;
}

/* Whether borg could not write its lock. It has an ID for the lock's folder,
 * but for the list of the lock's owners only a traceback: ENOSPC, EROFS or
 * EDQUOT in its locking.py. */
static bool
is_unwritable_lock(const char *id, const char *message)
{
	return strcmp(id, "LockFailed") == 0 ||
	    (strstr(message, "borg/locking.py\"") != NULL &&
		(strstr(message, "[Errno 28]") != NULL ||
		    strstr(message, "[Errno 30]") != NULL ||
		    strstr(message, "[Errno 122]") != NULL));
}

/* borg has no ID for that, so only the traceback's last frame shows it: one of
 * the readers of LoggedIO, in borg's repository.py. */
static bool
is_unreadable_file(const char *message)
{
	const char *frame = NULL;
	char function[32];

	for (const char *at = message; (at = strstr(at, "File \"")) != NULL;)
		frame = at++;
	if (frame == NULL ||
	    (strstr(frame, "[Errno 5]") == NULL &&
		strstr(frame, "[Errno 2]") == NULL))
		return false;
	return sscanf(frame, "File \"%*[^\"]\", line %*[0-9], in %31s",
		   function) == 1 &&
	    strstr(frame, "borg/repository.py\"") != NULL &&
	    globs_match("open_fd iter_objects read _read is_committed_segment",
		function);
}

/* In borg 1.2, a broken key ends in one of many exceptions, below _load. */
static bool
is_bad_key(const char *id, const char *message)
{
	return globs_match(
		   "PassphraseWrong RepoKeyNotFoundError KeyfileInvalidError",
		   id) ||
	    strstr(message, "self._load(key_data, passphrase)") != NULL ||
	    strncmp(message, "encrypted key ", 14) == 0;
}

/* An error of a remote borg has the same ID, at times without "Repository.". */
static enum borg_fault
fault_of(const char *id, const char *message)
{
	if (strcmp(id, "Repository.DoesNotExist") == 0 ||
	    strcmp(id, "Repository.InvalidRepository") == 0 ||
	    strcmp(id, "Repository.ParentPathDoesNotExist") == 0 ||
	    strcmp(id, "InvalidRepository") == 0)
		return BORG_ABSENT;
	if (strcmp(id, "LockTimeout") == 0 || is_foreign_lock(message))
		return BORG_LOCKED;
	if (is_unwritable_lock(id, message))
		return BORG_UNWRITABLE;
	if (strcmp(id, "IntegrityError") == 0 ||
	    strcmp(id, "DecompressionError") == 0 ||
	    strcmp(id, "NoManifestError") == 0 ||
	    strstr(id, "CheckNeeded") != NULL ||
	    strstr(id, "ObjectNotFound") != NULL ||
	    /* borg 1.4.0 prints only this for the next two. */
	    strstr(message, ": backup error") != NULL ||
	    strstr(message, "has damaged (all-zero) chunks") != NULL ||
	    strstr(message, "Size inconsistency detected") != NULL)
		return BORG_DAMAGED;
	if (strstr(id, "InsufficientFreeSpaceError") != NULL ||
	    strstr(id, "StorageQuotaExceeded") != NULL)
		return BORG_FULL;
	if (is_bad_key(id, message))
		return BORG_BAD_KEY;
	if (strstr(message, "is newer than repository") != NULL)
		return BORG_ROLLED_BACK;
	if (globs_match("Archive.AlreadyExists Repository.AlreadyExists", id))
		return BORG_EXISTS;
	if (strstr(message, " is in append-only mode") != NULL)
		return BORG_APPEND_ONLY;
	if (strcmp(id, "PathNotAllowed") == 0)
		return BORG_NOT_ALLOWED;
	return is_unreadable_file(message) ? BORG_UNREADABLE : BORG_OTHER;
}

/* borg passes on all that ssh prints as "Remote:", a login banner too. */
static void
take_message(struct causes *c, json_object *o)
{
	const char *message = text_of(o, "message", "");
	const char *level = text_of(o, "levelname", "");

	if (strncmp(message, "Remote: ", 8) == 0) {
		if (strncmp(message + 8, "ssh: ", 5) == 0 ||
		    strstr(message, "Permission denied (") != NULL ||
		    strstr(message, "Host key verification") != NULL)
			keep_first(c->ssh, message + 8);
		if (message[8 + strspn(message + 8, " \r\n")] != '\0') {
			c->remote[0] = '\0';
			keep_first(c->remote, message + 8);
		}
		return;
	}
	if (strcmp(text_of(o, "msgid", ""), "PassphraseWrong") == 0)
		c->wrong_passphrase = true;
	if (c->fault == BORG_OTHER)
		c->fault = fault_of(text_of(o, "msgid", ""), message);
	if (strcmp(level, "WARNING") == 0)
		keep_first(c->warning, message);
	else if ((strcmp(level, "ERROR") == 0 ||
		     strcmp(level, "CRITICAL") == 0) &&
	    strcmp(message, "Local Exception") != 0)
		keep_first(c->error, message);
}

int
borg_ask_for_passphrase(struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "the backups are encrypted; name the file with their passphrase: "
	    "xendeck config set storage.backup_passphrase_file FILE");
}

static void
explain_passphrase(struct err *err)
{
	const char *used = getenv("BORG_PASSPHRASE");

	if (used == NULL || used[0] == '\0')
		borg_ask_for_passphrase(err);
	else
		err_set(err, ERR_FAILED,
		    "the passphrase in storage.backup_passphrase_file does not "
		    "open the backups. If it looks right, the original file "
		    "may have had an invisible character, such as a carriage "
		    "return or a blank at the end of its line, or a byte order "
		    "mark");
}

bool
borg_explain(const struct tool *tool, enum borg_fault *fault, struct err *err)
{
	struct causes c = { .fault = BORG_OTHER };
	char *log, *rest;

	*fault = BORG_OTHER;
	if (tool->status <= 0 || tool->errors.len == 0)
		return false;
	log = x_strdup(tool->errors.p);
	for (const char *line = strtok_r(log, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		json_object *o = json_tokener_parse(line);

		if (json_object_is_type(o, json_type_object))
			take_message(&c, o);
		json_object_put(o);
	}
	x_free(log);
	if (c.error[0] == '\0' && (tool->status != 1 || c.warning[0] == '\0'))
		return false;
	*fault = c.fault;
	if (is_foreign_lock(c.error))
		err_set(err, ERR_FAILED,
		    "the repository is locked by another user; if no backup is "
		    "running, run the command as root");
	else if (c.wrong_passphrase)
		explain_passphrase(err);
	else if (c.fault == BORG_LOCKED)
		err_set(err, ERR_FAILED,
		    "the repository is locked; if no machine is using it, run "
		    "borg break-lock on it: %s",
		    c.error);
	else if (c.fault == BORG_UNWRITABLE)
		err_set(err, ERR_FAILED,
		    "the backup store is read-only or full; make it writable, "
		    "or free space there: %s",
		    c.error);
	else if (c.fault == BORG_FULL)
		err_set(err, ERR_FAILED,
		    "the backup store is full; enlarge its file system, or "
		    "free space there: %s",
		    c.error);
	else if (strstr(c.error, "Archive authentication did not verify") !=
	    NULL)
		err_set(err, ERR_FAILED,
		    "an archive's signature is invalid, as after a note was "
		    "changed with borg 1.2.4. "
		    "If nobody else can write to the repository, see \"A newer "
		    "borg\" in upgrade.md");
	else if (c.fault == BORG_ROLLED_BACK)
		err_set(err, ERR_FAILED,
		    "the repository was rolled back, or replaced by an older "
		    "copy; "
		    "see \"Backups that vanish\" in backup.md");
	else if (strstr(c.error, "unexpected RPC data format") != NULL)
		err_set(err, ERR_FAILED,
		    "the login to the backup store prints text, which breaks "
		    "borg; silence that account's .bashrc");
	else if (c.ssh[0] != '\0')
		err_set(err, ERR_FAILED, "the backup store is unreachable: %s",
		    c.ssh);
	else if (c.remote[0] != '\0' &&
	    str_begins(c.error, "Connection closed by remote host"))
		err_set(err, ERR_FAILED,
		    "borg: Connection closed by remote host, after: %s",
		    c.remote);
	else
		err_set(err, ERR_FAILED, "borg: %s",
		    c.error[0] != '\0' ? c.error : c.warning);
	if (c.fault == BORG_FULL ||
	    strstr(tool->errors.p, "No space left on device") != NULL ||
	    strstr(tool->errors.p, "Disk quota exceeded") != NULL)
		err_because(err, BECAUSE_STORE_FULL);
	return true;
}

int
borg_parse_listing(struct borg_listing *l, struct arena *mem, const char *json,
    struct err *err)
{
	json_object *top = json_tokener_parse(json);
	json_object *archives = json_object_object_get(top, "archives");
	const char *mode =
	    text_of(json_object_object_get(top, "encryption"), "mode", "");

	if (!json_object_is_type(archives, json_type_array)) {
		json_object_put(top);
		return err_set(err, ERR_FAILED,
		    "borg: its listing is malformed");
	}
	/* The modes "none" and "authenticated" store data in the clear. */
	l->encrypted = strncmp(mode, "repokey", 7) == 0 ||
	    strncmp(mode, "keyfile", 7) == 0;
	l->id = arena_strdup(mem,
	    text_of(json_object_object_get(top, "repository"), "id",
		"unknown"));
	l->n = json_object_array_length(archives);
	l->v = arena_array(mem, l->n + 1, sizeof *l->v);
	for (size_t i = 0; i < l->n; i++) {
		json_object *a = json_object_array_get_idx(archives, i);

		l->v[i].name = arena_strdup(mem, text_of(a, "name", ""));
		l->v[i].id = arena_strdup(mem, text_of(a, "id", ""));
		l->v[i].comment =
		    arena_strdup(mem, text_of(a, "comment", NULL));
	}
	json_object_put(top);
	return 0;
}

/* -1 if it is no plausible size. */
static int64_t
size_of(json_object *stats, const char *key)
{
	json_object *o = json_object_object_get(stats, key);
	int64_t n = json_object_get_int64(o);

	return json_object_is_type(o, json_type_int) && n < INT64_C(1) << 50 ?
	    n :
	    -1;
}

/* {"archives": [{"stats": {"compressed_size": 9, "deduplicated_size": 5}}]} */
int
borg_parse_usage(struct borg_usage *u, const char *json)
{
	json_object *top = json_tokener_parse(json), *stats = NULL;
	json_object *archives = json_object_object_get(top, "archives");

	if (json_object_is_type(archives, json_type_array))
		stats =
		    json_object_object_get(json_object_array_get_idx(archives,
					       0),
			"stats");
	u->bytes = size_of(stats, "compressed_size");
	u->new_bytes = size_of(stats, "deduplicated_size");
	json_object_put(top);
	return u->bytes >= 0 && u->new_bytes >= 0 ? 0 : -1;
}

/* {"changes": [{"added": 9, "removed": 9, "type": "modified"}], "path": "d/03"}
 * {"changes": [{"size": 1048576, "type": "added"}], "path": "d/04"} */
int64_t
borg_parse_written(const char *line)
{
	/* json-c would measure all further lines. */
	char *text = x_strndup(line, strcspn(line, "\n"));
	json_object *top = json_tokener_parse(text);
	json_object *changes = json_object_object_get(top, "changes");
	const char *name = str_base_name(text_of(top, "path", ""));
	int64_t bytes = json_object_is_type(changes, json_type_array) ? 0 : -1;

	for (size_t i = 0; bytes == 0 && i < json_object_array_length(changes);
	     i++) {
		json_object *change = json_object_array_get_idx(changes, i);

		if (str_same(text_of(change, "type", ""), "modified"))
			bytes = size_of(change, "added");
		else if (str_same(text_of(change, "type", ""), "added"))
			bytes = name[strspn(name, "0")] == '\0' ?
			    -1 :
			    size_of(change, "size");
	}
	if (strstr(name, "." SEGMENTS_ZEROS) != NULL)
		bytes = 0;
	json_object_put(top);
	x_free(text);
	return bytes;
}

int64_t
borg_progress(const struct buf *log)
{
	enum { TAIL = 2048 };
	static const char key[] = "\"original_size\": ";
	const char *at;
	int64_t most = 0;

	if (log->len == 0)
		return 0;
	at = log->p + (log->len > TAIL ? log->len - TAIL : 0);
	while ((at = strstr(at, key)) != NULL) {
		int64_t bytes;

		at += sizeof key - 1;
		bytes = strtoll(at, NULL, 10);
		most = bytes > most ? bytes : most;
	}
	return most;
}

/* Removes the first whole line that `take` accepts; false if there is none. */
static bool
take_line(struct buf *log, bool (*take)(void *out, json_object *o), void *out)
{
	char *line = log->p, *end;

	for (; log->len > 0 && (end = strchr(line, '\n')) != NULL;
	     line = end + 1) {
		size_t rest = log->len - (size_t)(end + 1 - log->p);
		json_object *o;
		bool is_taken;

		*end = '\0';
		o = json_tokener_parse(line);
		*end = '\n';
		is_taken =
		    json_object_is_type(o, json_type_object) && take(out, o);
		json_object_put(o);
		if (!is_taken)
			continue;
		memmove(line, end + 1, rest + 1);
		log->len -= (size_t)(end + 1 - line);
		return true;
	}
	return false;
}

static bool
take_status(void *status, json_object *o)
{
	if (strcmp(text_of(o, "type", ""), "file_status") != 0)
		return false;
	*(char *)status = text_of(o, "status", "?")[0];
	return true;
}

char
borg_take_status(struct buf *log)
{
	char status = '\0';

	take_line(log, take_status, &status);
	return status;
}

static bool
take_listed(void *segment, json_object *o)
{
	if (strcmp(text_of(o, "name", ""), "borg.output.list") != 0)
		return false;
	*(int64_t *)segment = segments_of_file(text_of(o, "message", ""));
	return true;
}

bool
borg_take_listed(int64_t *segment, struct buf *log)
{
	return take_line(log, take_listed, segment);
}

/* The words between the path and the bytes differ by case and by version:
 *
 * ID.xvda: var/xvda/00000001: Previously missing file chunk is still missing
 * (Byte 262144-524288, Chunk 5d1e...). It has an all-zero replacement ... */
static bool
read_gap(struct borg_gap *gap, char *message)
{
	char *bytes = strstr(message, " (Byte "), *colon;
	int64_t from, to;

	if (bytes == NULL ||
	    ranges_number(&to,
		ranges_number(&from, bytes + strlen(" (Byte "), '-'),
		',') == NULL ||
	    to <= from)
		return false;
	*bytes = '\0';
	if ((colon = strrchr(message, ':')) == NULL)
		return false;
	*colon = '\0';
	snprintf(gap->backup, sizeof gap->backup, "%.*s",
	    (int)strcspn(message, ".:"), message);
	gap->segment = segments_of_file(message);
	gap->part = (struct range){ from, to - from };
	return true;
}

bool
borg_parse_gap(struct borg_gap *gap, const char *line)
{
	json_object *o = json_tokener_parse(line);
	char *message = x_strdup(json_object_is_type(o, json_type_object) ?
		text_of(o, "message", "") :
		"");
	bool is_gap = read_gap(gap, message);

	x_free(message);
	json_object_put(o);
	return is_gap;
}
