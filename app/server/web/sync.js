// Sends the queue, and downloads the trackers, the overview and the figures. See "Phones" in protocol.md.
// Tabs need no lock: every request is idempotent, and the store ignores outdated responses.

import {remainingDelayMs, send} from './api.js';
import * as transitions from './entry.js';
import * as store from './store.js';
import {Problem, language} from './text.js';
import {trackerIdAfterMove, withTrackerId} from './transfer.js';
import {currentDay, dayMs, locale} from './values.js';

/** @typedef {import('./api.js').Reply} Reply */

/**
 * The next state of an entry, or the reason why it stays queued.
 * @typedef {Entry | 'overQuota' | 'unreachable'} Outcome
 */

const intervalMs = 60_000;
const retentionMs = 30 * dayMs;
const checkpointsPerRequest = 100;

/** @type {(reply: Reply) => transitions.Receipt} */
const receiptOf = ({header, time}) =>
  ({checkpoint: header('Daybook-Checkpoint'), contentHash: header('Daybook-Content-Hash'), time});

/**
 * @param {Entry} entry
 * @param {string} key
 * @param {string[]} hashes
 */
function headersFor(entry, key, hashes = []) {
  /** @type {Record<string, string>} */
  const headers = {'Idempotency-Key': key};
  if (hashes.length > 0)
    headers['Daybook-Content-Hash'] = hashes.join();
  if (entry.originAccountId !== entry.accountId)
    headers['Daybook-Origin-Account'] = entry.originAccountId;
  return headers;
}

/**
 * Handles the responses that mean the same for a creation and an update.
 * @param {Entry} entry
 * @param {Reply} reply
 * @returns {Outcome}
 */
function outcomeOfWrite(entry, reply) {
  const {id, code, retryable, errors} = reply.json;
  if (id)
    return transitions.afterWrite(entry, receiptOf(reply), entry.request?.editCount ?? 0);
  if (code === 'QUOTA_EXCEEDED')
    return entry.deletionKey ? transitions.afterRejection(entry, 'overQuota') : 'overQuota';
  if (retryable !== false)
    return 'unreachable';
  /** @type {Record<string, TextKey>} */
  const errorsByPointer = {'/tracker': 'rejectedTracker', '/values': 'rejectedValues'};
  return transitions.afterRejection(entry, errorsByPointer[errors?.[0]?.pointer] ?? 'rejectedOther');
}

/** @typedef {(session: Session, entry: Entry, request: NonNullable<Entry['request']>) => Promise<Outcome>} Writer */

/** @type {Writer} */
async function sendCreation(session, entry, {key, content}) {
  const reply = await send(session, 'POST', 'entries', headersFor(entry, key), {...content, id: entry.id});
  // The server has the entry or its tombstone, possibly without any of the edits, or another entry for the due item.
  if (reply.status === 410 || reply.status === 412)
    return transitions.afterWrite(entry, receiptOf(reply), 0);
  return outcomeOfWrite(entry, reply);
}

/** @type {Writer} */
async function sendUpdate(session, entry, {key, content}) {
  const headers = headersFor(entry, key, entry.hashes);
  const reply = await send(session, 'PUT', `entries/${entry.id}`, headers, {...content, id: entry.id});
  if (reply.status === 404 && reply.json.code === 'ENTRY_NOT_FOUND')
    return transitions.requeued(entry);
  // The server has forgotten its response. A new request shows whether the entry is still unchanged.
  if (reply.json.code === 'OPERATION_RESULT_EXPIRED')
    return transitions.withRequest(entry);
  if (reply.status === 410)
    return transitions.afterUpdateConflict(entry, 'editOfDeleted');
  if (reply.status === 412)
    return transitions.afterUpdateConflict(entry, 'editSuperseded');
  return outcomeOfWrite(entry, reply);
}

/** @type {(session: Session, entry: Entry) => Promise<Outcome>} */
async function sendDeletion(session, entry) {
  // Without the hashes, the deletion cannot remove an entry that another device has restored.
  const headers = headersFor(entry, entry.deletionKey ?? '', entry.isDeletionLost ? [] : entry.hashes);
  const {rule, period} = entry.content;
  const reply = await send(session, 'DELETE', `entries/${entry.id}${rule ? `?rule=${rule}&period=${period}` : ''}`, headers);
  if (reply.status === 412)
    return transitions.afterDeletionConflict(entry, receiptOf(reply));
  if (![204, 404, 410].includes(reply.status))
    return 'unreachable';
  return transitions.afterServerDeletion(entry, receiptOf(reply), reply.status !== 404);
}

/** @type {(session: Session, entry: Entry) => Promise<Outcome>} */
async function advance(session, entry) {
  if (entry.state === 'deleting')
    return sendDeletion(session, entry);
  if (!entry.request)
    return transitions.withRequest(entry);
  return (entry.state === 'creating' ? sendCreation : sendUpdate)(session, entry, entry.request);
}

/**
 * Attempts each queued operation once. Returns the reasons why some stay queued.
 * @param {Session} session
 */
async function sendQueue(session) {
  /** @type {Set<TextKey>} */
  const failures = new Set();
  for (const queued of await store.loadEntries(session.accountId, transitions.queuedStates)) {
    if (failures.has('overQuota') && !queued.deletionKey)
      continue;
    /** @type {Entry | undefined} */
    let entry = queued;
    while (entry && transitions.isQueued(entry)) {
      /** @type {Outcome} */
      const outcome = await advance(session, entry);
      if (typeof outcome === 'string') {
        failures.add(outcome);
        break;
      }
      entry = await store.replaceEntry(entry, outcome);
    }
  }
  return failures;
}

/**
 * Queues the entries that the server has lost in a rollback, and removes the others if they have expired or their tracker is
 * no longer granted.
 * @param {Session} session
 * @param {string[]} [grantedIds] Absent if all trackers are granted.
 */
async function verify(session, grantedIds) {
  const unverified = (await store.loadAllEntries(session.accountId)).filter(entry => entry.checkpoint);
  while (unverified.length > 0) {
    const entries = unverified.splice(0, checkpointsPerRequest);
    const headers = {'Daybook-Checkpoint': entries.map(entry => entry.checkpoint).join()};
    const {status, header, time} = await send(session, 'GET', 'definitions', headers);
    const lost = status === 409 ? header('Daybook-Lost-Checkpoints')?.split(/, */) : undefined;
    if (status !== 200 && !lost)
      throw new Problem('unreachable');
    for (const entry of entries) {
      const isSettled = entry.state === 'synced' || entry.state === 'deleted';
      if (lost?.includes(entry.checkpoint ?? ''))
        await store.replaceEntry(entry, transitions.requeued(entry));
      else if (isSettled && (time - (entry.acknowledgedAt ?? time) > retentionMs || grantedIds?.includes(entry.content.tracker) === false))
        await store.replaceEntry(entry, null);
      else if (entry.state === 'deleted' && entry.isMissing)
        await repeatDeletion(session, entry);
    }
  }
}

/**
 * Deletes `entry` again. Without a tombstone on the server, another device can still upload it.
 * @param {Session} session
 * @param {Entry} entry
 */
async function repeatDeletion(session, entry) {
  const outcome = await sendDeletion(session, entry);
  if (typeof outcome !== 'string' && !outcome.isMissing)
    await store.replaceEntry(entry, outcome);
}

/**
 * Stores the definitions. Returns the settings that come with them, and how far the phone's clock is ahead of the server's.
 * @param {Session} session
 */
async function downloadTrackers(session) {
  const {status, json: {trackers, canRead, canReadFigures, grantedIds, dayStartHour}, time} = await send(session, 'GET', 'definitions');
  if (status !== 200)
    throw new Problem(status === 422 ? 'tooManyTrackers' : 'unreachable');
  /** @type {Partial<Session>} */
  const changes = {trackers, canRead, canReadFigures, dayStartHour, serverTime: time};
  // The token is valid again if the operator has put the right database back. A request that started before the 401 does not show that.
  if (session.state === 'revoked')
    changes.state = 'active';
  if (session.state === 'revoked' || JSON.stringify(trackers) !== JSON.stringify(session.trackers)) {
    for (const entry of session.state === 'revoked' ? [] : await store.loadAllEntries(session.accountId)) {
      const upgraded = withTrackerId(entry, trackers);
      if (upgraded)
        await store.replaceEntry(entry, upgraded);
    }
    // The cause of a rejection may have ended, such as a tracker that the server had lost.
    for (const entry of await store.loadEntries(session.accountId, ['rejected'])) {
      const isMoved = entry.originAccountId !== entry.accountId;
      await store.replaceEntry(entry, isMoved
        ? transitions.afterMove(entry, entry.accountId, trackerIdAfterMove(entry, trackers)) : transitions.requeued(entry));
    }
    // The ranges are in the units of the previous fields.
    const {overview} = session;
    changes.overview = overview && {...overview, trackers: overview.trackers.map(tracker => ({...tracker, ranges: []}))};
  }
  const clockErrorMs = Date.now() - time;
  await store.updateSession(session, changes);
  return {canRead, canReadFigures, grantedIds, dayStartHour, clockErrorMs};
}

/**
 * Stores which earlier accounts with the username of `session` the server has lost. The name of a deleted account
 * can now belong to another user, and the server can later lose its record of the deletion.
 * @param {Session} session
 */
async function findLostAccounts(session) {
  const lostAccountIds = [...session.lostAccountIds ?? []];
  for (const accountId of (await store.loadNamesakeIds(session)).filter(id => !lostAccountIds.includes(id))) {
    const {status, json} = await send(session, 'GET', `accounts/${accountId}`);
    if (status !== 200)
      continue;
    if (!json.isLost) {
      await store.forgetUsername(accountId);
    } else {
      lostAccountIds.push(accountId);
      await store.updateSession(session, {lostAccountIds});
    }
  }
}

/**
 * @param {Session} session
 * @param {string} date
 */
async function downloadOverview(session, date) {
  const revision = await store.loadRevision();
  const {status, json} = await send(session, 'GET', `overview?date=${date}`);
  if (status === 200)
    await store.updateSession(session, {overview: {trackers: json.trackers, date, revision, fetchedAt: Date.now()}});
  else if (status === 403)
    await store.updateSession(session, {canRead: false});
  else if (status !== 422) // The server rejects the date of a wrong clock, about which the page already warns.
    throw new Problem('unreachable');
}

/**
 * Keeps the earlier figures if the server cannot compute new ones. The page shows their age.
 * @param {Session} session
 * @param {string} date
 */
async function downloadFigures(session, date) {
  const revision = await store.loadRevision();
  const {status, json} = await send(session, 'GET', `figures?${new URLSearchParams({date, language, locale})}`);
  if (status === 200)
    await store.updateSession(session, {figures: {trackers: json.trackers, date, revision, fetchedAt: Date.now()}});
  return status === 200;
}

/** Syncs periodically, with a backoff after failures. */
export class SyncLoop {
  /** @type {'starting' | 'online' | 'failed'} The result of the last round. */
  state = 'starting';
  /** @type {unknown} The cause of the state `failed`. */
  error;
  /** @type {number | undefined} How far the phone's clock was ahead of the server's at the last download. */
  clockErrorMs;
  /** The last round has reached the server, but got no figures. */
  haveFiguresFailed = false;

  /** Verification reads all entries, so a round after a tap skips it. */
  #isVerificationDue = true;
  #wake = () => {};
  /** @type {string | undefined} The token of the session that `state` describes. */
  #token;

  /** Requests a round that sends the queue. */
  sendNow() {
    this.#wake();
  }

  /** Requests a round that also checks for a server rollback. */
  syncNow() {
    this.#isVerificationDue = true;
    this.#wake();
  }

  /** @param {() => void} onRound Called after each round. */
  async run(onRound) {
    setInterval(() => this.syncNow(), intervalMs);
    let failureCount = 0;
    for (;;) {
      const woken = new Promise(resolve => this.#wake = () => resolve(undefined));
      let retryTimer;
      try {
        await this.#syncOnce();
        failureCount = 0;
        this.error = undefined;
      } catch (error) {
        this.state = 'failed';
        this.error = error;
        const backoffMs = Math.min(1000 * 2 ** failureCount++, intervalMs) * (1 - Math.random() / 2);
        const session = await store.loadSession().catch(() => undefined);
        if (!(error instanceof Problem && error.key === 'overQuota'))
          retryTimer = setTimeout(this.#wake, remainingDelayMs(session) || backoffMs);
      }
      onRound();
      await woken;
      clearTimeout(retryTimer);
    }
  }

  async #syncOnce() {
    const session = await store.loadSession();
    if (session?.token !== this.#token) {
      this.#token = session?.token;
      this.state = 'starting';
    }
    if (!session)
      return;
    const {canRead, canReadFigures, grantedIds, dayStartHour, clockErrorMs} = await downloadTrackers(session);
    this.clockErrorMs = clockErrorMs;
    if (this.#isVerificationDue) {
      this.#isVerificationDue = false;
      await findLostAccounts(session).then(() => verify(session, grantedIds)).catch(error => {
        this.#isVerificationDue = true;
        throw error;
      });
    }
    const failures = await sendQueue(session);
    if (canRead)
      await downloadOverview(session, currentDay(dayStartHour).date);
    // Recording must also work if the figures take too long.
    this.haveFiguresFailed = canReadFigures && !await downloadFigures(session, currentDay(dayStartHour).date).catch(() => false);
    if (failures.size > 0)
      throw new Problem(failures.has('unreachable') ? 'unreachable' : 'overQuota');
    this.state = 'online';
  }
}
