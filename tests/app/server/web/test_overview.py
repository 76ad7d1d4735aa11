"""Checks the answers of a phone that may read the recent entries of all devices."""

import datetime

from fixture import numbers_of, wait_for
from phone import card
from phonetestcase import PhoneTestCase, day_at, now


class OverviewTest(PhoneTestCase):
    pairing_options = ['--read']

    def add_on_computer(self, tracker, value, time, *options):
        self.computer('add', tracker, str(value), '--at', time.isoformat(timespec='seconds'), *options)

    def tap_add(self, tracker):
        self.phone.tap_separately(f'{card(tracker)}//button[contains(@class, "add")]')

    def expect_detail(self, tracker, text):
        self.phone.expect_texts(f'{card(tracker)}//*[@class="detail"]', [text])

    def question_about(self, tracker, keys):
        """Tries to save keys, declines the question, and returns it."""
        self.phone.type(tracker, keys)
        self.phone.tap('#save')
        question = self.phone.answer(accept=False)
        self.phone.tap('#cancel')
        return question

    def test_answers_whether_pill_was_taken_today(self):
        self.add_trackers(Pill='--template medication')
        self.add_on_computer('Pill', 1, day_at(-1, '08:00'))
        self.computer('add', 'Pill', '0', '--at', str(now().date()))
        self.sync_both()
        self.phone.expect_text(card('Pill'), 'Today: 1')
        self.phone.expect_headline('Pill', 'Not taken today')
        self.tap_add('Pill')
        self.phone.expect_headline('Pill', '1 dose today')
        wait_for(self.computer.values, [0, 1, 1])
        self.phone.expect_idle()
        self.computer('delete', self.computer.entries()[1]['clientEntryId'])
        self.sync_both()
        self.phone.expect_headline('Pill', 'Not taken today')
        self.computer('add', 'Pill')
        self.sync_both()
        self.phone.expect_headline('Pill', '1 dose today')

    def test_counts_doses_and_sums_parts_of_day(self):
        self.add_trackers(Pill='--template medication', Sleep='--template sleep')
        for tracker, value in [('Pill', 1), ('Pill', 2), ('Sleep', '7:00'), ('Sleep', '0:30')]:
            self.computer('add', tracker, str(value), '--confirm')
        self.sync_both()
        self.phone.expect_headline('Pill', '2 doses today')
        self.phone.expect_headline('Sleep', '7 h 30 min today')

    def test_leaves_out_and_names_impossible_value(self):
        self.add_on_computer('Weight', '72.4kg', day_at(-1, '08:00'))
        self.computer('add', 'Weight', '724kg')
        self.sync_both()
        self.phone.expect_headline('Weight', '72.4 kg')
        self.phone.expect_text(card('Weight'), '724.0 kg is impossible, and is left out')
        self.computer('edit', self.computer.id_of(724), '--confirm')
        self.sync_both()
        self.phone.expect_headline('Weight', '724.0 kg')

    def test_note_is_neither_dose_nor_last_reading(self):
        self.add_trackers(Pill='--template medication', Power='--template electricity')
        self.add_on_computer('Pill', 1, day_at(-2, '08:00'))
        self.add_on_computer('Power', 305, day_at(-2, '08:00'))
        self.computer('add', 'Power', '--note', 'inspected', '--at', day_at(-1, '08:00').isoformat())
        self.sync_both()
        self.phone.expect_text(card('Power'), '305')
        self.phone.type('Pill', '\t\tran out')
        self.phone.tap('#save')
        self.assertIn('dose of 1', self.phone.answer(accept=False))
        self.phone.save()
        self.phone.expect_badges('synced')
        self.phone.expect_headline('Pill', 'Not taken today')
        self.phone.expect_text(card('Pill'), 'Last: 2 days ago')
        self.assertEqual(self.computer.values(), [1, 305])
        self.phone.type('Pill', '\t\twith food')
        self.phone.save_anyway()
        self.phone.expect_headline('Pill', '1 dose today')

    def test_merge_into_other_tracker_claims_no_missed_pill(self):
        self.add_trackers(Pill='--template medication', Secret='--template medication')
        self.computer('add', 'Secret')
        self.phone.pair(self.computer.link('--read', '--tracker', 'Pill'))
        self.computer('tracker', 'merge', 'Pill', 'Secret')
        self.sync_both()
        self.phone.expect_headline('Secret', 'None on this phone today')
        wait_for(lambda: self.phone.shows('#phone-only'))

    def test_shows_age_offline_and_claims_no_missed_pill(self):
        self.add_trackers(Pill='--template medication')
        self.add_on_computer('Pill', 1, day_at(0, '00:00'))
        self.sync_both()
        self.phone.expect_headline('Pill', '1 dose today')
        self.phone.expect_texts('#age', [''])
        self.go_offline()
        self.phone.open()
        self.phone.expect_headline('Pill', '1 dose today')
        self.phone.set_clock(datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=26, minutes=5))
        self.phone.expect_text('#age', '26 hours ago')
        self.phone.expect_headline('Pill', 'None known today')

    def test_day_starts_at_hour_of_account(self):
        self.add_trackers(Pill='--template medication', Water='--template count')
        self.computer('settings', 'edit', '--day-start', '4')
        self.add_on_computer('Pill', 1, day_at(0, '03:59'))
        self.add_on_computer('Water', 2, day_at(0, '04:00'))
        self.computer('sync')
        self.phone.set_clock(day_at(1, '01:30'))
        self.phone.expect_headline('Water', '2 today')
        self.phone.expect_headline('Pill', 'Not taken today')
        self.expect_detail('Pill', 'Last: yesterday, 3:59 AM')
        self.phone.expect_text('#date', f'{now():%A, %B} {now().day}')
        self.go_offline()
        self.tap_add('Water')
        self.phone.expect_headline('Water', '3 today')
        self.go_online()
        self.phone.expect_badges('synced')
        self.phone.expect_idle()
        self.phone.expect_headline('Water', '3 today')
        self.phone.set_clock(day_at(1, '04:00'))
        self.phone.expect_headline('Water', 'None today')

    def test_warns_about_wrong_clock_and_still_sends(self):
        self.assertFalse(self.phone.shows('#wrong-clock'))
        self.go_offline()
        self.phone.set_clock(now() + datetime.timedelta(days=3 * 365))
        wait_for(lambda: self.phone.shows('#wrong-clock'))
        self.go_online()
        for days, is_wrong in [(-5 * 365, True), (0, False), (4, True)]:
            self.phone.set_clock(now() + datetime.timedelta(days))
            wait_for(lambda: self.phone.shows('#wrong-clock'), is_wrong)
        self.phone.type('Weight', '71')
        self.assertTrue(self.phone.shows('#form-wrong-clock'))
        self.phone.save()
        self.expect_synced(71)
        self.phone.expect_idle()
        self.phone.expect_text('#age', 'may be outdated')

    def test_lists_today_with_labels_of_all_devices_but_no_notes(self):
        self.add_trackers(Expenses='--kind amount --field Amount:EUR:2')
        self.add_on_computer('Expenses', 900, day_at(-3, '09:00'), '--label', 'Rent')
        self.add_on_computer('Expenses', 12.5, day_at(0, '00:00'), '--label', 'Groceries', '--note', 'a secret')
        self.sync_both()
        self.phone.expect_headline('Expenses', '€12.50')
        self.phone.type('Expenses', '3.2')
        self.phone.expect_texts('#label-buttons button', ['Groceries', 'Rent'])
        self.phone.tap('//*[@id="label-buttons"]/*[.="Groceries"]')
        self.phone.save()
        self.phone.expect_badges('synced')
        self.phone.expect_idle()
        self.assertEqual([self.computer.entries()[0][key] for key in ['label', 'tracker']], ['Groceries', 'Expenses'])
        self.phone.tap('.toggle')
        self.phone.expect_texts('.today .reading', ['€3.20 · Groceries', '€12.50 · Groceries'])
        self.assertEqual(self.phone.texts('.today li:first-child button'), ['Edit', 'Delete'])
        self.assertEqual(self.phone.texts('.today li:last-child button'), [])
        self.assertNotIn('secret', self.phone.stored_text())

    def test_offers_glucose_label_in_language_of_earlier_entries(self):
        self.add_trackers(Sugar='--template glucose')
        self.add_on_computer('Sugar', 95, day_at(-1, '07:00'), '--label', '공복')
        self.sync_both()
        self.phone.expect_headline('Sugar', '95 mg/dL')
        self.phone.type('Sugar', '99')
        self.phone.expect_texts('#label-buttons button', ['공복', 'After Meal'])

    def test_counts_entry_once_after_lost_response(self):
        self.add_trackers(Water='--template count')
        # The server stores the entry and lists it, but the phone gets no acknowledgment.
        self.intercept_writes(lambda request: request.forward() and (502, {}, b''))
        self.tap_add('Water')
        wait_for(self.computer.values, [1])
        self.computer('add', 'Water', '10')
        self.sync_both()
        self.phone.expect_headline('Water', '11 today')
        self.phone.expect_badges('pending')

    def test_shows_changes_of_own_entry_on_computer(self):
        self.add_on_computer('Weight', 70, day_at(-2, '07:00'))
        self.phone.record(71)
        wait_for(self.computer.values, [70, 71])
        self.computer('edit', self.computer.id_of(71), '72')
        self.sync_both()
        self.phone.expect_headline('Weight', '72.0 kg')
        self.computer('delete', self.computer.id_of(72))
        self.sync_both()
        self.phone.expect_headline('Weight', '70.0 kg')
        self.expect_detail('Weight', '2 days ago, 7:00 AM')

    def test_names_no_last_entry_after_deleting_it_offline(self):
        self.add_on_computer('Weight', 70, day_at(-2, '07:00'))
        self.computer('sync')
        self.phone.record(71)
        self.phone.expect_badges('synced')
        wait_for(lambda: '"last":{"id":"%s"' % self.computer.id_of(71) in self.phone.stored_text())
        self.go_offline()
        self.phone.delete(71)
        self.phone.expect_headline('Weight', 'Unknown until the next sync')
        self.go_online()
        self.phone.expect_headline('Weight', '70.0 kg')

    def show_private_entry(self):
        self.add_on_computer('Weight', 83.7, day_at(-1, '07:00'), '--label', 'Clinic')
        self.sync_both()
        self.phone.expect_headline('Weight', '83.7 kg')
        self.assertIn('Clinic', self.phone.stored_text())

    def expect_no_private_entry(self):
        wait_for(lambda: 'Clinic' in self.phone.evaluate('document.body.innerHTML'), False)
        for text in [self.phone.evaluate('document.body.innerHTML'), self.phone.stored_text()]:
            self.assertNotRegex(text, r'83\.7|Clinic')

    def test_forgets_entries_of_others_after_revocation(self):
        self.show_private_entry()
        self.phone.type('Weight', '84')
        self.phone.expect_text('#last-entry', '83.7 kg')
        self.phone.expect_texts('#label-buttons button', ['Clinic'])
        self.revoke_phone()
        self.phone.sync()
        self.expect_no_private_entry()
        self.phone.pair(self.computer.link())
        self.phone.tap('.draft button')
        self.phone.save()
        self.phone.expect_badges('synced')

    def test_shows_nothing_in_other_account_or_without_grant(self):
        self.show_private_entry()
        self.phone.pair(self.add_account('bob').link('--read'))
        self.phone.expect_headline('Weight', 'No entries yet')
        self.expect_no_private_entry()
        self.phone.pair(self.computer.link())
        self.phone.expect_idle()
        self.phone.expect_headline('Weight', 'No entries on this phone')
        self.expect_no_private_entry()

    def test_asks_about_unlikely_meter_readings(self):
        self.add_trackers(Power='--template electricity')
        for days, reading in [(-11, 18_300), (-1, 18_400)]:
            self.add_on_computer('Power', reading, day_at(days, '12:00'))
        self.sync_both()
        self.phone.expect_headline('Power', '18,400 kWh')
        self.assertIn('18,040 kWh is below the previous reading of 18,400 kWh', self.question_about('Power', '18040'))
        self.assertIn('unusually high', self.question_about('Power', '19410'))

        # A month later, in a cellar without a network, 10 kWh per day are still usual.
        self.go_offline()
        self.phone.set_clock(day_at(30, '12:00'))
        self.phone.expect_text('#age', 'days ago')
        self.phone.record(18_710, tracker='Power')
        self.assertIn('previous reading of 18,710 kWh', self.question_about('Power', '18500'))
        self.go_online()
        wait_for(self.computer.values, [18_300, 18_400, 18_710])

    def test_asks_about_unlikely_measurements_and_stores_confirmation(self):
        self.add_trackers(Pressure='--template blood-pressure')
        self.assertIn('728.0 kg is unusually high', self.question_about('Weight', '728'))
        self.add_on_computer('Weight', 72, day_at(-1, '07:00'))
        self.sync_both()
        self.phone.expect_headline('Weight', '72.0 kg')
        self.assertIn('7.3 kg is unusually low', self.question_about('Weight', '7.3'))
        self.phone.record(73)
        self.phone.type('Pressure', '80\n120')
        self.assertIn('Systolic is lower than Diastolic', self.phone.save_anyway())
        self.phone.expect_badges('synced synced')
        self.assertEqual([(numbers_of(entry), entry.get('confirmed', False)) for entry in self.computer.entries()],
                         [({'systolic': 80, 'diastolic': 120}, True), ({'weight': 73}, False), ({'weight': 72}, False)])

    def test_matches_templates_of_today(self):
        self.add_trackers(Pressure='--template blood-pressure', Pill='--template medication', Walk='--template habit',
                          Mood='--template mood', Power='--template electricity', Money='--template money',
                          Outside='--field Temperature:°C', Drops='--kind amount --field AM::check --field PM::check')
        for tracker, subject in [('Pressure', 'blood-pressure'), ('Pill', 'medication'), ('Power', 'electricity')]:
            icon = f'{card(tracker)}//*[@class="icon"]'
            wait_for(lambda: f'subject-{subject}.svg' in self.phone.find(icon).get_attribute('style'))
            self.assertEqual(self.phone.evaluate(f'(await fetch("subject-{subject}.svg")).headers.get("Content-Type")'), 'image/svg+xml')
        for tracker, count in [('Weight', 0), ('Pressure', 0), ('Pill', 0), ('Power', 0), ('Money', 1), ('Outside', 1)]:
            self.phone.type(tracker)
            self.assertEqual(self.phone.texts('.sign'), ['±'] * count, tracker)
            self.phone.tap('#cancel')

        self.phone.record('124\n81\n66', tracker='Pressure')
        self.phone.expect_headline('Pressure', '124/81 mmHg')
        self.phone.record('\t ', tracker='Drops')
        self.phone.expect_headline('Drops', 'PM ✓')
        self.phone.expect_headline('Walk', 'Not done yet')
        self.tap_add('Walk')
        self.phone.expect_headline('Walk', 'Done today')
        self.tap_add('Walk')
        self.assertEqual(self.phone.texts('.ratings button'), ['Awful', 'Bad', 'Okay', 'Good', 'Great'])
        for _ in range(2):
            self.phone.tap_separately('//button[.="Good"]')
            self.phone.expect_texts('.ratings .primary', ['Good'])
        self.phone.expect_badges('synced ' * 4)
        self.assertEqual(self.computer.values(), [1, 1, 4, 66, 81, 124])
        self.assertEqual(self.phone.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth'), 0)

    def test_warns_only_while_entries_are_queued(self):
        warnings = '#home .notice, #keep-open, #eviction, #no-offline, #phone-only'

        def shown_warnings():
            return self.phone.evaluate(f'[...document.querySelectorAll("{warnings}")].filter(node => node.offsetParent).map(node => node.id)')

        self.phone.expect_idle()
        self.assertEqual(shown_warnings(), [])
        self.go_offline()
        self.phone.sync()
        self.phone.expect_texts('#status', ['Offline'])
        self.assertEqual(shown_warnings(), [])
        self.phone.record(71)
        wait_for(lambda: 'keep-open' in shown_warnings())
        self.go_online()
        self.phone.expect_idle()
        self.assertEqual(shown_warnings(), [])
