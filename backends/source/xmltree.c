/* Wraps libxml2 for the descriptors of exports. The parser stops at a document
 * type declaration, so no entity is ever declared, expanded or fetched. */
#include "backends/source/xmltree.h"

#include <libxml/parser.h>
#include <stdio.h>
#include <string.h>

#include "backends/os/library.h"
#include "core/base/items.h"

#define CALLS(X)                                                               \
	X(xmlCtxtReadMemory)                                                   \
	X(xmlDocGetRootElement)                                                \
	X(xmlFreeDoc)                                                          \
	X(xmlFreeParserCtxt)                                                   \
	X(xmlNewParserCtxt)                                                    \
	X(xmlSetGenericErrorFunc)                                              \
	X(xmlStopParser)
LIBRARY_IMPORT(CALLS);

#define BLANKS " \t\r\n"

/* The text of a node's children, unless one of them is an element. */
static const char *
text_of(struct arena *a, const xmlNode *first)
{
	size_t n = 0;
	char *text, *end;

	for (const xmlNode *e = first; e != NULL; e = e->next) {
		if (e->type == XML_ELEMENT_NODE)
			return "";
		if (e->type == XML_TEXT_NODE && e->content != NULL)
			n += strlen((const char *)e->content);
	}
	end = text = arena_alloc(a, n + 1);
	for (const xmlNode *e = first; e != NULL; e = e->next)
		if (e->type == XML_TEXT_NODE && e->content != NULL)
			end = stpcpy(end, (const char *)e->content);
	while (end > text && strchr(BLANKS, end[-1]) != NULL)
		*--end = '\0';
	return text + strspn(text, BLANKS);
}

/* libxml2 leaves a prefix in the name if the document does not declare it. */
static struct xmltree *
new_node(struct arena *a, const char *mark, const xmlChar *full,
    const xmlNode *children)
{
	struct xmltree *x = arena_alloc(a, sizeof *x);
	const char *colon = strrchr((const char *)full, ':');
	const char *local = colon != NULL ? colon + 1 : (const char *)full;
	size_t size = strlen(mark) + strlen(local) + 1;
	char *name = arena_alloc(a, size);

	snprintf(name, size, "%s%s", mark, local);
	x->name = name;
	x->text = text_of(a, children);
	return x;
}

/* libxml2 limits the depth to 256. */
static struct xmltree *
copy(struct arena *a, const xmlNode *e)
{
	struct xmltree *x = new_node(a, "", e->name, e->children), *last;
	const struct xmltree **link = &x->child;

	for (const xmlAttr *p = e->properties; p != NULL; p = p->next) {
		*link = last = new_node(a, "@", p->name, p->children);
		link = &last->next;
	}
	for (const xmlNode *c = e->children; c != NULL; c = c->next) {
		if (c->type != XML_ELEMENT_NODE)
			continue;
		*link = last = copy(a, c);
		link = &last->next;
	}
	return x;
}

static void
stop_at_doctype(void *parser, const xmlChar *name, const xmlChar *public,
    const xmlChar *system)
{
	(void)name;
	(void)public;
	(void)system;
	lib.xmlStopParser(parser);
}

static void
ignore_message(void *context, const char *format, ...)
{
	(void)context;
	(void)format;
}

/* XenCenter declares UTF-16 and writes UTF-8. In real UTF-16, these bytes
 * cannot follow each other. */
static bool
is_mislabelled(const char *text, size_t n)
{
	char head[64] = "";

	if (n > 0)
		memcpy(head, text, n < sizeof head ? n : sizeof head - 1);
	head[strcspn(head, ">")] = '\0';
	return strstr(head, "utf-16") != NULL || strstr(head, "UTF-16") != NULL;
}

int
xmltree_need(struct err *err)
{
	return library_load(LIBRARY_XML, lib_symbols, err);
}

const struct xmltree *
xmltree_read(struct arena *a, const char *text, size_t n, struct err *err)
{
	xmlParserCtxt *parser;
	const struct xmltree *root = NULL;
	xmlDoc *doc;

	if (xmltree_need(err) != 0)
		return NULL;
	parser = n <= XMLTREE_MAX ? lib.xmlNewParserCtxt() : NULL;
	if (parser == NULL) {
		err_set(err, ERR_FAILED, "its XML is larger than %d MiB",
		    XMLTREE_MAX >> 20);
		return NULL;
	}
	lib.xmlSetGenericErrorFunc(NULL, ignore_message);
	parser->sax->internalSubset = stop_at_doctype;
	doc =
	    lib.xmlCtxtReadMemory(parser, n > 0 ? text : "", (int)n, NULL, NULL,
		XML_PARSE_NONET | XML_PARSE_NOCDATA | XML_PARSE_NOERROR |
		    XML_PARSE_NOWARNING |
		    (is_mislabelled(text, n) ? XML_PARSE_IGNORE_ENC : 0));
	if (lib.xmlDocGetRootElement(doc) != NULL)
		root = copy(a, lib.xmlDocGetRootElement(doc));
	else
		err_set(err, ERR_FAILED,
		    "its XML is not well-formed, is nested too deeply, or has "
		    "a "
		    "DOCTYPE");
	lib.xmlFreeDoc(doc);
	lib.xmlFreeParserCtxt(parser);
	return root;
}

static const struct xmltree *
first_named(const struct xmltree *x, const char *name, size_t n)
{
	while (x != NULL &&
	    (strncmp(x->name, name, n) != 0 || x->name[n] != '\0'))
		x = x->next;
	return x;
}

const struct xmltree *
xmltree_find(const struct xmltree *x, const char *path)
{
	for (; x != NULL && *path != '\0'; path = items_next(path, "/"))
		x = first_named(x->child, path, strcspn(path, "/"));
	return x;
}

const char *
xmltree_text(const struct xmltree *x, const char *path)
{
	x = xmltree_find(x, path);
	return x != NULL ? x->text : "";
}

bool
xmltree_is(const struct xmltree *x, const char *path, const char *text)
{
	return strcmp(xmltree_text(x, path), text) == 0;
}

const struct xmltree *
xmltree_next(const struct xmltree *x)
{
	return x != NULL ? first_named(x->next, x->name, strlen(x->name)) :
			   NULL;
}

const struct xmltree *
xmltree_with(const struct xmltree *x, const char *path, const char *text)
{
	while (x != NULL && !xmltree_is(x, path, text))
		x = xmltree_next(x);
	return x;
}
