// Combines the server's cards with the changes on this phone that they do not include yet. The server computes all
// figures, and the clock times at which a dose changes its state.

import {isQueued} from './entry.js';
import {differsFrom, newestFirst, readingOf} from './summary.js';
import {dayOf, wallClockOf} from './values.js';

/**
 * Returns true if `figures` may lack the current state of `entry`.
 * @param {Entry} entry
 * @param {Figures} figures
 */
export const isAfterFigures = (entry, {revision}) =>
  entry.state !== 'superseded' && (entry.revision > revision || isQueued(entry) || entry.state === 'rejected');

/** @type {(drug: Tracker, entry: {values: Value[]}) => boolean} */
export const isDose = ({fields}, {values}) => values.some(({field, number}) => field === fields[0].key && number > 0);

/**
 * Returns the scheduled dose to which a dose at `recordedAt` belongs, unless the user names another.
 * @template {ScheduledDose} Dose
 * @param {Dose[]} doses
 * @param {string} recordedAt
 */
export function doseAt(doses, recordedAt) {
  const clock = wallClockOf(recordedAt);
  return doses.find(({matchesFrom, matchesUntil}) => clock >= Date.parse(matchesFrom) && clock < Date.parse(matchesUntil));
}

/**
 * Returns the value of Content.dose for `dose`.
 * @param {ScheduledDose} dose
 */
export const doseName = ({day, time}) => `${day} ${time}`;

/**
 * Returns the doses of `card` with their states at `now`.
 * @param {Card} card
 * @param {Entry[]} added The entries that the card lacks.
 * @param {Set<string>} outdatedIds The entries that the card has in an earlier state.
 * @param {string} now
 * @returns {DoseState[]}
 */
function doseStates({doses = []}, added, outdatedIds, now) {
  const current = doses.map(dose => outdatedIds.has(dose.taken?.id ?? '') ? {...dose, taken: undefined} : {...dose});
  for (const {recordId, content, tracker} of added) {
    const dose = current.find(other => doseName(other) === content.dose) ?? doseAt(current, content.recordedAt);
    if (dose && isDose(tracker, content))
      dose.taken ??= {id: recordId, recordedAt: content.recordedAt};
  }
  const clock = wallClockOf(now);
  return current.map((dose, index) => {
    if (dose.taken || dose.isSkipped)
      return {...dose, state: dose.taken ? 'taken' : 'skipped'};
    if (clock < Date.parse(dose.dueFrom))
      return {...dose, state: 'upcoming'};
    return {...dose, state: clock < Date.parse(dose.dueUntil) && !current[index + 1]?.taken ? 'due' : 'missed'};
  });
}

/**
 * @param {Card} card
 * @param {Entry[]} changed The entries of the card's tracker for which isAfterFigures() is true.
 * @param {Day} today
 * @param {string} now The phone's timestamp.
 * @returns {CardState}
 */
export function cardState(card, changed, today, now) {
  const listed = new Map(card.entries.map(reading => [reading.id, reading]));
  const kept = changed.filter(entry => !entry.deletionKey);
  // The card can include an entry whose acknowledgment was lost.
  const added = kept.filter(entry => {
    const reading = listed.get(entry.recordId);
    return !reading || differsFrom(entry, reading);
  });
  const deleted = changed.filter(entry => entry.deletionKey);
  const outdatedIds = new Set([...added, ...deleted].map(({recordId}) => recordId));
  const recent = added.map(readingOf).filter(({recordedAt}) => dayOf(recordedAt, today.startHour) >= card.firstDay);
  return {
    card,
    added,
    removed: card.entries.filter(({id}) => outdatedIds.has(id)),
    entries: [...recent, ...card.entries.filter(({id}) => !outdatedIds.has(id))].sort(newestFirst),
    doses: doseStates(card, added, outdatedIds, now),
    due: card.due.filter(({id}) => !kept.some(({recordId}) => recordId === id)),
  };
}
