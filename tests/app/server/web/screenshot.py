"""Saves the README's picture of the phone page to the path in the first argument."""

import contextlib
import subprocess
import sys
import tempfile
from pathlib import Path

from browsers import HEIGHT, WIDTH, ChromiumPhone
from fixture import Computer, Server
from phone import card
from phonetestcase import day_at

TEMPLATES = {'Blood Pressure': 'blood-pressure', 'Daily Walk': 'habit', 'Electricity': 'electricity', 'Expenses': 'money',
             'Medication': 'medication', 'Mood': 'mood'}
ENTRIES = [('Blood Pressure', '124/81/66', -1, '21:30', ''), ('Daily Walk', '1', -1, '18:45', ''),
           ('Electricity', '18432.5', -5, '09:00', ''), ('Expenses', '900', -4, '09:00', 'Rent'),
           ('Expenses', '2.9', -2, '08:10', 'Transport'), ('Expenses', '34.2', -1, '17:05', 'Groceries')]

with contextlib.ExitStack() as stack:
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    server = stack.enter_context(contextlib.closing(Server(folder)))
    computer = Computer(folder, server, 'demo')
    for name, template in TEMPLATES.items():
        computer('tracker', 'add', name, '--template', template)
    computer('tracker', 'edit', 'Expenses', '--field', 'Amount:EUR:2', '--field', 'Income:EUR:2')
    for tracker, value, days, clock, label in ENTRIES:
        computer('add', tracker, value, '--at', day_at(days, clock).isoformat(), '--label', label)
    phone = stack.enter_context(contextlib.closing(ChromiumPhone(folder)))
    phone.server = server
    phone.devtools('Emulation.setDeviceMetricsOverride', width=WIDTH, height=HEIGHT, deviceScaleFactor=2, mobile=True)
    phone.pair(computer.link('--read'))
    phone.tap(f'{card("Medication")}//button[.="Add Dose"]')
    phone.expect_badges('synced')
    phone.expect_texts('#toast-text', [''])
    phone.evaluate('scrollTo(0, 0)')
    phone.driver.save_screenshot(f'{folder}/1.png')
    phone.devtools('Emulation.setEmulatedMedia', features=[{'name': 'prefers-color-scheme', 'value': 'dark'}])
    phone.type('Expenses', '12.50')
    phone.tap('//*[@id="label-buttons"]/*[.="Groceries"]')
    phone.driver.save_screenshot(f'{folder}/2.png')
    subprocess.run(['convert', folder / '1.png', folder / '2.png', '-bordercolor', 'gray', '-border', '2', '+append',
                    '-strip', sys.argv[1]], check=True)
