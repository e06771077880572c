/* The settings of ssh_config under which the libssh2 transport does what the
 * OpenSSH transport would. Any other is left to ssh, also one that is newer
 * than these lists. `ssh -G` prints most settings even at their defaults. */
#include "backends/ssh/sshhonour.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "core/base/items.h"

#define SIGNATURES                                                             \
	"ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,"                 \
	"ecdsa-sha2-nistp521,rsa-sha2-512,rsa-sha2-256"

static const char *const any_value[] = {
	/* sshoptions.c reads these, or ssh has applied them to what it read. */
	"AddressFamily,CanonicalDomains,CanonicalizeFallbackLocal,"
	"CanonicalizeMaxDots,CanonicalizePermittedCNAMEs,GlobalKnownHostsFile,"
	"GSSAPIAuthentication,Host,HostKeyAlias,Hostname,IdentitiesOnly,"
	"IdentityAgent,IdentityFile,IgnoreUnknown,Port,ProxyCommand,ProxyJump,"
	"Tag,User,UserKnownHostsFile",
	/* xendeck overrides these for ssh too: see sshopts.h. */
	"BatchMode,ClearAllForwardings,ConnectionAttempts,ConnectTimeout,"
	"ControlMaster,ControlPath,ControlPersist,EscapeChar,ForwardAgent,"
	"ForwardX11,LogLevel,PermitLocalCommand,RemoteCommand,RequestTTY,"
	"ServerAliveCountMax,ServerAliveInterval,StrictHostKeyChecking,"
	"UpdateHostKeys",
	/* Its logins have no forwardings, */
	"DynamicForward,ExitOnForwardFailure,ForwardX11Timeout,"
	"ForwardX11Trusted,GatewayPorts,LocalForward,PermitRemoteOpen,"
	"RemoteForward,StreamLocalBindMask,StreamLocalBindUnlink,Tunnel,"
	"TunnelDevice,XAuthLocation",
	/* no user to ask or to tell, */
	"EnableEscapeCommandline,FingerprintHash,HashKnownHosts,"
	"KbdInteractiveAuthentication,KbdInteractiveDevices,LogVerbose,"
	"NumberOfPasswordPrompts,ObscureKeystrokeTiming,PasswordAuthentication,"
	"SyslogFacility,VisualHostKey,WarnWeakCrypto",
	/* and only the sessions that xendeck opens. */
	"ForkAfterAuthentication,LocalCommand,SendEnv,SessionType,StdinNull",
	/* These are details of something that selects ssh itself. */
	"CASignatureAlgorithms,EnableSSHKeysign,GSSAPIDelegateCredentials,"
	"GSSAPIKexAlgorithms,GSSAPIRenewalForcesRekey,GSSAPITrustDns,"
	"HostbasedAcceptedAlgorithms,SecurityKeyProvider",
	/* Debian 11's names for two of all those. */
	"ChallengeResponseAuthentication,HostbasedKeyTypes",
};

/* The value must be one of these. */
static const struct {
	const char *name, *values;
} defaults[] = {
	{ "AddKeysToAgent", "false" },
	{ "CanonicalizeHostname", "false" },
	{ "ChannelTimeout", "none" },
	{ "CheckHostIP", "no" },
	{ "Compression", "no" },
	{ "GSSAPIKeyExchange", "no" },
	{ "HostbasedAuthentication", "no" },
	{ "IPQoS", "lowdelay throughput,af21 cs1,ef cs1,ef none" },
	{ "NoHostAuthenticationForLocalhost", "no" },
	{ "ProxyUseFdpass", "no" },
	{ "PubkeyAuthentication", "true,yes" },
	{ "RekeyLimit", "0 0" },
	{ "RequiredRSASize", "1024" },
	{ "TCPKeepAlive", "yes" },
	{ "VerifyHostKeyDNS", "false" },
};

/* Even a forced libssh2 must not ignore these. */
static const char essential[] =
    "BindAddress,BindInterface,CertificateFile,KnownHostsCommand,"
    "PKCS11Provider,ProxyUseFdpass,RevokedHostKeys";

/* The value must allow all that libssh2 may use. */
static const struct {
	const char *name, *used;
} lists[] = {
	{ "Ciphers", SSHHONOUR_CIPHERS },
	{ "HostKeyAlgorithms", SIGNATURES },
	{ "KexAlgorithms", SSHHONOUR_KEX },
	{ "MACs", SSHHONOUR_MACS },
	{ "PreferredAuthentications", "publickey" },
	{ "PubkeyAcceptedAlgorithms", SIGNATURES },
	{ "PubkeyAcceptedKeyTypes", SIGNATURES },
};

static bool
has_all(const char *list, const char *words)
{
	for (; *words != '\0'; words = items_next(words, ","))
		if (!items_has(list, ",", words, strcspn(words, ",")))
			return false;
	return true;
}

enum sshhonour
sshhonour_setting(const char *name, const char *value)
{
	for (size_t i = 0; i < sizeof any_value / sizeof *any_value; i++)
		if (items_has(any_value[i], ",", name, strlen(name)))
			return SSHHONOUR_FULLY;
	for (size_t i = 0; i < sizeof defaults / sizeof *defaults; i++)
		if (strcasecmp(name, defaults[i].name) == 0 &&
		    items_has(defaults[i].values, ",", value, strlen(value)))
			return SSHHONOUR_FULLY;
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		if (strcasecmp(name, lists[i].name) == 0 &&
		    has_all(value, lists[i].used))
			return SSHHONOUR_FULLY;
	if (items_has(essential, ",", name, strlen(name)) &&
	    strcasecmp(value, "none") != 0)
		return SSHHONOUR_NOT;
	return SSHHONOUR_SKIPS;
}
