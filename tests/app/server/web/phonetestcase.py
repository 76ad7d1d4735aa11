"""The setup that all tests of the phone page share."""

import datetime
import shutil
import tempfile
import time
import unittest
import zoneinfo
from pathlib import Path

from browsers import Browser
from fixture import TIME_ZONE, Computer, Server, wait_for


def now():
    return datetime.datetime.now(zoneinfo.ZoneInfo(TIME_ZONE))


def day_at(days, clock):
    """Returns the time clock, such as 08:00, on the day that is days after today."""
    return datetime.datetime.combine(now().date() + datetime.timedelta(days), datetime.time.fromisoformat(clock), now().tzinfo)


class PhoneTestCase(unittest.TestCase):
    """Starts each test with a server, a computer of ann with the tracker Weight, and a paired phone."""

    pairing_options = []

    @classmethod
    def setUpClass(cls):
        # Starting a browser is slow, so the tests share it. Each test has its own server, origin and tab.
        folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, folder, ignore_errors=True)
        cls.phone = Browser(folder)
        cls.addClassCleanup(cls.phone.close)

    def setUp(self):
        while day_at(1, '00:00') - now() < datetime.timedelta(minutes=1):  # The day must not change during a test.
            time.sleep(1)
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.server = Server(self.folder)
        self.addCleanup(self.server.close)
        self.computer = self.add_account('ann')
        self.phone.server = self.server
        self.addCleanup(self.phone.reset)
        self.phone.pair(self.computer.link(*self.pairing_options))
        wait_for(lambda: self.phone.evaluate('(await navigator.serviceWorker.ready).active.state'), 'activated')

    def tearDown(self):
        self.server.run('check')

    def add_account(self, username):
        computer = Computer(self.folder, self.server, username)
        computer('tracker', 'add', 'Weight', '--field', 'Weight:kg:1')
        return computer

    def add_trackers(self, **options):
        for name, arguments in options.items():
            self.computer('tracker', 'add', name, *arguments.split())
        self.sync_both()
        wait_for(lambda: len(self.phone.texts('.tracker')), len(options) + 1)

    def sync_both(self):
        self.computer('sync')
        self.phone.sync()

    def revoke_phone(self):
        phone, = (device for device in self.computer('device', 'list')['devices'] if device.get('scope') == 'phone')
        self.computer('device', 'sign-out', phone['id'])

    def go_offline(self):
        self.server.fault = lambda request: None

    def go_online(self):
        self.server.fault = None
        self.phone.sync()

    def intercept_writes(self, handler):
        self.server.fault = lambda request: handler(request) if '/entries' in request.path else request.forward()

    def lose_responses(self):
        """Returns a list that receives the key of each write."""
        keys = []
        self.intercept_writes(lambda request: request.forward() and keys.append(request.headers['Idempotency-Key']))
        return keys

    def back_up(self):
        self.server.run('backup', self.folder / 'backup')

    def roll_back(self):
        """Replaces the database with the backup without telling the server, as in a failover."""
        self.server.stop()
        self.server.erase_database()
        shutil.copy(self.folder / 'backup', self.server.database)
        self.server.start()

    def save_file(self, button='.saveFile'):
        # WebDriver has no access to downloads, so catch the file on its way there.
        self.phone.evaluate('''{
            URL.createObjectURL = blob => (window.savedFile = blob, "#");
            HTMLAnchorElement.prototype.click = function () { window.savedName = this.download; };
        }''')
        self.phone.tap(button)
        wait_for(lambda: self.phone.evaluate('window.savedName?.endsWith(".json")'))
        path = self.folder / 'phone.json'
        path.write_text(self.phone.evaluate('savedFile.text()'))
        return path

    def expect_synced(self, *values):
        wait_for(self.computer.values, list(values))
        self.phone.expect_badges('synced ' * len(values))
        self.assertEqual(self.computer.values(), list(values))
