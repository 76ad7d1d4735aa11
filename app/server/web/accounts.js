// The actions on all entries of an account: saving them as a file, moving them after a lost database, and erasing them.

import {signOut} from './api.js';
import {element} from './dom.js';
import * as store from './store.js';
import {Problem, tr} from './text.js';
import {toExportFile} from './transfer.js';
import {currentDay} from './values.js';

/** @type {string[]} They stay valid, because Safari reads a file only after the user has confirmed the download. */
const fileUrls = [];

/**
 * Downloads the entries that this phone keeps for an account.
 * @param {{accountId: string, username: string}} account
 */
export async function saveAsFile({accountId, username}) {
  const file = new Blob([toExportFile(await store.loadAllEntries(accountId))], {type: 'application/json'});
  const href = URL.createObjectURL(file);
  fileUrls.push(href);
  element('a', {href, download: `daybook-phone-${username}-${currentDay().date}.json`}).click();
}

/** Prevents the browser from downloading the files of saveAsFile() again. */
export function revokeFileUrls() {
  for (const url of fileUrls.splice(0))
    URL.revokeObjectURL(url);
}

/**
 * Erases `session` with its entries and drafts after a warning, and signs the phone out.
 * @param {Session} session
 */
export async function disconnect(session) {
  const unsentCount = await store.loadUnsentCount(session);
  const warnings = [tr('confirmDisconnect', session.username), ...unsentCount > 0 ? [tr('unsentWarning', unsentCount)] : []];
  // The user of a revoked phone may not own the account, so that warning has no name and no count.
  const isRevoked = session.state === 'revoked';
  if (!confirm(isRevoked ? tr('confirmErase') : warnings.join('\n\n')))
    return;
  await store.eraseSession(session, unsentCount);
  if (!isRevoked && !await signOut(session))
    throw new Problem('stillListed');
}

/**
 * @param {LostAccount} account
 * @param {Session} session
 */
async function move(account, session) {
  const entries = await store.loadAllEntries(account.accountId);
  if (confirm(tr('confirmMove', entries.length, session.username)))
    await store.moveEntries(entries, session);
}

/** @param {LostAccount} account */
async function remove(account) {
  if (confirm(tr('confirmRemoval')))
    await store.removeLostAccount(account.accountId);
}

/**
 * @param {LostAccount} account
 * @param {Session} session
 * @param {(action: () => Promise<void>) => void} attempt Runs an action, and shows its error.
 * @returns {import('./dom.js').Item}
 */
export function lostAccountNotice(account, session, attempt) {
  /** @type {(key: TextKey, action: () => Promise<void>) => HTMLElement} */
  const button = (key, action) => element('button', {className: key, onclick: () => attempt(action)}, tr(key));
  const create = () => element('details', {className: 'notice', open: true},
    element('summary', {}, tr('earlierAccount', session.username, account.entryCount)),
    element('p', {}, tr('earlierAccountHelp')),
    element('div', {className: 'choices'},
      button('move', () => move(account, session)),
      button('saveFile', () => saveAsFile({...session, ...account})),
      button('remove', () => remove(account))));
  return {data: [account, session.accountId, session.trackers], create};
}
