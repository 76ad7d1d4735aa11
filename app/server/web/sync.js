// Pairs the phone and sends its queue. See "Phones" in protocol.md.
// Tabs need no lock: every request is idempotent, and the store ignores outdated responses.

import * as store from './store.js';

const timeoutMs = 15_000;
const maxBackoffMs = 60_000;
const retentionMs = 30 * 86_400_000;
const checkpointsPerRequest = 100;

/** A failure that ends a round of syncing. The message is a key in text.js. */
class SyncError extends Error {}

export const isQueued = entry => entry.state === 'pending' || entry.state === 'deleting';

/** Sends a request. `status` is 0 unless the response is complete and from a Daybook server. */
async function request(method, path, headers, body) {
  try {
    const response = await fetch(`../v1/phone/${path}`, {
      method, body: JSON.stringify(body), headers: {'Content-Type': 'application/json', ...headers},
      redirect: 'error', signal: AbortSignal.timeout(timeoutMs),
    });
    const header = name => response.headers.get(name);
    const status = header('Daybook-Protocol') ? response.status : 0;
    const time = Date.parse(header('Date')) || Date.now();
    const retryAfter = header('Retry-After'); // Seconds or a date; see RFC 9110, section 10.2.3.
    const delayMs = /^\d+$/.test(retryAfter) ? retryAfter * 1000 : Date.parse(retryAfter) - time;
    return {status, header, time, delayMs, json: status && status !== 204 ? await response.json() : {}};
  } catch {
    throw new SyncError('unreachable');
  }
}

/** Exchanges `code` for a session, which replaces the current one. Keeps the entries of all accounts. */
export async function pair(code) {
  const nonce = await store.updateSetting('nonce', stored => stored ?? store.randomId());
  const previousToken = (await store.load()).session?.token;
  const {status, json} = await request('POST', 'session', {}, {code, nonce, previousToken});
  if (status !== 201)
    throw new SyncError({401: 'invalidCode', 429: 'tooManyCodes'}[status] ?? 'unreachable');
  await store.updateSetting('session', () => ({...json.account, token: json.token}));
}

/** Returns the rest of the delay from `Retry-After`. Setting the clock back ends it. */
const remainingDelayMs = ({delay}) => delay && Date.now() >= delay.from ? Math.max(0, delay.until - Date.now()) : 0;

/** Sends a request for `session`, and handles the failures that affect all requests. */
async function authorized(session, method, path, headers, body) {
  const {session: current} = await store.load();
  if (current?.token !== session.token)
    throw new SyncError('');
  if (remainingDelayMs(current) > 0)
    throw new SyncError(current.delay.reason);
  const credentials = {'Authorization': `Bearer ${session.token}`, 'Daybook-Account': session.accountId};
  const response = await request(method, path, {...headers, ...credentials}, body);
  // The quota does not delay downloads and deletions.
  if (response.delayMs > 0 && response.json.code !== 'QUOTA_EXCEEDED') {
    const reason = response.json.code === 'ACCOUNT_DISABLED' ? 'disabled' : 'busy';
    const until = Date.now() + Math.min(response.delayMs, 86_400_000);
    await store.updateSession(session, {delay: {from: Date.now(), until, reason}});
    throw new SyncError(reason);
  }
  if (response.status === 401) {
    await store.updateSession(session, {isRevoked: true});
    throw new SyncError('');
  }
  return response.header('Daybook-Account') === session.accountId ? response : {...response, status: 0, json: {}};
}

/** Queues the `entries` that the server has lost, removes the expired ones, and returns the trackers. */
async function verify(session, entries) {
  const headers = entries.length > 0 ? {'Daybook-Checkpoint': entries.map(entry => entry.checkpoint).join()} : {};
  const {status, header, json, time} = await authorized(session, 'GET', 'definitions', headers);
  const lost = status === 409 ? header('Daybook-Lost-Checkpoints')?.split(/, */) : undefined;
  if (status !== 200 && !lost)
    throw new SyncError(status === 422 ? 'tooManyTrackers' : 'unreachable');
  for (const entry of entries) {
    const isDeletionLost = entry.isDeletionLost || entry.state === 'deleted';
    if (lost?.includes(entry.checkpoint))
      await store.updateEntry(entry, {state: 'pending', checkpoint: '', isDeletionLost});
    else if (!isQueued(entry) && time - entry.acknowledgedAt > retentionMs)
      await store.updateEntry(entry, null);
  }
  return json.trackers;
}

const acknowledgment = ({header, time}) =>
  ({checkpoint: header('Daybook-Checkpoint'), acknowledgedAt: time, isMissing: false, isCorrected: false, error: ''});

const overQuota = Symbol('overQuota');

/** Returns the changes for `entry`, `overQuota` if the account is full, or nothing if the outcome is unknown. */
async function sendCreation(session, entry) {
  const response = await authorized(session, 'POST', 'entries', {'Idempotency-Key': entry.key}, entry.body);
  const {status, header, json} = response;
  // 410 means that the server has the entry or its tombstone, and has left it unchanged.
  if (json.id || status === 410) {
    const contentHash = header('Daybook-Content-Hash') ?? entry.contentHash;
    const error = status === 410 && entry.isCorrected ? 'notCorrected' : '';
    return {...acknowledgment(response), contentHash, state: entry.deletionKey ? 'deleting' : 'synced', error};
  }
  if (json.code === 'QUOTA_EXCEEDED')
    return entry.deletionKey ? {state: 'deleting'} : overQuota;
  if (json.retryable !== false)
    return undefined;
  const errors = {'/tracker': 'rejectedTracker', '/values': 'rejectedValues'};
  const error = errors[json.errors?.[0]?.pointer] ?? 'rejectedOther';
  return entry.deletionKey ? {state: 'deleting'} : {state: 'rejected', error};
}

/** Works like sendCreation(). */
async function sendDeletion(session, entry) {
  // Without the hash, the deletion cannot remove an entry that another device has restored.
  const hash = entry.isDeletionLost ? '' : entry.contentHash ?? '';
  const headers = {'Idempotency-Key': entry.deletionKey, 'Daybook-Content-Hash': hash};
  const response = await authorized(session, 'DELETE', `entries/${entry.body.id}`, headers);
  if (response.status === 412)
    return {...acknowledgment(response), state: 'synced', deletionKey: '', error: entry.isDeletionLost ? 'deletionLost' : 'notDeleted'};
  const isMissing = response.status === 404 && Boolean(entry.acknowledgedAt);
  return [204, 404, 410].includes(response.status) ? {...acknowledgment(response), state: 'deleted', isMissing} : undefined;
}

/** Checks for a rollback, updates the trackers, and attempts each queued operation once. */
async function syncOnce({session, entries}) {
  const unverified = entries.filter(entry => entry.checkpoint);
  let trackers;
  do
    trackers = await verify(session, unverified.splice(0, checkpointsPerRequest));
  while (unverified.length > 0);
  trackers ??= await verify(session, []);
  if (session.isRevoked || JSON.stringify(trackers) !== JSON.stringify(session.trackers)) {
    // The cause of a rejection may have ended, such as a tracker that the server had lost.
    for (const entry of entries.filter(({state}) => state === 'rejected'))
      await store.updateEntry(entry, {state: 'pending', error: ''});
    await store.updateSession(session, {trackers, isRevoked: false});
  }

  let hasFailed = false;
  let isOverQuota = false;
  const current = (await store.load()).entries.filter(({accountId}) => accountId === session.accountId);
  for (let entry of current) {
    if (isOverQuota && !entry.deletionKey)
      continue;
    if (!entry.wasSent)
      entry = await store.updateEntry(entry, {wasSent: true});
    while (entry && isQueued(entry)) {
      const changes = await (entry.state === 'pending' ? sendCreation : sendDeletion)(session, entry);
      if (changes === overQuota) {
        isOverQuota = true;
        break;
      }
      hasFailed ||= !changes;
      entry = changes && await store.updateEntry(entry, changes);
    }
  }
  // Without a tombstone on the server, another device can still upload a lost entry.
  for (const entry of current.filter(({state, isMissing}) => state === 'deleted' && isMissing)) {
    const changes = await sendDeletion(session, entry);
    if (changes && !changes.isMissing)
      await store.updateEntry(entry, changes);
  }
  if (hasFailed)
    throw new SyncError('unreachable');
  if (isOverQuota)
    throw new SyncError('overQuota');
}

/**
 * Syncs periodically, with a backoff after failures. Calls `report` after each round with its error, if any.
 * @returns a function that requests a round now.
 */
export function startSyncing(report) {
  let wake;
  (async () => {
    for (let failures = 0; ;) {
      const woken = new Promise(resolve => wake = resolve);
      let delayMs = maxBackoffMs;
      try {
        const state = await store.load();
        if (state.session)
          await syncOnce(state);
        failures = 0;
        report();
      } catch (error) {
        const {session = {}} = await store.load().catch(() => ({}));
        if (error.message !== 'overQuota')
          delayMs = remainingDelayMs(session) || Math.min(1000 * 2 ** failures++, maxBackoffMs) * (1 - Math.random() / 2);
        report(error);
      }
      const timer = setTimeout(wake, delayMs);
      await woken;
      clearTimeout(timer);
    }
  })();
  return () => wake();
}
