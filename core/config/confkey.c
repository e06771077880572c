/* Between the keys of `config` and the entries of a configuration. */
#include "core/config/confkey.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/buf.h"
#include "core/base/suggest.h"

const struct confkind confkinds[] = {
	{ "", CONF_TOP, NULL, false },
	{ "storage", CONF_STORAGE, NULL, false },
	{ "alarms", CONF_ALARMS, NULL, false },
	{ "cluster", CONF_CLUSTER, "name", false },
	{ "host", CONF_HOST, "name", true },
	{ "fence", CONF_FENCE, NULL, false },
	{ "vm", CONF_VM, "match", true },
	{ "backup", CONF_BACKUP, "match", true },
	{ "store", CONF_STORE, "name", false },
	{ "network", CONF_NETWORK, "name", false },
	{ "replica", CONF_REPLICA, "match", true },
	{ "group", CONF_GROUP, "name", false },
	{ "pool", CONF_POOL, NULL, false },
	{ "check", CONF_CHECK, NULL, false },
	{ "action", CONF_REACTION, NULL, false },
	{ "filter", CONF_FILTER, "name", false },
	{ "command", CONF_COMMAND, "name", false },
	{ .word = NULL },
};

static bool
is_list(const struct confkind *kind)
{
	return conf_sections[kind->section].form == FORM_LIST;
}

/* What stands between the kind's word and the setting in a key. */
static const char *
placeholder(const struct confkind *kind)
{
	if (!is_list(kind))
		return kind == confkinds ? "" : ".";
	if (kind->section == CONF_FENCE)
		return ".HOST.";
	return kind->named_by != NULL ? ".NAME." : ".NUMBER.";
}

/* Offers the keys that end in that setting; nothing if no kind has it. */
static void
put_owners(struct buf *hint, const char *name)
{
	for (const struct confkind *k = confkinds; k->word != NULL; k++)
		if (conf_find_setting(k->section, name) != NULL)
			buf_printf(hint, "%s \"%s%s%s\"",
			    hint->len == 0 ? "; did you mean" : " or", k->word,
			    placeholder(k), name);
	if (hint->len > 0)
		buf_puts(hint, "?");
}

static void
put_nearest(struct buf *hint, const struct confkind *kind, const char *name)
{
	const struct conf_section *section = &conf_sections[kind->section];
	struct suggest guess;
	char text[128];

	suggest_start(&guess, name);
	for (const struct conf_setting *s = section->settings; s->name != NULL;
	     s++)
		suggest_offer(&guess, s->name);
	for (size_t i = 1; kind == confkinds && confkinds[i].word != NULL; i++)
		suggest_offer(&guess, confkinds[i].word);
	buf_puts(hint, suggest_text(&guess, text, sizeof text));
}

/* Always -1. */
static int
refuse_setting(const struct confkind *kind, const char *name, struct err *err)
{
	struct buf hint = BUF_INIT(BUF_UNLIMITED);

	put_owners(&hint, name);
	if (hint.len == 0)
		put_nearest(&hint, kind, name);
	err_set(err, ERR_USAGE, "'%.64s' is not a setting of %s%s", name,
	    conf_sections[kind->section].what, hint.len > 0 ? hint.p : "");
	buf_free(&hint);
	return -1;
}

static int
parse_number(struct confkey *k, const char *text, struct err *err)
{
	size_t digits = strspn(text, "0123456789");

	k->number = strtoul(text, NULL, 10);
	if (text[digits] == '\0' && digits < 6 && k->number > 0)
		return 0;
	return err_set(err, ERR_USAGE,
	    "expected the number of %s, from 1, not '%.40s'",
	    conf_sections[k->kind->section].what, text);
}

/* It cuts the text. */
static int
parse_name(struct confkey *k, char *text, struct err *err)
{
	char *slash = strrchr(text, '/');

	if (k->kind->section == CONF_FENCE) {
		if (parse_number(k, slash != NULL ? slash + 1 : "1", err) != 0)
			return -1;
		if (slash != NULL)
			*slash = '\0';
	} else if (k->kind->named_by == NULL) {
		return parse_number(k, text, err);
	} else if (k->kind->in_cluster && slash != NULL) {
		snprintf(k->cluster, sizeof k->cluster, "%.*s",
		    (int)(slash - text), text);
		text = slash + 1;
	}
	if (text[0] == '\0' || strlen(text) >= sizeof k->name)
		return err_set(err, ERR_USAGE, "expected %s.NAME.SETTING",
		    k->kind->word);
	memcpy(k->name, text, strlen(text) + 1);
	return 0;
}

/* A name may have dots, so its last part is a setting only if there is such. */
int
confkey_parse(struct confkey *k, const char *text, struct err *err)
{
	size_t n = strcspn(text, ".");
	char rest[CONFKEY_TEXT], *dot;

	*k = (struct confkey){ .kind = confkinds };
	if (strlen(text) >= sizeof rest)
		return err_set(err, ERR_USAGE, "the key is too long");
	for (const struct confkind *kind = confkinds + 1; kind->word != NULL;
	     kind++)
		if (strlen(kind->word) == n &&
		    strncmp(kind->word, text, n) == 0)
			k->kind = kind;
	if (k->kind == confkinds) {
		snprintf(rest, sizeof rest, "%.*s", (int)n, text);
		if (conf_find_setting(CONF_TOP, rest) == NULL)
			return refuse_setting(k->kind, rest, err);
		k->setting = conf_find_setting(CONF_TOP, text);
		return k->setting != NULL ? 0 :
					    refuse_setting(k->kind, text, err);
	}
	snprintf(rest, sizeof rest, "%s", text + n + (text[n] == '.'));
	if (!is_list(k->kind)) {
		k->setting = conf_find_setting(k->kind->section, rest);
		return k->setting != NULL || rest[0] == '\0' ?
		    0 :
		    refuse_setting(k->kind, rest, err);
	}
	if ((dot = strrchr(rest, '.')) != NULL &&
	    (k->setting = conf_find_setting(k->kind->section, dot + 1)) != NULL)
		*dot = '\0';
	return parse_name(k, rest, err);
}

int
confkey_check_setting(const struct confkey *k, struct err *err)
{
	const char *dot = strrchr(k->name, '.');
	char text[CONFKEY_TEXT];

	if (k->setting != NULL)
		return 0;
	if (dot != NULL)
		return refuse_setting(k->kind, dot + 1, err);
	return err_set(err, ERR_USAGE, "expected a setting after '%.300s.'",
	    confkey_text(text, k));
}

const char *
confkey_text(char out[CONFKEY_TEXT], const struct confkey *k)
{
	char number[24] = "";

	if (k->kind->section == CONF_FENCE && k->number > 1)
		snprintf(number, sizeof number, "/%zu", k->number);
	else if (k->kind->section != CONF_FENCE && k->number > 0)
		snprintf(number, sizeof number, "%zu", k->number);
	snprintf(out, CONFKEY_TEXT, "%s%s%s%s%s%s%s%s", k->kind->word,
	    is_list(k->kind) ? "." : "", k->cluster,
	    k->cluster[0] != '\0' ? "/" : "", k->name, number,
	    k->setting != NULL && k->kind != confkinds ? "." : "",
	    k->setting != NULL ? k->setting->name : "");
	return out;
}

static const void *
fence_at(struct confkey *k, const struct conf *c, size_t i)
{
	for (size_t host = 0; host < c->nhosts; host++) {
		const struct conf_host *h = &c->hosts[host];

		if (i < h->nfences) {
			snprintf(k->name, sizeof k->name, "%s", h->name);
			k->number = i + 1;
			return &h->fences[i];
		}
		i -= h->nfences;
	}
	return NULL;
}

static const void *
element_at(const struct conf *c, enum conf_section_id section, size_t i)
{
#define LIST(v)                                                                \
	{                                                                      \
		c->v, c->n##v, sizeof *c->v                                    \
	}
	const struct {
		const void *v;
		size_t n, size;
	} lists[CONF_NSECTIONS] = {
		[CONF_CLUSTER] = LIST(clusters),
		[CONF_HOST] = LIST(hosts),
		[CONF_VM] = LIST(vms),
		[CONF_BACKUP] = LIST(backups),
		[CONF_STORE] = LIST(stores),
		[CONF_NETWORK] = LIST(networks),
		[CONF_REPLICA] = LIST(replicas),
		[CONF_GROUP] = LIST(groups),
		[CONF_POOL] = LIST(pools),
		[CONF_CHECK] = LIST(checks),
		[CONF_REACTION] = LIST(reactions),
		[CONF_FILTER] = LIST(filters),
		[CONF_COMMAND] = LIST(commands),
	};
#undef LIST

	if (i >= lists[section].n)
		return NULL;
	return (const char *)lists[section].v + i * lists[section].size;
}

static void
copy_setting(char out[CONFKEY_NAME], const struct confkind *kind,
    const char *name, const void *entry)
{
	const struct conf_setting *s = conf_find_setting(kind->section, name);
	const char *text = s != NULL ? conf_get_text(s, entry) : NULL;

	snprintf(out, CONFKEY_NAME, "%s", text != NULL ? text : "");
}

const void *
confkey_entry_at(struct confkey *k, const struct conf *c,
    const struct confkind *kind, size_t i)
{
	const void *entry;

	*k = (struct confkey){ .kind = kind };
	if (!is_list(kind))
		return i == 0 ? c : NULL;
	if (kind->section == CONF_FENCE)
		return fence_at(k, c, i);
	if ((entry = element_at(c, kind->section, i)) == NULL)
		return NULL;
	if (kind->named_by != NULL)
		copy_setting(k->name, kind, kind->named_by, entry);
	else
		k->number = i + 1;
	if (kind->in_cluster)
		copy_setting(k->cluster, kind, "cluster", entry);
	return entry;
}

const void *
confkey_entry(const struct confkey *k, const struct conf *c)
{
	struct confkey other;
	const void *entry;

	for (size_t i = 0;
	     (entry = confkey_entry_at(&other, c, k->kind, i)) != NULL; i++)
		if (strcmp(other.name, k->name) == 0 &&
		    other.number == k->number &&
		    (k->kind->section == CONF_HOST ||
			strcmp(other.cluster, k->cluster) == 0))
			break;
	return entry;
}

void
confkey_escape(char out[CONFKEY_NAME], const char *name)
{
	size_t n = 0;

	for (; *name != '\0' && n + 2 < CONFKEY_NAME; name++) {
		if (strchr("*?[\\", *name) != NULL)
			out[n++] = '\\';
		out[n++] = *name;
	}
	out[n] = '\0';
}

void
confkey_list_word(char out[CONFKEY_NAME], const char *name)
{
	confkey_escape(out, name);
	for (char *s = out; (s = strpbrk(s, " ,")) != NULL;)
		*s = '?';
}

const struct confkind *
confkey_kind(enum conf_section_id section)
{
	const struct confkind *kind = confkinds;

	while (kind->section != section)
		kind++;
	return kind;
}

/* No earlier entry of that section is the VM's. */
static size_t
first_rule(const struct conf *c, enum conf_section_id section, uint32_t cluster,
    const char *vm)
{
	if (section == CONF_VM) {
		const struct conf_vm *v = conf_find_vm(c, cluster, vm);

		return v != NULL ? (size_t)(v - c->vms) : c->nvms;
	}
	if (section == CONF_BACKUP) {
		const struct conf_backup *b = conf_find_backup(c, cluster, vm);

		return b != NULL ? (size_t)(b - c->backups) : c->nbackups;
	}
	if (section == CONF_REPLICA) {
		const struct conf_replica *r =
		    conf_match_replica(c, cluster, vm);

		return r != NULL ? (size_t)(r - c->replicas) : c->nreplicas;
	}
	return 0;
}

const void *
confkey_rule(struct confkey *k, const struct conf *c,
    enum conf_section_id section, uint32_t cluster, const char *vm)
{
	const struct confkind *kind = confkey_kind(section);
	const void *rule;

	for (size_t i = first_rule(c, section, cluster, vm);
	     (rule = confkey_entry_at(k, c, kind, i)) != NULL; i++)
		if (fnmatch(k->name, vm, 0) == 0 &&
		    (k->cluster[0] == '\0' ||
			conf_about(c, k->cluster, cluster)))
			break;
	return rule;
}
