#ifndef BACKENDS_HASYNC_CONFIG_FILES_H
#define BACKENDS_HASYNC_CONFIG_FILES_H

#include "core/base/arena.h"
#include "core/base/bytes.h"
#include "core/base/err.h"
#include "core/config/conf.h"

/* The cluster's settings: the text files in CONF_HA_FOLDER. Their history has a
 * line with a checksum for each state that they have had. */

enum { CONFIG_FILES_MAX = 200, CONFIG_FILES_BYTES = 4 << 20 };

struct config_file {
	const char *name, *text;
	bool executable;
};

/* Starts zeroed. */
struct config_files {
	struct config_file v[CONFIG_FILES_MAX];
	size_t n;
	const char *history;
	struct arena mem;
};

void config_files_free(struct config_files *f);
int config_files_add(struct config_files *f, struct config_file file,
    struct err *err);
void config_files_drop(struct config_files *f, const char *name);

/* On a host: whether the file at that path is among them, or would be. */
bool config_files_has_path(const struct conf *conf, const char *path);

int config_files_pack(struct buf *out, const struct config_files *f);
int config_files_unpack(struct config_files *f, struct bytes_in *in,
    struct err *err);

/* Where they are on this machine, and how a configuration is checked. */
struct config_folder {
	const char *path;
	void (*check)(const struct conf *c, struct conf_errors *e);
};

/* A change since the last call enters the history, unless it has errors. */
int config_files_load(struct config_files *f,
    const struct config_folder *folder, struct err *err);
/* Replaces them if their history is still `expected`, or that is NULL. Each old
 * file is kept as NAME.old. */
int config_files_store(const struct config_files *f,
    const struct config_folder *folder, const char *expected, struct err *err);

/* A typo must not stop a failover: this sets a configuration with errors aside,
 * and restores the last valid one. */
void config_files_rescue(const struct config_folder *folder);

/* Of the first history. EQUAL: the same state, reached in different ways. */
enum config_files_order {
	CONFIG_FILES_SAME,
	CONFIG_FILES_EQUAL,
	CONFIG_FILES_NEWER,
	CONFIG_FILES_OLDER,
	CONFIG_FILES_FORKED
};
enum config_files_order config_files_compare(const char *a, const char *b);

#endif
