/* A record's lines have the form of a host's set-up facts, so observers pass
 * them on as they are. The text is untrusted. */
#include "core/model/copyrecord.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/xen/defs.h"

#define FIRST_LINE "copy\tformat\t"

static const char *const roles[COPYRECORD_ROLES] = {
	[COPYRECORD_REPLICA] = "replica",
	[COPYRECORD_PROMOTING] = "promoting",
	[COPYRECORD_OUTDATED] = "outdated",
	[COPYRECORD_CURRENT] = "current",
	[COPYRECORD_GONE] = "gone",
};

enum shape {
	SHAPE_WORD,  /* one line, which is cleaned for the screen */
	SHAPE_LIST,  /* a line for each value */
	SHAPE_LINES, /* a text of several lines */
	SHAPE_FLAG,
	SHAPE_NUMBER,
	SHAPE_UUID,
	SHAPE_ROLE,
	SHAPE_LINEAGE,
};

#define AT(member) offsetof(struct copyrecord, member)

static const struct field {
	const char *lead;
	enum shape shape;
	size_t offset;
} fields[] = {
	{ "copy\tvm\t", SHAPE_WORD, AT(vm) },
	{ "copy\tuuid\t", SHAPE_UUID, AT(uuid) },
	{ "copy\trole\t", SHAPE_ROLE, AT(role) },
	{ "copy\tgeneration\t", SHAPE_LINEAGE, AT(lineage) },
	{ "copy\tsource\t", SHAPE_WORD, AT(source) },
	{ "copy\tmoved\t", SHAPE_FLAG, AT(moved) },
	{ "copy\tpeer\t", SHAPE_LIST, AT(peers) },
	{ "copy\toverruled\t", SHAPE_LIST, AT(overruled) },
	{ "copy\tdisk\t", SHAPE_LIST, AT(disks) },
	{ "copy\tvolume\t", SHAPE_LIST, AT(volumes) },
	{ "copy\trewinds\t", SHAPE_NUMBER, AT(rewinds) },
	{ "copy\tpromoted\t", SHAPE_WORD, AT(promoted) },
	{ "copy\trejected\t", SHAPE_WORD, AT(rejected) },
	{ "copy\trejected-for\t", SHAPE_WORD, AT(rejected_for) },
	{ "copy\tlabel\t", SHAPE_WORD, AT(label) },
	{ "copy\tspare\t", SHAPE_LIST, AT(spares) },
	{ "copy\tmark\t", SHAPE_WORD, AT(mark) },
	{ "copy\ttime\t", SHAPE_NUMBER, AT(ms) },
	{ "copy\tclock\t", SHAPE_WORD, AT(clock) },
	{ "copy\thost-time\t", SHAPE_NUMBER, AT(host_ms) },
	{ "copy\trunning\t", SHAPE_FLAG, AT(running) },
	{ "copy\twriter\t", SHAPE_WORD, AT(writer) },
	{ "copy\tarrival\t", SHAPE_WORD, AT(arrival) },
	{ "copy\tdef-path\t", SHAPE_WORD, AT(def_path) },
	{ "copy\tdef\t", SHAPE_LINES, AT(def_shown) },
	{ "copy\tneed\t", SHAPE_LIST, AT(needs) },
	{ "private\tdef\t", SHAPE_LINES, AT(def_text) },
	{ "private\trecovery\t", SHAPE_LINES, AT(recovery) },
};

enum { FIELDS = sizeof fields / sizeof fields[0] };

void
copyrecord_init(struct copyrecord *r, const char *vm, const struct uuid *uuid)
{
	*r = (struct copyrecord){ .uuid = *uuid };
	for (const struct field *f = fields; f < fields + FIELDS; f++)
		if (f->shape == SHAPE_WORD || f->shape == SHAPE_LINES)
			*(const char **)(void *)((char *)r + f->offset) = "";
	r->vm = vm;
}

/* --- Going back in time --- */

void
copyrecord_heed_rewinds(struct copyrecord *replica,
    const struct copyrecord *current)
{
	if (replica->mark[0] != '\0' && replica->rejected[0] == '\0' &&
	    replica->rewinds < current->rewinds)
		replica->rejected = "rewind";
}

void
copyrecord_go_back(struct copyrecord *r, const char *cause, const char *point)
{
	if (r->role == COPYRECORD_CURRENT) {
		r->rewinds++;
	} else if (r->role == COPYRECORD_REPLICA) {
		r->rejected = cause;
		r->rejected_for = point;
	}
}

/* --- Lists --- */

bool
copyrecord_has(const struct copyrecord_list *l, const char *value)
{
	for (size_t i = 0; i < l->n; i++)
		if (strcmp(l->v[i], value) == 0)
			return true;
	return false;
}

/* The old array stays as it is, as a copy of the record may share it. */
void
copyrecord_add(struct copyrecord_list *l, struct arena *a, const char *value)
{
	const char **v;

	if (l->n == COPYRECORD_LIST_MAX || copyrecord_has(l, value))
		return;
	v = arena_array(a, l->n + 1, sizeof *v);
	for (size_t i = 0; i < l->n; i++)
		v[i] = l->v[i];
	v[l->n++] = value;
	l->v = v;
}

void
copyrecord_drop(struct copyrecord_list *l, struct arena *a, const char *value)
{
	const struct copyrecord_list was = *l;

	*l = (struct copyrecord_list){ .n = 0 };
	for (size_t i = 0; i < was.n; i++)
		if (strcmp(was.v[i], value) != 0)
			copyrecord_add(l, a, was.v[i]);
}

static const char *
value_in(const char *entry, const char *key)
{
	size_t n = strcspn(entry, "\t");

	if (n != strlen(key) || strncmp(entry, key, n) != 0)
		return NULL;
	return entry + n + (entry[n] == '\t');
}

const char *
copyrecord_value(const struct copyrecord_list *l, const char *key)
{
	const char *value = NULL;

	for (size_t i = 0; value == NULL && i < l->n; i++)
		value = value_in(l->v[i], key);
	return value;
}

const char *
copyrecord_peer(const struct copyrecord *r, const char *host)
{
	return copyrecord_value(&r->peers, host);
}

void
copyrecord_set_peer(struct copyrecord *r, struct arena *a, const char *host,
    const char *boot_id)
{
	const struct copyrecord_list was = r->peers;
	const char *known = copyrecord_peer(r, host);
	char entry[2 * COPYRECORD_HOST];

	if (known != NULL && boot_id != NULL && strcmp(known, boot_id) == 0)
		return;
	r->peers = (struct copyrecord_list){ .n = 0 };
	for (size_t i = 0; i < was.n; i++)
		if (value_in(was.v[i], host) == NULL)
			copyrecord_add(&r->peers, a, was.v[i]);
	if (boot_id == NULL)
		return;
	snprintf(entry, sizeof entry, "%s\t%s", host, boot_id);
	copyrecord_add(&r->peers, a, arena_strdup(a, entry));
}

const char *
copyrecord_peer_name(char out[COPYRECORD_HOST], const char *entry)
{
	utf8_clean(out, COPYRECORD_HOST, entry, strcspn(entry, "\t"));
	return out;
}

/* --- Reading --- */

/* The lines of one field follow each other. Returns the line after them. */
static const char *
read_lines(const char **to, struct arena *a, const char *line, const char *lead)
{
	struct buf text = BUF_INIT(COPYRECORD_MAX);

	for (; str_begins(line, lead); line = str_next_line(line)) {
		const char *value = line + strlen(lead);

		buf_printf(&text, "%.*s\n", (int)strcspn(value, "\n"), value);
	}
	*to = arena_strdup(a, text.len > 0 ? text.p : "");
	buf_free(&text);
	return line;
}

static bool
read_role(enum copyrecord_role *role, const char *value)
{
	for (*role = 0; *role < COPYRECORD_ROLES; (*role)++)
		if (strcmp(roles[*role], value) == 0)
			return true;
	return false;
}

/* False: the value is malformed. */
static bool
read_value(void *to, enum shape shape, struct arena *a, const char *value)
{
	char clean[OBS_TEXT_MAX + 1];

	switch (shape) {
	case SHAPE_WORD:
		utf8_clean(clean, sizeof clean, value, strlen(value));
		*(const char **)to = arena_strdup(a, clean);
		return true;
	case SHAPE_LIST: copyrecord_add(to, a, value); return true;
	case SHAPE_FLAG: *(bool *)to = true; return strcmp(value, "yes") == 0;
	case SHAPE_NUMBER:
		*(int64_t *)to = strtoll(value, NULL, 10);
		return *(int64_t *)to >= 0 &&
		    *(int64_t *)to / 1000 <= OBS_TIME_MAX_S;
	case SHAPE_UUID: return uuid_parse(to, value) == 0;
	case SHAPE_ROLE: return read_role(to, value);
	case SHAPE_LINEAGE: return lineage_parse(to, value);
	case SHAPE_LINES: break;
	}
	return false;
}

/* Moves on. Unknown keys are skipped. */
static bool
read_field(struct copyrecord *r, struct arena *a, const char **line)
{
	const struct field *f = fields;
	const char *value;
	void *to;

	while (f < fields + FIELDS && !str_begins(*line, f->lead))
		f++;
	if (f == fields + FIELDS) {
		*line = str_next_line(*line);
		return true;
	}
	to = (char *)r + f->offset;
	if (f->shape == SHAPE_LINES) {
		*line = read_lines(to, a, *line, f->lead);
		return true;
	}
	value = *line + strlen(f->lead);
	*line = str_next_line(*line);
	return read_value(to, f->shape, a,
	    arena_strndup(a, value, strcspn(value, "\n")));
}

static bool
are_paths(const struct copyrecord_list *l)
{
	for (size_t i = 0; i < l->n; i++)
		if (l->v[i][0] != '/')
			return false;
	return true;
}

int
copyrecord_read(struct copyrecord *r, struct arena *a, const char **text)
{
	const char *line = *text;
	bool good;

	while (*line != '\0' && !str_begins(line, "copy\t"))
		line = str_next_line(line);
	*text = str_next_line(line);
	if (*line == '\0')
		return 0;
	copyrecord_init(r, "", &(struct uuid){ { 0 } });
	good = str_begins(line, FIRST_LINE "1\n");
	while (**text != '\0' && !str_begins(*text, FIRST_LINE)) {
		if (str_begins(*text, "copy\tend\t")) {
			*text = str_next_line(*text);
			good &= r->vm[0] != '\0' && are_paths(&r->disks) &&
			    are_paths(&r->spares);
			return good ? 1 : -1;
		}
		good &= read_field(r, a, text);
	}
	return -1;
}

/* --- Writing --- */

static int
write_line(struct buf *out, const char *lead, const char *value)
{
	return buf_printf(out, "%s%.*s\n", lead, (int)strcspn(value, "\n"),
	    value);
}

static int
write_field(struct buf *out, const struct field *f, const void *from)
{
	const struct copyrecord_list *list = from;
	const char *const *text = from;
	char value[LINEAGE_TEXT];
	int rc = 0;

	switch (f->shape) {
	case SHAPE_WORD:
		return **text != '\0' ? write_line(out, f->lead, *text) : 0;
	case SHAPE_LIST:
		for (size_t i = 0; i < list->n; i++)
			rc |= write_line(out, f->lead, list->v[i]);
		return rc;
	case SHAPE_LINES:
		for (const char *s = *text; *s != '\0'; s = str_next_line(s))
			rc |= write_line(out, f->lead, s);
		return rc;
	case SHAPE_FLAG:
		return *(const bool *)from ? write_line(out, f->lead, "yes") :
					     0;
	case SHAPE_NUMBER:
		snprintf(value, sizeof value, "%" PRId64,
		    *(const int64_t *)from);
		return *value != '0' ? write_line(out, f->lead, value) : 0;
	case SHAPE_UUID:
		uuid_format(value, from);
		return !uuid_is_nil(from) ? write_line(out, f->lead, value) : 0;
	case SHAPE_ROLE:
		return write_line(out, f->lead,
		    roles[*(const enum copyrecord_role *)from]);
	case SHAPE_LINEAGE:
		return write_line(out, f->lead, lineage_format(value, from));
	}
	return -1;
}

int
copyrecord_write(struct buf *out, const struct copyrecord *r)
{
	int rc = write_line(out, FIRST_LINE, "1");

	for (const struct field *f = fields; f < fields + FIELDS; f++)
		rc |= write_field(out, f, (const char *)r + f->offset);
	return rc | write_line(out, "copy\tend\t", "1");
}

/* Comments are left out, as every observer gets this with each round. */
void
copyrecord_define(struct copyrecord *r, struct arena *a, const char *text)
{
	struct buf redacted, shown;

	buf_init(&redacted, COPYRECORD_MAX);
	buf_init(&shown, COPYRECORD_MAX);
	def_redact(&redacted, text, strlen(text));
	for (const char *s = redacted.len > 0 ? redacted.p : ""; *s != '\0';
	     s = str_next_line(s))
		if (strchr("#\n", s[strspn(s, " \t")]) == NULL)
			write_line(&shown, "", s);
	r->def_text = arena_strdup(a, text);
	r->def_shown = arena_strdup(a, shown.len > 0 ? shown.p : "");
	buf_free(&redacted);
	buf_free(&shown);
}
