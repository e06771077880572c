/* Turns the fields of a form into a call of its command. */
#include "tui/call/form.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/globs.h"

static const struct verb_option *
option_of(const struct form *f, size_t field)
{
	const char *name = f->fields[field].option;
	const struct verb_option *o = NULL;

	for (size_t i = 0;
	     name != NULL && (o = verb_option_at(f->fixed.verb, i)) != NULL;
	     i++)
		if (strcmp(o->name, name) == 0)
			break;
	return o;
}

static bool
is_flag(const struct form *f, size_t field)
{
	const struct verb_option *o = option_of(f, field);

	return o != NULL && o->value == NULL && !form_is_secret(f, field);
}

static void
take_option(struct form *f, const char *name, const char *value)
{
	size_t i = form_field_of(f, name);
	char list[FORM_VALUE];

	if (i < f->n && f->values[i].entered &&
	    (f->fields[i].flags & FIELD_LIST) != 0) {
		/* What the field cannot hold stays an option of its own. */
		if (snprintf(list, sizeof list, "%s, %s", f->values[i].text,
			value) < (int)sizeof list)
			form_enter(f, i, list);
		else
			verb_call_add(&f->fixed, name, value);
	} else if (i < f->n &&
	    (!f->values[i].entered || f->fields[i].others == NULL)) {
		form_enter(f, i, is_flag(f, i) ? "yes" : value);
		snprintf(f->values[i].option, sizeof f->values[i].option, "%s",
		    name);
	} else {
		verb_call_add(&f->fixed, name, value);
	}
}

void
form_init(struct form *f, const struct verb_call *call)
{
	const size_t leading = verb_call_leading(call);
	size_t used = 0;

	*f = (struct form){ .fields = call->verb->fields->fields,
		.fixed = { .verb = call->verb, .seed = call->seed } };
	for (; f->n < FORM_FIELDS && f->fields[f->n].label != NULL; f->n++) {
		f->nmain += (f->fields[f->n].flags & FIELD_MORE) == 0;
		if (f->fields[f->n].option != NULL || used == call->args.n)
			continue;
		if (call->args.v[used][0] != '\0')
			form_enter(f, f->n, call->args.v[used]);
		while (++used < leading)
			words_append(&f->fixed.args, call->args.v[used]);
	}
	while (used < call->args.n)
		words_append(&f->fixed.args, call->args.v[used++]);
	for (size_t i = 0; i + 1 < call->options.n; i += 2)
		take_option(f, call->options.v[i], call->options.v[i + 1]);
	form_call(&f->call, f);
}

void
form_free(struct form *f)
{
	verb_call_free(&f->fixed);
	verb_call_free(&f->call);
}

static bool
proposes(const struct verb_field *field)
{
	return field->option == NULL || (field->flags & FIELD_PROPOSES) != 0;
}

void
form_enter(struct form *f, size_t field, const char *text)
{
	struct form_value *v = &f->values[field];
	bool trims = !form_is_secret(f, field);
	size_t n;

	text += trims ? strspn(text, " ") : 0;
	for (n = strlen(text); trims && n > 0 && text[n - 1] == ' ';)
		n--;
	snprintf(v->text, sizeof v->text, "%.*s", (int)n, text);
	v->entered = n > 0 || proposes(&f->fields[field]) ||
	    (f->fields[field].flags & FIELD_ERASABLE) != 0;
	v->given = n > 0;
	v->option[0] = '\0';
}

static const char *
option_for(const struct verb_field *field, const struct form_value *v)
{
	if (field->option_for == NULL)
		return field->option;
	return v->option[0] != '\0' ? v->option : field->option_for(v->text);
}

/* A value from the `:` line keeps the meaning that it had there. */
static bool
replaces_list(const struct verb_field *field, const struct form_value *v)
{
	return (field->flags & FIELD_REPLACES) != 0 && v->initial[0] != '\0' &&
	    v->option[0] == '\0';
}

static void
add_fixed(struct verb_call *out, const struct form *f)
{
	for (size_t i = 0; i < f->fixed.args.n; i++)
		words_append(&out->args, f->fixed.args.v[i]);
}

/* The first field has one of several VMs, and the others follow it. */
static void
add_operand(struct verb_call *out, const struct form *f, const char *text)
{
	words_append(&out->args, text);
	if (out->args.n == 1 && verb_begins_with(out->verb, IS_REPEATED))
		add_fixed(out, f);
}

/* Arguments count by position, so they end at the first that is missing. */
void
form_call(struct verb_call *out, const struct form *f)
{
	bool gap = false;

	*out =
	    (struct verb_call){ .verb = f->fixed.verb, .seed = f->fixed.seed };
	for (size_t i = 0; i < f->fixed.options.n; i++)
		words_add(&out->options, f->fixed.options.v[i]);
	for (size_t i = 0; i < f->n; i++) {
		const struct form_value *v = &f->values[i];

		if (f->fields[i].option == NULL) {
			gap |= !v->given;
			if (!gap)
				add_operand(out, f, v->text);
		} else if (form_is_secret(f, i)) {
			snprintf(out->password, sizeof out->password, "%s",
			    v->text);
		} else if (v->given && replaces_list(&f->fields[i], v)) {
			char list[FORM_VALUE + sizeof "none,"];

			snprintf(list, sizeof list, "none,%s", v->text);
			verb_call_add(out, f->fields[i].option, list);
		} else if (v->given) {
			verb_call_add(out, option_for(&f->fields[i], v),
			    is_flag(f, i) ? "" : v->text);
		}
	}
	if (!gap && !verb_begins_with(out->verb, IS_REPEATED))
		add_fixed(out, f);
}

static void
add_words(struct field_offer *out, const char *words)
{
	char word[OBS_NAME_MAX + 1];

	for (const char *s = words; *s != '\0'; s += strspn(s, "|")) {
		size_t n = strcspn(s, "|");

		snprintf(word, sizeof word, "%.*s", (int)n, s);
		field_choice(out, word, "%s", "");
		s += n;
	}
}

static void
ask(struct field_offer *out, const struct form *f, size_t i,
    const struct model *m)
{
	const struct verb_field *field = &f->fields[i];
	struct verb_call call;

	out->n = 0;
	out->field = field;
	field_initial(out, "%s", field->initial != NULL ? field->initial : "");
	if (is_flag(f, i)) {
		field_initial(out, "no");
		add_words(out, "no|yes");
	} else if (field->words != NULL) {
		add_words(out, field->words);
	}
	if (field->offer != NULL) {
		form_call(&call, f);
		field->offer(out, &call, m);
		verb_call_free(&call);
	}
}

/* An initial value may be that of the first VM only. */
static bool
is_firm(const struct form *f, size_t i)
{
	return (f->fields[i].flags & FIELD_FIRM) != 0 ||
	    (f->fixed.verb->each_vm && f->fixed.args.n > 0 &&
		f->values[i].text[0] != '\0');
}

static bool
is_given(const struct form *f, size_t i)
{
	const struct form_value *v = &f->values[i];

	if (is_flag(f, i))
		return v->text[0] != '\0' &&
		    strncasecmp(v->text, "yes", strlen(v->text)) == 0;
	if (proposes(&f->fields[i]) || (v->entered && is_firm(f, i)))
		return v->text[0] != '\0';
	return strcmp(v->text, v->initial) != 0;
}

/* A field is asked without its own value, so that its initial value is what the
 * command would do without it. */
void
form_update(struct form *f, size_t field, struct field_offer *offer,
    const struct model *m)
{
	struct field_offer other;

	offer->n = 0;
	for (size_t i = 0; i < f->n; i++)
		f->values[i].given = f->values[i].entered &&
		    f->values[i].text[0] != '\0' && !is_flag(f, i);
	for (size_t i = 0; i < f->n; i++) {
		struct field_offer *o = i == field ? offer : &other;
		struct form_value *v = &f->values[i];

		v->given = false;
		ask(o, f, i, m);
		v->has_choices = o->n > 1;
		snprintf(v->initial, sizeof v->initial, "%.*s", FORM_VALUE - 1,
		    o->initial);
		if (!v->entered)
			memcpy(v->text, v->initial, sizeof v->text);
		v->given = is_given(f, i);
	}
	verb_call_free(&f->call);
	form_call(&f->call, f);
}

size_t
form_missing(const struct form *f)
{
	for (size_t i = 0; i < f->n; i++)
		if (f->values[i].text[0] == '\0' &&
		    (f->fields[i].flags & FIELD_OPTIONAL) == 0 &&
		    (f->fields[i].option == NULL ||
			(f->fields[i].flags & FIELD_REQUIRED) != 0))
			return i;
	return f->n;
}

size_t
form_bad_flag(const struct form *f)
{
	for (size_t i = 0; i < f->n; i++) {
		const char *text = f->values[i].text;

		if (is_flag(f, i) && !is_given(f, i) &&
		    strncasecmp(text, "no", strlen(text)) != 0)
			return i;
	}
	return f->n;
}

size_t
form_match(const struct field_offer *o, const char *text, size_t *count)
{
	size_t first = o->n, n = 0;

	for (size_t i = 0; i < o->n; i++) {
		if (strcmp(o->choices[i].value, text) == 0) {
			first = i;
			n = 1;
			break;
		}
		if (text[0] != '\0' &&
		    strncasecmp(o->choices[i].value, text, strlen(text)) == 0 &&
		    n++ == 0)
			first = i;
	}
	if (count != NULL)
		*count = n;
	return first;
}

bool
form_lists(const char *value, const char *word)
{
	while (value != NULL && *value != '\0') {
		size_t n = strcspn(value, ", ");

		if (n == strlen(word) && strncmp(value, word, n) == 0)
			return true;
		value += n + strspn(value + n, ", ");
	}
	return false;
}

const char *
form_help(const struct form *f, size_t field)
{
	const struct verb_option *o = option_of(f, field);

	if (f->fields[field].help != NULL)
		return f->fields[field].help;
	return o != NULL ? o->help : "";
}

size_t
form_field_of(const struct form *f, const char *text)
{
	char word[GLOBS_WORD];

	snprintf(word, sizeof word, "%.*s", (int)strcspn(text, ": "), text);
	for (size_t i = 0; i < f->n; i++)
		if (globs_match(f->fields[i].option, word) ||
		    globs_match(f->fields[i].others, word))
			return i;
	return f->n;
}
