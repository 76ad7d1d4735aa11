"""Checks that the next user of a phone sees and gets nothing of the previous account."""

import json

from browsers import chromium_only
from fixture import Computer, wait_for
from phonetestcase import PhoneTestCase

# Parts of ann's tracker, entries, labels, draft and name
PRIVATE = r'Fertility|Clinic|Insomnia|[Ss]ecret|83\.7|36\.[678]|\bann\b'


class HandoverTest(PhoneTestCase):
    pairing_options = ('--read',)

    def record_private_data(self):
        """Leaves an overview, a synced entry, an unsent entry, and a draft in the open form."""
        self.computer('add', 'Weight', '83.7', '--label', 'Clinic')
        self.add_trackers(Fertility='--field Temperature::1')
        self.phone.expect_headline('Weight', '83.7 kg')
        self.phone.record('36.6\tInsomnia\tSecret one', tracker='Fertility')
        self.phone.expect_badges('synced')
        self.intercept_writes(lambda _: None)
        self.phone.record('36.7\t\tSecret two', tracker='Fertility')
        self.phone.type('Fertility', '36.8\t\tsecret draft')
        wait_for(lambda: 'secret draft' in self.phone.stored_text())

    def expect_nothing_private(self):
        """Checks all elements and inputs of the page, including the hidden ones."""
        page = 'document.body.innerHTML + [...document.querySelectorAll("input, textarea")].map(input => input.value)'
        self.assertNotRegex(self.phone.evaluate(page), PRIVATE)
        self.assertEqual(self.phone.texts('#accounts *, #drafts *, #entries *'), [])
        self.assertNotRegex(self.phone.texts('#status')[0], r'\d')

    def expect_signed_out(self):
        wait_for(lambda: self.phone.shows('#revoked'))
        self.expect_nothing_private()
        self.assertFalse(self.phone.shows('#home') or self.phone.shows('#cancel-pairing'))

    def expect_private_data_returns(self):
        self.server.fault = None
        self.phone.pair(self.computer.link())
        self.phone.expect_badges('synced synced')
        self.phone.tap('.draft button')
        self.phone.save()
        self.phone.expect_badges('synced ' * 3)
        self.assertCountEqual([entry.get('note', '') for entry in self.computer.entries()],
                              ['', 'Secret one', 'Secret two', 'secret draft'])

    def open_second_tab(self):
        """Returns the handle of the first tab."""
        first_tab = self.phone.driver.current_window_handle
        self.phone.driver.switch_to.new_window('tab')
        self.phone.open()
        return first_tab

    def disconnect(self, accept, button='#disconnect'):
        self.phone.tap(button)
        return self.phone.answer(accept)

    def expect_erased(self):
        wait_for(lambda: self.phone.shows('#pairing') and not self.phone.shows('#erase'))
        self.expect_nothing_private()
        self.assertNotRegex(self.phone.stored_text(), PRIVATE + '|daybook_')

    def phone_count(self, computer):
        return sum(device.get('scope') == 'phone' for device in computer('device', 'list')['devices'])

    def test_revoked_phone_and_next_account_show_nothing(self):
        self.record_private_data()
        first_tab = self.open_second_tab()
        self.revoke_phone()
        self.phone.sync()
        self.expect_signed_out()
        self.phone.driver.switch_to.window(first_tab)
        self.expect_signed_out()
        self.go_offline()
        self.phone.open()
        self.expect_signed_out()

        self.server.fault = None
        cleo = self.add_account('cleo')
        self.phone.pair(cleo.link('--read'))
        self.phone.expect_idle()
        self.phone.expect_headline('Weight', 'No entries yet')
        self.phone.type('Weight')
        self.expect_nothing_private()
        self.phone.press('60')
        self.phone.save()
        self.phone.expect_badges('synced')
        saved = self.save_file('#save-file').read_text()
        self.assertEqual(len(json.loads(saved)['entries']), 1)
        self.assertNotRegex(saved, PRIVATE)
        self.assertEqual(cleo.values(), [60])

        self.assertNotIn('Unsent', self.disconnect(accept=True))
        wait_for(lambda: self.phone_count(cleo), 0)
        self.expect_nothing_private()
        self.expect_private_data_returns()

    def test_pairing_in_second_tab_clears_first_tab(self):
        self.record_private_data()
        first_tab = self.open_second_tab()
        self.phone.pair(self.add_account('cleo').link())
        self.phone.expect_idle()
        self.expect_nothing_private()
        self.phone.driver.switch_to.window(first_tab)
        self.phone.expect_texts('#account', ['cleo'])
        self.expect_nothing_private()

    def test_back_button_does_not_return_to_previous_account(self):
        self.record_private_data()
        self.phone.driver.get(self.add_account('cleo').link().replace('#', '?scanned#'))  # The query loads another document.
        self.phone.tap('#connect')
        self.phone.expect_idle()
        self.phone.driver.back()
        self.phone.expect_texts('#account', ['cleo'])
        self.expect_nothing_private()

    def pair_new_ann(self, folder_name):
        namesake = Computer(self.folder / folder_name, self.server, 'ann')
        namesake('tracker', 'add', 'Weight', '--field', 'Weight:kg:1')
        self.phone.pair(namesake.link())
        self.phone.expect_idle()

    def lose_database(self):
        self.server.stop()
        self.server.erase_database()
        self.server.start()

    def test_new_owner_of_deleted_username_gets_nothing(self):
        self.phone.record('71\t\tSecret')
        self.server.run('account', 'remove', '--username', 'ann', '--yes')
        self.phone.sync()
        self.expect_signed_out()
        self.phone.expect_text('#revoked', 'If the account was deleted')
        self.pair_new_ann('second')
        self.assertEqual(self.phone.texts('#accounts *, #entries *'), [])

        self.phone.record(60)
        self.lose_database()
        self.pair_new_ann('third')
        self.phone.expect_texts('#accounts summary', ['Entries of the earlier account ann on this phone: 1'])
        saved = self.save_file().read_text()
        self.assertEqual(len(json.loads(saved)['entries']), 1)
        self.assertNotIn('Secret', saved)

    def test_entries_of_lent_phone_are_offered_after_lost_database(self):
        self.phone.record('71\t\tSecret')
        self.phone.pair(self.add_account('cleo').link())
        self.phone.expect_idle()
        self.lose_database()
        self.pair_new_ann('second')
        self.phone.expect_texts('#accounts summary', ['Entries of the earlier account ann on this phone: 1'])

    def test_account_that_paired_again_is_offered_after_lost_database(self):
        self.phone.record(71)
        for computer in self.add_account('cleo'), self.computer:
            self.phone.pair(computer.link())
            self.phone.expect_idle()
        self.lose_database()
        self.pair_new_ann('second')
        self.phone.expect_text('summary', 'on this phone: 1')

    def test_only_same_username_gets_entries_of_lost_database(self):
        self.phone.record('71\t\tSecret')
        self.lose_database()
        self.phone.pair(self.add_account('cleo').link())
        self.phone.expect_idle()
        self.expect_nothing_private()
        self.computer = self.add_account('ANN')
        self.phone.pair(self.computer.link())
        self.phone.expect_text('summary', 'on this phone: 1')
        self.assertIn('will be lost: 1.', self.disconnect(accept=True))
        self.expect_erased()

    def test_disconnecting_warns_erases_and_signs_out(self):
        self.record_private_data()
        first_tab = self.open_second_tab()
        self.assertIn('will be lost: 2.', self.disconnect(accept=False))
        self.phone.expect_badges('pending synced')
        self.disconnect(accept=True)
        self.expect_erased()
        wait_for(lambda: self.phone_count(self.computer), 0)
        self.phone.driver.switch_to.window(first_tab)
        self.expect_erased()
        self.assertEqual(self.computer.values(), [36.6, 83.7])

    def test_used_link_does_not_reconnect_phone_that_was_erased_offline(self):
        link = self.computer.link()
        self.phone.pair(link)
        self.go_offline()
        self.disconnect(accept=True)
        self.phone.expect_text('#error', 'Sign this phone out')
        self.expect_erased()
        self.server.fault = None
        self.phone.open(link)
        self.phone.tap('#connect')
        self.phone.expect_text('#pairing-error', 'already used')

    def test_erases_revoked_phone_without_revealing_anything(self):
        self.record_private_data()
        self.revoke_phone()
        self.phone.sync()
        self.expect_signed_out()
        warning = self.disconnect(accept=True, button='#erase')
        self.assertIn('unsent entries will be lost', warning)
        self.assertNotRegex(warning, PRIVATE + r'|\d')
        self.expect_erased()

    def test_shows_entries_again_when_right_database_returns(self):
        self.phone.record(71)
        self.expect_synced(71)
        self.back_up()
        self.server.stop()
        self.phone.record(72)
        self.server.erase_database()
        self.server.start()
        self.phone.sync()
        self.expect_signed_out()
        self.roll_back()
        self.phone.sync()
        self.expect_synced(71, 72)

    def test_hides_and_keeps_data_of_revoked_version_3(self):
        self.record_private_data()
        self.phone.driver.get(self.server.url + '/phone/style.css')  # The same origin, without the page's scripts.
        self.revoke_phone()
        # Version 3.0 stored the same entries, but a revoked session kept its trackers.
        self.phone.evaluate('''{
            const {transact, resultOf} = await import("./database.js");
            await transact("readwrite", async ({settings}) => {
                const {overview, ...session} = await resultOf(settings.get("session"));
                settings.put({...session, state: "revoked"}, "session");
                settings.put("0b0e7c0a-5d0f-4c53-9a43-3f2f4e6a7b11", "nonce");
            });
        }''')
        self.go_offline()
        self.phone.open()
        self.expect_signed_out()
        self.expect_private_data_returns()

    @chromium_only  # The driver of WebKit can hang after a service worker has navigated the page.
    def test_update_replaces_open_page_of_version_3(self):
        def serve_new_version(request):
            status, headers, body = request.forward()
            return status, headers, body + b'\n' if request.path.endswith('serviceworker.js') else body

        link = self.computer.link()
        self.phone.open(link)
        self.phone.expect_idle()  # A request can postpone the update; see test_updates_page_with_queue.
        # Version 3.0 gave its cache such a name.
        self.phone.evaluate('void await caches.open(`daybook ${new URL(".", location)} ${"0".repeat(64)}`)')
        self.server.fault = serve_new_version
        self.phone.evaluate('setInterval(async () => (await navigator.serviceWorker.ready).update(), 500)')
        wait_for(lambda: 'updated' in self.phone.driver.current_url)
        wait_for(lambda: self.phone.find('#code').get_property('value'), link.split('#')[1])
