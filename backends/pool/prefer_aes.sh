# shellcheck shell=sh
# Precedes a script that runs its arguments, "ssh -o Ciphers=LIST ...". It drops that
# option unless backends/ssh/sshcipher.c would give it on this host, and starts no process.
has_aes() {
	while read -r line; do
		case $line in *' aes '*) return 0 ;; '') break ;; esac
	done </proc/cpuinfo
	return 1
}
is_cipher_chosen() {
	for file in ~/.ssh/config ~root/.ssh/config /etc/ssh/ssh_config /etc/ssh/ssh_config.d/*.conf; do
		[ -r "$file" ] || continue
		while read -r line || [ -n "$line" ]; do
			case $line in
			'Include /etc/ssh/ssh_config.d/*.conf') ;;
			[Cc][Ii][Pp][Hh][Ee][Rr][Ss]* | [Ii][Nn][Cc][Ll][Uu][Dd][Ee]*) return 0 ;;
			esac
		done <"$file"
	done
	return 1
}
if is_cipher_chosen || ! has_aes; then
	shift 3
	set -- ssh "$@"
fi
