// The schema and the transactions of the IndexedDB database, which all tabs share.

import {isEditable, newEntry} from './entry.js';
import {wallClockOf} from './values.js';

// Several servers can share one origin.
export const databaseName = `daybook ${new URL('.', import.meta.url).pathname}`;

/** @typedef {{settings: IDBObjectStore, records: IDBObjectStore, drafts: IDBObjectStore}} Stores */

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
export function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/**
 * Returns the range of all compound keys that start with `prefix`. Arrays sort after strings and numbers.
 * @param {(string | number)[]} prefix
 */
export const startingWith = (...prefix) => IDBKeyRange.bound(prefix, [...prefix, []]);

/**
 * Adds the keys of the indexes, which skip an entry without a key. Numbers are negated, because getAll() can
 * read only the start of a range.
 * @param {Entry} entry
 */
export function withIndexKeys(entry) {
  const {accountId, content: {tracker, recordedAt}} = entry;
  return {
    ...entry,
    timeKey: isEditable(entry) ? [accountId, tracker, -wallClockOf(recordedAt)] : undefined,
    listKey: entry.state === 'deleted' ? undefined : [accountId, -entry.position],
  };
}

/**
 * Converts the definition in an entry of Daybook 2.0. Its key serves as the id, which the server accepts; see withTrackerId().
 * @param {any} old
 * @returns {Tracker}
 */
function upgradeTracker({key, journal, fields, ...old}) {
  /** @param {Field} field */
  const upgradeField = field => ({...field, scale: field.input === 'check' ? 1 : field.ratingWords.length, canBeNegative: true});
  return {id: key, kind: 'measurement', subject: journal ? 'journal' : 'other', ...old, fields: fields.map(upgradeField)};
}

/**
 * Converts an entry of Daybook 2.0. The server recognizes it by its id, so a new idempotency key is safe.
 * @param {any} old
 * @returns {Entry}
 */
function upgradeEntry({accountId, tracker, body: {id, ...content}, state, contentHash, ...old}) {
  return {
    ...newEntry(accountId, upgradeTracker(tracker), content, id),
    state: state === 'pending' ? 'creating' : state,
    editCount: old.isCorrected ? 1 : 0,
    hashes: contentHash ? [contentHash] : [],
    wasSent: Boolean(old.wasSent),
    deletionKey: old.deletionKey || undefined,
    checkpoint: old.checkpoint || undefined,
    acknowledgedAt: old.acknowledgedAt,
    isDeletionLost: old.isDeletionLost,
    isMissing: old.isMissing,
    error: old.error === 'notCorrected' ? 'editSuperseded' : old.error || undefined,
  };
}

/**
 * @param {IDBDatabase} database
 * @param {Stores['settings']} settings
 * @param {Stores['records']} records
 */
async function upgradeFromVersion1(database, settings, records) {
  const oldEntries = await resultOf(settings.transaction.objectStore('entries').getAll());
  const session = await resultOf(settings.get('session'));
  /** @type {Record<string, string>} */
  const usernames = {};
  oldEntries.sort((a, b) => a.savedAt - b.savedAt);
  for (const [position, old] of oldEntries.entries()) {
    records.put(withIndexKeys({...upgradeEntry(old), position}));
    usernames[old.accountId] = '?';
  }
  if (session) {
    usernames[session.accountId] = session.username;
    settings.put({...session, trackers: undefined, state: session.isRevoked ? 'revoked' : 'active'}, 'session');
  }
  settings.put(usernames, 'usernames');
  settings.put(oldEntries.length, 'revision');
  database.deleteObjectStore('entries');
}

function open() {
  const opening = indexedDB.open(databaseName, 2);
  opening.onupgradeneeded = ({oldVersion}) => {
    const database = opening.result;
    const records = database.createObjectStore('records', {keyPath: 'recordId'});
    records.createIndex('byState', ['accountId', 'state', 'position']);
    records.createIndex('byTime', 'timeKey');
    records.createIndex('listed', 'listKey');
    database.createObjectStore('drafts', {keyPath: ['accountId', 'target']});
    const {transaction} = records;
    if (oldVersion === 0)
      database.createObjectStore('settings');
    else
      upgradeFromVersion1(database, transaction.objectStore('settings'), records).catch(() => transaction.abort());
  };
  return resultOf(opening);
}

/**
 * Runs `work` in one transaction, and returns its result after the commit. Rejects with a DOMException if the storage fails.
 * @template T
 * @param {IDBTransactionMode} mode
 * @param {(stores: Stores) => T | Promise<T>} work
 * @param {'strict' | 'relaxed'} durability With `strict`, the commit has reached the disk.
 * @returns {Promise<T>}
 */
export async function transact(mode, work, durability = 'strict') {
  // Mobile browsers can close the connection of a page in the background, so keep none.
  const database = await open();
  const finished = new AbortController();
  try {
    const transaction = database.transaction(['settings', 'records', 'drafts'], mode, {durability});
    // WebKit freezes a page in its back/forward cache, and an unfinished transaction would block the next page.
    addEventListener('pagehide', () => transaction.abort(), {signal: finished.signal});
    const committed = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error ?? new DOMException('', 'AbortError'));
    });
    const stores = {
      settings: transaction.objectStore('settings'),
      records: transaction.objectStore('records'),
      drafts: transaction.objectStore('drafts'),
    };
    const [result] = await Promise.all([work(stores), committed]);
    return result;
  } finally {
    finished.abort();
    database.close();
  }
}
