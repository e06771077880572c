/* Seed disks: cloud-init's NoCloud files, or a Windows answer file. The planner
 * has checked the name and the addresses, so they need no escaping; a key's
 * comment does. */
#include "backends/task/seed.h"

#include <string.h>

#include "backends/task/files.h"
#include "backends/task/tool.h"

/* The text with every `from` replaced. */
static const char *
replace(struct taskrun *t, const char *text, char from, const char *with)
{
	char *result = arena_alloc(&t->mem, strlen(text) * strlen(with) + 1);

	for (char *to = result; *text != '\0'; text++) {
		if (*text == from)
			to = stpcpy(to, with);
		else
			*to++ = *text;
	}
	return result;
}

static int
put(struct taskrun *t, const char *directory, const char *name,
    const char *text, struct err *err)
{
	return files_write(taskrun_text(t, "%s/%s", directory, name), text,
	    strlen(text), err);
}

static const char *
user_data(struct taskrun *t, const char *keys)
{
	const char *list = "", *mounts = "";

	if (*keys != '\0') {
		keys = arena_strndup(&t->mem, keys, strlen(keys) - 1);
		list = taskrun_text(t, "ssh_authorized_keys:\n  - '%s'\n",
		    replace(t, replace(t, keys, '\'', "''"), '\n', "'\n  - '"));
	}
	if (taskrun_has(t, "swap"))
		mounts = "mounts: [ [ /dev/xvdb, none, swap, nofail, "
			 "\"0\", \"0\" ] ]\n";
	return taskrun_text(t,
	    "#cloud-config\n"
	    "disable_root: false\n"
	    "manage_etc_hosts: localhost\n"
	    "%s%s",
	    list, mounts);
}

static const char *
network_config(struct taskrun *t)
{
	const char *address = taskrun_arg(t, "address"), *type = "dhcp", *text;

	if (*address != '\0')
		type = strchr(address, ':') != NULL ? "static6" : "static";
	text = taskrun_text(t,
	    "version: 1\n"
	    "config:\n"
	    "- type: physical\n"
	    "  name: eth0\n"
	    "  mac_address: '%s'\n"
	    "  subnets:\n"
	    "  - type: %s\n",
	    taskrun_arg(t, "mac"), type);
	if (*address != '\0')
		text = taskrun_text(t, "%s    address: '%s'\n", text, address);
	if (taskrun_has(t, "gateway"))
		text = taskrun_text(t, "%s    gateway: '%s'\n", text,
		    taskrun_arg(t, "gateway"));
	if (taskrun_has(t, "dns"))
		text = taskrun_text(t, "%s    dns_nameservers: [ \"%s\" ]\n",
		    text, replace(t, taskrun_arg(t, "dns"), ',', "\", \""));
	return text;
}

static int
write_cloud_init(struct taskrun *t, const char *directory, const char *keys,
    struct err *err)
{
	const char *meta =
	    taskrun_text(t, "instance-id: \"%s\"\nlocal-hostname: \"%s\"\n",
		taskrun_arg(t, "uuid"), taskrun_arg(t, "name"));

	if (put(t, directory, "meta-data", meta, err) != 0 ||
	    put(t, directory, "user-data", user_data(t, keys), err) != 0)
		return -1;
	return put(t, directory, "network-config", network_config(t), err);
}

static const char *
component(struct taskrun *t, const char *name, const char *body)
{
	return taskrun_text(t,
	    "<component name=\"Microsoft-Windows-%s\" "
	    "processorArchitecture=\"amd64\" "
	    "publicKeyToken=\"31bf3856ad364e35\" language=\"neutral\" "
	    "versionScope=\"nonSxS\">%s</component>\n",
	    name, body);
}

#define INTERFACE     "<Interfaces><Interface wcm:action=\"add\">"
#define INTERFACE_END "</Interface></Interfaces>"
#define ADDRESS       "<IpAddress wcm:action=\"add\" wcm:keyValue=\"1\">"

static const char *
windows_address(struct taskrun *t, const char *nic)
{
	const char *route = "";

	if (!taskrun_has(t, "address"))
		return "";
	if (taskrun_has(t, "gateway"))
		route = taskrun_text(t,
		    "<Routes><Route wcm:action=\"add\">"
		    "<Identifier>0</Identifier><Prefix>0.0.0.0/0</Prefix>"
		    "<NextHopAddress>%s</NextHopAddress></Route></Routes>",
		    taskrun_arg(t, "gateway"));
	return component(t, "TCPIP",
	    taskrun_text(t,
		INTERFACE
		"<Ipv4Settings><DhcpEnabled>false</DhcpEnabled></Ipv4Settings>"
		"<Identifier>%s</Identifier><UnicastIpAddresses>" ADDRESS
		"%s</IpAddress></UnicastIpAddresses>%s" INTERFACE_END,
		nic, taskrun_arg(t, "address"), route));
}

static const char *
windows_dns(struct taskrun *t, const char *nic)
{
	const char *dns = taskrun_arg(t, "dns");

	if (*dns == '\0')
		return "";
	return component(t, "DNS-Client",
	    taskrun_text(t,
		INTERFACE
		"<Identifier>%s</Identifier><DNSServerSearchOrder>" ADDRESS
		"%.*s</IpAddress></DNSServerSearchOrder>" INTERFACE_END,
		nic, (int)strcspn(dns, ","), dns));
}

static int
write_windows(struct taskrun *t, const char *directory, struct err *err)
{
	const char *nic = replace(t, taskrun_arg(t, "mac"), ':', "-");
	const char *name = taskrun_text(t, "<ComputerName>%s</ComputerName>",
	    taskrun_arg(t, "name"));
	const char *text = taskrun_text(t,
	    "<unattend xmlns=\"urn:schemas-microsoft-com:unattend\" xmlns:wcm="
	    "\"http://schemas.microsoft.com/WMIConfig/2002/State\">"
	    "<settings pass=\"specialize\">\n%s%s%s</settings></unattend>\n",
	    component(t, "Shell-Setup", name), windows_address(t, nic),
	    windows_dns(t, nic));

	if (put(t, directory, "unattend.xml", text, err) != 0)
		return -1;
	return put(t, directory, "Autounattend.xml", text, err);
}

int
seed_make(struct taskrun *t, const char *image, const char *keys,
    struct err *err)
{
	const char *directory = taskrun_path(t, "seed-files", err);
	int rc;

	if (directory == NULL ||
	    tool_need("genisoimage", "genisoimage", err) != 0 ||
	    files_remove_tree(directory, err) != 0 ||
	    files_make_directories(directory, err) != 0)
		return -1;
	if (strcmp(taskrun_arg(t, "setup"), "windows") == 0)
		rc = write_windows(t, directory, err);
	else
		rc = write_cloud_init(t, directory, keys, err);
	if (rc != 0)
		return -1;
	return tool_run(TOOL_ARGV("genisoimage", "-quiet", "-V", "cidata", "-J",
			    "-r", "-o", image, directory),
	    NULL, NULL, 0, err);
}
