// Finds the unlikely values of a new or an edited entry. The server provides the limits.

import {doseAt, isDose} from './figures.js';
import {numberOf, readingOf} from './summary.js';
import {tr} from './text.js';
import {formatTime, formatValue, hourMs, instantOf} from './values.js';

/**
 * Returns the numbers that are no typing errors, compared with `earlier`.
 * @param {Field} field
 * @param {number[]} earlier
 * @returns {Bounds}
 */
function typingBounds({typingErrors}, earlier) {
  const [lowest, highest] = [Math.min(...earlier), Math.max(...earlier)];
  if (!typingErrors || lowest <= 0 || highest <= typingErrors.minCompared)
    return {};
  const {factor, hasMinimum} = typingErrors;
  return {minimum: hasMinimum ? lowest / factor : undefined, maximum: highest * factor};
}

/**
 * Returns a sentence that says why `number` is unlikely, or nothing.
 * @param {Field} field
 * @param {number} number
 * @param {number} instant The time of the entry.
 * @param {Reading[]} others Newest first.
 * @param {Bounds | undefined} range The server's range for a new entry.
 * @param {number | undefined} former The number before an edit.
 */
function doubtAbout(field, number, instant, others, range, former) {
  /** @param {number} other */
  const format = other => formatValue(field, {number: other, unit: field.unit});
  const readings = others.flatMap(reading => {
    const other = numberOf(reading, field);
    return other === undefined ? [] : {number: other, instant: instantOf(reading.recordedAt), replaced: reading.replacedReadings};
  });
  const previous = readings.find(reading => reading.instant <= instant);
  const next = readings.filter(reading => reading.instant > instant).at(-1);
  if (field.isMeter && previous && number < previous.number)
    return tr('belowPrevious', field.name, format(number), format(previous.number));
  if (field.isMeter && next && !next.replaced && number > next.number)
    return tr('aboveNext', field.name, format(number), format(next.number));

  const compared = (field.isMeter ? [previous ?? []].flat() : readings).map(reading => reading.number);
  const limits = [range ?? field, typingBounds(field, compared.length === 0 && former !== undefined ? [former] : compared)];
  if (limits.some(({minimum = -Infinity}) => number < minimum))
    return tr('unusuallyLow', field.name, format(number));
  return limits.some(({maximum = Infinity}) => number > maximum) ? tr('unusuallyHigh', field.name, format(number)) : undefined;
}

/**
 * Returns a sentence if the new dose in `content` probably repeats another one.
 * @param {Tracker} tracker
 * @param {Content} content
 * @param {Summary | undefined} summary
 */
export function findRepeatedDose(tracker, content, summary) {
  const {repeatMinutes} = tracker;
  if (!repeatMinutes || !summary || !isDose(tracker, content))
    return undefined;
  const justBefore = summary.known.find(reading =>
    isDose(tracker, reading) && Math.abs(instantOf(content.recordedAt) - instantOf(reading.recordedAt)) <= repeatMinutes * 60_000);
  const repeated = justBefore ?? (content.dose ? undefined : doseAt(summary.figures?.doses ?? [], content.recordedAt)?.taken);
  return repeated && tr('repeatedDose', formatTime(repeated.recordedAt) || repeated.recordedAt);
}

/**
 * Returns a question if a dose is due, but the new dose in `content` would count for another time.
 * @param {Tracker} tracker
 * @param {Content} content
 * @param {Summary | undefined} summary
 */
export function findOtherDueDose(tracker, content, summary) {
  const doses = summary?.figures?.doses ?? [];
  const due = doses.find(({state}) => state === 'due');
  const matched = doseAt(doses, content.recordedAt);
  if (!due || !matched || matched === due || content.dose || !isDose(tracker, content))
    return undefined;
  return tr('confirmOtherDose', formatTime(due.dueFrom), formatTime(matched.dueFrom));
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
    // In a replacement, the old meter continues the series.
    const number = numberOf({values: content.replacedReadings ?? []}, field) ?? numberOf(content, field);
    // The range of a meter starts at the server's last reading, which can be the edited one, or that of a replaced meter.
    const hasRange = !(field.isMeter && (edited || isBackdated || others.some(({replacedReadings}) => replacedReadings)));
    const range = hasRange ? ranges.find(other => other.field === field.key) : undefined;
    const former = edited && !content.replacedReadings ? numberOf(readingOf(edited), field) : undefined;
    return number === undefined ? [] : doubtAbout(field, number, instant, others, range, former) ?? [];
  });

  const [upper, lower] = (tracker.descending ?? []).map(key => tracker.fields.find(field => field.key === key));
  if (upper && lower && (numberOf(content, upper) ?? Infinity) < (numberOf(content, lower) ?? -Infinity))
    doubts.unshift(tr('swapped', upper.name, lower.name));
  return doubts;
}
