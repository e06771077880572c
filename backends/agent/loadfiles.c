/* Reads the meter's files as `grep -sH ''` does. */
#include "backends/agent/loadfiles.h"

#include <fcntl.h>
#include <glob.h>
#include <unistd.h>

#include "backends/os/scan.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum { TEXT_MAX = 8 << 20, PIECE = 8192 };

static void
add_file(struct buf *out, const char *path, size_t max_lines)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct buf text = BUF_INIT(TEXT_MAX);
	/* Sysfs gives all of a file at once. */
	bool is_whole = str_begins(path, "sys/") || max_lines == 1;
	const char *p, *line;
	char piece[PIECE];
	size_t n, len;
	ssize_t got;

	if (fd < 0)
		return;
	do
		got = read(fd, piece, sizeof piece);
	while (got > 0 && buf_add(&text, piece, (size_t)got) == 0 && !is_whole);
	close(fd);
	p = text.p;
	n = text.len;
	while (max_lines-- > 0 && scan_line(&p, &n, &line, &len)) {
		buf_puts(out, path);
		buf_add(out, ":", 1);
		buf_add(out, line, len);
		buf_add(out, "\n", 1);
	}
	buf_free(&text);
}

static void
add_files(struct buf *out, const char *patterns)
{
	char *copy = x_strdup(patterns), *rest = copy;

	while (*rest != '\0') {
		glob_t found;

		if (glob(str_cut_word(&rest), GLOB_NOSORT, NULL, &found) == 0)
			for (size_t i = 0; i < found.gl_pathc; i++)
				add_file(out, found.gl_pathv[i], SIZE_MAX);
		globfree(&found);
	}
	x_free(copy);
}

struct obs_load *
loadfiles_sample(struct loadmeter *m, const struct obs *o, struct arena *a)
{
	struct buf text = BUF_INIT(TEXT_MAX);
	const char *layout;

	add_files(&text, LOADMETER_COUNTERS);
	add_file(&text, LOADMETER_CPU_TIMES, 1);
	/* A shell command has ended before the first span has. */
	if (loadmeter_take_counters(m, o, text.p, text.len) &&
	    (layout = loadmeter_wanted_layout(m)) != NULL) {
		buf_clear(&text);
		add_files(&text, layout);
		loadmeter_take_layout(m, text.p, text.len);
	}
	buf_free(&text);
	return loadmeter_sample(m, o, a);
}
