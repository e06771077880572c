/* Wraps libcrypto's digests and libxxhash. */
#include "backends/step/digest.h"

#include <fcntl.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/sha.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <xxhash.h>

#include "backends/step/files.h"
#include "backends/step/tool.h"

enum { BLOCK = 65536 };

static const char *
to_hex(char hex[CHECKSUM_HEX], const unsigned char *sum, size_t n)
{
	hex[0] = '\0';
	for (size_t i = 0; i < n; i++)
		snprintf(hex + 2 * i, 3, "%02x", sum[i]);
	return hex;
}

static int
add_file(EVP_MD_CTX *context, const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC), rc = 0;
	char block[BLOCK];
	ssize_t n;

	if (fd < 0)
		return files_fail("read", path, err);
	while (rc == 0 && (n = read(fd, block, sizeof block)) != 0) {
		if (n < 0 || EVP_DigestUpdate(context, block, (size_t)n) != 1)
			rc = files_fail("read", path, err);
		else
			rc = tool_check_cancel(err);
	}
	close(fd);
	return rc;
}

int
digest_check_file(const char *path, const char *name,
    const struct checksum *expected, struct err *err)
{
	const EVP_MD *algorithm = EVP_get_digestbyname(expected->algorithm);
	EVP_MD_CTX *context = EVP_MD_CTX_new();
	unsigned char sum[EVP_MAX_MD_SIZE];
	char hex[CHECKSUM_HEX];
	unsigned n = 0;
	int rc;

	if (context == NULL || EVP_DigestInit_ex(context, algorithm, NULL) != 1)
		rc = err_set(err, ERR_FAILED, "libcrypto does not offer %s",
		    expected->algorithm);
	else
		rc = add_file(context, path, err);
	if (rc == 0 && EVP_DigestFinal_ex(context, sum, &n) != 1)
		n = 0;
	EVP_MD_CTX_free(context);
	if (rc != 0 || strcmp(to_hex(hex, sum, n), expected->hex) == 0)
		return rc;
	return err_set(err, ERR_FAILED,
	    "wrong checksum: %.150s has %s:%s, expected %s", name,
	    expected->algorithm, hex, expected->hex);
}

const char *
digest_sha1(char hex[CHECKSUM_HEX], const void *data, size_t n)
{
	unsigned char sum[EVP_MAX_MD_SIZE];
	unsigned length = 0;

	if (EVP_Digest(data, n, sum, &length, EVP_sha1(), NULL) != 1)
		length = 0;
	return to_hex(hex, sum, length);
}

const char *
digest_sha256(char hex[CHECKSUM_HEX], const void *data, size_t n)
{
	unsigned char sum[EVP_MAX_MD_SIZE];
	unsigned length = 0;

	if (EVP_Digest(data, n, sum, &length, EVP_sha256(), NULL) != 1)
		length = 0;
	return to_hex(hex, sum, length);
}

bool
digest_pin(char out[DIGEST_PIN], const char *text)
{
	BIO *in = BIO_new_mem_buf(text, -1);
	X509 *cert =
	    in != NULL ? PEM_read_bio_X509(in, NULL, NULL, NULL) : NULL;
	unsigned char sum[SHA256_DIGEST_LENGTH], *key = NULL;
	const int n = cert != NULL ?
	    i2d_X509_PUBKEY(X509_get_X509_PUBKEY(cert), &key) :
	    0;
	const bool found = n > 0 &&
	    EVP_Digest(key, (size_t)n, sum, NULL, EVP_sha256(), NULL) == 1;

	if (found)
		EVP_EncodeBlock((unsigned char *)out, sum, sizeof sum);
	OPENSSL_free(key);
	X509_free(cert);
	BIO_free(in);
	return found;
}

const char *
digest_xxh64(char hex[CHECKSUM_HEX], const void *data, size_t n)
{
	snprintf(hex, CHECKSUM_HEX, "%016llx",
	    (unsigned long long)XXH64(data, n, 0));
	return hex;
}
