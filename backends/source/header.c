/* Reads the fields of an image's header, at offsets that the image gives. */
#include "backends/source/header.h"

#include <string.h>
#include <unistd.h>

static void
read_at(void *out, int fd, uint64_t offset, size_t n)
{
	if (offset > INT64_MAX || pread(fd, out, n, (off_t)offset) < 0)
		memset(out, 0, n);
}

char *
header_bytes(struct arena *a, int fd, uint64_t offset, size_t n)
{
	char *bytes = arena_alloc(a, n + 1);

	read_at(bytes, fd, offset, n);
	return bytes;
}

uint64_t
header_little(int fd, uint64_t offset, size_t n)
{
	unsigned char bytes[sizeof(uint64_t)] = { 0 };
	uint64_t number = 0;

	read_at(bytes, fd, offset, n);
	while (n > 0)
		number = number << 8 | bytes[--n];
	return number;
}

uint64_t
header_big(int fd, uint64_t offset, size_t n)
{
	return __builtin_bswap64(header_little(fd, offset, n)) >> (64 - 8 * n);
}
