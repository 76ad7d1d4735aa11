"""Operates the phone page like a user. The subclasses in browsers.py provide the browser."""

import json

from selenium.common.exceptions import ElementClickInterceptedException, ElementNotInteractableException, NoAlertPresentException
from selenium.webdriver import Keys

from fixture import wait_for


def card(tracker):
    """Returns the XPath of the card of tracker."""
    return f'//section[@class="card"][.//*[@class="tracker"]="{tracker}"]'


class Phone:
    """A selector that starts with a slash is an XPath, and any other is CSS."""

    driver = None
    server = None

    def evaluate(self, expression):
        """Returns the result of a JavaScript expression or function body, which may use await."""
        result = self.driver.execute_async_script(f'''
            (async () => {expression})().then(value => arguments[0]({{value}}), error => arguments[0]({{error: String(error)}}));''')
        assert 'error' not in result, result
        return result.get('value')

    def open(self, url=None):
        if url:  # Changing only the fragment would not load the page again.
            self.driver.get('about:blank')
        self.driver.get(url or self.server.url + '/phone/')
        wait_for(lambda: self.shows('#home:not([hidden]), #pairing:not([hidden])'))

    def sync(self):
        """Starts a full sync, as when the network returns."""
        self.evaluate('dispatchEvent(new Event("online"))')

    def set_clock(self, time):
        """Sets the clock of the loaded page to the datetime time, and brings the page to the foreground."""
        self.evaluate(f'''{{
            const RealDate = window.RealDate ??= Date;
            const offset = {time.timestamp() * 1000} - RealDate.now();
            Date = class extends RealDate {{
                constructor(time = Date.now()) {{ super(time); }}
                static now() {{ return Math.round(RealDate.now() + offset); }}
            }};
            document.dispatchEvent(new Event("visibilitychange"));
        }}''')

    def stored_text(self):
        """Returns the whole content of the page's database as JSON."""
        return self.evaluate('''{
            const {transact, resultOf} = await import("./database.js");
            return JSON.stringify(await transact("readonly", stores =>
                Promise.all(Object.values(stores).map(store => resultOf(store.getAll())))));
        }''')

    # Elements

    def find(self, selector):
        return self.driver.find_element('xpath' if selector.startswith('/') else 'css selector', selector)

    def shows(self, selector):
        return self.find(selector).is_displayed()

    def texts(self, selector):
        """Returns the text of each match, with ordinary spaces."""
        nodes = f'[...document.querySelectorAll({json.dumps(selector)})]'
        if selector.startswith('/'):
            nodes = f'''(result => Array.from({{length: result.snapshotLength}}, (_, index) => result.snapshotItem(index)))(
                document.evaluate({json.dumps(selector)}, document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE))'''
        return self.evaluate(rf'{nodes}.map(node => node.textContent.replace(/\s/g, " "))')

    def tap(self, selector):
        def try_tap():
            node = self.find(selector)
            if not node.is_displayed():
                return False
            try:
                node.click()
            except (ElementClickInterceptedException, ElementNotInteractableException):
                # The status bar covers the bottom of the screen, and WebKit does not always scroll.
                self.driver.execute_script('arguments[0].scrollIntoView({block: "center"})', node)
                return False
            return True

        wait_for(try_tap)

    def tap_separately(self, selector):
        """Taps so long after the previous tap that it is no double tap."""
        self.evaluate('new Promise(resolve => setTimeout(resolve, 500))')
        self.tap(selector)

    def press(self, keys):
        if keys:  # WebKit rejects an empty text, and ignores a line feed.
            self.driver.switch_to.active_element.send_keys(keys.replace('\n', Keys.ENTER))

    def answer(self, accept):
        """Accepts or dismisses the page's question, and returns its text with ordinary spaces."""
        def is_open():
            try:
                return bool(self.driver.switch_to.alert)
            except NoAlertPresentException:
                return False

        wait_for(is_open)
        alert = self.driver.switch_to.alert
        text = alert.text
        if accept:
            alert.accept()
        else:
            alert.dismiss()
        return ' '.join(text.split())

    # Tasks

    def pair(self, link):
        self.open(link)
        self.tap('#connect')
        wait_for(lambda: self.shows('.tracker'))

    def type(self, tracker, keys=''):
        self.tap(f'{card(tracker)}//button[@class="open"]')
        self.press(keys)

    def type_time(self, text):
        # The keys for this input depend on the browser and the locale.
        self.evaluate(f'Object.assign(time, {{value: "{text}"}}).dispatchEvent(new Event("input", {{bubbles: true}}))')

    def save(self):
        self.tap('#save')
        self.expect_form_closed()

    def save_anyway(self):
        """Saves an entry about which the page asks, and returns the question."""
        self.tap('#save')
        question = self.answer(accept=True)
        self.expect_form_closed()
        return question

    def record(self, *values, tracker='Weight'):
        for value in values:
            self.type(tracker, str(value))
            self.save()

    def edit(self, old_value, new_value):
        self.tap(f'#entries .edit[aria-label*=" {old_value}.0"]')
        self.press(str(new_value))
        self.save()

    def delete(self, value):
        button = f'#entries .delete[aria-label*=" {value}.0"]'
        self.tap(button)
        self.answer(accept=True)
        self.expect_texts(button, [])

    # Each of these waits for a state.

    def expect_form_closed(self):
        wait_for(lambda: self.shows('#editor'), False)

    def expect_badges(self, states):
        """Waits for the states of all entries of this phone, from the top."""
        def read_states():
            return self.evaluate('''{
                if (!more.hidden && !recent.hidden)
                    return more.click();
                return [...entries.children].map(row => row.dataset.state);
            }''')

        wait_for(read_states, states.split())

    def expect_text(self, selector, part):
        wait_for(lambda: part in (text := ' '.join(self.find(selector).text.split())) or text)

    def expect_texts(self, selector, texts):
        wait_for(lambda: self.texts(selector), texts)

    def expect_headline(self, tracker, text):
        self.expect_texts(f'{card(tracker)}//*[contains(@class, "headline")]', [text])

    def expect_idle(self):
        """Waits until nothing is queued, and the last sync has succeeded."""
        self.expect_texts('#status', ['Synced'])
