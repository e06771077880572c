/* The protocol that copies templates and ISOs between two hosts, with both of
 * its ends. An image travels alike in either direction:
 *
 *   sender                        receiver
 *   IMAGE, with label and bytes   ANSWER
 *   PUT and a file, for each one
 *   END                           ANSWER
 *
 * An ANSWER's text is "", or the reason for a refusal. */
#include "backends/hasync/image_link.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/mem.h"

/* A caller that loses its power never closes the connection. */
enum { IDLE_S = 3600 };

static int
invalid(struct err *err)
{
	return err_set(err, ERR_FAILED, "the other end sent invalid data");
}

static int
say_item(struct file_stream *s, const struct image_folder_item *x,
    struct err *err)
{
	char label[IMAGE_FOLDER_LABEL];

	return file_stream_say(s,
	    x->deleted ? FILE_STREAM_TOMBSTONE : FILE_STREAM_IMAGE, x->bytes,
	    image_folder_label(label, x), err);
}

static int
read_item(struct image_folder_item *x, const struct file_stream *s,
    struct err *err)
{
	if (!image_folder_read_label(x, s->data) || s->number < 0)
		return invalid(err);
	x->bytes = s->number;
	x->deleted = s->kind == FILE_STREAM_TOMBSTONE;
	return 0;
}

static int
refusal(int rc, struct err *err)
{
	if (rc != 0)
		err->kind = ERR_REFUSED;
	return rc;
}

/* Sends the result of a call that has set err, and returns it. */
static int
answer(struct file_stream *s, int rc, struct err *err)
{
	if (file_stream_say(s, FILE_STREAM_ANSWER, 0, rc != 0 ? err->msg : "",
		err) != 0)
		return -1;
	return refusal(rc, err);
}

static int
read_answer(const struct file_stream *s, struct err *err)
{
	return s->n == 0 ? 0 : err_set(err, ERR_REFUSED, "%.400s", s->data);
}

static int
await_answer(struct file_stream *s, struct err *err)
{
	if (file_stream_expect(s, FILE_STREAM_ANSWER, err) != 0)
		return -1;
	return read_answer(s, err);
}

/* --- An image --- */

/* By its path, so that the deletion of its template is an error. */
static int
send_file(struct file_stream *s, const char *directory, const char *name,
    struct err *err)
{
	char *path = x_asprintf("%s/%s", directory, name);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	int rc = fd < 0 ? files_fail("read", path, err) :
			  file_stream_say(s, FILE_STREAM_PUT, 0, name, err);

	if (rc == 0)
		rc = file_stream_send_file(s, fd, name, err);
	spawn_close_fd(&fd);
	x_free(path);
	return rc;
}

static int
send_files(struct file_stream *s, const char *directory, struct err *err)
{
	DIR *d = opendir(directory);
	const struct dirent *e;
	int rc = 0;

	if (d == NULL)
		return files_fail("read", directory, err);
	while (rc == 0 && (e = readdir(d)) != NULL)
		if (e->d_name[0] != '.')
			rc = send_file(s, directory, e->d_name, err);
	closedir(d);
	return rc;
}

int
image_link_put(struct file_stream *s, const struct image_folder *own,
    const struct image_folder_item *x, struct err *err)
{
	struct image_folder_item after;
	char *path;
	int rc;

	if (say_item(s, x, err) != 0 || await_answer(s, err) != 0)
		return -1;
	if (x->deleted)
		return 0;
	path = x_asprintf("%s/%s", own->path, x->name);
	rc = own->kind == IMAGE_FOLDER_ISOS ?
	    send_file(s, own->path, x->name, err) :
	    send_files(s, path, err);
	x_free(path);
	if (rc != 0)
		return -1;
	if (!image_folder_find(&after, own, x->name) || after.id != x->id)
		return err_set(err, ERR_FAILED,
		    "it changed while it was copied");
	if (file_stream_say(s, FILE_STREAM_END, 0, "", err) != 0)
		return -1;
	return await_answer(s, err);
}

static int
receive_files(struct file_stream *s, const char *directory, struct err *err)
{
	char name[NAME_MAX + 1];

	while (file_stream_next(s, err) == 0) {
		if (s->kind == FILE_STREAM_END)
			return 0;
		if (s->kind != FILE_STREAM_PUT || s->n > NAME_MAX)
			return invalid(err);
		snprintf(name, sizeof name, "%.*s", NAME_MAX, s->data);
		if (file_stream_receive(s, directory, name, false, err) != 0)
			break;
	}
	return -1;
}

static int
receive_image(struct file_stream *s, const struct image_folder *own,
    const struct image_folder_item *x, struct err *err)
{
	struct image_folder_draft d;
	int rc =
	    answer(s, image_folder_open_draft(&d, own, x->bytes, err), err);

	if (rc == 0)
		rc = receive_files(s, d.path, err);
	if (rc == 0)
		rc = answer(s, image_folder_publish(&d, own, x, err), err);
	image_folder_close_draft(&d);
	return rc;
}

/* --- The caller --- */

int
image_link_get(struct file_stream *s, const struct image_folder *own,
    const struct image_folder_item *x, struct err *err)
{
	char label[IMAGE_FOLDER_LABEL];

	if (x->deleted)
		return refusal(image_folder_bury(own, x, err), err);
	if (file_stream_say(s, FILE_STREAM_GET, x->bytes,
		image_folder_label(label, x), err) != 0 ||
	    file_stream_expect(s, FILE_STREAM_IMAGE, err) != 0)
		return -1;
	return receive_image(s, own, x, err);
}

int
image_link_list(struct image_folder_list *out, struct file_stream *s,
    const struct image_folder *theirs, struct err *err)
{
	if (file_stream_say(s, FILE_STREAM_SHELF, theirs->kind, theirs->path,
		err) != 0)
		return -1;
	while (file_stream_next(s, err) == 0) {
		if (s->kind == FILE_STREAM_ANSWER)
			return read_answer(s, err);
		if (out->n == IMAGE_FOLDER_ITEMS_MAX)
			return invalid(err);
		if (read_item(X_APPEND(out->v, out->n, out->cap), s, err) != 0)
			break;
	}
	return -1;
}

/* --- The host --- */

struct server {
	struct file_stream stream;
	const char *templates;
	struct image_folder shelf; /* its path is NULL until one is chosen */
	char path[PATH_MAX];
};

static int
send_list(struct server *v, struct err *err)
{
	struct file_stream *s = &v->stream;
	struct image_folder_list all = { NULL };
	int rc;

	if (s->number < 0 || s->number >= IMAGE_FOLDER_KINDS ||
	    s->n >= PATH_MAX)
		return invalid(err);
	snprintf(v->path, sizeof v->path, "%.*s", PATH_MAX - 1,
	    s->n > 0 ? s->data : v->templates);
	v->shelf =
	    (struct image_folder){ (enum image_folder_kind)s->number, v->path };
	rc = image_folder_list(&all, &v->shelf, err);
	for (size_t i = 0; rc == 0 && i < all.n; i++)
		rc = say_item(s, &all.v[i], err);
	x_free(all.v);
	return answer(s, rc, err);
}

static int
serve_one(struct server *v, struct err *err)
{
	struct file_stream *s = &v->stream;
	struct image_folder_item x;

	if (s->kind == FILE_STREAM_SHELF)
		return send_list(v, err);
	if (v->shelf.path == NULL || read_item(&x, s, err) != 0)
		return invalid(err);
	switch (s->kind) {
	case FILE_STREAM_TOMBSTONE:
		return answer(s, image_folder_bury(&v->shelf, &x, err), err);
	case FILE_STREAM_IMAGE: return receive_image(s, &v->shelf, &x, err);
	case FILE_STREAM_GET: return image_link_put(s, &v->shelf, &x, err);
	default: return invalid(err);
	}
}

static void
stay_alive(void *arg, size_t bytes)
{
	(void)arg;
	(void)bytes;
	alarm(IDLE_S);
}

int
image_link_serve(const char *templates, struct err *err)
{
	struct server v = { .templates = templates,
		.stream = { .in = STDIN_FILENO,
		    .out = STDOUT_FILENO,
		    .moved = stay_alive } };

	for (alarm(IDLE_S); file_stream_next(&v.stream, NULL) == 0;
	     alarm(IDLE_S))
		if (serve_one(&v, err) != 0 && err->kind != ERR_REFUSED)
			return -1;
	return 0;
}
