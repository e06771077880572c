/* Validates the monitoring settings. */
#include "core/monitor/conf_monitor.h"

#include <string.h>

#include "core/alarms/alarm.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/weburl.h"
#include "core/model/vmcommand.h"
#include "core/monitor/weekly_time.h"

static bool
lacks_cluster(const struct conf *c, const char *name)
{
	return name != NULL && conf_find_cluster(c, name) == CONF_NO_CLUSTER;
}

static const char *
check_problem(const struct conf *c, const struct conf_check *x, struct err *err)
{
	const struct vmcommand_about any = { "name", "host", "0.0.0.0", NULL,
		"address" };
	struct vmcommand words;

	if (x->vms == NULL && x->hosts == NULL && x->machines == NULL)
		return "missing \"vms\", \"hosts\" or \"machines\"";
	if (x->machines != NULL &&
	    (globs_is_pattern(x->machines) || x->run_on == RUN_ON_HOST))
		return "\"machines\" allows neither patterns nor run_on = "
		       "\"host\"";
	if (x->type == CHECK_TCP && x->port == 0)
		return "missing \"port\"";
	if (x->service != NULL ? strpbrk(x->service, "/*?[") != NULL :
				 x->type == CHECK_SERVICE)
		return "\"service\" must name one unit or init script";
	if (x->type == CHECK_PLUGIN && x->command == NULL)
		return "missing \"command\"";
	if (x->command != NULL &&
	    vmcommand_make(&words, x->command, &any, err) != 0)
		return err->msg;
	return lacks_cluster(c, x->cluster) ? "unknown \"cluster\"" : NULL;
}

static bool
names_an_alarm(const char *word)
{
	for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++)
		if (globs_match(word, alarm_kind_name(k)))
			return true;
	return false;
}

static bool
names_a_check(const struct conf *c, const char *word, bool with_service)
{
	for (const struct conf_check *x = c->checks;
	     c->nchecks > 0 && x < c->checks + c->nchecks; x++)
		if (x->name != NULL && globs_match(word, x->name) &&
		    (!with_service || x->service != NULL))
			return true;
	return false;
}

bool
conf_monitor_is_web_url(const char *url)
{
	return str_begins(url, "http://") || str_begins(url, "https://");
}

bool
conf_monitor_has_addresses(const char *list)
{
	const char *s = list + strspn(list, ", ");

	do {
		size_t n = strcspn(s, ", "), at = strcspn(s, "@");

		if (at == 0 || at + 1 >= n)
			return false;
		s += n + strspn(s + n, ", ");
	} while (*s != '\0');
	return strpbrk(list, "<>;:\"") == NULL;
}

bool
conf_monitor_is_unfiltered(const struct conf_reaction *r)
{
	return r->warnings && r->alarms == NULL && r->match == NULL &&
	    r->checks == NULL;
}

static const char *
mail_problem(const struct conf_reaction *x)
{
	if (x->to == NULL)
		return "missing \"to\"";
	if (x->from != NULL &&
	    (!conf_monitor_has_addresses(x->from) ||
		strchr(x->from, ',') != NULL))
		return "\"from\" must be an address such as xen@example.net";
	if ((x->user == NULL) != (x->password_file == NULL))
		return "a login needs \"user\" and \"password_file\"";
	if (x->smtp == NULL)
		return x->user != NULL ? "a login needs \"smtp\"" : NULL;
	if ((!str_begins(x->smtp, "smtp://") &&
		!str_begins(x->smtp, "smtps://")) ||
	    strchr(x->smtp, '@') != NULL)
		return "\"smtp\" must be smtp://HOST:PORT or smtps://HOST:PORT";
	if (!conf_monitor_has_addresses(x->to))
		return "with \"smtp\", \"to\" takes only addresses such as "
		       "ops@example.net";
	return NULL;
}

static const char *
reaction_problem(const struct conf *c, const struct conf_reaction *x)
{
	char word[GLOBS_WORD];

	for (const char *list = x->alarms; globs_word(&list, word);)
		if (!names_an_alarm(word))
			return "\"alarms\" has an unknown kind; "
			       "monitoring.md lists the kinds";
	for (const char *list = x->checks; globs_word(&list, word);)
		if (!names_a_check(c, word, false))
			return "\"checks\" names an unknown check";
	if (x->type <= REACT_BALANCE && x->alarms == NULL && x->checks == NULL)
		return "missing \"alarms\" or \"checks\"";
	if (x->type == REACT_RESTART_SERVICE &&
	    !names_a_check(c, x->checks != NULL ? x->checks : "*", true))
		return "none of its checks has a \"service\" to restart";
	if (x->type == REACT_MAIL && mail_problem(x) != NULL)
		return mail_problem(x);
	if (x->type == REACT_WEBHOOK && !conf_monitor_is_web_url(x->url))
		return "\"url\" must begin with http:// or https://";
	if (weburl_is_masked(x->url))
		return "\"url\" is masked; write it in full";
	if (x->report == TRI_YES && !weekly_time_is_for(c, x))
		return "only a mail, webhook or script can get the \"report\"";
	if (x->type == REACT_SCRIPT && x->command == NULL)
		return "missing \"command\"";
	return lacks_cluster(c, x->cluster) ? "unknown \"cluster\"" : NULL;
}

void
conf_monitor_check(const struct conf *c, struct conf_errors *errs)
{
	const char *why;
	struct err err;

	if (c->history != NULL && !str_begins(c->history, "postgresql://") &&
	    !str_begins(c->history, "postgres://"))
		conf_errors_add(errs, NULL, 0,
		    "\"history\" must begin with postgresql://");
	if (weburl_is_masked(c->history) || weburl_is_masked(c->heartbeat))
		conf_errors_add(errs, NULL, 0,
		    "the URL of \"%s\" is masked; write it in full",
		    weburl_is_masked(c->history) ? "history" : "heartbeat");
	if (c->heartbeat != NULL && !conf_monitor_is_web_url(c->heartbeat))
		conf_errors_add(errs, NULL, 0,
		    "\"heartbeat\" must begin with http:// or https://");
	if (weekly_time_check(c, &err) != 0)
		conf_errors_add(errs, NULL, 0, "%s", err.msg);
	for (size_t i = 0; i < c->nchecks; i++)
		if ((why = check_problem(c, &c->checks[i], &err)) != NULL)
			conf_errors_add(errs, c->checks[i].file,
			    c->checks[i].line, "check: %s", why);
	for (size_t i = 0; i < c->nreactions; i++)
		if ((why = reaction_problem(c, &c->reactions[i])) != NULL)
			conf_errors_add(errs, c->reactions[i].file,
			    c->reactions[i].line, "action: %s", why);
}
