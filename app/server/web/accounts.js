// The notice about the entries of other accounts, and its actions. It never shows their content.

import {element} from './dom.js';
import * as store from './store.js';
import {tr} from './text.js';
import {toExportFile} from './transfer.js';
import {currentDay} from './values.js';

/**
 * Downloads the entries that this phone keeps for an account.
 * @param {{accountId: string, username: string}} account
 */
export async function saveAsFile({accountId, username}) {
  const file = new Blob([toExportFile(await store.loadAllEntries(accountId))], {type: 'application/json'});
  const href = URL.createObjectURL(file);
  element('a', {href, download: `daybook-phone-${username}-${currentDay().date}.json`}).click();
  // Safari reads the file only after the user has confirmed the download.
  setTimeout(() => URL.revokeObjectURL(href), 600_000);
}

/**
 * @param {OtherAccount} account
 * @param {Session} session
 */
async function move(account, session) {
  const entries = await store.loadAllEntries(account.accountId);
  if (confirm(tr('confirmMove', entries.length, account.username, session.username)))
    await store.moveEntries(entries, session);
}

/** @param {OtherAccount} account */
async function remove(account) {
  if (confirm(tr('confirmRemoval', account.username)))
    await store.removeAccount(account.accountId);
}

/**
 * @param {OtherAccount} account
 * @param {Session} session
 * @param {(action: () => Promise<void>) => void} attempt Runs an action, and shows its error.
 * @returns {import('./dom.js').Item}
 */
export function accountNotice(account, session, attempt) {
  /** @type {(key: TextKey, action: () => Promise<void>) => HTMLElement} */
  const button = (key, action) => element('button', {className: key, onclick: () => attempt(action)}, tr(key));
  // The same name suggests that the server has lost the account.
  const isNamesake = account.username === session.username;
  const create = () => element('details', {className: 'notice', open: isNamesake},
    element('summary', {}, tr(isNamesake ? 'earlierAccount' : 'otherAccount', account.username, account.entryCount)),
    element('p', {}, tr('otherAccountHelp')),
    element('div', {className: 'choices'},
      button('move', () => move(account, session)),
      button('saveFile', () => saveAsFile(account)),
      button('remove', () => remove(account))));
  return {data: [account, session.accountId, session.trackers], create};
}
