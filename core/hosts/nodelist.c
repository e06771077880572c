/* Corosync's syntax has one option or brace on each line. */
#include "core/hosts/nodelist.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"

enum { ID_MAX = 65000 }; /* knet's IDs have 16 bits */

static void
read_word(char out[HASTACK_NAME_MAX + 1], const char *value)
{
	if (value != NULL)
		snprintf(out, HASTACK_NAME_MAX + 1, "%.*s",
		    (int)strcspn(value, " \t\r\n"), value);
}

static int
read_node(struct nodelist_node *node, const char *text, const char *line)
{
	node->from = (size_t)(line - text);
	for (; str_value_of(line, "", '}') == NULL;
	     line = str_next_line(line)) {
		const char *id = str_value_of(line, "nodeid", ':');

		if (*line == '\0')
			return -1;
		if (id != NULL)
			node->id = strtol(id, NULL, 10);
		read_word(node->name, str_value_of(line, "name", ':'));
		read_word(node->first, str_value_of(line, "ring0_addr", ':'));
		read_word(node->second, str_value_of(line, "ring1_addr", ':'));
	}
	node->to = (size_t)(str_next_line(line) - text);
	return node->name[0] != '\0' && node->id > 0 && node->id < ID_MAX ? 0 :
									    -1;
}

int
nodelist_read(struct nodelist *l, const char *text)
{
	const char *line = text;

	memset(l, 0, sizeof *l);
	while (*line != '\0') {
		const char *digit = str_value_of(line, "two_node", ':');
		const char *token = str_value_of(line, "token", ':');

		if (token != NULL)
			l->token_ms = strtol(token, NULL, 10);
		if (digit != NULL && (*digit == '0' || *digit == '1'))
			l->two_node = (size_t)(digit - text);
		if (str_value_of(line, "node", '{') == NULL) {
			line = str_next_line(line);
			continue;
		}
		if (l->n == HASTACK_NODES_MAX ||
		    read_node(&l->v[l->n], text, line) != 0)
			return -1;
		line = text + l->v[l->n++].to;
	}
	return l->n > 0 && l->two_node > 0 ? 0 : -1;
}

const struct nodelist_node *
nodelist_find(const struct nodelist *l, const char *name)
{
	for (size_t i = 0; i < l->n; i++)
		if (strcmp(l->v[i].name, name) == 0)
			return &l->v[i];
	return NULL;
}
