// Reads and writes the session, the entries and the drafts. Each exported function is one transaction.

import {databaseName, resultOf, startingWith, transact, withIndexKeys} from './database.js';
import {afterDeletion, afterEdit, afterMove, failedStates, isEditable, queuedStates} from './entry.js';
import {cardState, isAfterFigures} from './figures.js';
import {randomId} from './ids.js';
import {maxTodayCount, summarize} from './summary.js';
import {Problem} from './text.js';
import {trackerIdAfterMove} from './transfer.js';
import {currentDay, currentTimestamp, dayMs, hourMs} from './values.js';

/** @typedef {import('./database.js').Stores} Stores */

/** Several, because the newest entries may have only a note. */
const maxEarlierCount = 10;

const channel = new BroadcastChannel(databaseName);

/**
 * Calls `listener` after a write in any tab, except for that of saveDraft().
 * @param {() => void} listener
 */
export function onChange(listener) {
  new BroadcastChannel(databaseName).addEventListener('message', listener);
}

/** @type {<T>(work: (stores: Stores) => T | Promise<T>) => Promise<T>} */
const read = work => transact('readonly', work);

/** @type {typeof read} */
const write = async work => {
  const result = await transact('readwrite', work);
  channel.postMessage(null);
  return result;
};

// --- Sessions ---

/** @type {(stores: Stores) => Promise<Session | undefined>} */
const sessionIn = ({settings}) => resultOf(settings.get('session'));

/** @type {(stores: Stores) => Promise<Record<string, string>>} */
const usernamesIn = async ({settings}) => await resultOf(settings.get('usernames')) ?? {};

/** @type {(stores: Stores, accountId: string) => Promise<void>} */
async function removeUsername(stores, accountId) {
  const usernames = await usernamesIn(stores);
  delete usernames[accountId];
  stores.settings.put(usernames, 'usernames');
}

export const loadSession = () => read(sessionIn);

/** @type {(session: Session) => string[]} */
const ownedAccountIds = ({accountId, lostAccountIds = []}) => [accountId, ...lostAccountIds];

/**
 * Rejects with a Problem unless the active session owns `accountId`. A tab can still show the buttons of a previous session.
 * @param {Stores} stores
 * @param {string} accountId
 */
async function checkOwnership(stores, accountId) {
  const session = await sessionIn(stores);
  if (session?.state !== 'active' || !ownedAccountIds(session).includes(accountId))
    throw new Problem('signedOut');
}

/** Returns the random text that lets the phone repeat a pairing request whose response was lost. */
export function pairingNonce() {
  return write(async ({settings}) => {
    const nonce = await resultOf(settings.get('nonce')) ?? randomId();
    settings.put(nonce, 'nonce');
    return nonce;
  });
}

/**
 * Replaces the session, and with it the trackers and the overview. Keeps the entries and drafts of all accounts.
 * @param {Session} session
 */
export function startSession(session) {
  return write(async stores => {
    stores.settings.put({...await usernamesIn(stores), [session.accountId]: session.username}, 'usernames');
    stores.settings.put(session, 'session');
    // With the same nonce, a used code from the browser's history would yield its token again.
    stores.settings.delete('nonce');
  });
}

/**
 * Applies `changes` unless another pairing has replaced `session`.
 * @param {Session} session
 * @param {Partial<Session>} changes
 */
export function updateSession(session, changes) {
  return write(async stores => {
    const current = await sessionIn(stores);
    if (current?.token !== session.token)
      return;
    const next = {...current, ...changes};
    // A late response in another tab must not bring the trackers or the overview back.
    if (next.state === 'revoked')
      delete next.trackers;
    if (next.state === 'revoked' || !next.canRead)
      delete next.overview;
    if (next.state === 'revoked' || !next.canReadFigures)
      delete next.figures;
    stores.settings.put(next, 'session');
  });
}

// --- Entries ---

/** @type {(stores: Stores) => Promise<number>} */
const revisionIn = async ({settings}) => await resultOf(settings.get('revision')) ?? 0;

/** Returns a number that increases with each change of an entry. */
export const loadRevision = () => read(revisionIn);

/** @type {(stores: Stores, recordId: string) => Promise<Entry | undefined>} */
const entryIn = ({records}, recordId) => resultOf(records.get(recordId));

/**
 * @param {Stores} stores
 * @param {Entry} entry
 */
async function putEntry(stores, entry) {
  const stored = {...entry, revision: await revisionIn(stores) + 1};
  stores.settings.put(stored.revision, 'revision');
  stores.records.put(withIndexKeys(stored));
  return stored;
}

/**
 * Returns the oldest `limit` entries in each of `states`, oldest first.
 * @param {Stores} stores
 * @param {string} accountId
 * @param {EntryState[]} states
 * @param {number} [limit]
 * @returns {Promise<Entry[]>}
 */
async function entriesIn({records}, accountId, states, limit) {
  const requests = states.map(state => records.index('byState').getAll(startingWith(accountId, state), limit));
  const lists = await Promise.all(requests.map(resultOf));
  return lists.flat().sort((a, b) => a.position - b.position);
}

/** @type {(accountId: string, states: EntryState[]) => Promise<Entry[]>} */
export const loadEntries = (accountId, states) => read(stores => entriesIn(stores, accountId, states));

/**
 * Returns the number of entries in `states`, or in any state.
 * @param {Stores} stores
 * @param {string} accountId
 * @param {EntryState[]} [states]
 */
async function countIn({records}, accountId, states) {
  const ranges = states?.map(state => startingWith(accountId, state)) ?? [startingWith(accountId)];
  const counts = await Promise.all(ranges.map(range => resultOf(records.index('byState').count(range))));
  return counts.reduce((sum, part) => sum + part);
}

/**
 * Rejects with a Problem unless the active session owns `accountId`.
 * @param {string} accountId
 * @returns {Promise<Entry[]>}
 */
export function loadAllEntries(accountId) {
  return read(async stores => {
    await checkOwnership(stores, accountId);
    return resultOf(stores.records.index('byState').getAll(startingWith(accountId)));
  });
}

/**
 * Stores a new entry, and removes the draft `draftTarget` with it, so that the input cannot be saved twice.
 * @param {Entry} entry
 * @param {string} [draftTarget]
 */
export function addEntry(entry, draftTarget) {
  return write(async stores => {
    if (draftTarget)
      stores.drafts.delete([entry.accountId, draftTarget]);
    return putEntry(stores, {...entry, position: await revisionIn(stores) + 1});
  });
}

/**
 * Replaces the content of `entry`, and removes its draft. Returns the previous state.
 * @param {Entry} entry
 * @param {Tracker} tracker
 * @param {Content} content
 */
export function editEntry({accountId, recordId}, tracker, content) {
  return write(async stores => {
    const current = await entryIn(stores, recordId);
    if (current?.accountId !== accountId || !isEditable(current))
      throw new Problem('notEditable');
    stores.drafts.delete([accountId, recordId]);
    await putEntry(stores, afterEdit(current, tracker, content));
    return current;
  });
}

/** @param {Entry} entry */
export function deleteEntry({accountId, recordId}) {
  return write(async stores => {
    const current = await entryIn(stores, recordId);
    if (current?.accountId !== accountId)
      return;
    stores.drafts.delete([accountId, recordId]);
    const next = afterDeletion(current);
    if (next)
      await putEntry(stores, next);
    else
      stores.records.delete(recordId);
  });
}

/**
 * Replaces `entry` with `next`, or removes it for null. Does nothing if the user or another tab has changed the entry.
 * @param {Entry} entry
 * @param {Entry | null} next
 * @returns {Promise<Entry | undefined>} The stored entry, if it was replaced.
 */
export function replaceEntry(entry, next) {
  return write(async stores => {
    const current = await entryIn(stores, entry.recordId);
    if (current?.revision !== entry.revision)
      return undefined;
    if (next)
      return putEntry(stores, next);
    stores.records.delete(entry.recordId);
    return undefined;
  });
}

// --- Lost accounts ---

/**
 * Returns the ids of the other accounts on this phone that have the username of `session`. Like the server, ignores case.
 * @param {Session} session
 */
export async function loadNamesakeIds({accountId, username}) {
  /** @param {string} name */
  const keyOf = name => name.normalize('NFKC').toUpperCase().toLowerCase();
  const usernames = await read(usernamesIn);
  return Object.keys(usernames).filter(id => id !== accountId && keyOf(usernames[id]) === keyOf(username));
}

/**
 * Forgets the username of an earlier account, so that no other account can claim its entries.
 * @param {string} accountId
 */
export function forgetUsername(accountId) {
  return write(async stores => {
    if ((await sessionIn(stores))?.accountId !== accountId) // Another tab may have paired it again.
      await removeUsername(stores, accountId);
  });
}

/**
 * @param {Stores} stores
 * @param {Session} session
 * @returns {Promise<LostAccount[]>}
 */
async function lostAccountsIn(stores, {lostAccountIds = []}) {
  const counts = await Promise.all(lostAccountIds.map(accountId => countIn(stores, accountId)));
  return lostAccountIds.map((accountId, index) => ({accountId, entryCount: counts[index]})).filter(({entryCount}) => entryCount > 0);
}

/**
 * Moves those of `entries` that are still unchanged to the account of `session`.
 * @param {Entry[]} entries
 * @param {Session} session
 */
export function moveEntries(entries, {accountId, trackers = []}) {
  return write(async stores => {
    await checkOwnership(stores, accountId);
    for (const entry of entries) {
      const current = await entryIn(stores, entry.recordId);
      if (current?.revision === entry.revision)
        await putEntry(stores, afterMove(current, accountId, trackerIdAfterMove(entry, trackers)));
    }
  });
}

// --- Erasing ---

/**
 * @param {Stores} stores
 * @param {string} accountId
 */
async function eraseAccount(stores, accountId) {
  for (const key of await resultOf(stores.records.index('byState').getAllKeys(startingWith(accountId))))
    stores.records.delete(key);
  stores.drafts.delete(startingWith(accountId));
  await removeUsername(stores, accountId);
}

/**
 * Removes the entries and drafts of a lost account from the phone.
 * @param {string} accountId
 */
export function removeLostAccount(accountId) {
  return write(async stores => {
    if ((await sessionIn(stores))?.lostAccountIds?.includes(accountId))
      await eraseAccount(stores, accountId);
  });
}

/**
 * @param {Stores} stores
 * @param {Session} session
 */
async function unsentCountIn(stores, {accountId, lostAccountIds = []}) {
  const counts = await Promise.all([
    countIn(stores, accountId, [...queuedStates, ...failedStates]),
    resultOf(stores.drafts.count(startingWith(accountId))),
    ...lostAccountIds.map(id => countIn(stores, id)),
  ]);
  return counts.reduce((sum, part) => sum + part);
}

/**
 * Returns the number of the entries and drafts of `session` that the server does not have in their current state.
 * @param {Session} session
 */
export const loadUnsentCount = session => read(stores => unsentCountIn(stores, session));

/**
 * Removes `session` with its entries and drafts. Those of other users stay.
 * Rejects with a Problem if another tab has replaced the session, or has added to the unsent entries.
 * @param {Session} session
 * @param {number} unsentCount The result of loadUnsentCount() when the user was asked.
 */
export function eraseSession({token}, unsentCount) {
  return write(async stores => {
    const session = await sessionIn(stores);
    if (session?.token !== token || await unsentCountIn(stores, session) > unsentCount)
      throw new Problem('notErased');
    for (const accountId of ownedAccountIds(session))
      await eraseAccount(stores, accountId);
    stores.settings.delete('session');
    stores.settings.delete('nonce');
  });
}

// --- Drafts ---

/** @param {Draft} draft */
export const saveDraft = draft => transact('readwrite', ({drafts}) => void drafts.put(draft), 'relaxed');

/** @type {(accountId: string, target: string) => Promise<void>} */
export const removeDraft = (accountId, target) => write(({drafts}) => void drafts.delete([accountId, target]));

// --- The home page ---

/**
 * @param {Stores} stores
 * @param {Session} session
 * @param {Tracker} tracker
 * @param {Day} today
 */
async function summaryIn(stores, {accountId, overview}, tracker, today) {
  const byTime = stores.records.index('byTime');
  const prefix = [accountId, tracker.id];
  const start = Date.parse(today.date) + today.startHour * hourMs;
  const currentDayKeys = IDBKeyRange.bound([...prefix, -(start + dayMs)], [...prefix, -start], true);
  const earlierKeys = IDBKeyRange.bound([...prefix, -start], [...prefix, []], true);
  /** @type {Entry[][]} */
  const [ofToday, earlier] = await Promise.all([
    resultOf(byTime.getAll(currentDayKeys, maxTodayCount + 1)),
    resultOf(byTime.getAll(earlierKeys, maxEarlierCount)),
  ]);
  const own = new Map([...ofToday, ...earlier].map(entry => [entry.recordId, entry]));

  // The overview can list entries that this phone has since deleted or moved to another day.
  const remote = overview?.trackers.find(({id}) => id === tracker.id);
  const otherIds = [...remote?.today ?? [], ...remote?.last ? [remote.last] : []].map(({id}) => id).filter(id => !own.has(id));
  for (const entry of await Promise.all(otherIds.map(id => entryIn(stores, id)))) {
    if (entry?.accountId === accountId)
      own.set(entry.recordId, entry);
  }
  return summarize(tracker, [...own.values()], overview, today);
}

/**
 * Returns the entries whose current state the figures of `session` may lack. Reads all entries only if the figures are outdated.
 * @param {Stores} stores
 * @param {Session} session
 * @returns {Promise<Entry[]>}
 */
async function entriesAfterFigures(stores, {accountId, figures}) {
  if (!figures)
    return [];
  /** @type {Entry[]} */
  const entries = await revisionIn(stores) === figures.revision
    ? await entriesIn(stores, accountId, [...queuedStates, 'rejected'])
    : await resultOf(stores.records.index('byState').getAll(startingWith(accountId)));
  return entries.filter(entry => isAfterFigures(entry, figures)).sort((a, b) => a.position - b.position);
}

/**
 * Returns the labels of the newest entries that this phone has recorded for `tracker`.
 * @param {string} accountId
 * @param {Tracker} tracker
 */
export function loadLabels(accountId, tracker) {
  return read(async ({records}) => {
    /** @type {Entry[]} */
    const entries = await resultOf(records.index('byTime').getAll(startingWith(accountId, tracker.id), maxTodayCount));
    return entries.flatMap(({content}) => content.label || []);
  });
}

/**
 * @typedef {object} Home
 * @property {Session} session
 * @property {Day} today
 * @property {Map<string, Summary>} summaries By tracker id.
 * @property {Entry[]} listed Failed entries, and then the newest entries.
 * @property {boolean} hasMore There are more entries than `listed`.
 * @property {number} queuedCount
 * @property {number} failedCount
 * @property {Draft[]} drafts
 * @property {LostAccount[]} lostAccounts
 */

/**
 * Returns the content of the home page, or nothing without an active session. Reads a bounded number of entries.
 * @param {number} listLimit
 * @returns {Promise<Home | undefined>}
 */
export function loadHome(listLimit) {
  return read(async stores => {
    const session = await sessionIn(stores);
    if (session?.state !== 'active')
      return undefined;
    const {accountId, trackers = []} = session;
    const today = currentDay(session.dayStartHour);

    const [summaries, failed, newest, queuedCount, failedCount, drafts, lostAccounts, changed] = await Promise.all([
      Promise.all(trackers.map(tracker => summaryIn(stores, session, tracker, today))),
      entriesIn(stores, accountId, failedStates, listLimit + 1),
      resultOf(stores.records.index('listed').getAll(startingWith(accountId), listLimit + 1)),
      countIn(stores, accountId, queuedStates),
      countIn(stores, accountId, failedStates),
      resultOf(stores.drafts.getAll(startingWith(accountId))),
      lostAccountsIn(stores, session),
      entriesAfterFigures(stores, session),
    ]);
    for (const [index, {id}] of trackers.entries()) {
      const card = session.figures?.trackers.find(other => other.id === id);
      summaries[index].figures = card && cardState(card, changed.filter(({content}) => content.tracker === id), today, currentTimestamp());
    }
    const listed = [...failed, ...newest.filter(({state}) => !failedStates.includes(state))];
    return {
      session, today, queuedCount, failedCount, drafts, lostAccounts,
      summaries: new Map(trackers.map(({id}, index) => [id, summaries[index]])),
      listed: listed.slice(0, listLimit),
      hasMore: listed.length > listLimit,
    };
  });
}
