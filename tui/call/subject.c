/* Turns a selected row into a command's arguments. */
#include "tui/call/subject.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/xen/firmware.h"
#include "tui/call/call.h"

static const char *
name_for(const struct subject *s, const char *placeholder)
{
	const struct {
		const char *placeholder, *name;
	} names[] = {
		{ "VM", s->vm },
		{ "RESOURCE", s->vm },
		{ "HOST", s->host },
		{ "CLUSTER", s->cluster },
		{ "VOLUME", s->volume },
		{ "TEMPLATE", s->template },
		{ "STORE", s->store },
		{ "HOST/ADDRESS", s->device },
		{ "ISO", s->iso },
		{ "NETWORK", s->network },
		{ "KEY", s->setting },
	};

	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (strcmp(names[i].placeholder, placeholder) == 0)
			return names[i].name;
	return NULL;
}

const char *
subject_operand(const struct subject *s, const struct verb *v)
{
	char first[64], *rest = first, *word;

	snprintf(first, sizeof first, "%.*s", (int)strcspn(v->args, " "),
	    v->args);
	while ((word = strtok_r(rest, "[]|.", &rest)) != NULL)
		if (name_for(s, word) != NULL)
			return name_for(s, word);
	return NULL;
}

bool
subject_is_operand(const struct verb *v)
{
	static const struct subject any = { .cluster = "",
		.host = "",
		.vm = "",
		.template = "",
		.device = "",
		.iso = "",
		.setting = "",
		.volume = "" };

	return subject_operand(&any, v) != NULL;
}

bool
subject_is_point(const struct verb *v)
{
	return str_same(v->replaces, "rewind") && verb_has_option(v, "--to");
}

static bool
add(struct verb_call *call, const char *option, const char *value)
{
	if (value == NULL || !verb_has_option(call->verb, option) ||
	    verb_call_option(call, option) != NULL)
		return false;
	verb_call_add(call, option, value);
	return true;
}

void
subject_options(struct verb_call *call, const struct subject *s)
{
	const char *operand = subject_operand(s, call->verb);

	if (verb_call_option(call, "--on") != NULL ||
	    verb_call_option(call, "--cluster") != NULL ||
	    (operand != NULL && operand == s->host))
		return;
	/* A VM's host says nothing about where a copy or a new VM belongs. */
	if (s->kind == FOR_VM || !add(call, "--on", s->host))
		add(call, "--cluster", s->cluster);
	add(call, "--pool", s->pool);
	add(call, "--template", s->template);
	add(call,
	    s->iso != NULL && firmware_is_name(s->iso) ? "--firmware" : "--iso",
	    s->iso);
	add(call, "--backup", s->backup);
	/* A backup is kept in every store, whichever copy is selected. */
	if (!str_same(call->verb->name, "backup keep"))
		add(call, "--store", s->store);
	if (subject_is_point(call->verb))
		add(call, "--to", s->backup);
}
