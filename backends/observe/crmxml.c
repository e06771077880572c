/* Reads the XML of crm_mon and cibadmin, Pacemaker 2.1 and 3.0. It is
 * untrusted. */
#include "backends/observe/crmxml.h"

#include <libxml/parser.h>
#include <string.h>
#include <strings.h>

#include "backends/os/library.h"
#include "backends/os/scan.h"
#include "core/model/crmrules.h"
#include "core/model/pacemaker.h"
#include "core/xen/hostsetup.h"

#define CALLS(X)                                                               \
	X(xmlDocGetRootElement)                                                \
	X(xmlFreeDoc)                                                          \
	X(xmlHasProp)                                                          \
	X(xmlReadMemory)
LIBRARY_IMPORT(CALLS);

static bool
is(const xmlNode *e, const char *name)
{
	return e->type == XML_ELEMENT_NODE &&
	    strcmp((const char *)e->name, name) == 0;
}

/* "" if it is missing, or would break a line of facts. */
static const char *
get(const xmlNode *e, const char *name)
{
	const xmlAttr *a = lib.xmlHasProp(e, (const xmlChar *)name);
	const char *s = a != NULL && a->children != NULL ?
	    (const char *)a->children->content :
	    NULL;

	return s != NULL && strpbrk(s, "\t\n") == NULL ? s : "";
}

static bool
has(const xmlNode *e, const char *name, const char *value)
{
	return strcmp(get(e, name), value) == 0;
}

/* The next node below root, in document order. */
static const xmlNode *
next(const xmlNode *e, const xmlNode *root)
{
	if (e->type == XML_ELEMENT_NODE && e->children != NULL)
		return e->children;
	while (e != root && e->next == NULL)
		e = e->parent;
	return e != root ? e->next : NULL;
}

static void
put_quorum(struct buf *out, const xmlNode *e)
{
	bool quorum = has(e, "with_quorum", "true");

	buf_printf(out, "crm\tquorum\t%s\ncrm-status\tcluster\t%s, DC %s\n",
	    quorum ? "yes" : "no",
	    quorum ? "ok has quorum" : "critical no quorum",
	    has(e, "name", "") ? "not elected" : get(e, "name"));
}

static void
put_options(struct buf *out, const xmlNode *e)
{
	if (has(e, "stonith-enabled", "false") ||
	    has(e, "fencing-enabled", "false"))
		buf_puts(out,
		    "crm-status\tfencing\twarning disabled; Pacemaker may "
		    "start a VM twice\n");
	if (has(e, "maintenance-mode", "true"))
		buf_puts(out,
		    "crm-status\tmaintenance-mode\twarning Pacemaker recovers "
		    "nothing\n");
}

static void
put_node(struct buf *out, const xmlNode *e)
{
	const char *state = PACEMAKER_ONLINE;

	if (has(e, "unclean", "true"))
		state = PACEMAKER_UNCLEAN;
	else if (has(e, "standby", "true"))
		state = PACEMAKER_STANDBY;
	else if (!has(e, "online", "true"))
		state = "warning offline";
	else if (has(e, "maintenance", "true"))
		state = PACEMAKER_MAINTENANCE;
	buf_printf(out, "crm-node\t%s\t%s\ncrm-status\tnode %s\t%s\n",
	    get(e, "name"), get(e, "id"), get(e, "name"), state);
}

static bool
is_vm(const xmlNode *e)
{
	const char *type = strrchr(get(e, "resource_agent"), ':');

	return type != NULL &&
	    (strcmp(type, ":xenvm") == 0 || strcmp(type, ":Xen") == 0);
}

/* A resource that no node can take has not failed. A clone has a stopped
 * instance for each node that is away, and a bundle too. */
static bool
is_unplaced(const xmlNode *e)
{
	for (const xmlNode *up = e->parent; up != NULL; up = up->parent)
		if (is(up, "clone") || is(up, "bundle"))
			return false;
	return has(e, "role", "Stopped") && has(e, "managed", "true") &&
	    has(e, "pending", "") && !has(e, "orphaned", "true") &&
	    strcasecmp(get(e, "target_role"), "Stopped") != 0;
}

static const char *
resource_state(const xmlNode *e)
{
	if (has(e, "failed", "true"))
		return "critical FAILED,";
	if (!is_unplaced(e))
		return "ok";
	return is_vm(e) ? "critical should run, but is" :
			  "warning should run, but is";
}

static void
put_resource(struct buf *out, const xmlNode *e)
{
	bool unmanaged = has(e, "managed", "false");

	/* A resource that failed to stop counts as unmanaged too. */
	if (unmanaged && !has(e, "blocked", "true"))
		buf_printf(out, "crm-unmanaged\t%s\tyes\n", get(e, "id"));
	buf_printf(out, "crm-status\tresource %s\t%s %s", get(e, "id"),
	    resource_state(e), get(e, "role"));
	for (const xmlNode *on = e->children; on != NULL; on = on->next)
		if (is(on, "node"))
			buf_printf(out, " on %s", get(on, "name"));
	buf_printf(out, "%s (%s)\n", unmanaged ? ", unmanaged" : "",
	    get(e, "resource_agent"));
}

/* Without a name, ocf:heartbeat:Xen goes by the file, and else by its id. */
static void
put_primitive(struct buf *out, const xmlNode *e)
{
	const char *name = get(e, "id");

	for (const xmlNode *pair = e; pair != NULL; pair = next(pair, e))
		if (is(pair, "nvpair") && has(pair, "name", "name"))
			name = get(pair, "value");
		else if (is(pair, "nvpair") && has(pair, "name", "xmfile"))
			buf_printf(out, "crm-vm\t%s\t%s\n", get(pair, "value"),
			    get(e, "id"));
		else if (is(pair, "nvpair") &&
		    has(pair, "name", CRMRULES_ATTRIBUTE))
			buf_printf(out, "crm-rules\t%s\t%s\n", get(e, "id"),
			    get(pair, "value"));
	buf_printf(out, "crm-vm\t%s\t%s\n", name, get(e, "id"));
}

static void
put_element(struct buf *out, const xmlNode *e)
{
	if (is(e, "current_dc"))
		put_quorum(out, e);
	else if (is(e, "cluster_options"))
		put_options(out, e);
	else if (is(e, "node") && is(e->parent, "nodes"))
		put_node(out, e);
	else if (is(e, "resource"))
		put_resource(out, e);
	else if (is(e, "primitive"))
		put_primitive(out, e);
	else if (is(e, "failure"))
		buf_printf(out, "crm-status\tfailure %s\twarning %s on %s %s\n",
		    get(e, "op_key"), get(e, "exitstatus"), get(e, "node"),
		    get(e, "exitreason"));
	else if (is(e, "rsc_location"))
		buf_printf(out,
		    "crm-status\tconstraint %s\tok left by a move; remove it "
		    "with: xendeck pacemaker clear %s\n",
		    get(e, "id"), get(e, "rsc"));
}

/* All or nothing: a missing line could hide a managed VM. Input that begins
 * with the root element can declare no entities. */
static void
put_document(struct buf *out, const struct buf *xml)
{
	xmlDoc *doc = strncmp(xml->p, "<all>", 5) != 0 ?
	    NULL :
	    lib.xmlReadMemory(xml->p, (int)xml->len, NULL, "UTF-8",
		XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	const xmlNode *root = lib.xmlDocGetRootElement(doc);
	struct buf facts;

	buf_init(&facts, (size_t)4 * HOSTSETUP_MAX);
	for (const xmlNode *e = root; e != NULL; e = next(e, root))
		put_element(&facts, e);
	if (facts.len > 0)
		buf_offer(out, facts.p, facts.len);
	buf_free(&facts);
	lib.xmlFreeDoc(doc);
}

void
crmxml_digest(struct buf *out, const char *text, size_t len)
{
	static const char mark[] = "crm-xml\t";
	const size_t skip = sizeof mark - 1;
	struct err err = { 0 };
	bool whole = true;
	const char *line;
	struct buf xml;
	size_t n;

	buf_init(&xml, (size_t)2 * HOSTSETUP_MAX);
	while (scan_line(&text, &len, &line, &n))
		if (n >= skip && memcmp(line, mark, skip) == 0)
			whole &= buf_add(&xml, line + skip, n - skip) == 0;
		else
			buf_printf(out, "%.*s\n", (int)n, line);
	if (xml.len > 0 && library_load(LIBRARY_XML, lib_symbols, &err) != 0)
		buf_printf(out, "crm\tunreadable\t%s\n", err.msg);
	else if (whole && xml.len > 0)
		put_document(out, &xml);
	buf_free(&xml);
}
