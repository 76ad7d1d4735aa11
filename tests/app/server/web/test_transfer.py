"""Checks the ways to rescue the entries of an account that the server has lost."""

import json

from fixture import Computer, numbers_of
from phonetestcase import PhoneTestCase


class TransferTest(PhoneTestCase):
    def lose_database(self):
        """Leaves 71 on the computer and the phone, and the sent 72 and the unsent 73 only on the phone."""
        self.phone.record(71)
        self.expect_synced(71)
        self.phone.record('72\tgym\tafter a run')
        self.phone.expect_badges('synced synced')
        self.server.stop()
        self.phone.record(73)
        self.server.erase_database()
        self.server.start()

    def move(self, accept):
        self.phone.tap('.move')
        return self.phone.answer(accept)

    def test_moves_entries_after_confirmation_without_duplicates(self):
        self.lose_database()
        self.computer('sign-up', *self.computer.account)
        self.computer('adopt', '--yes')
        self.phone.pair(self.computer.link())
        self.phone.expect_text('summary', 'Entries of the earlier account ann on this phone: 3')
        self.assertIn('(3)', self.move(accept=False))
        self.phone.expect_idle()
        self.phone.expect_badges('')
        self.assertEqual(self.computer.values(), [71])
        self.move(accept=True)
        self.expect_synced(71, 72, 73)
        self.assertEqual(self.phone.texts('summary'), [])
        self.phone.edit(72, 74)
        self.phone.delete(73)
        self.expect_synced(71, 74)

    def test_moves_entries_only_to_tracker_with_same_meaning(self):
        self.lose_database()
        self.computer = Computer(self.folder / 'new', self.server, 'ann')
        self.computer('tracker', 'add', 'Weight', '--field', 'Weight:lb:1')
        self.phone.pair(self.computer.link())
        self.move(accept=True)
        self.phone.expect_badges('rejected ' * 3)
        self.assertEqual(self.computer.values(), [])
        self.computer('tracker', 'edit', 'Weight', '--field', 'Weight:kg:1')
        self.sync_both()
        self.expect_synced(71, 72, 73)

    def test_move_repeats_deletions_and_follows_merges(self):
        self.add_trackers(Mass='--field Weight:kg:1')
        self.phone.record(70, tracker='Mass')
        self.phone.record(68, 69)
        self.expect_synced(68, 69, 70)
        self.phone.delete(68)
        self.phone.expect_idle()
        self.computer('tracker', 'merge', 'Mass', 'Weight')
        self.server.stop()
        self.server.erase_database()
        self.server.start()
        self.computer('sign-up', *self.computer.account)
        self.computer('adopt', '--yes')
        self.assertEqual(self.computer.values(), [68, 69, 70])
        self.phone.pair(self.computer.link())
        self.move(accept=True)
        self.expect_synced(69, 70)
        self.assertEqual({entry['tracker'] for entry in self.computer.entries()}, {'Weight'})

    def test_saves_entries_as_file_that_imports_without_duplicates(self):
        self.lose_database()
        self.computer('sign-up', *self.computer.account)
        self.computer('adopt', '--yes')
        self.phone.pair(self.computer.link())
        self.computer('import', self.save_file())
        self.assertEqual(self.computer.values(), [71, 72, 73])
        entry = self.computer.entries()[1]
        self.assertEqual([entry['tracker'], entry['values'], entry['label'], entry['note']],
                         ['Weight', {'weight': {'number': 72, 'unit': 'kg'}}, 'gym', 'after a run'])
        self.phone.tap('.remove')
        self.phone.answer(accept=True)
        self.phone.expect_texts('summary', [])
        self.assertNotIn('after a run', self.phone.stored_text())

    def test_file_applies_corrections_and_revives_no_entry(self):
        self.phone.record(68, 69, 71, 72)
        self.expect_synced(68, 69, 71, 72)
        self.phone.edit(72, 73)
        self.expect_synced(68, 69, 71, 73)
        sent_deletion, unsent_deletion = map(self.computer.id_of, [68, 69])
        self.computer('delete', sent_deletion)
        self.computer('sync')
        self.server.stop()
        self.computer('delete', unsent_deletion)
        self.phone.edit(71, 70)
        self.phone.record(74)
        self.phone.edit(74, 75)
        path = self.save_file('#save-file')
        for changed_count in [1, 0]:
            self.assertEqual(self.computer('import', path)['changed'], changed_count)
            entries = self.computer('list')['entries']
            self.assertCountEqual([numbers_of(entry)['weight'] for entry in entries], [70, 73, 75])
        self.server.start()

    def test_sends_queue_of_version_2(self):
        key = 'Mass~t3pm722n'
        definition = {'key': key, 'name': 'Mass', 'fields': '[{"key":"weight","name":"Weight","unit":"kg","decimals":1}]'}
        export = self.computer.folder / 'old.json'
        export.write_text(json.dumps({'entries': [], 'trackers': {'id': definition}}))
        self.computer('import', export)
        self.computer('sync')
        self.phone.expect_idle()
        session, = (value for value in json.loads(self.phone.stored_text())[0] if isinstance(value, dict) and 'token' in value)
        field = {'key': 'weight', 'name': 'Weight', 'input': 'number', 'unit': 'kg', 'decimals': 1, 'ratingWords': [],
                 'spendingIsNegative': False}
        tracker = {'key': key, 'name': 'Mass', 'color': '#1f7a70', 'group': '', 'journal': False, 'fields': [field]}
        old_session = {'accountId': session['accountId'], 'username': 'ann', 'token': session['token'], 'trackers': [tracker]}
        body = {'id': '0b0e7c0a-5d0f-4c53-9a43-3f2f4e6a7b11', 'tracker': key, 'recordedAt': '2026-01-02T08:00:00.000+01:00',
                'values': [{'field': 'weight', 'number': 71, 'unit': 'kg', 'scale': 0}]}
        entry = {'accountId': session['accountId'], 'tracker': tracker, 'body': body, 'key': 'key', 'state': 'pending',
                 'savedAt': 1}
        self.phone.driver.get(self.server.url + '/phone/style.css')  # The same origin, without the page's scripts.
        self.phone.evaluate(f'''new Promise(resolve => {{
            const name = `daybook ${{new URL(".", location).pathname}}`;
            indexedDB.deleteDatabase(name);
            const opening = indexedDB.open(name, 1);
            opening.onupgradeneeded = () => {{
                opening.result.createObjectStore("settings").put({json.dumps(old_session)}, "session");
                opening.result.createObjectStore("entries", {{keyPath: "body.id"}}).put({json.dumps(entry)});
            }};
            opening.onsuccess = () => resolve(opening.result.close());
        }})''')
        self.go_offline()
        self.phone.open()
        self.phone.expect_text('#entries li', '71')
        self.go_online()
        self.expect_synced(71)
        self.phone.expect_headline('Mass', '71.0 kg')
        self.phone.record(72, tracker='Mass')
        self.expect_synced(71, 72)
        self.assertEqual({entry['tracker'] for entry in self.computer.entries()}, {'Mass'})
        self.phone.expect_headline('Mass', '72.0 kg')
