"""Records entries on the phone page, and compares them with the output of `daybook-cli list`."""

import email.utils
import shutil
import tempfile
import threading
import time
import unittest
from pathlib import Path

from selenium.webdriver import Keys

from fixture import Computer, Phone, Server, numbers_of, wait_for


class PhoneTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # Starting a browser is slow, so the tests share it. Each test has its own server, origin and tab.
        folder = Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, folder, ignore_errors=True)
        cls.phone = Phone(folder)
        cls.addClassCleanup(cls.phone.kill)

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        self.server = Server(self.folder)
        self.addCleanup(self.server.close)
        self.computer = self.add_account('ann')
        self.phone.server = self.server
        self.addCleanup(self.phone.reset)
        self.phone.pair(self.computer.link())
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
        self.computer('sync')
        self.phone.open()
        wait_for(lambda: len(self.phone.texts('.tracker')), len(options) + 1)

    def go_offline(self):
        self.server.fault = lambda request: None

    def go_online(self):
        self.server.fault = None
        self.phone.evaluate('dispatchEvent(new Event("online"))')

    def intercept_writes(self, handler):
        self.server.fault = lambda request: handler(request) if '/entries' in request.path else request.forward()

    def lose_responses(self):
        """Returns a list that receives the key of each write."""
        keys = []
        self.intercept_writes(lambda request: request.forward() and keys.append(request.headers['Idempotency-Key']))
        return keys

    def roll_back(self):
        """Replaces the database with the backup without telling the server, as in a failover."""
        self.server.stop()
        for path in self.folder.glob('server.sqlite*'):
            path.unlink()
        shutil.copy(self.folder / 'backup', self.server.database)
        self.server.start()

    def expect_synced(self, *values):
        wait_for(self.computer.values, list(values))
        self.phone.expect_badges('synced ' * len(values))
        self.assertEqual(self.computer.values(), list(values))

    def test_keeps_entries_and_sends_deletions_over_quota(self):
        self.phone.record(71)
        self.expect_synced(71)
        self.server.run('account', 'quota', '1B', '--username', 'ann')
        self.phone.record(72, 73)
        self.phone.expect_text('#status', 'storage on the server is full')
        self.phone.delete(71)
        self.phone.delete(72)
        self.phone.expect_badges('pending')
        self.assertEqual(self.computer.values(), [])
        self.server.run('account', 'quota', 'none', '--username', 'ann')
        self.go_online()
        self.expect_synced(73)
        self.phone.expect_text('#status', 'Nothing to send. This page')

    def test_starts_offline_after_browser_was_killed(self):
        keys = self.lose_responses()
        self.phone.record(71)
        wait_for(lambda: bool(keys))
        self.go_offline()
        self.phone.record(72)
        self.phone.restart()
        self.phone.open()
        self.phone.record(73)
        self.phone.expect_badges('pending pending pending')
        self.phone.expect_text('#status', 'cannot be reached')
        self.go_online()
        self.expect_synced(71, 72, 73)

    def test_retries_lost_response_with_same_key(self):
        keys = self.lose_responses()
        self.phone.record(71)
        wait_for(lambda: len(keys) >= 3)
        self.phone.expect_badges('pending')
        self.assertEqual(len(set(keys)), 1)
        self.server.fault = None
        self.expect_synced(71)

    def test_takes_no_proxy_response_as_outcome(self):
        statuses = [200, 401, 410, 422]
        self.intercept_writes(lambda request: (statuses.pop(), {}, b'{}') if statuses else request.forward())
        self.phone.record(71, 72)
        self.expect_synced(71, 72)

    def test_honors_retry_after_across_restart(self):
        times = []

        def throttle(request):
            times.append(time.time())
            return (429, {'Retry-After': '4'}, b'') if len(times) == 1 else request.forward()

        self.intercept_writes(throttle)
        self.phone.record(71)
        wait_for(lambda: 'busy' in self.phone.find('#status').text or len(times) > 1)
        self.phone.open()
        self.expect_synced(71)
        self.assertGreater(times[1] - times[0], 3.99)

    def test_two_tabs_share_queue(self):
        release = threading.Event()
        held = []
        self.intercept_writes(lambda request: held.append(request) or release.wait(60) and request.forward())
        first_tab = self.phone.driver.current_window_handle
        self.phone.record(71)
        self.phone.driver.switch_to.new_window('tab')
        self.phone.open()
        self.phone.record(72)
        wait_for(lambda: len(held) >= 2)
        self.phone.driver.switch_to.window(first_tab)
        self.phone.expect_badges('pending pending')
        release.set()
        self.expect_synced(71, 72)

    def test_keeps_queue_with_its_account(self):
        bob = self.add_account('bob')
        self.lose_responses()
        self.phone.record(71, 72)
        wait_for(self.computer.values, [71])
        first_tab = self.phone.driver.current_window_handle
        self.phone.type('Weight', '73')
        self.phone.driver.switch_to.new_window('tab')
        self.phone.pair(bob.link())
        self.phone.driver.switch_to.window(first_tab)
        wait_for(lambda: self.phone.shows('#editor'), False)
        self.go_online()
        self.phone.record(90)
        self.phone.expect_badges('synced')
        self.assertEqual(self.computer.values(), [71])
        self.phone.pair(self.computer.link('--name', 'Another name'))
        self.expect_synced(71, 72)
        self.assertEqual(bob.values(), [90])
        self.assertEqual(len(self.computer('device', 'list')['devices']), 2)

    def test_restores_entries_after_server_restore(self):
        self.phone.record(71, 72)
        self.phone.expect_badges('synced synced')
        self.server.run('backup', self.folder / 'backup')
        self.phone.record(73)
        self.phone.expect_badges('synced ' * 3)
        self.phone.delete(72)
        self.phone.expect_badges('synced synced')
        self.phone.expect_text('#status', 'Nothing to send')
        self.server.stop()
        self.server.run('restore', self.folder / 'backup')
        self.server.start()
        self.computer('sign-in', *self.computer.account)
        self.phone.pair(self.computer.link())
        self.expect_synced(71, 73)

    def test_restoration_overrides_no_record_or_tombstone(self):
        self.server.run('backup', self.folder / 'backup')
        self.phone.record(71, 72, 73)
        self.expect_synced(71, 72, 73)
        self.phone.record(74)
        self.phone.expect_badges('synced ' * 4)
        self.go_offline()
        self.roll_back()
        self.computer('edit', self.computer.id_of(71), '--value', '61')
        self.computer('delete', self.computer.id_of(72))
        self.assertEqual(self.computer.values(), [61, 73])
        self.phone.delete(73)
        self.go_online()
        wait_for(self.computer.values, [61, 74])
        self.phone.expect_badges('synced ' * 3)

    def lose_entry_and_its_tracker(self, is_downloaded=True):
        self.server.run('backup', self.folder / 'backup')
        self.add_trackers(Waist='--field Waist:cm:1')
        self.phone.record(80, tracker='Waist')
        self.phone.expect_badges('synced')
        if is_downloaded:
            self.computer('sync')
        self.roll_back()
        self.go_online()
        self.phone.expect_badges('rejected')

    def test_deletes_lost_entry_that_is_uploaded_later(self):
        self.lose_entry_and_its_tracker()
        self.phone.delete(80)
        self.phone.expect_badges('')
        self.assertEqual(self.computer.values(), [80])
        self.go_online()
        self.expect_synced()

    def test_reports_edit_of_lost_entry_that_was_uploaded_first(self):
        self.lose_entry_and_its_tracker()
        self.go_offline()
        self.phone.tap('.edit')
        self.phone.driver.switch_to.active_element.send_keys('81')
        self.phone.save()
        self.computer('sync')
        self.go_online()
        self.phone.expect_text('li', 'edit was not applied')
        self.expect_synced(80)

    def test_restores_entry_after_its_lost_tracker(self):
        self.lose_entry_and_its_tracker(is_downloaded=False)
        self.computer('sync')
        self.go_online()
        self.expect_synced(80)

    def test_keeps_acknowledged_entries_for_30_days(self):
        for days, value in [(0, 71), (29, 72), (31, 73)]:
            def shift_date(request, date=email.utils.formatdate(time.time() + days * 86400, usegmt=True)):
                status, headers, body = request.forward()
                return status, {**headers, 'Date': date}, body

            self.server.fault = shift_date
            self.phone.record(value)
            self.phone.expect_text('li', f'{value}.0')
            self.phone.expect_badges('synced synced' if days else 'synced')
        self.assertEqual(self.computer.values(), [71, 72, 73])

    def test_updates_page_with_queue(self):
        old_cache, = self.phone.evaluate('caches.keys()')
        version = old_cache.split()[-1]
        self.assertRegex(version, '^[0-9a-f]{64}$')

        def serve_new_version(request):
            if '/v1/' in request.path:
                return None
            status, headers, body = request.forward()
            return status, headers, body.replace(version.encode(), b'next').replace(b'<title>', b'<title>Next ')

        self.server.fault = serve_new_version
        self.phone.record(71)
        self.phone.open()
        wait_for(lambda: self.phone.evaluate('caches.keys()'), [old_cache.replace(version, 'next')])
        self.go_offline()
        self.phone.open()
        self.assertEqual(self.phone.driver.title, 'Next Daybook')
        self.phone.expect_badges('pending')
        self.go_online()
        self.expect_synced(71)

    def test_deletes_only_unchanged_entries(self):
        self.phone.record(71, 72)
        self.expect_synced(71, 72)
        self.computer('edit', self.computer.id_of(71), '--value', '61')
        self.lose_responses()
        self.phone.record(73)
        wait_for(self.computer.values, [61, 72, 73])
        self.go_offline()
        self.phone.record(74)
        self.phone.expect_badges('pending pending synced synced')
        for value in [71, 72, 73, 74]:
            self.phone.delete(value)
        self.go_online()
        self.expect_synced(61)
        self.phone.expect_text('li', 'Not deleted')
        self.assertEqual(self.phone.texts('.delete'), [])

    def test_rejected_entry_is_editable_and_blocks_nothing(self):
        self.add_trackers(Mood='--field Mood::rating5')
        self.intercept_writes(lambda request: None)
        self.phone.type('Mood', '')
        self.phone.tap('//label[.="4 "]')
        self.phone.save()
        self.phone.record(71)
        self.phone.pair(self.computer.link('--tracker', 'Weight'))
        self.go_online()
        self.phone.expect_badges('rejected synced')
        self.phone.tap('.edit')
        self.phone.tap('//label[.="2 "]')
        self.phone.save()
        self.phone.pair(self.computer.link())
        self.expect_synced(2, 71)

    def test_rating_keeps_its_scale(self):
        self.add_trackers(Mood='--field Mood::rating5')
        self.go_offline()
        self.phone.type('Mood', '')
        self.phone.tap('//label[.="4 "]')
        self.phone.save()
        self.computer('tracker', 'edit', 'Mood', '--field', 'Mood::rating10')
        self.computer('sync')
        self.go_online()
        self.expect_synced(4)
        self.assertEqual(self.computer.entries()[0]['values'], {'mood': {'number': 4, 'unit': '/5'}})

    def test_moving_rejected_entry_neither_reuses_nor_drops_its_value(self):
        money = '--kind amount --field Amount:EUR --spending '
        self.add_trackers(Cash=money + 'positive', Bank=money + 'negative')
        self.intercept_writes(lambda request: None)
        self.phone.record('8\t\tlunch', tracker='Cash')
        self.phone.pair(self.computer.link('--tracker', 'Bank'))
        self.go_online()
        self.phone.tap('.edit')
        self.phone.tap('//option[.="Bank"]')
        self.phone.tap('#save')
        self.phone.driver.switch_to.alert.dismiss()
        self.phone.find('#fields input').send_keys('8\n')
        self.expect_synced(-8)

    def test_typing_keeps_sign_of_spending(self):
        self.add_trackers(Coffee='--kind amount --field Amount:EUR --field Tip:EUR --spending negative --default -3.2')
        self.assertEqual(self.phone.texts('#trackers .primary'), ['-3.2\u00a0€'])
        self.phone.record('4.5\t1', tracker='Coffee')
        self.phone.type('Coffee', '2')
        self.phone.tap('.sign')
        self.phone.driver.switch_to.active_element.send_keys('0')
        self.phone.save()
        self.phone.expect_badges('synced synced')
        self.assertEqual(list(map(numbers_of, self.computer.entries())), [{'amount': 20}, {'amount': -4.5, 'tip': -1}])

    def test_typing_replaces_default_at_any_cursor_position(self):
        self.add_trackers(Water='--field Glasses --default 1', Nap='--template sleep --default 1:00',
                          Coffee='--kind amount --field Amount:EUR --spending negative --default -3.2')
        # WebKit puts the cursor at the start of the first input.
        self.phone.record(Keys.HOME + '2', Keys.END + '3', '', tracker='Water')
        self.phone.record(f'{Keys.HOME}4\t{Keys.HOME}30', tracker='Nap')
        self.phone.record(Keys.END + '5', tracker='Coffee')
        for target, keys in [('#fields input', '6'), ('.sign', '7'), ('.sign', '')]:
            self.phone.type('Water', '')
            self.phone.tap(target)
            self.phone.driver.switch_to.active_element.send_keys(keys)
            self.phone.save()
        self.phone.expect_badges('synced ' * 8)
        self.assertEqual(self.computer.values(), [-7, -5, -1, 1, 2, 3, 6, 4.5 * 3600])

    def test_only_deletion_removes_default_or_sign(self):
        self.add_trackers(Coffee='--kind amount --field Amount:EUR --field Tip:EUR --spending negative --default -3.2')
        values_by_keys = {'\t1': -3.2, Keys.BACKSPACE + '\t1': None, Keys.BACKSPACE + '2': -2, Keys.BACKSPACE * 2 + '3': 3,
                          '-4': -4, f'5\t{Keys.SHIFT}\t{Keys.NULL}5': -5, f'6{Keys.HOME}{Keys.DELETE}': 6}
        self.phone.record(*values_by_keys, tracker='Coffee')
        self.phone.expect_badges('synced ' * len(values_by_keys))
        self.assertCountEqual([numbers_of(entry).get('amount') for entry in self.computer.entries()], values_by_keys.values())

    def test_saves_displayed_time_after_interruption(self):
        self.phone.type('Weight', '71')
        displayed = self.phone.find('#time').get_property('value')
        self.phone.evaluate('{ Date = class extends Date { constructor(time = Date.now() + 4e7) { super(time); } }; }')
        self.phone.save()
        self.expect_synced(71)
        self.assertEqual(self.computer.entries()[0]['time'][:16], displayed)

    def test_checklist_stores_only_ticked_fields(self):
        self.add_trackers(Pills='--field AM::check --field PM::check', Floss='--field Done::check')
        self.assertEqual(self.phone.texts('#trackers .primary'), ['+ ✓'])
        self.phone.record('\t ', tracker='Pills')
        self.phone.record('\t\tforgot', tracker='Floss')
        self.phone.expect_badges('synced synced')
        self.assertEqual(list(map(numbers_of, self.computer.entries())), [{}, {'pm': 1}])

    def test_asks_before_repeating_deletion_of_uploaded_entry(self):
        self.server.run('backup', self.folder / 'backup')
        self.phone.record(71)
        self.expect_synced(71)
        self.phone.delete(71)
        self.phone.expect_badges('')
        self.go_offline()
        self.roll_back()
        self.computer('sync')
        self.go_online()
        self.phone.expect_text('li', 'lost this deletion')
        self.expect_synced(71)
        self.phone.delete(71)
        self.expect_synced()

    def test_value_keeps_meaning_after_tracker_changes(self):
        self.add_trackers(Scale='--field Weight:lb', Cash='--kind amount --field Amount:EUR')
        self.go_offline()
        self.phone.record(71)
        self.phone.record(100, tracker='Scale')
        self.phone.record(5, tracker='Cash')
        self.computer('tracker', 'merge', 'Scale', 'Weight')
        self.computer('tracker', 'edit', 'Weight', '--field', 'Weight:lb')
        self.computer('tracker', 'rename', 'Weight', 'Body')
        self.computer('tracker', 'correct-unit', 'Cash', 'USD')
        self.computer('sync')
        self.go_online()
        self.expect_synced(5, 71, 100)
        self.assertEqual([(entry['tracker'], value['unit']) for entry in self.computer.entries() for value in entry['values'].values()],
                         [('Cash', 'EUR'), ('Body', 'lb'), ('Body', 'kg')])

    def test_revoked_phone_keeps_entries_and_accepts_typed_code(self):
        phone, = (device for device in self.computer('device', 'list')['devices'] if device.get('scope') == 'phone')
        self.computer('device', 'sign-out', phone['id'])
        self.phone.record(71)
        self.phone.tap('#revoked a')
        self.phone.tap('#code')
        self.phone.find('#code').send_keys('wrong\n')
        self.phone.expect_text('#pairing-error', 'expired or was already used')
        self.phone.find('#code').clear()
        self.phone.find('#code').send_keys(self.computer.link().split('#')[1].replace('-', '').lower() + '\n')
        self.expect_synced(71)

    def test_full_storage_keeps_input_and_queue(self):
        self.go_offline()
        self.phone.record(71)
        origin = self.phone.evaluate('origin')
        self.phone.restart()  # Chromium caches the free space.
        self.phone.devtools('Storage.overrideQuotaForOrigin', origin=origin, quotaSize=1)
        self.phone.open()
        self.phone.type('Weight', '72\n')
        self.phone.expect_text('#entry-error', 'storage is full')
        self.phone.expect_badges('pending')
        self.phone.devtools('Storage.overrideQuotaForOrigin', origin=origin)
        self.phone.save()
        self.go_online()
        self.expect_synced(71, 72)

    def test_works_in_c_locale(self):
        self.phone.set_language('C')
        self.phone.open()
        self.assertEqual(self.phone.evaluate('navigator.language'), 'C')
        self.phone.record(71.5)
        self.expect_synced(71.5)

    def test_stores_german_input(self):
        self.phone.set_language('de-DE')
        self.add_trackers(Pressure='--template blood-pressure', Sleep='--template sleep', Walk='--template count',
                          Bank='--kind amount --field Amount:EUR --spending negative')
        self.phone.evaluate('[1, 2].forEach(() => document.querySelector("#trackers .primary").click())')
        for text in ['1.234', '1.234,5', '1,2345', '7 2', '1e3', ',', '']:
            self.phone.type('Weight', text + '\n')
            self.phone.expect_text('#entry-error', 'Enter')
            self.phone.tap('#cancel')
        self.phone.record('1,234', '72,4', '72.5')
        self.phone.record('7\n30', tracker='Sleep')
        self.phone.record('12,50', tracker='Bank')
        self.phone.type('Pressure', '120\n80\n\tleft\tnach dem Frühstück')
        self.phone.evaluate('Object.assign(time, {value: "2005-07-01T08:15"}).dispatchEvent(new Event("input", {bubbles: true}))')
        self.phone.save()
        self.phone.expect_badges('synced ' * 7)
        self.assertEqual(self.computer.values(), [-12.5, 1, 1.234, 72.4, 72.5, 80, 120, 7.5 * 3600])
        entry = self.computer.entries()[-1]
        self.assertEqual([numbers_of(entry), entry['label'], entry['note'], entry['time']],
                         [{'systolic': 120, 'diastolic': 80}, 'left', 'nach dem Frühstück', '2005-07-01T08:15:00+02:00'])

    def test_is_installable_translated_and_parses_no_markup(self):
        name = '<img src=x onerror=alert(1)>'
        self.phone.set_language('ko-KR')
        self.add_trackers(**{name: ''})
        self.phone.record(5, tracker=name)
        self.expect_synced(5)
        self.assertEqual(self.phone.texts('li strong, .badge, img'), [name, '✓ 동기화됨'])
        self.assertEqual(self.phone.devtools('Page.getInstallabilityErrors')['installabilityErrors'], [])
        self.assertEqual(self.phone.evaluate('{ try { toast.innerHTML = "x"; } catch (error) { return error.name; } }'), 'TypeError')
        for key, (english, korean) in self.phone.evaluate('(await import("./text.js")).texts').items():
            self.assertEqual(english.count('%'), korean.count('%'), key)

    def test_works_and_warns_without_https(self):
        self.assertFalse(self.phone.shows('#no-offline'))
        self.phone.pair(self.computer.link().replace('127.0.0.1', 'insecure.test').replace('/#', '#'))
        self.phone.record(71)
        self.expect_synced(71)
        self.assertTrue(self.phone.shows('#no-offline') and self.phone.shows('#eviction'))
