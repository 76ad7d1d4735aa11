"""A server behind a proxy with faults, and a command-line client."""

import contextlib
import http.client
import http.server
import json
import os
import subprocess
import threading
import time
from pathlib import Path

from selenium.common.exceptions import NoSuchElementException, StaleElementReferenceException

PROGRAMS = Path(os.environ['DAYBOOK_PROGRAM_FOLDER'])
PREFIX = '/apps/daybook'
TIME_ZONE = 'Europe/Berlin'
os.environ.update(no_proxy='*', NO_PROXY='*', LC_ALL='C.UTF-8', LANGUAGE='en', TZ=TIME_ZONE, DAYBOOK_TEST_FAST_PASSWORD_HASH='1')


def wait_for(read, expected=True):
    """Waits until read() returns expected."""
    deadline = time.monotonic() + 60
    actual = None
    while time.monotonic() < deadline:
        with contextlib.suppress(NoSuchElementException, StaleElementReferenceException):
            if (actual := read()) == expected:
                return
        time.sleep(0.05)
    raise AssertionError(f'{actual!r} != {expected!r}')


def numbers_of(entry):
    """Returns the stored numbers of entry by field key."""
    return {key: value['number'] for key, value in entry.get('values', {}).items()}


class ProxyRequest(http.server.BaseHTTPRequestHandler):
    def forward(self):
        """Returns the status, headers and body of the server's response."""
        with contextlib.closing(http.client.HTTPConnection(self.server.upstream)) as connection:
            connection.request(self.command, self.path[len(PREFIX):], self.body, dict(self.headers))
            response = connection.getresponse()
            return response.status, dict(response.getheaders()), response.read()

    def do_GET(self):
        with contextlib.suppress(OSError, http.client.HTTPException):
            self.body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
            handler = '/phone' in self.path and self.server.fault or ProxyRequest.forward
            if self.path.startswith(PREFIX) and (response := handler(self)):
                status, headers, body = response
                self.send_response_only(status)
                for name, value in {**headers, 'Content-Length': len(body), 'Connection': 'close'}.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

    do_POST = do_PUT = do_DELETE = do_GET


class Server(http.server.ThreadingHTTPServer):
    """Runs daybook-server under a path prefix.

    If fault is set, it handles the phone's requests like ProxyRequest.forward(), or returns None to disconnect.
    """

    fault = None
    request_queue_size = 64

    def __init__(self, folder):
        super().__init__(('127.0.0.1', 0), ProxyRequest)
        self.database = folder / 'server.sqlite'
        self.url = f'http://127.0.0.1:{self.server_port}{PREFIX}'
        self.start()
        threading.Thread(target=self.serve_forever, args=[0.05]).start()

    def command(self, *arguments):
        return [PROGRAMS / 'daybook-server', *arguments, '--database', f'sqlite:///{self.database}']

    def run(self, *arguments):
        subprocess.run(self.command(*arguments), check=True, stdout=subprocess.DEVNULL)

    def start(self):
        command = self.command('serve', '--listen', '127.0.0.1:0', '--registration', 'open', '--sign-ups-per-hour', '0',
                               '--log-level', 'warning')
        # No figure may depend on the time zone of the server.
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env={**os.environ, 'TZ': 'Pacific/Honolulu'})
        self.upstream = self.process.stdout.readline().strip().removeprefix('listening on http://')

    def stop(self):
        self.process.terminate()
        self.process.communicate()

    def erase_database(self):
        for path in self.database.parent.glob(f'{self.database.name}*'):
            path.unlink()

    def close(self):
        self.shutdown()
        self.server_close()
        self.stop()


class Computer:
    """Runs daybook-cli on a new account."""

    def __init__(self, folder, server, username):
        self.folder = folder / username
        self.account = ['--keep-session-in-file', '--server', server.url, '--username', username]
        self('sign-up', *self.account)

    def __call__(self, *arguments):
        result = subprocess.run([PROGRAMS / 'daybook-cli', '--json', '--data', self.folder, *arguments],
                                input='a long secret\n', capture_output=True, encoding='utf-8', check=False)
        assert result.returncode == 0, result
        return json.loads(result.stdout)

    def entries(self):
        self('sync')
        return self('list')['entries']

    def values(self):
        return sorted(number for entry in self.entries() for number in numbers_of(entry).values())

    def id_of(self, value):
        return next(entry['clientEntryId'] for entry in self.entries() if value in numbers_of(entry).values())

    def link(self, *options):
        self('sync')
        return self('device', 'add-phone', *options)['link']
