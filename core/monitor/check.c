/* A check's command, and its result. */
#include "core/monitor/check.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/model/defdiff.h"

extern const char check_sh[];

const char *
check_defined_address(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);

	for (size_t i = 0; d != NULL && i < d->nnics; i++)
		if (d->nics[i].ip != NULL)
			return d->nics[i].ip;
	return NULL;
}

/* Never the address that a guest reports: it could point the check anywhere. */
static char *
address_of(struct arena *a, const struct model *m, const struct service *s)
{
	const struct host *h = service_host(m, s);
	const struct vm *vm = service_vm(m, s);
	const char *address = s->check->address;

	if (address == NULL && vm != NULL)
		address = check_defined_address(m, vm);
	if (address == NULL && s->target == TARGET_HOST && h != NULL)
		address = model_conf(m)->hosts[h->id].address;
	return address != NULL ?
	    arena_strndup(a, address, strcspn(address, " /")) :
	    arena_strdup(a, s->subject);
}

static struct checkrun *
begin(const struct model *m, const struct service *s, enum check_place place,
    int timeout_ms)
{
	const struct host *h = service_host(m, s);
	struct checkrun *e = checkrun_new(timeout_ms);
	char *address = address_of(&e->mem, m, s);

	e->address = address;
	if (place != RUN_ON_GUARD && h != NULL &&
	    (place == RUN_ON_HOST || s->target == TARGET_HOST))
		e->login = model_conf(m)->hosts[h->id];
	else if (place != RUN_ON_GUARD)
		e->login = (struct conf_host){ .name = address,
			.address = address,
			.user = s->check->user,
			.ssh_config = s->check->ssh_config,
			.transport = TRANSPORT_OPENSSH };
	return e;
}

static void
add_script(struct checkrun *e, const char *type, const char *first,
    const char *second)
{
	char seconds[16];

	snprintf(seconds, sizeof seconds, "%d", e->timeout_ms / 1000);
	checkrun_add(e,
	    (const char *const[]){ "sh", "-c", check_sh, "check", seconds, type,
		first, second, NULL });
}

int
check_add_command(struct checkrun *e, const struct conf_check *c,
    const struct vmcommand_about *about, bool remote, struct err *err)
{
	struct vmcommand words;
	char port[16];

	e->port = c->port;
	switch (c->type) {
	case CHECK_PING: add_script(e, "ping", about->address, NULL); break;
	case CHECK_TCP:
		snprintf(port, sizeof port, "%d", c->port);
		if (remote)
			add_script(e, "tcp", about->address, port);
		break;
	case CHECK_SERVICE: add_script(e, "status", c->service, NULL); break;
	case CHECK_PLUGIN:
		if (vmcommand_make(&words, c->command, about, err) != 0)
			return -1;
		add_script(e, remote ? "remote-plugin" : "plugin", NULL, NULL);
		checkrun_add(e, words.argv);
		break;
	}
	return 0;
}

struct checkrun *
check_new_run(const struct model *m, const struct service *s, struct err *err)
{
	const struct conf_check *c = s->check;
	const struct host *h = service_host(m, s);
	struct checkrun *e =
	    begin(m, s, c->type == CHECK_SERVICE ? RUN_ON_TARGET : c->run_on,
		c->timeout_ms);
	const struct vmcommand_about about = { s->subject,
		h != NULL ? model_conf(m)->hosts[h->id].address : NULL,
		e->address, NULL, e->address };

	e->service = s->id;
	if (check_add_command(e, c, &about, c->run_on != RUN_ON_GUARD, err) ==
	    0)
		return e;
	checkrun_free(e);
	return NULL;
}

struct checkrun *
check_new_restart(const struct model *m, const struct service *s)
{
	enum { RESTART_MS = 180000 };
	struct checkrun *e = begin(m, s, RUN_ON_TARGET, RESTART_MS);

	add_script(e, "restart", s->check->service, NULL);
	return e;
}

/* Keeps whole values only: one that is cut would read as another number. */
static void
keep_perfdata(struct check_result *r, const char *text, size_t n, bool cut)
{
	char clean[3 * SPAN_TEXT_MAX + 1]; /* a bad byte becomes three */

	n = utf8_clean(clean, sizeof clean, text, n);
	if (cut || n >= sizeof r->perfdata) {
		n = n < sizeof r->perfdata ? n : sizeof r->perfdata - 1;
		while (n > 0 && clean[n] != ' ')
			n--;
	}
	memcpy(r->perfdata, clean, n);
	r->perfdata[n] = '\0';
}

/* Performance data follow a '|' in the first line, and another in the rest. */
void
check_read(struct check_result *r, int status, const char *output, size_t n)
{
	char text[2][SPAN_TEXT_MAX];
	size_t length[2] = { 0, 0 };
	bool first_line = true, data = false, cut = false;
	int lead = 0;

	for (size_t i = 0; i < n; i++) {
		char c = output[i];

		if (c == '|' && !data)
			data = true;
		else if (data && length[data] == SPAN_TEXT_MAX)
			cut = true;
		else if ((data || first_line) && length[data] < SPAN_TEXT_MAX)
			text[data][length[data]++] =
			    (char)(c == '\n' || c == '\r' || c == '\t' ? ' ' :
									 c);
		if (c == '\n' && first_line)
			first_line = data = false;
	}
	for (size_t k = 0; k < 2; k++)
		while (length[k] > 0 && text[k][length[k] - 1] == ' ')
			length[k]--;
	r->state =
	    status == CHECKRUN_TIMEOUT ? SERVICE_CRITICAL : SERVICE_UNKNOWN;
	if (status > SERVICE_UNKNOWN)
		lead = snprintf(r->output, sizeof r->output,
		    "exit code %d: ", status);
	else if (status >= 0)
		r->state = (enum service_state)status;
	utf8_clean(r->output + lead, sizeof r->output - (size_t)lead, text[0],
	    length[0]);
	keep_perfdata(r, text[1], length[1], cut);
}

/* Whether a number goes on where its unit should begin, as in 1,5 or 12:30. */
static bool
continues_number(const char *unit)
{
	return unit[0] != ';' && ispunct((unsigned char)unit[0]) &&
	    isdigit((unsigned char)unit[1]);
}

/* "ms", "%", "KB/s", or with a sign such as that for degrees. */
static bool
is_unit(const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		unsigned char c = (unsigned char)text[i];

		if (c < 0x80 && !isalpha(c) && c != '%' && c != '/')
			return false;
	}
	return true;
}

bool
check_next_value(struct check_value *v, const char **perfdata)
{
	const char *equals;

	while ((equals = strchr(*perfdata, '=')) != NULL) {
		const char *label = *perfdata + strspn(*perfdata, " '");
		size_t label_length, unit_length;
		char *unit;

		v->value = strtod(equals + 1, &unit);
		*perfdata = unit + strcspn(unit, " ");
		if (label == equals || unit == equals + 1 || equals[1] == ' ' ||
		    !isfinite(v->value) || continues_number(unit))
			continue;
		label_length = (size_t)(equals - label) - (equals[-1] == '\'');
		unit_length = strcspn(unit, "; ");
		if (label_length >= sizeof v->label ||
		    unit_length >= sizeof v->unit ||
		    !is_unit(unit, unit_length))
			continue;
		utf8_clean(v->label, sizeof v->label, label, label_length);
		utf8_clean(v->unit, sizeof v->unit, unit, unit_length);
		return true;
	}
	return false;
}
