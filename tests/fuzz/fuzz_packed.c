/* Any bytes as a host's packed disk. A piece of data is longer than any input,
 * so a valid one is some pieces of zeros, and then perhaps its last bytes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/disk.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

enum { PIECE = 256 << 10, BLOCK = 100000, ZERO_PIECES_MAX = 16 };

static void
expect(struct disk_piece *p, struct tool *from, const uint8_t *want, size_t n)
{
	static char block[BLOCK];

	for (ssize_t got; n > 0; want += got, n -= (size_t)got) {
		memset(block, 1, sizeof block);
		got = disk_unpack(p, from, block, sizeof block, NULL);
		if (got <= 0 || (size_t)got > n ||
		    memcmp(block, want, (size_t)got) != 0)
			abort();
	}
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	static const uint8_t zeros[PIECE];
	struct disk_piece piece = { 0 };
	struct tool from = TOOL_NONE;
	FILE *file = tmpfile();
	size_t at = 0;
	char byte;

	n = n < PIECE ? n : PIECE;
	if (file == NULL || (n > 0 && fwrite(data, 1, n, file) != n) ||
	    fseek(file, 0, SEEK_SET) != 0)
		abort();
	from.name = "host";
	from.stall_ms = TOOL_STALL_MS;
	from.child.out = fileno(file);
	for (; at < n && at < ZERO_PIECES_MAX && data[at] == 'z'; at++)
		expect(&piece, &from, zeros, PIECE);
	if (at < n && (data[at] == 'w' || data[at] == 'r')) {
		expect(&piece, &from, data + at + 1, n - at - 1);
		at = n;
	}
	if ((at == n || data[at] != 'z') &&
	    disk_unpack(&piece, &from, &byte, 1, NULL) != (at == n ? 0 : -1))
		abort();
	fclose(file);
	return 0;
}
