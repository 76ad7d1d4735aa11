"""The browser of tests/deployment/home. It trusts only the authority in the NSS database of its home folder.

Arguments: the link of a pairing, the address of a site with a forged certificate, and a number to record offline.
"""

import contextlib
import subprocess
import sys
import tempfile
from pathlib import Path

from browsers import ChromiumPhone
from fixture import wait_for
from phone import card
from selenium.common.exceptions import WebDriverException

link, forged_site, number = sys.argv[1:]


def set_network(state):
    subprocess.run(['ip', 'link', 'set', 'devices', state], check=True)


def error_of(url):
    """Opens url, and returns the text of the browser's error."""
    try:
        phone.driver.get(url)
    except WebDriverException as error:
        return str(error)
    return phone.find('body').get_attribute('textContent')


class NetworkPhone(ChromiumPhone):
    resolver_rules = ''  # The namespace has only the server's network.


with contextlib.ExitStack() as stack:
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    phone = stack.enter_context(contextlib.closing(NetworkPhone(folder)))
    phone.pair(link)
    wait_for(lambda: phone.evaluate('(await navigator.serviceWorker.ready).active.state'), 'activated')
    phone.expect_text(card('Count'), '30 Days')

    set_network('down')
    phone.restart()
    phone.open(link.split('#')[0])
    phone.record(number, tracker='Count')
    phone.expect_text(card('Count'), f'Not included yet: {number}')
    set_network('up')
    phone.sync()
    phone.expect_badges('synced')
    phone.expect_headline('Count', number)

    # An unknown issuer would give ERR_CERT_AUTHORITY_INVALID.
    error = error_of(forged_site)
    assert 'ERR_CERT_INVALID' in error or 'ERR_CERT_NAME_CONSTRAINT_VIOLATION' in error, error
