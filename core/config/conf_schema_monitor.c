/* The settings of "checks" and "actions". */
#include "core/config/conf_schema.h"

enum { SECOND = 1000, HOUR = 3600 * SECOND, DAY = 24 * HOUR };

#define AT(type, field)                                                        \
	.offset = offsetof(struct type, field),                                \
	.size = sizeof(((struct type *)0)->field)
#define CHECK(field)  AT(conf_check, field)
#define ACTION(field) AT(conf_reaction, field)
#define TEXT(longest) .min = 1, .max = (longest)

static const struct conf_word check_types[] = {
	{ "ping", CHECK_PING },
	{ "tcp", CHECK_TCP },
	{ "service", CHECK_SERVICE },
	{ "plugin", CHECK_PLUGIN },
	{ NULL, 0 },
};

static const struct conf_word places[] = {
	{ "guard", RUN_ON_GUARD },
	{ "host", RUN_ON_HOST },
	{ "target", RUN_ON_TARGET },
	{ NULL, 0 },
};

static const struct conf_word reports[] = {
	{ "auto", TRI_AUTO },
	{ "yes", TRI_YES },
	{ "no", TRI_NO },
	{ NULL, 0 },
};

const struct conf_word conf_reaction_types[] = {
	{ "restart-service", REACT_RESTART_SERVICE },
	{ "restart-vm", REACT_RESTART_VM },
	{ "balance", REACT_BALANCE },
	{ "mail", REACT_MAIL },
	{ "webhook", REACT_WEBHOOK },
	{ "popup", REACT_POPUP },
	{ "script", REACT_SCRIPT },
	{ NULL, 0 },
};

static const struct conf_word messages[] = {
	{ "auto", MESSAGES_AUTO },
	{ "per-incident", MESSAGES_INCIDENT },
	{ "per-alarm", MESSAGES_ALARM },
	{ NULL, 0 },
};

const struct conf_setting conf_check_settings[] = {
	{ "name", CONF_NAME, true, CHECK(name), TEXT(48), .title = "Name",
	    .doc = "Of checks with one name, the first that matches counts." },
	{ "type", CONF_WORD, true, CHECK(type), .words = check_types,
	    .title = "Type", .doc = "What is checked." },
	{ "vms", CONF_LIST, CHECK(vms), TEXT(4095), .title = "VMs",
	    .doc = "Names or patterns of VMs." },
	{ "hosts", CONF_LIST, CHECK(hosts), TEXT(4095), .title = "Hosts",
	    .doc = "Names or patterns of hosts." },
	{ "machines", CONF_LIST, CHECK(machines), TEXT(4095),
	    .title = "Other machines",
	    .doc = "DNS names or addresses of other machines." },
	{ "cluster", CONF_TEXT, CHECK(cluster), TEXT(64), .title = "Cluster",
	    .doc = "Limits it to one cluster." },
	{ "group", CONF_NAME, CHECK(group), TEXT(64), .title = "Group",
	    .doc = "Its group in the services view." },
	{ "address", CONF_NAME, CHECK(address), TEXT(255), .title = "Address",
	    .doc = "Default: the ip= of a VM's vif, a host's address, or the "
		   "name." },
	{ "port", CONF_INT, CHECK(port), .max = 65535, .title = "TCP port",
	    .zero = "none",
	    .doc = "The port that a tcp check connects to; 0: none." },
	{ "service", CONF_NAME, CHECK(service), TEXT(128), .title = "Service",
	    .doc = "The systemd unit or init script, for service and "
		   "restart-service." },
	{ "command", CONF_TEXT, CHECK(command), TEXT(1000), .secret = true,
	    .file = CONF_FILE_COMMAND, .title = "Plugin command",
	    .doc = "For plugin; it may use {address}, {name} and {host}." },
	{ "run_on", CONF_WORD, CHECK(run_on), .words = places,
	    .title = "Runs on",
	    .doc =
		"Where it runs. A service check always runs on its target." },
	{ "user", CONF_NAME, CHECK(user), TEXT(64), .title = "SSH user",
	    .doc = "SSH user on a VM or other machine." },
	{ "ssh_config", CONF_PATH, CHECK(ssh_config), TEXT(1023),
	    .title = "SSH configuration file",
	    .doc = "SSH configuration for that login." },
	{ "interval", CONF_MS, CHECK(interval_ms), .min = SECOND, .max = DAY,
	    .def = 60000, .title = "Check every", .doc = "Time between runs." },
	{ "timeout", CONF_MS, CHECK(timeout_ms), .min = SECOND, .max = HOUR,
	    .def = 10000, .title = "Timeout",
	    .doc = "A longer run is killed and counts as critical." },
	{ "retries", CONF_INT, CHECK(retries), .max = 100, .def = 2,
	    .title = "Retries",
	    .doc = "Further failures before the state changes." },
	{ .name = NULL },
};

const struct conf_setting conf_reaction_settings[] = {
	{ "type", CONF_WORD, true, ACTION(type), .words = conf_reaction_types,
	    .title = "Type", .doc = "What is done." },
	{ "alarms", CONF_LIST, ACTION(alarms), TEXT(1023),
	    .title = "Kinds of alarm",
	    .doc = "Kinds of alarm, such as host-down; default: all." },
	{ "match", CONF_LIST, ACTION(match), TEXT(4095),
	    .title = "VMs and hosts",
	    .doc =
		"Names or patterns of VMs, hosts and machines; default: all." },
	{ "checks", CONF_LIST, ACTION(checks), TEXT(4095), .title = "Checks",
	    .doc = "Limits it to the alarms of these checks." },
	{ "cluster", CONF_TEXT, ACTION(cluster), TEXT(64), .title = "Cluster",
	    .doc = "Limits it to one cluster." },
	{ "warnings", CONF_BOOL, ACTION(warnings), .def = 1,
	    .title = "Also for warnings", .doc = "Also run for warnings." },
	{ "after", CONF_MS, ACTION(after_ms), .max = DAY, .title = "Delay",
	    .zero = "none", .doc = "Delay from the start of the alarm." },
	{ "repeat", CONF_MS, ACTION(repeat_ms), .max = DAY,
	    .title = "Repeat every", .zero = "default",
	    .doc = "Time between runs while the alarm lasts. 0 s: once, but a "
		   "mail or chat post that needs a person is repeated, less "
		   "and less often." },
	{ "limit", CONF_INT, ACTION(limit), .max = 10000, .title = "Run limit",
	    .zero = "default",
	    .doc = "Most runs for one alarm within \"per\"; 0: 3 for restarts "
		   "and balance, else no limit." },
	{ "per", CONF_MS, ACTION(per_ms), .min = SECOND, .max = DAY,
	    .def = HOUR, .title = "Period of the run limit",
	    .doc = "The period of the limit." },
	{ "recovery", CONF_BOOL, ACTION(recovery), .def = 1,
	    .title = "Notify of recovery",
	    .doc = "Also notify when the alarm ends." },
	{ "messages", CONF_WORD, ACTION(messages), .words = messages,
	    .title = "Message grouping",
	    .doc = "per-incident skips alarms that only follow from an "
		   "incident, an unreachable host or maintenance. auto is "
		   "per-alarm for a script. An action with alarms, match or "
		   "checks always gets each alarm." },
	{ "report", CONF_WORD, ACTION(report), .words = reports,
	    .def = TRI_AUTO, .title = "Gets the weekly report",
	    .doc = "Whether it gets the weekly report. auto: if it is a mail "
		   "that gets every alarm and warning at once." },
	{ "to", CONF_TEXT, ACTION(to), TEXT(500), .title = "Mail recipients",
	    .doc = "For mail: addresses, separated by commas." },
	{ "smtp", CONF_NAME, ACTION(smtp), TEXT(300), .title = "SMTP server",
	    .doc = "For mail: smtp://HOST:PORT with STARTTLS, or "
		   "smtps://HOST:PORT; default: sendmail." },
	{ "from", CONF_NAME, ACTION(from), TEXT(254), .title = "Mail sender",
	    .doc = "For mail: the sender. With smtp, the default is the user "
		   "if that is an address, else the first recipient." },
	{ "user", CONF_NAME, ACTION(user), TEXT(254), .title = "SMTP user",
	    .doc = "The login on the SMTP server, which must then offer TLS." },
	{ "password_file", CONF_PATH, ACTION(password_file), TEXT(1023),
	    .title = "SMTP password file",
	    .doc = "A file whose first line is the SMTP password." },
	{ "url", CONF_TEXT, ACTION(url), TEXT(1023), .secret = true,
	    .title = "Webhook URL",
	    .doc = "For webhook: receives a POST with JSON." },
	{ "command", CONF_TEXT, ACTION(command), TEXT(1000), .secret = true,
	    .file = CONF_FILE_COMMAND, .title = "Script command",
	    .doc = "For script: a shell command, which gets XENDECK_* "
		   "variables." },
	{ .name = NULL },
};
