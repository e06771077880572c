#!/usr/bin/python3
"""Mail servers on loopback, with Debian's aiosmtpd: smtpd.py DIRECTORY.

It reads smtp.pem and smtp-password there, and appends each mail to inbox. smtp-ports
gets four ports: with STARTTLS, with TLS from the start, without TLS, and of a relay
that offers STARTTLS. The file reply-ADDRESS has their answer to that recipient.
asked gets each recipient, and ehlo the name that the last client gave.
"""
import asyncio
import logging
import pathlib
import ssl
import sys
import warnings

from aiosmtpd.smtp import SMTP, AuthResult

folder = pathlib.Path(sys.argv[1])


def authenticate(server, session, envelope, mechanism, given):
    right = given.password + b"\n" == (folder / "smtp-password").read_bytes()
    return AuthResult(success=right, handled=False, auth_data=given.login.decode())


class Inbox:
    async def handle_RCPT(self, server, session, envelope, address, options):
        (folder / "ehlo").write_text(session.host_name + "\n")
        with open(folder / "asked", "a", encoding="utf-8") as log:
            print(address, file=log)
        if (reply := folder / f"reply-{address}").exists():
            return reply.read_text().strip()
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if "spam@example.net" in envelope.rcpt_tos:
            return "554-rejected\r\n554 as spam"
        if envelope.content.count(b"\n") != envelope.content.count(b"\r\n"):
            return "550 bare line feed"
        with open(folder / "inbox", "a", encoding="utf-8") as log:
            print("login", session.auth_data, "from", envelope.mail_from, "to", *envelope.rcpt_tos, file=log)
            log.write(envelope.content.decode().replace("\r", ""))
        return "250 queued"


async def listen(tls=None, **options):
    server = await asyncio.get_running_loop().create_server(
        lambda: SMTP(Inbox(), hostname="test", authenticator=authenticate, **options), "127.0.0.1", 0, ssl=tls)
    return str(server.sockets[0].getsockname()[1])


async def main():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(folder / "smtp.pem")
    ports = [await listen(tls_context=tls, require_starttls=True, auth_required=True),
             await listen(tls, auth_required=True, auth_require_tls=False),
             await listen(auth_require_tls=False),
             await listen(tls_context=tls)]
    (folder / "smtp-ports").write_text(" ".join(ports) + "\n")
    await asyncio.Event().wait()


logging.disable()
warnings.simplefilter("ignore")
asyncio.run(main())
