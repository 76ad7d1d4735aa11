// The IndexedDB database, which all tabs share. Each function is one transaction, and rejects with a DOMException.

/**
 * @typedef {object} Entry An entry together with its queued operations.
 * @property {string} accountId The only account in which the entry is shown and sent.
 * @property {object} body The body of `POST /v1/phone/entries`. Its `id` is the primary key.
 * @property {object} tracker The definition with which the entry was typed.
 * @property {string} key The idempotency key of the creation.
 * @property {string} [deletionKey] Set if the user has deleted the entry.
 * @property {'pending'|'synced'|'rejected'|'deleting'|'deleted'} state
 * @property {number} revision Counts the changes, so that an outdated response is ignored.
 * @property {number} savedAt Unix milliseconds on the phone's clock.
 * @property {boolean} [wasSent] A request may have reached the server.
 * @property {string} [checkpoint] Of the last acknowledgment.
 * @property {number} [acknowledgedAt] Unix milliseconds on the server's clock.
 * @property {string} [contentHash] The `Daybook-Content-Hash` of the creation.
 * @property {boolean} [isDeletionLost] The deletion is being repeated after a server rollback.
 * @property {boolean} [isMissing] The deletion found no record, because the server has lost the entry.
 * @property {boolean} [isCorrected] The user has edited the entry since its last acknowledgment.
 * @property {string} [error] A key in text.js.
 */

// Several servers can share one origin.
const databaseName = `daybook ${new URL('.', import.meta.url).pathname}`;
const channel = new BroadcastChannel(databaseName);

/** Calls `listener` after a write in any tab. */
export const onChange = listener => new BroadcastChannel(databaseName).addEventListener('message', listener);

/** Returns a version 4 UUID (RFC 9562). crypto.randomUUID() would require HTTPS. */
export function randomId() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = bytes[6] & 0x0f | 0x40;
  bytes[8] = bytes[8] & 0x3f | 0x80;
  const digits = Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const resultOf = request => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

/** Returns the result of `work` after the commit has reached the disk. */
async function transact(mode, work) {
  // Mobile browsers can close the connection of a page in the background, so keep none.
  const opening = indexedDB.open(databaseName, 1);
  opening.onupgradeneeded = () => {
    opening.result.createObjectStore('settings');
    opening.result.createObjectStore('entries', {keyPath: 'body.id'}).createIndex('accountId', 'accountId');
  };
  const database = await resultOf(opening);
  try {
    const transaction = database.transaction(['settings', 'entries'], mode, {durability: 'strict'});
    const committed = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error ?? new DOMException('', 'AbortError'));
    });
    const stores = {settings: transaction.objectStore('settings'), entries: transaction.objectStore('entries')};
    const [result] = await Promise.all([work(stores), committed]);
    if (mode === 'readwrite')
      channel.postMessage(null);
    return result;
  } finally {
    database.close();
  }
}

/** Returns the session, if any, and the entries of its account, oldest first. */
export const load = () => transact('readonly', async ({settings, entries}) => {
  const session = await resultOf(settings.get('session'));
  const own = session ? await resultOf(entries.index('accountId').getAll(session.accountId)) : [];
  return {session, entries: own.sort((a, b) => a.savedAt - b.savedAt)};
});

/** Replaces the setting `name` with the result of `change`, and returns it. */
export const updateSetting = (name, change) => transact('readwrite', async ({settings}) => {
  const value = change(await resultOf(settings.get(name)));
  settings.put(value, name);
  return value;
});

/** Applies `changes` unless another pairing has replaced `session`. */
export const updateSession = (session, changes) =>
  updateSetting('session', current => current?.token === session.token ? {...current, ...changes} : current);

/** Stores and queues a new entry. `content` has all members of Entry.body except for the id. */
export const addEntry = (accountId, tracker, content) => transact('readwrite', ({entries}) => {
  const body = {...content, id: randomId()};
  entries.add({accountId, tracker, body, key: randomId(), state: 'pending', revision: 0, savedAt: Date.now()});
});

/** Calls `change` with the stored state of `entry`. It returns new properties, null to remove, or false to skip. */
const changeEntry = (entry, change) => transact('readwrite', async ({entries}) => {
  const current = await resultOf(entries.get(entry.body.id));
  const changes = current && change(current);
  const changed = changes && {...current, ...changes, revision: current.revision + 1};
  if (changed)
    entries.put(changed);
  else if (changed === null)
    entries.delete(entry.body.id);
  return changed;
});

/** Applies `changes`, or removes `entry` for null. Returns the new state, which is falsy if `entry` was outdated. */
export const updateEntry = (entry, changes) =>
  changeEntry(entry, current => current.revision === entry.revision && changes);

/** Queues a rejected entry with new content. It keeps its id and key, so it cannot be added twice. */
export const correctEntry = (entry, tracker, content) => changeEntry(entry, current => current.state === 'rejected' &&
  {tracker, body: {...content, id: entry.body.id}, state: 'pending', isCorrected: true, error: ''});

/** Queues the deletion of `entry`. A creation in flight finishes first, because it could overtake the deletion. */
export const deleteEntry = entry => changeEntry(entry, current => {
  if (!current.wasSent)
    return null;
  const state = current.state === 'pending' ? 'pending' : 'deleting';
  return !current.deletionKey && {state, deletionKey: randomId(), isDeletionLost: false, error: ''};
});
