"""Records entries on a phone that may not read, and compares them with the output of `daybook-cli list`."""

import datetime
import email.utils
import threading
import time

from selenium.webdriver import Keys

from browsers import chromium_only
from fixture import numbers_of, wait_for
from phonetestcase import PhoneTestCase, now


class RecordingTest(PhoneTestCase):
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
        self.phone.expect_idle()

    @chromium_only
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

    def test_leaving_during_transaction_does_not_block_storage(self):
        self.phone.record(71)
        self.expect_synced(71)
        self.phone.evaluate('''{
            const {transact, resultOf} = await import("./database.js");
            await new Promise(started => transact("readwrite", async ({records}) => {
                await resultOf(records.clear());
                for (started(); ; await resultOf(records.count()));
            }));
        }''')
        self.phone.open(self.server.url + '/phone/')
        self.phone.record(72)
        self.expect_synced(71, 72)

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
        self.phone.expect_form_closed()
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
        self.back_up()
        self.phone.record(73)
        self.phone.expect_badges('synced ' * 3)
        self.phone.delete(72)
        self.phone.expect_badges('synced synced')
        self.phone.expect_idle()
        self.server.stop()
        self.server.run('restore', self.folder / 'backup')
        self.server.start()
        self.computer('sign-in', *self.computer.account)
        self.phone.pair(self.computer.link())
        self.expect_synced(71, 73)

    def test_restoration_overrides_no_record_or_tombstone(self):
        self.back_up()
        self.phone.record(71, 72, 73)
        self.expect_synced(71, 72, 73)
        self.phone.record(74)
        self.phone.expect_badges('synced ' * 4)
        self.go_offline()
        self.roll_back()
        self.computer('edit', self.computer.id_of(71), '61')
        self.computer('delete', self.computer.id_of(72))
        self.assertEqual(self.computer.values(), [61, 73])
        self.phone.delete(73)
        self.go_online()
        wait_for(self.computer.values, [61, 74])
        self.phone.expect_badges('synced ' * 3)

    def lose_entry_and_its_tracker(self, is_downloaded=True):
        self.back_up()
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

    def test_applies_edit_of_lost_entry_that_was_uploaded_first(self):
        self.lose_entry_and_its_tracker()
        self.go_offline()
        self.phone.edit(80, 81)
        self.computer('sync')
        self.go_online()
        self.expect_synced(81)

    def test_reports_edit_of_lost_entry_that_was_uploaded_with_changes(self):
        self.lose_entry_and_its_tracker()
        self.go_offline()
        self.phone.edit(80, 81)
        self.computer('edit', self.computer.id_of(80), '79')
        self.computer('sync')
        self.go_online()
        self.phone.expect_text('li', 'edit was not applied')
        self.assertEqual(self.computer.values(), [79])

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
            self.phone.sync()
            wait_for(lambda: self.phone.shows('#wrong-clock'), days > 0)  # The warning moves the cards.
            self.phone.record(value)
            self.phone.sync()
            self.phone.expect_text('li', f'{value}.0')
            self.phone.expect_badges('synced synced' if days else 'synced')
        self.assertEqual(self.computer.values(), [71, 72, 73])

    def test_updates_page_with_queue(self):
        old_cache, = self.phone.evaluate('caches.keys()')
        version = old_cache.split()[-1]
        self.assertRegex(version, '^[0-9a-f]{64}$')

        # A request at the moment of the activation postpones it until the old worker is idle, and a driver
        # keeps that worker busy for good. So the update starts when the page is waiting for a response.
        held = []
        page_waits, updated = threading.Event(), threading.Event()

        def serve_new_version(request):
            if '/v1/' in request.path:
                held.append(request)
                updated.wait(60)
                return None
            if request.path.endswith('serviceworker.js'):
                page_waits.wait(60)
            status, headers, body = request.forward()
            return status, headers, body.replace(version.encode(), b'next').replace(b'<title>', b'<title>Next ')

        self.phone.expect_idle()
        self.server.fault = serve_new_version
        self.phone.record(71)
        wait_for(lambda: bool(held))
        held.clear()
        self.phone.open()
        wait_for(lambda: bool(held))
        page_waits.set()
        wait_for(lambda: self.phone.evaluate('caches.keys()'), [old_cache.replace(version, 'next')])
        updated.set()
        self.go_offline()
        self.phone.open()
        self.assertEqual(self.phone.driver.title, 'Next Daybook')
        self.phone.expect_badges('pending')
        self.go_online()
        self.expect_synced(71)

    def test_deletes_only_unchanged_entries(self):
        self.phone.record(71, 72)
        self.expect_synced(71, 72)
        self.computer('edit', self.computer.id_of(71), '61')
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
        self.phone.type('Mood')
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
        self.phone.type('Mood')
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
        self.phone.expect_badges('rejected')
        self.phone.tap('.edit')
        self.phone.tap('//option[.="Bank"]')
        self.phone.tap('#save')
        self.assertIn('fewer values', self.phone.answer(accept=False))
        self.phone.find('#fields input').send_keys('8', Keys.ENTER)
        self.expect_synced(-8)

    def test_money_has_one_amount_and_a_switch(self):
        self.add_trackers(Cash='--template money', Bank='--template money --spending negative')
        self.phone.record('8', tracker='Cash')
        self.phone.record('9', '-4', tracker='Bank')
        self.phone.type('Bank', '900')
        self.assertEqual(len(self.phone.texts('#fields input[inputmode]')), 1)
        self.phone.tap('//label[.="Income"]')
        self.phone.find('#note').send_keys('salary')
        wait_for(lambda: 'salary' in self.phone.stored_text())
        self.phone.open()  # The draft includes the switch.
        self.phone.type('Bank')
        self.phone.save()
        self.phone.expect_badges('synced ' * 4)
        self.assertEqual(list(map(numbers_of, self.computer.entries())), [{'income': 900}, {'amount': 4}, {'amount': -9}, {'amount': 8}])

        self.phone.tap_separately('.edit')
        self.phone.tap('//label[.="Spending"]')
        self.phone.save()
        wait_for(lambda: numbers_of(self.computer.entries()[0]), {'amount': -900})

    def test_typing_keeps_sign_of_spending(self):
        self.add_trackers(Coffee='--kind amount --field Amount:EUR --field Tip:EUR --spending negative --default -3.2')
        self.assertEqual(self.phone.texts('#trackers .primary'), ['Add -€3.2'])
        self.phone.record('4.5\t1', tracker='Coffee')
        self.phone.type('Coffee', '2')
        self.phone.tap('.sign')
        self.phone.press('0')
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
            self.phone.type('Water')
            self.phone.tap(target)
            self.phone.press(keys)
            self.phone.save()
        self.phone.expect_badges('synced ' * 8)
        self.assertEqual(self.computer.values(), [-7, -5, -1, 1, 2, 3, 6, 4.5 * 3600])

    def test_only_deletion_removes_default_or_sign(self):
        self.add_trackers(Coffee='--kind amount --field Amount:EUR --field Tip:EUR --spending negative --default -3.2')
        values_by_keys = {'\t1': -3.2, Keys.BACKSPACE + '\t1': None, Keys.BACKSPACE + '2': -2, Keys.BACKSPACE * 2 + '3': 3,
                          '-4': -4, f'6{Keys.HOME}{Keys.DELETE}': 6}
        self.phone.record(*values_by_keys, tracker='Coffee')
        self.phone.type('Coffee', '9')
        self.phone.evaluate('document.activeElement.select()')
        self.phone.press('5')
        self.phone.save()
        amounts = [*values_by_keys.values(), -5]
        self.phone.expect_badges('synced ' * len(amounts))
        self.assertCountEqual([numbers_of(entry).get('amount') for entry in self.computer.entries()], amounts)

    def test_saves_displayed_time_after_interruption(self):
        self.phone.type('Weight', '71')
        later = (now() + datetime.timedelta(hours=11)).replace(second=0)
        self.phone.set_clock(later)
        wait_for(lambda: self.phone.shows('#form-wrong-clock'))  # The warning moves the Save button.
        displayed = self.phone.find('#time').get_property('value')
        self.assertEqual(displayed, f'{later:%Y-%m-%dT%H:%M}')
        self.phone.save()
        self.expect_synced(71)
        self.assertEqual(self.computer.entries()[0]['time'][:16], displayed)

    def test_checklist_stores_only_ticked_fields(self):
        self.add_trackers(Pills='--field AM::check --field PM::check', Floss='--field Done::check')
        self.assertEqual(self.phone.texts('#trackers .primary'), ['Mark Done'])
        self.phone.record('\t ', tracker='Pills')
        self.phone.type('Floss', '\t\tforgot')
        self.phone.tap('#save')
        self.phone.answer(accept=False)
        self.phone.save()
        self.phone.expect_badges('synced synced')
        self.assertEqual(list(map(numbers_of, self.computer.entries())), [{}, {'pm': 1}])

    def test_asks_before_repeating_deletion_of_uploaded_entry(self):
        self.back_up()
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
        self.go_offline()
        self.revoke_phone()
        self.phone.record(71)
        self.go_online()
        wait_for(lambda: self.phone.shows('#revoked'))
        self.phone.tap('#code')
        self.phone.press('wrong\n')
        self.phone.expect_text('#pairing-error', 'expired or was already used')
        self.phone.find('#code').clear()
        self.phone.find('#code').send_keys(self.computer.link().split('#')[1].replace('-', '').lower(), Keys.ENTER)
        self.expect_synced(71)

    @chromium_only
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

    @chromium_only
    def test_works_in_c_locale(self):
        self.phone.set_language('C')
        self.phone.open()
        self.assertEqual(self.phone.evaluate('navigator.language'), 'C')
        self.phone.record(71.5)
        self.expect_synced(71.5)

    @chromium_only
    def test_stores_german_input(self):
        self.phone.set_language('de-DE')
        self.phone.open()
        self.add_trackers(Pressure='--template blood-pressure', Sleep='--template sleep', Walk='--template count',
                          Bank='--kind amount --field Amount:EUR --spending negative')
        self.phone.evaluate('[1, 2].forEach(() => document.querySelector("#trackers .primary").click())')
        for text in ['1.234', '1.23,5', '1,2345', '7 2', '1e3', ',', '']:
            self.phone.type('Weight', text + '\n')
            self.phone.expect_text('#entry-error', 'Enter')
            self.phone.tap('#cancel')
        self.phone.record('1,234', '72,4', '72.5')
        self.phone.record('1.234,5', tracker='Bank')
        self.phone.record('7\n30', tracker='Sleep')
        self.phone.record('12,50', tracker='Bank')
        self.phone.type('Pressure', '120\n80\n\tleft\tnach dem Frühstück')
        self.phone.type_time('2005-07-01T08:15')
        self.phone.save()
        self.phone.expect_badges('synced ' * 8)
        self.assertEqual(self.computer.values(), [-1234.5, -12.5, 1, 1.234, 72.4, 72.5, 80, 120, 7.5 * 3600])
        entry = self.computer.entries()[-1]
        self.assertEqual([numbers_of(entry), entry['label'], entry['note'], entry['time']],
                         [{'systolic': 120, 'diastolic': 80}, 'left', 'nach dem Frühstück', '2005-07-01T08:15:00+02:00'])

    @chromium_only
    def test_is_installable_translated_and_parses_no_markup(self):
        name = '<img src=x onerror=alert(1)>'
        self.phone.set_language('ko-KR')
        self.phone.open()
        self.add_trackers(**{name: ''})
        self.phone.record(5, tracker=name)
        self.expect_synced(5)
        self.assertEqual(self.phone.texts('li strong, .badge, img'), [name, '✓ 동기화됨'])
        self.assertEqual(self.phone.devtools('Page.getInstallabilityErrors')['installabilityErrors'], [])
        self.assertEqual(self.phone.evaluate('{ try { undo.innerHTML = "x"; } catch (error) { return error.name; } }'), 'TypeError')
        for key, (english, korean) in self.phone.evaluate('(await import("./text.js")).texts').items():
            self.assertEqual(english.count('%'), korean.count('%'), key)

    @chromium_only
    def test_works_and_warns_without_https(self):
        self.assertFalse(self.phone.shows('#no-offline'))
        self.phone.pair(self.computer.link().replace('127.0.0.1', 'insecure.test').replace('/#', '#'))
        self.go_offline()
        self.phone.record(71)
        wait_for(lambda: self.phone.shows('#no-offline') and self.phone.shows('#eviction'))
        self.go_online()
        self.expect_synced(71)

    def test_reads_numbers_in_format_of_locale(self):
        numbers_by_locale = {
            'ko-KR': {'12,000': 12_000, '1,234,567': 1_234_567, '１２０００': 12_000, '12.5': 12.5, '12,0000': None, '1,2,3': None},
            'en-US': {'1,234.5': 1234.5, '-0.125': -0.125, '72,4': 72.4, '1.2345': None, '1e3': None},
            'de-DE': {'1.234,5': 1234.5, '1,234': 1.234, '1.234.567': 1_234_567, '72.5': 72.5, '1.234': None},
            'fr-FR': {'1 234,5': 1234.5, '7 2': None},
        }
        for locale, numbers in numbers_by_locale.items():
            # The query loads the module again, so that it reads the locale again.
            actual = self.phone.evaluate(f'''{{
                Object.defineProperty(navigator, "language", {{value: "{locale}", configurable: true}});
                const {{parseThousandths}} = await import("./values.js?{locale}");
                return {list(numbers)}.map(text => {{
                    try {{ return parseThousandths(text, "") / 1000; }} catch {{ return null; }}
                }});
            }}''')
            self.assertEqual(dict(zip(numbers, actual)), numbers, locale)

    @chromium_only
    def test_stores_korean_amount(self):
        self.phone.set_language('ko-KR')
        self.phone.open()
        self.add_trackers(Cash='--kind amount --field Amount:KRW')
        for text, advice in [('12,0000', '1234 형식으로'), ('12,00', '1234 형식으로'), ('12.000', '12000')]:
            self.phone.type('Cash', text + '\n')
            self.phone.expect_text('#entry-error', advice)
            self.phone.tap('#cancel')
        self.phone.record('12,000', tracker='Cash')
        self.expect_synced(12_000)
        self.phone.expect_headline('Cash', '₩12,000')

    def test_work_for_one_tap_does_not_grow_with_history(self):
        self.add_trackers(Water='--template count')
        self.phone.evaluate('''{
            window.work = {rows: 0, entries: 0};
            const {createElement} = document;
            document.createElement = tag => (work.rows += tag === "li", createElement.call(document, tag));
            const {getAll} = IDBIndex.prototype;
            IDBIndex.prototype.getAll = function (...parameters) {
                const request = getAll.apply(this, parameters);
                request.addEventListener("success", () => work.entries = Math.max(work.entries, request.result.length));
                return request;
            };

            const {transact, withIndexKeys} = await import("./database.js");
            const {newEntry} = await import("./entry.js");
            const {accountId, trackers} = await (await import("./store.js")).loadSession();
            const tracker = trackers.find(({name}) => name === "Water");
            await transact("readwrite", ({records}) => {
                for (let age = 1; age <= 210; ++age) {
                    const recordedAt = new Date(Date.now() - (48 + age) * 3_600_000).toISOString();
                    const entry = newEntry(accountId, tracker, {tracker: tracker.id, values: [tracker.oneTapValue], recordedAt});
                    records.put(withIndexKeys({...entry, state: "synced", position: -age}));
                }
            });
        }''')
        self.phone.record(71)
        self.phone.expect_text('#entries li', 'Synced')
        self.phone.expect_idle()
        self.phone.evaluate('work = {rows: 0, entries: 0}')
        self.phone.tap_separately('.add')
        wait_for(self.computer.values, [1, 71])
        self.phone.expect_headline('Water', '1 today')
        self.phone.expect_idle()
        work = self.phone.evaluate('work')
        self.assertIn(work['rows'], [1, 2])  # The new entry, before and after its acknowledgment.
        self.assertIn(work['entries'], range(1, 11))
        self.assertEqual(len(self.phone.texts('#entries li')), 5)
        self.phone.tap('#more')
        wait_for(lambda: len(self.phone.texts('#entries li')), 25)
