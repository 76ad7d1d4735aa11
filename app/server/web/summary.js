// Merges the server's overview with the entries of this phone, and finds unlikely values.

import {isQueued} from './entry.js';
import {tr} from './text.js';
import {dateOf, dayOf, formatValue, hourMs, instantOf} from './values.js';

/** The server lists as many entries of one day. */
export const maxTodayCount = 50;

/** @type {(entry: Entry) => Reading} */
export const readingOf = ({recordId, content: {recordedAt, label, values}}) => ({id: recordId, recordedAt, label, values});

/** @type {(a: Reading, b: Reading) => number} */
const newestFirst = (a, b) =>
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

/**
 * Returns a sentence that says why `number` is unlikely, or nothing.
 * @param {Field} field
 * @param {number} number
 * @param {number} instant The time of the entry.
 * @param {Reading[]} others Newest first.
 * @param {Bounds | undefined} range The server's range for a new entry.
 */
function doubtAbout(field, number, instant, others, range) {
  /** @param {number} other */
  const format = other => formatValue(field, {number: other, unit: field.unit});
  const readings = others.flatMap(reading => {
    const other = numberOf(reading, field);
    return other === undefined ? [] : {number: other, instant: instantOf(reading.recordedAt)};
  });
  const previous = readings.find(reading => reading.instant <= instant);
  const next = readings.filter(reading => reading.instant > instant).at(-1);
  if (field.isMeter && previous && number < previous.number)
    return tr('belowPrevious', field.name, format(number), format(previous.number));
  if (field.isMeter && next && number > next.number)
    return tr('aboveNext', field.name, format(number), format(next.number));

  const {minimum = -Infinity, maximum = Infinity} = range ?? field;
  if (number < minimum)
    return tr('unusuallyLow', field.name, format(number));
  return number > maximum ? tr('unusuallyHigh', field.name, format(number)) : undefined;
}

/**
 * Returns a sentence for each unlikely value of `content`.
 * @param {Tracker} tracker The definition with which the content was typed.
 * @param {Content} content
 * @param {{known: Reading[], ranges: Summary['ranges']}} context The ranges must be in the units of `tracker`.
 * @param {Entry} [edited]
 */
export function findDoubts(tracker, content, {known, ranges}, edited) {
  const instant = instantOf(content.recordedAt);
  const others = known.filter(({id}) => id !== edited?.recordId);
  const isBackdated = instant < Date.now() - hourMs || others.some(({recordedAt}) => instantOf(recordedAt) > instant);

  const doubts = tracker.fields.flatMap(field => {
    const number = numberOf(content, field);
    // A range depends on the latest entries, which can include the edited one.
    const hasRange = !edited && !(field.isMeter && isBackdated);
    const range = hasRange ? ranges.find(other => other.field === field.key) : undefined;
    return number === undefined ? [] : doubtAbout(field, number, instant, others, range) ?? [];
  });

  const [upper, lower] = (tracker.descending ?? []).map(key => tracker.fields.find(field => field.key === key));
  if (upper && lower && (numberOf(content, upper) ?? Infinity) < (numberOf(content, lower) ?? -Infinity))
    doubts.unshift(tr('swapped', upper.name, lower.name));
  return doubts;
}
