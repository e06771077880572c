/* Turns a selected row into a command's arguments. */
#include "tui/call/subject.h"

#include "core/xen/firmware.h"
#include "tui/call/call.h"

const char *
subject_operand(const struct subject *s, const struct verb *v)
{
	const struct {
		unsigned type;
		const char *name;
	} names[] = {
		{ IS_VM, s->vm },
		{ IS_HOST, s->host },
		{ IS_CLUSTER, s->cluster },
		{ IS_VOLUME, s->volume },
		{ IS_TEMPLATE, s->template },
		{ IS_STORE, s->store },
		{ IS_DEVICE, s->device },
		{ IS_ISO, s->iso },
		{ IS_NETWORK, s->network },
		{ IS_SETTING, s->setting },
	};

	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (names[i].name != NULL && verb_begins_with(v, names[i].type))
			return names[i].name;
	return NULL;
}

bool
subject_is_operand(const struct verb *v)
{
	return verb_begins_with(v,
	    IS_VM | IS_HOST | IS_CLUSTER | IS_VOLUME | IS_TEMPLATE | IS_DEVICE |
		IS_ISO | IS_SETTING);
}

bool
subject_is_point(const struct verb *v)
{
	const struct verb_option *o = verb_find_option(v, "--to");

	return o != NULL && (o->type & IS_POINT) != 0;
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
	if (!call->verb->spans_stores)
		add(call, "--store", s->store);
	if (subject_is_point(call->verb))
		add(call, "--to", s->backup);
}
