"""Saves the README's picture of the phone page to the path in the first argument."""

import contextlib
import subprocess
import sys
import tempfile
from pathlib import Path

from browsers import HEIGHT, WIDTH, ChromiumPhone
from fixture import Computer, Server
from phone import card
from phonetestcase import day_at, now

TEMPLATES = { 'Daily Walk': 'habit', 'Expenses': 'money', 'Medication': 'medication'}
ENTRIES = [ *[('Daily Walk', '1', -days, '18:45', '') for days in range(1, 6)],
           *[('Expenses', f'{days ** 3 % 43 + 3.2:.2f}', -days, '17:05', ['Groceries', 'Transport'][days % 2]) for days in range(1, 30)]]

with contextlib.ExitStack() as stack:
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    server = stack.enter_context(contextlib.closing(Server(folder)))
    computer = Computer(folder, server, 'demo')
    for name, template in TEMPLATES.items():
        computer('tracker', 'add', name, '--template', template)
    computer('tracker', 'edit', 'Expenses', '--field', 'Amount:EUR:2', '--field', 'Income:EUR:2', '--target', '..900', '--per', 'month')
    computer('recurring', 'add', 'Expenses', '29', '--on', str(now().day), '--label', 'Gym')
    computer('dose', 'schedule', 'Medication', '--times', f'{now():%H}:00,23:30')
    for tracker, value, days, clock, label in ENTRIES:
        computer('add', tracker, value, '--at', day_at(days, clock).isoformat(), '--label', label)
    phone = stack.enter_context(contextlib.closing(ChromiumPhone(folder)))
    phone.server = server
    phone.devtools('Emulation.setDeviceMetricsOverride', width=WIDTH, height=HEIGHT, deviceScaleFactor=2, mobile=True)
    phone.pair(computer.link('--figures'))
    phone.expect_text('.dose', 'Due')
    phone.evaluate('scrollTo(0, 0)')
    phone.driver.save_screenshot(f'{folder}/1.png')
    phone.devtools('Emulation.setEmulatedMedia', features=[{'name': 'prefers-color-scheme', 'value': 'dark'}])
    phone.tap(f'{card("Expenses")}//button[.="30 Days"]')
    phone.driver.execute_script('arguments[0].scrollIntoView(); scrollBy(0, -8)', phone.find(card('Expenses')))
    phone.driver.save_screenshot(f'{folder}/2.png')
    subprocess.run(['convert', folder / '1.png', folder / '2.png', '-bordercolor', 'gray', '-border', '2', '+append',
                    '-strip', sys.argv[1]], check=True)
