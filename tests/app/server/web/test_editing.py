"""Checks Undo, Edit and drafts."""

import json
import threading

from selenium.webdriver import Keys

from fixture import numbers_of, wait_for
from phonetestcase import PhoneTestCase


class EditingTest(PhoneTestCase):
    pairing_options = ['--read']

    def record_synced(self, value):
        self.phone.record(value)
        self.expect_synced(value)

    def test_undoes_sent_and_unsent_entries(self):
        self.record_synced(71)
        self.phone.tap_separately('#undo')
        self.expect_synced()
        self.go_offline()
        self.phone.record(72)
        self.phone.tap_separately('#undo')
        self.phone.expect_badges('')
        self.go_online()
        self.phone.expect_idle()
        self.expect_synced()

    def test_journal_entry_has_50000_characters(self):
        self.add_trackers(Journal='--template journal')
        self.phone.type('Journal')
        self.phone.evaluate(r'Object.assign(note, {value: "😀 비\n글".repeat(10000) + "x"})'
                            '.dispatchEvent(new Event("input", {bubbles: true}))')
        self.phone.tap('#save')
        self.assertTrue(self.phone.shows('#note'))
        self.phone.press(Keys.BACKSPACE)
        self.phone.save()
        self.phone.expect_badges('synced')
        self.assertTrue(self.computer.entries()[0]['note'] == '😀 비\n글' * 10000)

    def test_edit_changes_single_digit(self):
        self.record_synced(71.5)
        self.phone.tap('#entries .edit')
        self.phone.press(Keys.END + Keys.BACKSPACE + '8')
        self.phone.save()
        self.expect_synced(71.8)

    def test_edit_keeps_other_content_and_can_be_undone(self):
        self.phone.type('Weight', '71\tgym\tafter a run')
        self.phone.type_time('2020-07-01T08:15')
        self.phone.save()
        self.expect_synced(71)

        def content():
            entry, = self.computer.entries()
            return [entry[key] for key in ['clientEntryId', 'label', 'note', 'time']]

        original = content()
        self.assertEqual(original[1:], ['gym', 'after a run', '2020-07-01T08:15:00+02:00'])
        self.phone.edit(71, 72)
        self.expect_synced(72)
        self.phone.tap_separately('#undo')
        self.expect_synced(71)
        self.assertEqual(content(), original)

    def test_sends_offline_edits_after_lost_responses(self):
        self.lose_responses()
        self.phone.record(71)
        wait_for(self.computer.values, [71])
        self.go_offline()
        self.phone.edit(71, 72)
        self.phone.expect_headline('Weight', '72.0 kg')
        self.intercept_writes(lambda request: request.forward() and None if request.command == 'PUT' else request.forward())
        self.phone.sync()
        wait_for(self.computer.values, [72])
        self.phone.edit(72, 73)
        self.phone.expect_badges('pending')
        self.go_online()
        self.expect_synced(73)

    def test_repeated_edit_keeps_later_edit_of_computer(self):
        self.record_synced(71)
        self.lose_responses()
        self.phone.edit(71, 72)
        wait_for(self.computer.values, [72])
        self.computer('edit', self.computer.id_of(72), '62')
        self.computer('sync')
        self.go_online()
        self.phone.expect_badges('changed')
        self.assertEqual(self.computer.values(), [62])
        self.phone.expect_headline('Weight', '62.0 kg')

    def test_expired_response_of_edit_is_no_deletion(self):
        self.record_synced(71)
        keys = []

        def expire_first_key(request):
            status, headers, body = request.forward()
            keys.append(request.headers['Idempotency-Key'])
            if keys[-1] == keys[0]:
                return 410, headers, json.dumps({'code': 'OPERATION_RESULT_EXPIRED', 'retryable': False}).encode()
            return status, headers, body

        self.intercept_writes(expire_first_key)
        self.phone.edit(71, 72)
        self.expect_synced(72)

    def test_edit_overrides_no_change_of_computer_and_stays_visible(self):
        self.phone.record(71, 72)
        self.expect_synced(71, 72)
        self.go_offline()
        self.phone.edit(71, 73)
        self.phone.edit(72, 74)
        self.computer('edit', self.computer.id_of(71), '61')
        self.computer('delete', self.computer.id_of(72))
        self.computer('sync')
        self.go_online()
        self.phone.expect_badges('rejected rejected')
        changed, deleted = self.phone.texts('#entries li')
        self.assertRegex(changed, '73.0 kg.*another device has changed')
        self.assertRegex(deleted, '74.0 kg.*another device has deleted')
        self.phone.expect_headline('Weight', '61.0 kg')
        for remaining in ['rejected', '']:
            self.phone.tap('.discard')
            self.phone.answer(accept=True)
            self.phone.expect_badges(remaining)
        self.phone.expect_idle()
        self.assertEqual(self.computer.values(), [61])

    def test_restores_edit_after_rollback(self):
        self.record_synced(71)
        self.back_up()
        self.phone.edit(71, 72)
        self.phone.expect_text('#entries li', '72.0')
        self.phone.expect_badges('synced')
        self.roll_back()
        self.phone.sync()
        self.expect_synced(72)

    def test_edit_in_second_tab_follows_request_in_flight(self):
        self.record_synced(71)
        release = threading.Event()
        self.addCleanup(release.set)
        held = []
        self.intercept_writes(lambda request: held.append(request) or release.wait(60) and request.forward())
        first_tab = self.phone.driver.current_window_handle
        self.phone.edit(71, 72)
        wait_for(lambda: bool(held))
        self.phone.driver.switch_to.new_window('tab')
        self.phone.open()
        self.phone.edit(72, 73)
        self.phone.driver.switch_to.window(first_tab)
        self.phone.expect_headline('Weight', '73.0 kg')
        release.set()
        self.expect_synced(73)

    def type_draft(self, note):
        self.phone.type('Weight', f'71\t\t{note}')
        wait_for(lambda: note in self.phone.stored_text())

    def test_draft_survives_back_and_reload_and_is_saved_once(self):
        self.type_draft('a long note')
        self.phone.driver.back()
        self.phone.open()
        self.phone.tap('.draft button')
        self.phone.find('#note').send_keys('!')
        wait_for(lambda: 'note!' in self.phone.stored_text())
        self.phone.driver.refresh()
        self.phone.type('Weight')
        self.phone.save()
        self.expect_synced(71)
        self.assertEqual(self.computer.entries()[0]['note'], 'a long note!')
        self.assertEqual(self.phone.texts('.draft'), [])
        self.phone.type('Weight')
        self.assertEqual(self.phone.find('#note').get_property('value'), '')

    def test_draft_stays_with_its_account_and_unit(self):
        self.type_draft('private')
        self.phone.pair(self.add_account('bob').link())
        self.assertEqual(self.phone.texts('.draft'), [])
        self.phone.type('Weight')
        self.assertEqual(self.phone.find('#note').get_property('value'), '')
        self.computer('tracker', 'edit', 'Weight', '--field', 'Weight:lb')
        self.phone.pair(self.computer.link())
        self.phone.tap('.draft button')
        self.phone.tap('#cancel')
        self.assertIn('Discard the note', self.phone.answer(accept=False))
        self.phone.save()
        self.phone.expect_badges('synced')
        entry, = self.computer.entries()
        self.assertEqual([numbers_of(entry), entry['values']['weight']['unit'], entry['note']], [{'weight': 71}, 'kg', 'private'])
