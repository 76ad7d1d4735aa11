"""Checks the times, questions and notations with which a phone records."""

from browsers import chromium_only
from fixture import numbers_of, wait_for
from phone import card
from phonetestcase import PhoneTestCase, day_at


class InputTest(PhoneTestCase):
    def set_clock(self, time):
        self.phone.set_clock(time)
        self.phone.expect_text('#date', f'{time:%B} {time.day}')
        wait_for(lambda: self.phone.shows('#wrong-clock'))  # The warning moves the buttons.

    def times(self):
        return sorted(entry['time'][:16] for entry in self.computer.entries())

    def test_entry_has_time_of_saving(self):
        self.add_trackers(Pill='--template medication')
        self.set_clock(day_at(-4, '22:00'))
        self.phone.type('Pill')
        self.set_clock(day_at(-3, '08:00'))
        self.phone.save()
        self.phone.type('Weight', '71')
        wait_for(lambda: '"value":"71"' in self.phone.stored_text())
        self.phone.open()
        self.set_clock(day_at(-1, '09:00'))
        self.phone.tap('.draft button')
        self.phone.save()
        wait_for(self.times, [f'{day_at(-3, "08:00"):%Y-%m-%dT%H:%M}', f'{day_at(-1, "09:00"):%Y-%m-%dT%H:%M}'])

    def test_asks_about_time_that_was_chosen_long_ago(self):
        self.set_clock(day_at(-4, '22:00'))
        self.phone.type('Weight', '71')
        self.phone.type_time(f'{day_at(-4, "07:00"):%Y-%m-%dT%H:%M}')
        self.set_clock(day_at(-1, '09:00'))
        self.phone.tap('#save')
        self.assertIn('3 days ago, 7:00 AM', self.phone.answer(accept=False))
        self.phone.save()
        wait_for(self.times, [f'{day_at(-1, "09:00"):%Y-%m-%dT%H:%M}'])

    def test_undo_covers_no_button_and_names_removed_entry(self):
        def top_of(selector):
            return self.phone.evaluate(f'document.querySelector("{selector}").getBoundingClientRect().top')

        self.add_trackers(**{f'Water{number}': '--template count' for number in range(8)})
        self.phone.expect_idle()
        uncovered_height = top_of('#home > footer')
        self.phone.tap(f'{card("Water0")}//button[contains(@class, "add")]')
        self.phone.expect_badges('synced')
        self.assertTrue(self.phone.shows('#undo'))
        self.assertGreaterEqual(top_of('#undo'), uncovered_height)
        self.phone.tap('#undo')
        self.phone.expect_texts('#toast-text', ['Removed: Water0 · 1'])
        self.assertFalse(self.phone.shows('#undo'))

    def test_asks_about_typing_errors_without_reading_other_devices(self):
        self.add_trackers(Power='--template electricity', Pressure='--template blood-pressure', Pill='--template medication')
        self.phone.record(72.5)
        self.phone.tap('#entries .edit')
        self.phone.press('27.5')
        self.assertIn('27.5 kg is unusually low', self.phone.save_anyway())
        self.phone.record(12320, tracker='Power')
        self.phone.type('Power', '123300')
        self.assertIn('123,300 kWh is unusually high', self.phone.save_anyway())
        self.phone.type('Pressure', '120\n8')
        self.assertIn('Diastolic: 8 mmHg is unusually low', self.phone.save_anyway())
        add_dose = f'{card("Pill")}//button[.="Add Dose"]'
        self.phone.tap_separately(add_dose)
        self.phone.expect_headline('Pill', '1 dose today')
        self.phone.tap_separately(add_dose)
        self.assertIn('may already be recorded', self.phone.answer(accept=False))
        wait_for(self.computer.values, [1, 8, 27.5, 120, 12320, 123300])

    def test_refused_edit_is_not_called_saved(self):
        self.phone.record(71)
        self.expect_synced(71)
        self.computer('edit', self.computer.id_of(71), '72')
        self.computer('sync')
        self.phone.edit(71, 73)
        self.phone.expect_badges('rejected')
        self.assertNotIn('Saved', self.phone.texts('#toast-text')[0])
        self.assertFalse(self.phone.shows('#undo'))

    def test_keeps_button_until_tap_ends(self):
        self.phone.expect_idle()
        is_kept = self.phone.evaluate('''{
            const button = document.querySelector(".open");
            const store = await import("./store.js");
            const session = await store.loadSession();
            const pressed = performance.now();
            button.dispatchEvent(new PointerEvent("pointerdown", {bubbles: true}));
            await store.updateSession(session, {trackers: [{...session.trackers[0], name: "Mass"}]});
            while (button.isConnected)
                await new Promise(resolve => setTimeout(resolve, 10));
            return performance.now() - pressed > 900;
        }''')
        self.assertTrue(is_kept)

    def test_records_replaced_meter(self):
        self.add_trackers(Power='--template electricity')
        self.phone.record(12320, tracker='Power')
        self.phone.type('Power', '3')
        self.phone.tap('#replaced')
        self.phone.tap('#save')
        self.phone.expect_text('#entry-error', 'last reading of the old meter')
        self.phone.press('12350')
        self.phone.save()
        self.phone.record(9, tracker='Power')
        wait_for(self.computer.values, [3, 9, 12320])
        self.assertEqual(numbers_of({'values': self.computer.entries()[1]['replacedReadings']}), {'reading': 12350})

    def test_second_mood_corrects_first_and_habit_can_be_backdated(self):
        self.add_trackers(Mood='--template mood', Walk='--template habit')
        self.phone.tap('//button[.="Bad"]')
        self.phone.tap('//button[.="Good"]')
        self.phone.expect_texts('.ratings .primary', ['Good'])
        self.phone.type('Walk')
        self.phone.type_time(f'{day_at(-1, "18:00"):%Y-%m-%dT%H:%M}')
        self.phone.save()
        self.expect_synced(1, 4)

    def test_forgets_synced_entries_of_trackers_that_are_no_longer_granted(self):
        self.add_trackers(Secret='--field Level')
        self.phone.record(71)
        self.phone.record(987, tracker='Secret')
        self.expect_synced(71, 987)
        self.phone.pair(self.computer.link('--tracker', 'Weight'))
        self.phone.expect_badges('synced')
        self.assertNotIn('Secret', self.phone.stored_text())
        self.assertEqual(self.computer.values(), [71, 987])

    @chromium_only
    def test_accepts_notations_of_app_in_austria(self):
        self.add_trackers(Cash='--template money --field Amount:EUR:2', Pressure='--template blood-pressure')
        self.phone.set_language('de-AT')
        self.phone.open()
        self.phone.record('1.234,50', '12,50+3', '12,50+2*3,20', '10/3', tracker='Cash')
        self.phone.record('120/80 64', tracker='Pressure')
        wait_for(self.computer.values, [3.33, 15.5, 18.9, 64, 80, 120, 1234.5])
        for tracker, text in [('Cash', '12+'), ('Cash', '1/0'), ('Pressure', '120-80'), ('Weight', '70/2')]:
            self.phone.type(tracker, text)
            self.phone.tap('#save')
            self.phone.expect_text('#entry-error', 'Enter a')
            self.phone.tap('#cancel')
