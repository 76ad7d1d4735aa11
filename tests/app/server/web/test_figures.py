"""Checks a phone that may read the cards of Today."""

import os
import re
import subprocess

from fixture import PROGRAMS, numbers_of, wait_for
from phone import card
from phonetestcase import PhoneTestCase, day_at, now

# The values of each template for the days before today, oldest first.
TEMPLATES = {
    'weight': ['74', '73.2', '72.5'], 'blood-pressure': ['131/85/70', '124/79'], 'glucose': ['95', '102'],
    'sleep': ['7:10', '6:45'], 'medication': ['1', '1'], 'habit': ['1', '1', '1'], 'count': ['8', '9', '3'],
    'avoid': ['1', '1'], 'mood': ['2', '4'], 'journal': ['3'], 'money': ['12.5', '40', '3.2'],
    'electricity': ['1200', '1209', '1221'], 'gas': ['800', '803', '807'], 'water': ['90', '90.3'],
    'car': ['1000/40/70', '1600/42/75', '2200/39/68'],
}


class FiguresTest(PhoneTestCase):
    pairing_options = ('--figures',)

    def expect_doses(self, *texts):
        wait_for(lambda: [text.strip() for text in self.phone.texts('.dose > div')], list(texts))

    def add_pill(self):
        self.add_trackers(Pill='--template medication')
        self.computer('dose', 'schedule', 'Pill', '--times', '08:00,20:00', '--from', str(day_at(-3, '00:00').date()))
        self.sync_both()
        self.phone.expect_headline('Pill', '0 of 2')

    def add_rent(self):
        self.add_trackers(Cash='--template money --field Amount:EUR:2 --target ..1000 --per month')
        self.computer('recurring', 'add', 'Cash', '900', '--on', str(now().day), '--label', 'Home', '--note', 'a secret')
        self.sync_both()
        self.phone.expect_texts('.due strong', ['€900.00 · Home'])

    def test_cards_equal_command_line_for_each_template(self):
        for template, values in TEMPLATES.items():
            self.computer('tracker', 'add', f'T-{template}', '--template', template)
            for days, value in enumerate(values, 1 - len(values)):
                self.computer('add', f'T-{template}', value, '--at', day_at(days, '00:00').isoformat())
        self.computer('tracker', 'edit', 'T-money', '--target', '..500', '--per', 'month')
        self.computer('tracker', 'edit', 'T-weight', '--goal', f'70,{day_at(-2, "00:00").date()}')
        self.computer('dose', 'schedule', 'T-medication', '--times', '00:00,12:00', '--stock', '30')
        self.computer('recurring', 'add', 'T-money', '100', '--on', str(now().day))
        self.sync_both()
        self.phone.expect_text(card('T-habit'), 'Streak: 3 days')
        self.phone.expect_text(card('T-money'), 'left')

        def download(locale):
            return self.phone.evaluate(f'''{{
                const session = await (await import("./store.js")).loadSession();
                const {{send}} = await import("./api.js");
                const {{json}} = await send(session, "GET", "figures?date={now().date()}&locale={locale}");
                return json.trackers.map(({{id, value, when, target}}) =>
                    [session.trackers.find(tracker => tracker.id === id).name, value, when, target]);
            }}''')

        def words(texts):
            return ' '.join(texts).split()

        table = subprocess.run([PROGRAMS / 'daybook-cli', '--data', self.computer.folder, 'today'],
                               env={**os.environ, 'COLUMNS': '300'}, capture_output=True, encoding='utf-8', check=True).stdout
        rows = re.search(r'^TRACKER +FIGURE.*\n((?:.+\n)+)', table, re.MULTILINE)[1].splitlines()
        self.assertEqual(len(rows), len(TEMPLATES) + 1)
        self.assertEqual([words(texts) for texts in download('C')], [row.split() for row in rows])
        for name, *texts in download('en-US'):
            self.assertEqual(words(self.phone.texts(f'{card(name)}//button[@class="open"]/*')), words([name, *texts]))
        self.assertEqual(self.phone.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth'), 0)

    def test_tracker_opens_to_chart_and_30_days_without_notes(self):
        for days, value in [(-30, 75), (-29, 74), (-3, 73)]:
            self.computer('add', 'Weight', str(value), '--at', day_at(days, '07:00').isoformat(), '--note', 'a secret')
        self.computer('sync')
        self.phone.record(72)
        self.phone.expect_headline('Weight', '72.0 kg')
        self.phone.tap('.toggle')
        self.phone.expect_texts('.today .reading', ['72.0 kg', '73.0 kg', '74.0 kg'])
        self.phone.expect_text('.chart', '72.0 kg to 74.0 kg')
        self.assertEqual(len(self.phone.texts('.chart .dot')), 3)
        self.assertNotIn('secret', self.phone.stored_text())
        self.phone.pair(self.computer.link('--read'))
        self.phone.expect_texts('.toggle', ['Today: 1'])
        self.assertNotIn('"number":73', self.phone.stored_text())

    def test_dose_turns_due_offline_until_phone_records_it(self):
        self.add_pill()
        self.go_offline()
        self.phone.set_clock(day_at(1, '07:58'))
        self.expect_doses('yesterday, 8:00 PM Due, unless another device has recorded it', '8:00 AM', '8:00 PM')
        self.phone.set_clock(day_at(1, '08:00'))
        self.expect_doses('8:00 AM Due, unless another device has recorded it', '8:00 PM')
        self.phone.tap('.take')
        self.expect_doses('8:00 AM ✓ Taken · 8:00 AM', '8:00 PM')
        self.phone.expect_text(card('Pill'), 'Not included yet: 1 (today, 8:00 AM)')
        self.phone.open()
        self.phone.set_clock(day_at(1, '20:01'))
        self.expect_doses('8:00 AM ✓ Taken · 8:00 AM', '8:00 PM Due, unless another device has recorded it')
        self.phone.set_clock(day_at(20, '19:00'))
        self.expect_doses('8:00 AM Due, unless another device has recorded it', '8:00 PM')
        self.phone.tap_separately(f'{card("Pill")}//button[.="Add Dose"]')
        self.assertIn('would count for 8:00 PM', self.phone.answer(accept=True))
        self.expect_doses('8:00 AM Not recorded', '8:00 PM ✓ Taken · 7:00 PM')

    def take_yesterdays_dose_at(self, clock):
        self.go_offline()
        self.phone.set_clock(day_at(-1, clock))
        wait_for(lambda: self.phone.shows('#wrong-clock'))  # The page then also shows the doses of that day.
        self.phone.tap('.take')
        self.phone.expect_badges('pending')

    def test_late_dose_settles_confirmed_time(self):
        self.add_pill()
        self.take_yesterdays_dose_at('15:00')
        self.expect_doses('8:00 AM ✓ Taken · 3:00 PM', '8:00 PM')
        self.go_online()
        self.phone.expect_badges('synced')
        self.phone.tap('#entries .edit')
        self.phone.type_time(f'{day_at(-1, "14:45"):%Y-%m-%dT%H:%M}')
        self.phone.save()
        wait_for(lambda: self.computer.entries()[0]['time'][11:16], '14:45')
        self.computer('dose', 'take', 'Pill', 'yesterday 20:00', '--at', 'yesterday 20:10')  # Fails if that time is settled.
        self.sync_both()
        self.expect_doses('8:00 AM ✓ Taken · 2:45 PM', '8:00 PM ✓ Taken · 8:10 PM')

    def test_dose_of_two_devices_is_question(self):
        self.add_pill()
        self.take_yesterdays_dose_at('15:00')
        self.computer('dose', 'take', 'Pill', 'yesterday 08:00', '--at', 'yesterday 14:30')
        self.computer('sync')
        self.go_online()
        self.phone.expect_text('.question', 'Did you take one dose or two?')
        self.expect_doses('8:00 AM ✓ Taken · 2:30 PM', '8:00 PM')
        self.computer('sync')
        self.assertEqual([notice['kind'] for notice in self.computer('today')['notices']], ['duplicateDose'])
        self.phone.tap('.one-dose')
        self.phone.answer(accept=True)
        wait_for(self.computer.values, [1])
        self.phone.expect_texts('.question', [])

    def test_payment_of_two_devices_counts_once(self):
        self.add_rent()
        for is_phone_first in [True, False]:
            self.go_offline()
            self.phone.tap_separately('.confirm')
            self.phone.expect_texts('.due', [])
            self.computer('due', 'add', '--all')
            if not is_phone_first:
                self.computer('sync')
            self.go_online()
            self.phone.expect_badges('synced')
            self.assertEqual([entry['note'] for entry in self.computer.entries()], ['a secret'])
            self.assertEqual(self.computer('status')['queue']['conflict'], 0)
            self.phone.expect_text(card('Cash'), '900.00 spent')
            self.computer('delete', self.computer.id_of(900))
            self.sync_both()
            self.phone.expect_texts('.due strong', ['€900.00 · Home'])
        self.assertNotIn('secret', self.phone.stored_text())

    def test_keeps_transfer_split_and_note_of_confirmed_payments(self):
        self.add_rent()
        self.computer('recurring', 'add', 'Cash', '100', '--on', str(now().day), '--as', 'transfer', '--note', 'Savings')
        self.computer('recurring', 'add', 'Cash', '20', '--on', str(now().day),
                      '--split', 'Food=5', '--split', 'Fun', '--note', 'Box')
        self.sync_both()
        for count in [3, 2, 1]:
            wait_for(lambda: len(self.phone.texts('.due')), count)
            self.phone.tap_separately('.confirm')
        self.phone.expect_badges('synced ' * 3)
        self.assertEqual(self.phone.texts('#entries .edit'), ['Edit'])
        self.phone.tap('#entries .edit')
        self.phone.press('880')
        self.phone.tap('#note')
        self.phone.press('less heating')
        self.phone.save()

        def stored():
            return {entry['note']: (numbers_of(entry), entry.get('parts')) for entry in self.computer.entries()}

        wait_for(stored, {'a secret; less heating': ({'amount': 880}, None), 'Savings': ({'transfer~own': 100}, None),
                          'Box': ({'amount': 20}, {'Food': 5, 'Fun': 15})})

    def test_saved_file_keeps_late_dose_and_split_payment(self):
        self.add_pill()
        self.computer('tracker', 'add', 'Cash', '--template', 'money')
        self.computer('recurring', 'add', 'Cash', '20', '--on', str(now().day), '--split', 'Food=5', '--split', 'Fun')
        self.sync_both()
        self.phone.expect_text('.due', 'Confirm')
        self.take_yesterdays_dose_at('15:00')
        self.phone.tap_separately('.confirm')
        self.phone.expect_badges('pending pending')
        self.computer('import', self.save_file('#save-file'))
        self.assertEqual(self.computer('today')['due'], [])
        self.computer('dose', 'take', 'Pill', 'yesterday 20:00', '--at', 'yesterday 20:10')  # Fails if that time is settled.
        self.assertEqual([entry.get('parts') for entry in self.computer.entries()], [{'Food': 5, 'Fun': 15}, None, None])
        self.go_online()
        self.expect_doses('8:00 AM ✓ Taken · 3:00 PM', '8:00 PM ✓ Taken · 8:10 PM')
        self.phone.expect_badges('synced synced')
        self.assertEqual(self.computer.values(), [1, 1, 20])

    def test_undo_makes_payment_due_again(self):
        self.add_rent()
        self.phone.tap('.confirm')
        self.phone.expect_badges('synced')
        self.phone.tap('#undo')
        self.phone.expect_texts('.due strong', ['€900.00 · Home'])
        self.assertEqual(self.computer.values(), [])

    def test_names_age_and_missing_entries_offline(self):
        self.add_trackers(Cash='--template money --field Amount:EUR:2 --target ..100 --per month')
        self.phone.record(30, tracker='Cash')
        self.phone.expect_headline('Cash', '€70.00 left')
        self.phone.expect_texts('.figure-note, #age', [''])
        self.go_offline()
        self.phone.record(12.5, tracker='Cash')
        self.phone.tap('#entries .delete[aria-label*="30.00"]')
        self.phone.answer(accept=True)
        self.phone.expect_text('#age', 'Last updated')
        self.phone.expect_text(card('Cash'), 'Not included yet: €12.50')
        self.phone.expect_text(card('Cash'), 'Still included: €30.00')
        self.phone.expect_headline('Cash', '€70.00 left')
        self.phone.set_clock(day_at(1, '12:00'))
        self.phone.expect_text(card('Cash'), f'As of {now():%a, %b} {now().day}: €70.00 left')
        self.phone.set_clock(now())
        self.go_online()
        self.phone.expect_headline('Cash', '€87.50 left')
        self.phone.expect_texts('.figure-note, #age', [''])

    def test_records_while_figures_fail(self):
        failure = (503, {'Daybook-Protocol': '1', 'Retry-After': '600'}, b'{}')
        self.server.fault = lambda request: failure if '/figures' in request.path else request.forward()
        self.phone.record(71, 72)
        self.expect_synced(71, 72)
        self.phone.expect_text('#age', 'Recording still works')

    def test_shows_earlier_entry_as_computer_has_left_it(self):
        for days, value in [(-9, 71), (-8, 72)]:
            self.phone.type('Weight', str(value))
            self.phone.type_time(day_at(days, '07:00').strftime('%Y-%m-%dT%H:%M'))
            self.phone.save()
        self.phone.record(73)
        self.expect_synced(71, 72, 73)
        self.computer('edit', self.computer.id_of(71), '70.5')
        self.computer('delete', self.computer.id_of(72))
        self.sync_both()
        self.phone.expect_badges('synced removed changed')
        self.phone.expect_text('#entries li:last-child', '70.5 kg')
        self.assertEqual(self.phone.texts('#entries button'), ['Edit', 'Delete'])
