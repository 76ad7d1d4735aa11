"""The browsers in which the tests run, each with the screen of a phone. DAYBOOK_BROWSER selects one."""

import os
import shutil
import signal
import socket
import subprocess
import unittest

from selenium import webdriver
from selenium.common.exceptions import WebDriverException
from selenium.webdriver.common.options import ArgOptions
from selenium.webdriver.common.utils import is_connectable

from fixture import wait_for
from phone import Phone

WIDTH, HEIGHT = 360, 740


def start_chromedriver():
    """Returns the process and its port."""
    # The driver picks a port that is free for IPv6, and exits if another test uses that port for IPv4.
    for _ in range(10):
        process = subprocess.Popen(['chromedriver', '--port=0'], stdout=subprocess.PIPE, text=True, start_new_session=True)
        output = ''
        for line in process.stdout:
            if 'successfully' in line:
                return process, line.split()[-1].rstrip('.')
            output += line
        process.communicate()
        if 'port not available' not in output:
            break
    raise RuntimeError(f'chromedriver has exited: {output}')


class ChromiumPhone(Phone):
    """Only loopback hosts and insecure.test resolve."""

    resolver_rules = 'MAP insecure.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'

    def __init__(self, folder):
        self.profile = folder / 'browser'
        self.start()

    def start(self):
        self.process, port = start_chromedriver()
        options = webdriver.ChromeOptions()
        options.binary_location = shutil.which('chromium')
        options.arguments.extend([
            '--headless', '--disable-gpu', '--disable-component-update', '--no-proxy-server',
            # These features start processes that the tests do not use.
            '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess',
            f'--host-resolver-rules={self.resolver_rules}',
            f'--user-data-dir={self.profile}', '--accept-lang=en-US', *['--no-sandbox'] * (os.geteuid() == 0)])
        self.driver = webdriver.Remote(f'http://127.0.0.1:{port}', options=options)
        self.driver.command_executor._commands['executeCdpCommand'] = ('POST', '/session/$sessionId/goog/cdp/execute')
        self.emulate_screen()

    def devtools(self, command, **parameters):
        return self.driver.execute('executeCdpCommand', {'cmd': command, 'params': parameters})['value']

    def emulate_screen(self):
        self.devtools('Emulation.setDeviceMetricsOverride', width=WIDTH, height=HEIGHT, deviceScaleFactor=1, mobile=False)

    def set_language(self, language):
        """Sets the language of the current tab."""
        self.devtools('Emulation.setUserAgentOverride', userAgent=self.evaluate('navigator.userAgent'), acceptLanguage=language)

    def reset(self):
        """Replaces all tabs with an empty tab, and erases the page's data, because a later server can get the same port."""
        try:
            old_tabs = self.driver.window_handles
            self.driver.switch_to.new_window('tab')
            for tab in old_tabs:
                self.devtools('Target.closeTarget', targetId=tab)
            self.emulate_screen()
        except WebDriverException:  # A crashed tab must not fail the remaining tests.
            self.restart()
        for host in ['127.0.0.1', 'insecure.test']:
            self.devtools('Storage.clearDataForOrigin', origin=f'http://{host}:{self.server.server_port}',
                          storageTypes='indexeddb,cache_storage,service_workers')

    def restart(self):
        """Kills the browser, and starts it again with the same profile."""
        self.close()
        self.start()

    def close(self):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.communicate()
        self.driver.command_executor.close()
        for name in ['SingletonLock', 'DevToolsActivePort']:
            (self.profile / name).unlink(missing_ok=True)


class WebKitPhone(Phone):
    """Runs the MiniBrowser of WebKitGTK on a virtual display. It keeps the page's data only in memory."""

    def __init__(self, folder):
        self.display = subprocess.Popen(['Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-noreset', '-screen', '0', '800x1000x24'],
                                        stdout=subprocess.PIPE, text=True)
        self.environment = {
            **os.environ, 'DISPLAY': f':{self.display.stdout.readline().strip()}', 'GDK_BACKEND': 'x11',
            'XDG_CACHE_HOME': folder, 'XDG_DATA_HOME': folder, 'XDG_CONFIG_HOME': folder,
            # These avoid the desktop's services and a graphics card.
            'DBUS_SESSION_BUS_ADDRESS': 'disabled:', 'NO_AT_BRIDGE': '1', 'GSETTINGS_BACKEND': 'memory',
            'GIO_USE_PROXY_RESOLVER': 'dummy', 'WEBKIT_DISABLE_COMPOSITING_MODE': '1',
        }
        self.start()

    def start(self):
        with socket.create_server(('127.0.0.1', 0)) as probe:  # The driver cannot report a port of its own choice.
            port = probe.getsockname()[1]
        self.process = subprocess.Popen(['WebKitWebDriver', '--host=127.0.0.1', f'--port={port}'], env=self.environment,
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
        wait_for(lambda: is_connectable(port, '127.0.0.1'))
        self.driver = webdriver.Remote(f'http://127.0.0.1:{port}', options=ArgOptions())
        self.driver.set_window_size(WIDTH, HEIGHT)

    def stop(self):
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        self.driver.command_executor.close()

    def reset(self):
        """Erases the page's data."""
        self.stop()
        self.start()

    def close(self):
        self.stop()
        self.display.terminate()
        self.display.communicate()


Browser = {'chromium': ChromiumPhone, 'webkit': WebKitPhone}[os.environ.get('DAYBOOK_BROWSER', 'chromium')]
chromium_only = unittest.skipUnless(Browser is ChromiumPhone, 'needs the DevTools, options or profile of Chromium')
