// The states of an entry. Each transition returns the next entry, and changes nothing.
//
//   State        Meaning                                        Next states
//   creating     The creation is queued.                        synced, updating, deleting, rejected
//   updating     An edit is queued.                             synced, deleting, rejected, superseded, creating
//   deleting     The deletion is queued.                        deleted, synced
//   synced       The server has acknowledged the content.       updating, deleting
//   deleted      The server has acknowledged the deletion.      None
//   rejected     The server does not accept the content.        creating, deleting
//   superseded   Another device has changed or deleted the      None. The edit stays visible until the user
//                entry, so the edit was not applied.            discards it.
//
// A server rollback or a move to another account returns an entry to `creating`.

import {randomId, recordIdFor} from './ids.js';

const maxHashes = 4;

/** @type {EntryState[]} */
export const queuedStates = ['creating', 'updating', 'deleting'];
/** @type {EntryState[]} */
export const failedStates = ['rejected', 'superseded'];

/** @param {Entry} entry */
export const isQueued = entry => queuedStates.includes(entry.state);

/** @param {Entry} entry */
export const isEditable = entry => !entry.deletionKey && entry.state !== 'superseded';

/**
 * @param {string} accountId
 * @param {Tracker} tracker
 * @param {Content} content
 * @returns {Entry}
 */
export function newEntry(accountId, tracker, content, id = randomId()) {
  return {
    id, recordId: recordIdFor(accountId, id), accountId, originAccountId: accountId, tracker, content,
    editCount: 0, state: 'creating', wasSent: false, hashes: [], position: 0, revision: 0,
  };
}

/**
 * Requires isEditable(). A request in flight stays unchanged, and the edit follows its outcome.
 * @param {Entry} entry
 * @param {Tracker} tracker
 * @param {Content} content
 * @returns {Entry}
 */
export function afterEdit(entry, tracker, content) {
  const state = entry.state === 'synced' || entry.state === 'updating' ? 'updating' : 'creating';
  return {...entry, tracker, content, editCount: entry.editCount + 1, state, error: undefined};
}

/**
 * Returns null if the phone can remove the entry without a request.
 * @param {Entry} entry
 * @returns {Entry | null}
 */
export function afterDeletion(entry) {
  if (!entry.wasSent || entry.state === 'superseded')
    return null;
  if (entry.deletionKey)
    return entry;
  // A creation in flight finishes first, because it could overtake the deletion.
  const state = entry.state === 'creating' ? 'creating' : 'deleting';
  return {...entry, state, deletionKey: randomId(), isDeletionLost: false, error: undefined};
}

/**
 * Binds the current content to a new idempotency key. The result must be stored before it is sent.
 * @param {Entry} entry
 * @returns {Entry}
 */
export function withRequest(entry) {
  return {...entry, wasSent: true, request: {key: randomId(), content: entry.content, editCount: entry.editCount}};
}

/**
 * Queues the latest content as a creation. If the server has the entry, an update follows.
 * @param {Entry} entry
 * @returns {Entry}
 */
export function requeued(entry) {
  const isDeletionLost = entry.isDeletionLost || entry.state === 'deleted';
  return {...entry, state: 'creating', request: undefined, checkpoint: undefined, isDeletionLost, error: undefined};
}

/** @typedef {{checkpoint?: string, time: number, contentHash?: string}} Receipt */

/**
 * @param {Entry} entry
 * @param {Receipt} receipt
 * @returns {Entry}
 */
function acknowledged(entry, {checkpoint, time, contentHash}) {
  const hashes = contentHash ? [...entry.hashes, contentHash].slice(-maxHashes) : entry.hashes;
  return {...entry, request: undefined, checkpoint, acknowledgedAt: time, hashes, isMissing: false, error: undefined};
}

/**
 * Handles the acknowledgment of a creation or an update.
 * @param {Entry} entry
 * @param {Receipt} receipt
 * @param {number} editCount The number of edits that the server's content is known to include.
 * @returns {Entry}
 */
export function afterWrite(entry, receipt, editCount) {
  const next = acknowledged(entry, receipt);
  if (entry.deletionKey)
    return {...next, state: 'deleting'};
  return {...next, state: entry.editCount > editCount ? 'updating' : 'synced'};
}

/**
 * @param {Entry} entry
 * @param {TextKey} error
 * @returns {Entry}
 */
export function afterRejection(entry, error) {
  const next = {...entry, request: undefined};
  if (entry.deletionKey)
    return {...next, state: 'deleting'};
  const hasNewerContent = entry.editCount !== entry.request?.editCount;
  return hasNewerContent ? next : {...next, state: 'rejected', error};
}

/**
 * @param {Entry} entry
 * @param {TextKey} error
 * @returns {Entry}
 */
export function afterUpdateConflict(entry, error) {
  return {...entry, state: 'superseded', request: undefined, checkpoint: undefined, error};
}

/**
 * @param {Entry} entry
 * @param {Receipt} receipt
 * @param {boolean} wasFound False if the server has neither the entry nor its tombstone.
 * @returns {Entry}
 */
export function afterServerDeletion(entry, receipt, wasFound) {
  const isMissing = !wasFound && entry.acknowledgedAt !== undefined;
  return {...acknowledged(entry, receipt), state: 'deleted', isMissing};
}

/**
 * @param {Entry} entry
 * @param {Receipt} receipt
 * @returns {Entry}
 */
export function afterDeletionConflict(entry, receipt) {
  const error = entry.isDeletionLost ? 'deletionLost' : 'notDeleted';
  return {...acknowledged(entry, receipt), state: 'synced', deletionKey: undefined, error};
}

/**
 * Moves `entry` to another account. It keeps its record id, so it matches the copy that a computer transfers.
 * @param {Entry} entry
 * @param {string} accountId
 * @param {string} trackerId
 * @returns {Entry}
 */
export function afterMove(entry, accountId, trackerId) {
  const tracker = {...entry.tracker, id: trackerId};
  const moved = {...entry, accountId, tracker, content: {...entry.content, tracker: trackerId}};
  if (entry.state === 'superseded')
    return moved;
  // The user has confirmed the deletions with the move, so they also apply to an unchanged copy from a computer.
  return entry.deletionKey ? {...requeued(moved), state: 'deleting', isDeletionLost: false} : requeued(moved);
}
