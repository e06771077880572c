/* Any bytes as the members of an XVA, each "NAME\nDATA\f". They are packed
 * here, because a mutation of a tar would only spoil its header's checksum. */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/source/unpack.h"
#include "backends/step/files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

enum { BLOCK = 512, NAME_MAX_LENGTH = 99, SIZE_AT = 124, SUM_AT = 148 };

/* The oldest header, without a magic number, as xapi writes it. */
static void
put_member(FILE *tar, const char *name, const char *data)
{
	static const char zeros[BLOCK];
	char header[BLOCK] = "";
	size_t n = strlen(data);
	unsigned sum = 0;

	snprintf(header, NAME_MAX_LENGTH, "%s", name);
	snprintf(header + SIZE_AT, 12, "%011o", (unsigned)n);
	memset(header + SUM_AT, ' ', 8);
	for (size_t i = 0; i < BLOCK; i++)
		sum += (unsigned char)header[i];
	snprintf(header + SUM_AT, 8, "%06o", sum % 01000000);
	fwrite(header, 1, BLOCK, tar);
	fwrite(data, 1, n, tar);
	fwrite(zeros, 1, (BLOCK - n % BLOCK) % BLOCK, tar);
}

/* The first member is always ova.xml, so that no outside program runs. */
static void
pack(const char *path, char *text)
{
	FILE *tar = fopen(path, "w");
	char *rest, *member = strtok_r(text, "\f", &rest);

	if (tar == NULL)
		abort();
	put_member(tar, "ova.xml", member != NULL ? member : "");
	while (member != NULL &&
	    (member = strtok_r(NULL, "\f", &rest)) != NULL) {
		char *data = member + strcspn(member, "\n");

		if (*data != '\0')
			*data++ = '\0';
		put_member(tar, member, data);
	}
	fclose(tar);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char directory[] = "/tmp/xendeck-fuzz-XXXXXX";
	struct taskrun t = { .conf = NULL };
	struct sourceinfo info;
	struct buf stamps;
	const char *path;
	struct stat st;
	struct err err;

	if (mkdtemp(directory) == NULL)
		abort();
	path = taskrun_text(&t, "%s/source", directory);
	pack(path, memcpy(arena_alloc(&t.mem, n + 1), data, n));
	buf_init(&stamps, 4096);
	if (unpack_file(&info, &stamps, &t, path, directory, &err) == 0)
		for (size_t i = 0; i < info.ndisks; i++)
			if (stat(unpack_disk(&t, directory, i), &st) != 0 ||
			    (st.st_size + 1023) / 1024 != info.disk_kb[i])
				abort();
	files_remove_tree(directory, NULL);
	buf_free(&stamps);
	arena_free(&t.mem);
	return 0;
}
