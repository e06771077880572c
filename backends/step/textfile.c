/* Reads the text files that users type: keys, user data and passwords. */
#include "backends/step/textfile.h"

#include "backends/step/files.h"
#include "core/base/usertext.h"

char *
textfile_read(struct arena *a, const char *path, size_t max,
    const char *encoding, struct err *err)
{
	struct buf data = BUF_INIT(max);
	char *text = NULL;

	if (files_read(&data, path, err) == 0) {
		text = usertext_decode(a, data.p, data.len, encoding, err);
		if (text == NULL)
			err_prefix(err, "%.200s", path);
	} else if (data.overflowed) {
		err_set(err, ERR_USAGE, "%.300s is larger than %zu KiB", path,
		    max / 1024);
	}
	buf_free(&data);
	return text;
}
