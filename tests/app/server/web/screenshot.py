"""Saves the README's picture of the phone page to the path in the first argument."""

import contextlib
import subprocess
import sys
import tempfile
from pathlib import Path

from fixture import Computer, Phone, Server, wait_for

with contextlib.ExitStack() as stack:
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    server = stack.enter_context(contextlib.closing(Server(folder)))
    computer = Computer(folder, server, 'demo')
    for name, template in [('Blood Pressure', 'blood-pressure'), ('Daily Walk', 'habit'), ('Electricity', 'electricity')]:
        computer('tracker', 'add', name, '--template', template)
    phone = Phone(folder, server)
    stack.callback(phone.kill)
    phone.devtools('Emulation.setDeviceMetricsOverride', width=360, height=740, deviceScaleFactor=2, mobile=True)
    phone.devtools('Browser.grantPermissions', permissions=['durableStorage'])  # As for an installed app.
    phone.pair(computer.link())
    phone.tap('#trackers .primary')
    phone.record('124\n81\n66', tracker='Blood Pressure')
    phone.expect_badges('synced synced')
    server.fault = lambda request: None
    phone.record(18432.5, tracker='Electricity')
    wait_for(lambda: phone.texts('#toast'), [''])
    phone.driver.save_screenshot(f'{folder}/1.png')
    phone.devtools('Emulation.setEmulatedMedia', features=[{'name': 'prefers-color-scheme', 'value': 'dark'}])
    phone.type('Blood Pressure', '120\n80\n64')
    phone.driver.save_screenshot(f'{folder}/2.png')
    subprocess.run(['convert', folder / '1.png', folder / '2.png', '-bordercolor', 'gray', '-border', '2', '+append',
                    '-strip', sys.argv[1]], check=True)
