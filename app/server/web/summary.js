// Merges the server's overview with the entries of this phone.

import {isQueued} from './entry.js';
import {dateOf, dayOf, instantOf} from './values.js';

/** The server lists as many entries of one day. */
export const maxTodayCount = 50;

/** @type {(entry: Entry) => Reading} */
export const readingOf = ({recordId, content: {recordedAt, label, values, replacedReadings}}) =>
  ({id: recordId, recordedAt, label, values, replacedReadings});

/** @type {(a: Reading, b: Reading) => number} */
export const newestFirst = (a, b) =>
  dateOf(b.recordedAt).localeCompare(dateOf(a.recordedAt)) || instantOf(b.recordedAt) - instantOf(a.recordedAt);

/**
 * Returns true if the phone's state of `entry` is newer than that in `overview`. Otherwise the overview counts,
 * because it includes edits and deletions on other devices.
 * @param {Entry} entry
 * @param {Overview} overview
 * @param {number} startHour
 */
function isNewerThan(entry, overview, startHour) {
  if (entry.state === 'superseded')
    return false;
  const isAfterOverview = entry.revision > overview.revision || dayOf(entry.content.recordedAt, startHour) > overview.date;
  return isAfterOverview || isQueued(entry) || entry.state === 'rejected';
}

/**
 * Returns true if `reading` has another time, label or number than `entry`.
 * @param {Entry} entry
 * @param {Reading} reading
 */
export function differsFrom({content}, reading) {
  const values = [...reading.values, ...reading.impossibleValues ?? []];
  // The server converts a number if the unit of its field has changed.
  const hasOtherNumber = values.some(({field, unit, number}) =>
    content.values.some(value => value.field === field && value.unit === unit && value.number !== number));
  return hasOtherNumber || values.length !== content.values.length || (content.label ?? '') !== (reading.label ?? '')
    || instantOf(content.recordedAt) !== instantOf(reading.recordedAt);
}

/**
 * Returns the entries of all devices that the phone knows for the tracker `id`, and the days for which that list is complete.
 * @param {Session} session
 * @param {string} id
 */
function knownEntriesOf({overview, figures}, id) {
  const card = figures?.trackers.find(other => other.id === id);
  const remote = overview?.trackers.find(other => other.id === id);
  const lists = [];
  if (overview && remote) {
    const readings = [...remote.last ? [remote.last] : [], ...remote.today];
    // No entry with a value is newer than the last one.
    lists.push({revision: overview.revision, readings, isCut: remote.hasMoreToday, from: overview.date, to: overview.date, last: remote.last ?? null});
  }
  if (figures && card)
    lists.push({revision: figures.revision, readings: card.entries, isCut: card.hasMoreEntries, from: card.firstDay, to: card.day, last: undefined});
  return lists;
}

/**
 * Returns the change that another device has made to the synced `entry`, as far as this phone may read it.
 * @param {Entry} entry
 * @param {Session} session
 * @returns {{state: 'changed' | 'removed', reading?: Reading} | undefined}
 */
export function changeElsewhere(entry, session) {
  const {tracker, recordedAt, values} = entry.content;
  const day = dayOf(recordedAt, session.dayStartHour ?? 0);
  const lists = entry.state === 'synced' ? knownEntriesOf(session, tracker).filter(({revision}) => entry.revision <= revision) : [];
  const reading = lists.flatMap(({readings}) => readings).find(({id}) => id === entry.recordId);
  if (reading)
    return differsFrom(entry, reading) ? {state: 'changed', reading} : undefined;
  const isRemoved = lists.some(({readings, isCut, from, to, last}) => {
    const followsLast = last !== undefined && values.length > 0 && (!last || newestFirst(readingOf(entry), last) < 0);
    const isInRange = isCut ? newestFirst(readingOf(entry), readings[readings.length - 1]) < 0 : day >= from || followsLast;
    return day <= to && isInRange;
  });
  return isRemoved ? {state: 'removed'} : undefined;
}

/**
 * @param {Tracker} tracker
 * @param {Entry[]} own The newest entries of this phone, and those that `overview` lists for the tracker.
 * @param {Overview | undefined} overview
 * @param {Day} today
 * @returns {Summary}
 */
export function summarize(tracker, own, overview, {date, startHour}) {
  const remote = overview?.trackers.find(({id}) => id === tracker.id);
  const remoteReadings = [...remote?.today ?? [], ...remote?.last ? [remote.last] : []];
  const readings = new Map(remoteReadings.map(reading => [reading.id, reading]));
  let isRemoteOutdated = false;
  for (const entry of own.filter(entry => !overview || !remote || isNewerThan(entry, overview, startHour))) {
    isRemoteOutdated ||= readings.has(entry.recordId);
    if (entry.deletionKey)
      readings.delete(entry.recordId);
    else if (entry.content.tracker === tracker.id) // After a merge, only the server can map the fields.
      readings.set(entry.recordId, readingOf(entry));
  }

  const known = [...readings.values()].filter(({recordedAt}) => dayOf(recordedAt, startHour) <= date).sort(newestFirst);
  const ofToday = known.filter(({recordedAt}) => dayOf(recordedAt, startHour) === date);
  /** @param {Reading} reading */
  const canBeLast = ({values}) => tracker.subject === 'journal' || values.length > 0;
  const last = known.find(canBeLast);
  // The overview has no gaps from its oldest entry on. Another device can have an entry just before that one.
  const oldestRemote = remoteReadings.filter(canBeLast).sort(newestFirst).at(-1);
  const isLastKnown = !oldestRemote || (last !== undefined && newestFirst(last, oldestRemote) <= 0);
  const isOverviewOfToday = overview?.date === date;
  // The range of a meter allows only for the consumption until the download.
  const ranges = (remote?.ranges ?? []).filter(range =>
    isOverviewOfToday || !tracker.fields.some(({key, isMeter}) => key === range.field && isMeter));
  return {
    today: ofToday.slice(0, maxTodayCount),
    hasMoreToday: ofToday.length > maxTodayCount || (isOverviewOfToday && Boolean(remote?.hasMoreToday)),
    known,
    last: isLastKnown ? last : undefined,
    isLastKnown,
    labels: remote?.labels ?? [],
    ranges: isRemoteOutdated ? [] : ranges,
    own: own.filter(({recordId}) => readings.has(recordId)),
  };
}

/**
 * Returns the number of `reading` for `field`, if it has the unit and the scale of the field.
 * @param {{values: Value[]}} reading
 * @param {Field} field
 */
export function numberOf({values}, {key, unit, scale}) {
  return values.find(value => value.field === key && value.unit === unit && value.scale === scale)?.number;
}
