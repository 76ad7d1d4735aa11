// Creates the rows of entries.

import {button, element, joined, trackerIcon} from './dom.js';
import {failedStates, isEditable, isQueued} from './entry.js';
import {changeElsewhere, differsFrom} from './summary.js';
import {tr} from './text.js';
import {formatDayAndTime, formatValues} from './values.js';

/** @typedef {import('./cards.js').Actions} Actions */
/** @typedef {import('./dom.js').Item} Item */

/**
 * @param {Entry} entry
 * @returns {'pending' | 'deleting' | 'synced' | 'rejected'}
 */
function badgeOf(entry) {
  if (entry.deletionKey)
    return 'deleting';
  if (failedStates.includes(entry.state))
    return 'rejected';
  return isQueued(entry) ? 'pending' : 'synced';
}

/**
 * @param {Entry} entry
 * @param {string} description
 * @param {string} list Makes the ids of the buttons unique.
 * @param {Actions} actions
 */
function entryButtons(entry, description, list, actions) {
  /** @type {(key: TextKey, onclick: () => void) => HTMLElement} */
  const create = (key, onclick) =>
    button({id: `${list}-${key}-${entry.id}`, className: `compact plain ${key}`, onclick}, tr(key), `${tr(key)}: ${description}`);
  const remove = () => actions.remove(entry, description);
  if (entry.state === 'superseded')
    return [create('discard', remove)];
  if (!isEditable(entry) || entry.error === 'notDeleted')
    return [];
  return [...entry.isReadOnly ? [] : [create('edit', () => actions.edit(entry))], create('delete', remove)];
}

/**
 * Returns a row for the list of this phone's entries.
 * @param {Entry} entry
 * @param {import('./store.js').Home} home
 * @param {Actions} actions
 * @returns {Item}
 */
export function entryRow(entry, {session, today}, actions) {
  const {error} = entry;
  const tracker = session.trackers?.find(({id}) => id === entry.content.tracker) ?? entry.tracker;
  const elsewhere = changeElsewhere(entry, session);
  const content = {...entry.content, ...elsewhere?.reading};
  const shownValues = [...content.values, ...elsewhere?.reading?.impossibleValues ?? []];
  const values = joined(...formatValues(elsewhere?.reading ? tracker : entry.tracker, shownValues));
  const time = formatDayAndTime(content.recordedAt, today);
  const badge = elsewhere?.state ?? badgeOf(entry);
  // The style sheet shows two lines, but the browser would lay out the whole text.
  const note = entry.state === 'rejected' ? content.note : content.note?.slice(0, 2000);
  const create = () => {
    const row = element('li', {className: 'row'},
      trackerIcon(tracker),
      element('div', {},
        element('strong', {}, tracker.name), ` ${values}`,
        element('small', {className: 'note'}, joined(content.label, note)),
        element('small', {}, `${time} `, element('span', {className: 'badge'}, tr(badge))),
        error && element('small', {className: 'error'}, tr(error))),
      ...elsewhere ? [] : entryButtons(entry, `${tracker.name} ${values}, ${time}`, 'recent', actions));
    row.dataset.state = badge;
    return row;
  };
  return {data: [entry.id, content, badge, error, tracker, time], create};
}

/** @type {(tracker: Tracker, reading?: Reading) => string | undefined} */
export const impossibleText = (tracker, reading) =>
  reading?.impossibleValues && tr('impossible', joined(...formatValues(tracker, reading.impossibleValues)));

/** @type {(tracker: Tracker, reading: Reading) => string} */
export const describeReading = (tracker, reading) =>
  joined(...formatValues(tracker, reading.values), impossibleText(tracker, reading), reading.label) || tr('note');

/**
 * Returns a row for the list of a card.
 * @param {Tracker} tracker
 * @param {Reading} reading
 * @param {string} time
 * @param {Summary} summary
 * @param {Actions} actions
 */
export function readingRow(tracker, reading, time, summary, actions) {
  const entry = summary.own.find(({recordId}) => recordId === reading.id);
  const text = describeReading(tracker, reading);
  const hasButtons = entry && entry.state !== 'superseded' && !differsFrom(entry, reading);
  return element('li', {className: 'row'},
    element('div', {}, element('span', {className: 'reading'}, text), element('small', {}, time)),
    ...hasButtons ? entryButtons(entry, `${tracker.name} ${text}, ${time}`, 'today', actions) : []);
}
