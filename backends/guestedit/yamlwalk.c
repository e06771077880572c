/* Wraps libyaml's parser. It builds no tree and expands no alias, so the work
 * follows the text's length. */
#include "backends/guestedit/yamlwalk.h"

#include <string.h>
#include <yaml.h>

#include "backends/os/library.h"
#include "core/base/arena.h"
#include "core/base/usertext.h"

#define CALLS(X)                                                               \
	X(yaml_event_delete)                                                   \
	X(yaml_parser_delete)                                                  \
	X(yaml_parser_initialize)                                              \
	X(yaml_parser_parse)                                                   \
	X(yaml_parser_set_input_string)
LIBRARY_IMPORT(CALLS);

struct walk {
	struct level {
		bool is_map, in_brackets;
		size_t nodes; /* so far; in a map, the even ones are keys */
		int nkeys;    /* that lead to it */
	} levels[YAMLWALK_DEPTH + 1]; /* the first is the document */
	int depth;
	const char *keys[YAMLWALK_DEPTH + 1];
	size_t document;
	struct arena mem;
};

int
yamlwalk_need(struct err *err)
{
	return library_load(LIBRARY_YAML, lib_symbols, err);
}

/* False if the event begins no node. */
static bool
describe(struct yamlwalk_node *n, const yaml_event_t *e)
{
	*n = (struct yamlwalk_node){ .line = e->start_mark.line + 1,
		.value = "" };
	if (e->type == YAML_SCALAR_EVENT) {
		n->value = (const char *)e->data.scalar.value;
		n->anchor = (const char *)e->data.scalar.anchor;
		n->tag = (const char *)e->data.scalar.tag;
		n->is_plain = e->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
	} else if (e->type == YAML_ALIAS_EVENT) {
		n->kind = YAMLWALK_ALIAS;
		n->value = (const char *)e->data.alias.anchor;
	} else if (e->type == YAML_SEQUENCE_START_EVENT) {
		n->kind = YAMLWALK_LIST;
		n->anchor = (const char *)e->data.sequence_start.anchor;
		n->tag = (const char *)e->data.sequence_start.tag;
		n->in_brackets =
		    e->data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE;
	} else if (e->type == YAML_MAPPING_START_EVENT) {
		n->kind = YAMLWALK_MAP;
		n->anchor = (const char *)e->data.mapping_start.anchor;
		n->tag = (const char *)e->data.mapping_start.tag;
		n->in_brackets =
		    e->data.mapping_start.style == YAML_FLOW_MAPPING_STYLE;
	} else {
		return false;
	}
	return true;
}

/* Gives the node its place, and enters it. False if that is too deep. */
static bool
place(struct walk *w, struct yamlwalk_node *n)
{
	struct level *parent = &w->levels[w->depth];

	n->document = w->document;
	n->is_root = w->depth == 0;
	n->is_key = parent->is_map && parent->nodes++ % 2 == 0;
	n->is_item = !n->is_root && !parent->is_map;
	n->in_brackets |= parent->in_brackets;
	n->keys = w->keys;
	n->nkeys = parent->nkeys + parent->is_map;
	if (n->is_key)
		w->keys[parent->nkeys] = n->kind == YAMLWALK_SCALAR ?
		    arena_strdup(&w->mem, n->value) :
		    "";
	if (n->kind != YAMLWALK_LIST && n->kind != YAMLWALK_MAP)
		return true;
	if (w->depth == YAMLWALK_DEPTH)
		return false;
	w->levels[++w->depth] = (struct level){ n->kind == YAMLWALK_MAP,
		n->in_brackets, 0, n->nkeys };
	return true;
}

/* The scanner notices an open quote or a missing colon only lines later. */
static int
explain(const yaml_parser_t *p, const char *text, size_t *line, struct err *err)
{
	*line = p->problem_mark.line + 1;
	if (p->error == YAML_READER_ERROR)
		*line = usertext_line_at(text, p->problem_offset);
	else if (p->error == YAML_SCANNER_ERROR && p->context != NULL)
		*line = p->context_mark.line + 1;
	if (p->context != NULL && p->context_mark.line + 1 != *line)
		return err_set(err, ERR_USAGE, "%s, %s from line %zu",
		    p->problem, p->context, p->context_mark.line + 1);
	return err_set(err, ERR_USAGE, "%s",
	    p->problem != NULL ? p->problem : "out of memory");
}

int
yamlwalk(const char *text, yamlwalk_visit *visit, void *arg, size_t *line,
    struct err *err)
{
	struct walk w = { .depth = 0 };
	struct yamlwalk_node node;
	yaml_parser_t parser;
	bool ended = false;
	int rc = 0;

	*line = 0;
	if (yamlwalk_need(err) != 0)
		return -1;
	if (!lib.yaml_parser_initialize(&parser))
		return err_set(err, ERR_FAILED, "libyaml is out of memory");
	lib.yaml_parser_set_input_string(&parser, (const unsigned char *)text,
	    strlen(text));
	while (rc == 0 && !ended) {
		yaml_event_t e;

		if (!lib.yaml_parser_parse(&parser, &e)) {
			rc = explain(&parser, text, line, err);
			break;
		}
		ended = e.type == YAML_STREAM_END_EVENT;
		w.document += e.type == YAML_DOCUMENT_START_EVENT;
		if (!describe(&node, &e)) {
			w.depth -= e.type == YAML_SEQUENCE_END_EVENT ||
			    e.type == YAML_MAPPING_END_EVENT;
		} else if (place(&w, &node)) {
			rc = visit(arg, &node);
		} else {
			*line = node.line;
			rc = err_set(err, ERR_USAGE, "it is nested too deeply");
		}
		lib.yaml_event_delete(&e);
	}
	lib.yaml_parser_delete(&parser);
	arena_free(&w.mem);
	return rc;
}
