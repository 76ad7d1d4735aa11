"""Runs Daybook's programs and PostgreSQL in a temporary folder, with a fixed date, time zone and locale."""

import contextlib
import datetime
import http.client
import json
import os
import pwd
import shlex
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path

DATA = Path(__file__).resolve().parent / "data"
PASSWORD = "a long password"
TIMEOUT_SECONDS = 120


class Sandbox(contextlib.ExitStack):
    """Owns the folder and the servers. The clock of the programs starts at the ISO 8601 time `start`."""

    def __init__(self, programs, start):
        super().__init__()
        self.programs = Path(programs).resolve()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.address = None
        faketime = Path(os.environ["DAYBOOK_FAKETIME"]).resolve(strict=True)  # The loader ignores a missing library.
        offset = round(datetime.datetime.fromisoformat(start).timestamp() - time.time())
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith(("DAYBOOK_", "DBUS_", "FAKETIME", "LANG", "PG", "XDG_"))}
        self.environment.update(HOME=str(self.folder), TZ="Europe/Berlin", LC_ALL="C.UTF-8", no_proxy="127.0.0.1",
                                DAYBOOK_SESSION_FOLDER=str(self.folder / "sessions"), LD_PRELOAD=str(faketime),
                                FAKETIME=f"{offset:+}", FAKETIME_DONT_FAKE_MONOTONIC="1")

    def run(self, *command, statuses=(0,), **options):
        """Returns the output of `command`. Fails if its exit status is not in `statuses`."""
        result = subprocess.run(command, capture_output=True, encoding="utf-8", timeout=TIMEOUT_SECONDS,
                                **{"env": self.environment, "cwd": self.folder, **options})
        if result.returncode not in statuses:
            raise AssertionError(f"{command} ended with status {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    def cli(self, device, line, statuses=(0,)):
        """Runs daybook-cli with the data folder `device`, and returns its JSON output."""
        arguments = [word.encode() for word in shlex.split(line)]
        return json.loads(self.run(self.programs / "daybook-cli", "--json", "--data", device, *arguments,
                                   statuses=statuses, input=PASSWORD + "\n"))

    def start_server(self, database):
        """Starts daybook-server with the URL `database`, sets `address`, and returns the process."""
        server = self.enter_context(subprocess.Popen(
            [self.programs / "daybook-server", "serve", "--listen=127.0.0.1:0", "--registration=open",
             "--database", database], env=self.environment, stdout=subprocess.PIPE, text=True))
        self.callback(server.terminate)
        self.address = server.stdout.readline().strip().partition("http://")[2]
        if not self.address:
            raise AssertionError(f"The server cannot open {database}.")
        return server

    def send(self, method, target, headers, body=None):
        """Sends a request to the server, and returns the status, the headers and the JSON body of the response."""
        with contextlib.closing(http.client.HTTPConnection(self.address, timeout=TIMEOUT_SECONDS)) as connection:
            connection.request(method, target, body.encode() if body else None, headers)
            response = connection.getresponse()
            return {"status": response.status, "headers": dict(response.getheaders()),
                    "body": json.loads(response.read() or "null")}

    def run_postgresql_tool(self, name, *arguments, **options):
        return self.run(Path(os.environ["DAYBOOK_POSTGRESQL_FOLDER"], name), *arguments, **options)

    def start_postgresql(self):
        """Starts PostgreSQL on a loopback port, and returns the URL of an empty database."""
        folder = self.enter_context(tempfile.TemporaryDirectory())
        options = {"cwd": folder, "env": {**self.environment, "LD_PRELOAD": ""}}
        if os.geteuid() == 0:  # PostgreSQL does not run as root.
            user = pwd.getpwnam("nobody")
            os.chown(folder, user.pw_uid, user.pw_gid)
            options.update(user=user.pw_uid, group=user.pw_gid, extra_groups=[])
        self.run_postgresql_tool("initdb", "--pgdata=data", "--username=daybook", "--auth=trust", "--encoding=UTF8",
                                 "--locale=C", "--no-sync", **options)
        # SO_REUSEADDR lets PostgreSQL listen on the port, while the kernel assigns it to no other process.
        reservation = self.enter_context(socket.socket())
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        port = reservation.getsockname()[1]
        server = self.enter_context(subprocess.Popen(
            [Path(os.environ["DAYBOOK_POSTGRESQL_FOLDER"], "postgres"), "-D", "data", "-F", "-h", "127.0.0.1",
             "-p", str(port), "-k", "", "-c", "log_min_messages=panic"], **options))
        self.callback(server.send_signal, signal.SIGINT)
        url = f"postgresql://daybook@127.0.0.1:{port}/postgres"
        while "accepting" not in self.run_postgresql_tool("pg_isready", "--dbname", url, statuses=(0, 1, 2)):
            if server.poll() is not None:
                raise AssertionError("Cannot start PostgreSQL.")
            time.sleep(0.05)
        return url
