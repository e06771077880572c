/* Asks df for the size of each backup store, and du for its content. A store
 * may hang, so even a folder on this machine is asked by another process. */
#include "backends/repository/storesize.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/repository/backup_browse.h"
#include "backends/repository/storemount.h"
#include "core/base/str.h"
#include "core/config/confstore.h"

#define MARK "xendeck-size"
#define DF   "echo " MARK "; df -Pk \"$1\" || df -Pk \"${1%/*}/\""

#define COUNTED "xendeck-counted"
/* A du that has failed may still print a sum. */
#define DU(folder) "; timeout 3 du -sk " folder " && echo " COUNTED "; true"

enum { ANSWER_MS = 4000 };

/* The folder is created by the first backup, so its parent may have to do. */
static int
start_df(struct tool *df, struct taskrun *t)
{
	const bool counts = t->args.list.store_content;
	const char *script = counts ? DF DU("\"$1/\"") : DF;
	const char *store = taskrun_store(t), *folder = backup_browse_folder(t);
	struct err ignored;

	if (store[0] == '/')
		return tool_start(df, "df",
		    (const char *const[]){
			"sh", "-c", script, "sh", store, NULL },
		    SPAWN_PIPES, &ignored);
	if (folder == NULL)
		return -1;
	return backup_browse_log_in(df, t,
	    taskrun_text(t, "echo " MARK "; df -Pk '%s'%s", folder,
		counts ? taskrun_text(t, DU("'%s'"), folder) : ""),
	    &ignored);
}

/* Its answer is a line of titles, and then such a one:
 *
 *	nas:/backups  1921725720  803112 1823230800  1% /mnt/backups
 *
 * du may add "803100	/mnt/backups/" and COUNTED.
 */
static void
list_store(struct taskrun *t)
{
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	struct tool df = TOOL_NONE;
	char used_kb[16], free_kb[16], content_kb[16] = "";
	const char *mark = NULL;
	struct err ignored;
	int rc = start_df(&df, t);

	df.stall_ms = ANSWER_MS;
	if (rc == 0 && tool_finish(&df, &out, &ignored) == 0 && out.len > 0)
		mark = strstr(out.p, MARK "\n");
	/* df has answered, so this cannot hang. */
	if (mark != NULL && t->args.list.store_content &&
	    taskrun_store(t)[0] == '/' &&
	    storemount_check(taskrun_store(t), &ignored) != 0)
		mark = NULL;
	if (mark != NULL && strstr(mark, "\n" COUNTED "\n") != NULL)
		sscanf(str_next_line(str_next_line(str_next_line(mark))),
		    "%15[0-9]", content_kb);
	if (mark != NULL &&
	    sscanf(str_next_line(str_next_line(mark)),
		"%*s %*[0-9] %15[0-9] %15[0-9]", used_kb, free_kb) == 2)
		printf("\tstore\t%s\t%lld\t%s%s%s\n", taskrun_store_name(t),
		    strtoll(used_kb, NULL, 10) + strtoll(free_kb, NULL, 10),
		    free_kb, content_kb[0] != '\0' ? "\t" : "", content_kb);
	tool_free(&df);
	buf_free(&out);
}

void
storesize_list(const struct taskrun *t)
{
	const struct confstore_list all = confstore_all(t->conf);

	for (size_t i = 0; i < all.n; i++) {
		struct taskrun own = *t;

		own.mem = (struct arena){ NULL };
		own.args.backup.store = all.v[i];
		if (t->args.list.store_content ||
		    confstore_host(t->conf, all.v[i]) == CONF_NO_HOST)
			list_store(&own);
		arena_free(&own.mem);
	}
}
