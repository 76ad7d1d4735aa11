"""A server behind a proxy with faults, a command-line client, and a browser with the screen of a phone."""

import contextlib
import http.client
import http.server
import json
import os
import shutil
import signal
import subprocess
import threading
import time
from pathlib import Path

from selenium import webdriver
from selenium.common.exceptions import NoSuchElementException, StaleElementReferenceException, WebDriverException

PROGRAMS = Path(os.environ['DAYBOOK_PROGRAM_FOLDER'])
PREFIX = '/apps/daybook'
os.environ.update(no_proxy='*', NO_PROXY='*', LC_ALL='C.UTF-8', LANGUAGE='en', DAYBOOK_TEST_FAST_PASSWORD_HASH='1')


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
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        self.upstream = self.process.stdout.readline().strip().removeprefix('listening on http://')

    def stop(self):
        self.process.terminate()
        self.process.communicate()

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


class Phone:
    """Operates the page in Chromium, in the time zone of Berlin. Only loopback hosts and insecure.test resolve."""

    def __init__(self, folder, server=None):
        self.profile = folder / 'browser'
        self.server = server
        self.start()

    def start(self):
        self.process = subprocess.Popen(['chromedriver', '--port=0'], stdout=subprocess.PIPE, text=True,
                                        env={**os.environ, 'TZ': 'Europe/Berlin'}, start_new_session=True)
        port = next(line for line in self.process.stdout if 'successfully' in line).split()[-1].rstrip('.')
        options = webdriver.ChromeOptions()
        options.binary_location = shutil.which('chromium')
        options.arguments.extend([
            '--headless', '--disable-gpu', '--disable-component-update', '--no-proxy-server',
            # These features start processes that the tests do not use.
            '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess',
            '--host-resolver-rules=MAP insecure.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
            f'--user-data-dir={self.profile}', '--accept-lang=en-US', *['--no-sandbox'] * (os.geteuid() == 0)])
        self.driver = webdriver.Remote(f'http://127.0.0.1:{port}', options=options)
        self.driver.command_executor._commands['executeCdpCommand'] = ('POST', '/session/$sessionId/goog/cdp/execute')
        self.emulate_screen()

    def emulate_screen(self):
        self.devtools('Emulation.setDeviceMetricsOverride', width=360, height=740, deviceScaleFactor=1, mobile=False)

    def set_language(self, language):
        """Sets the language of the current tab."""
        self.devtools('Emulation.setUserAgentOverride', userAgent=self.evaluate('navigator.userAgent'), acceptLanguage=language)

    def reset(self):
        """Replaces all tabs with an empty tab, and erases the page's data, because a later server can get the same port."""
        try:
            old_tabs = self.driver.window_handles
            self.driver.switch_to.new_window('tab')
            for tab in old_tabs:
                self.devtools('Target.closeTarget', targetId=tab)
            self.emulate_screen()
        except WebDriverException:  # A crashed tab must not fail the remaining tests.
            self.restart()
        for host in ['127.0.0.1', 'insecure.test']:
            self.devtools('Storage.clearDataForOrigin', origin=f'http://{host}:{self.server.server_port}',
                          storageTypes='indexeddb,cache_storage,service_workers')

    def restart(self):
        """Kills the browser, and starts it again with the same profile."""
        self.kill()
        self.start()

    def kill(self):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.communicate()
        self.driver.command_executor.close()
        for name in ['SingletonLock', 'DevToolsActivePort']:
            (self.profile / name).unlink(missing_ok=True)

    def devtools(self, command, **parameters):
        return self.driver.execute('executeCdpCommand', {'cmd': command, 'params': parameters})['value']

    def evaluate(self, expression):
        return self.driver.execute_script(f'return (async () => {expression})()')

    def open(self, url=None):
        if url:  # Changing only the fragment would not load the page again.
            self.driver.get('about:blank')
        self.driver.get(url or self.server.url + '/phone/')
        wait_for(lambda: self.shows('#home:not([hidden]), #pairing:not([hidden])'))

    def find(self, selector):
        return self.driver.find_element('xpath' if selector.startswith('/') else 'css selector', selector)

    def shows(self, selector):
        return self.find(selector).is_displayed()

    def texts(self, selector):
        return self.evaluate(f'[...document.querySelectorAll({selector!r})].map(node => node.textContent)')

    def tap(self, selector):
        wait_for(lambda: (node := self.find(selector)).is_displayed() and node.click() is None)

    def pair(self, link):
        self.open(link)
        self.tap('#connect')
        wait_for(lambda: self.shows('.tracker'))

    def type(self, tracker, keys):
        self.tap(f'//button[.="{tracker}"]')
        self.driver.switch_to.active_element.send_keys(keys)

    def save(self):
        self.tap('#save')
        wait_for(lambda: self.shows('#editor'), False)

    def record(self, *values, tracker='Weight'):
        for value in values:
            self.type(tracker, str(value))
            self.save()

    def delete(self, value):
        button = f'.delete[aria-label*=" {value}.0"]'
        self.tap(button)
        self.driver.switch_to.alert.accept()
        wait_for(lambda: self.texts(button), [])

    def expect_badges(self, states):
        """Waits for the states of the listed entries, from the top."""
        wait_for(lambda: self.evaluate('[...document.querySelectorAll("li")].map(row => row.dataset.state)'), states.split())

    def expect_text(self, selector, part):
        wait_for(lambda: part in (text := self.find(selector).text) or text)
