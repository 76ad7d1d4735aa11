// Creates the cards of the trackers and the rows of entries.

import {element, trackerIcon} from './dom.js';
import {failedStates, isEditable, isQueued} from './entry.js';
import {numberOf, readingOf} from './summary.js';
import {tr} from './text.js';
import {formatDayAndTime, formatTime, formatValue, formatValues} from './values.js';

/** @typedef {import('./dom.js').Item} Item */

/**
 * @typedef {object} Actions
 * @property {(tracker: Tracker) => void} open
 * @property {(tracker: Tracker, value: Value) => void} add
 * @property {(tracker: Tracker) => void} toggleList
 * @property {(entry: Entry) => void} edit
 * @property {(entry: Entry, description: string) => void} remove
 */

/**
 * How much the page knows about other devices: their current entries, those of some time ago, or none.
 * @typedef {'current' | 'outdated' | 'phoneOnly'} Coverage
 */

const maxRatingWords = 5;

/** @param {(string | false | undefined)[]} parts */
const joined = (...parts) => parts.filter(Boolean).join(' · ');

/**
 * @param {Partial<HTMLButtonElement>} properties
 * @param {string} text
 * @param {string} accessibleName
 */
function button(properties, text, accessibleName) {
  const node = element('button', properties, text);
  node.setAttribute('aria-label', accessibleName);
  return node;
}

// --- Entries ---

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
  return [create('edit', () => actions.edit(entry)), create('delete', remove)];
}

/**
 * Returns a row for the list of this phone's entries.
 * @param {Entry} entry
 * @param {import('./store.js').Home} home
 * @param {Actions} actions
 * @returns {Item}
 */
export function entryRow(entry, {session, today}, actions) {
  const {content, error} = entry;
  const tracker = session.trackers?.find(({id}) => id === content.tracker) ?? entry.tracker;
  const values = joined(...formatValues(entry.tracker, content.values));
  const time = formatDayAndTime(content.recordedAt, today);
  const badge = badgeOf(entry);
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
      ...entryButtons(entry, `${tracker.name} ${values}, ${time}`, 'recent', actions));
    row.dataset.state = badge;
    return row;
  };
  return {data: [entry.id, content, badge, error, tracker, time], create};
}

/**
 * Returns true if `reading` shows that another device has changed `entry`.
 * @param {Entry} entry
 * @param {Reading} reading
 */
function isChangedElsewhere(entry, reading) {
  const own = readingOf(entry);
  const hasOtherNumber = reading.values.some(({field, unit, number}) =>
    own.values.some(value => value.field === field && value.unit === unit && value.number !== number));
  return hasOtherNumber || (own.label ?? '') !== (reading.label ?? '');
}

/** @type {(tracker: Tracker, reading?: Reading) => string | undefined} */
const impossibleText = (tracker, reading) =>
  reading?.impossibleValues && tr('impossible', joined(...formatValues(tracker, reading.impossibleValues)));

/**
 * @param {Tracker} tracker
 * @param {Reading} reading
 * @param {Summary} summary
 * @param {Actions} actions
 */
function todayRow(tracker, reading, summary, actions) {
  const entry = summary.own.find(({recordId}) => recordId === reading.id);
  const time = formatTime(reading.recordedAt);
  const text = joined(...formatValues(tracker, reading.values), impossibleText(tracker, reading), reading.label) || tr('note');
  const hasButtons = entry && entry.state !== 'superseded' && !isChangedElsewhere(entry, reading);
  return element('li', {className: 'row'},
    element('div', {}, element('span', {className: 'reading'}, text), element('small', {}, time)),
    ...hasButtons ? entryButtons(entry, `${tracker.name} ${text}, ${time}`, 'today', actions) : []);
}

// --- Trackers ---

/**
 * Returns true if an entry of `tracker` is only a part of its day's value. A payment has a meaning of its own.
 * @param {Tracker} tracker
 */
const hasDailySum = ({kind, subject}) => ['amount', 'daily-total'].includes(kind) && !['money', 'car'].includes(subject);

/**
 * Returns the answer to "Did I do it today?" or "How much today?". An entry with only a note does not count.
 * @param {Tracker} tracker
 * @param {Summary} summary
 * @param {Coverage} coverage
 */
function dailyAnswer(tracker, {today, hasMoreToday}, coverage) {
  /** @param {Field} field */
  const readingsWith = ({key}) => today.filter(({values}) => values.some(value => value.field === key && value.number > 0));
  // A checklist, such as a morning and an evening dose, has an answer for each item.
  const items = tracker.fields.filter(({input}) => input === 'check');
  const doneItems = items.filter(item => readingsWith(item).length > 0);
  if (items.length > 1 && doneItems.length > 0)
    return {isDone: true, text: joined(...doneItems.map(({name}) => `${name}\u00a0✓`))};

  const [field] = tracker.fields;
  const done = readingsWith(field);
  if (done.length === 0) {
    const none = tracker.subject === 'medication' ? 'notTaken' : field.input === 'check' ? 'notDone' : 'noneToday';
    /** @type {Record<Coverage, TextKey>} */
    const keys = {current: none, outdated: 'noneKnownToday', phoneOnly: 'noneOnPhoneToday'};
    return {isDone: false, text: tr(keys[coverage])};
  }
  // "Taken" would be wrong while another dose is due.
  if (tracker.subject === 'medication')
    return {isDone: true, text: tr(done.length === 1 ? 'oneDose' : 'doses', done.length)};
  if (field.input === 'check')
    return {isDone: true, text: tr('done')};
  const numbers = done.map(reading => numberOf(reading, field));
  if (hasMoreToday || !hasDailySum(tracker) || numbers.includes(undefined))
    return {isDone: true, text: tr('recordedToday')};
  const sum = numbers.reduce((/** @type {number} */ total, number) => total + (number ?? 0), 0);
  return {isDone: true, text: tr('totalToday', formatValue(field, {number: sum, unit: field.unit}))};
}

/**
 * @param {Tracker} tracker
 * @param {Summary} summary
 * @param {Coverage} coverage
 * @param {Day} today
 * @returns {{headline: string, detail: string, isDone: boolean, isEmpty: boolean}}
 */
function cardTexts(tracker, summary, coverage, today) {
  const {last} = summary;
  const values = formatValues(tracker, last?.values ?? []);
  const time = last ? formatDayAndTime(last.recordedAt, today) : '';
  if (tracker.subject === 'medication' || tracker.subject === 'habit' || hasDailySum(tracker)) {
    const {isDone, text} = dailyAnswer(tracker, summary, coverage);
    // The value matters if it is not the usual one, such as half a dose.
    const isUsual = last && numberOf(last, tracker.fields[0]) === 1 && values.length === 1;
    const detail = last ? joined(tr(coverage === 'phoneOnly' ? 'lastTimeOnPhone' : 'lastTime', time), ...isUsual ? [] : values, last.label) : '';
    return {headline: text, detail, isDone, isEmpty: !isDone};
  }
  if (!last && summary.isLastKnown && summary.known.length > 0) { // The tracker has no value that counts.
    const [{recordedAt, impossibleValues}] = summary.known;
    return {headline: formatDayAndTime(recordedAt, today), detail: impossibleValues ? '' : tr('note'), isDone: false, isEmpty: false};
  }
  if (!last) {
    const key = !summary.isLastKnown ? 'lastUnknown' : coverage === 'phoneOnly' ? 'noneOnPhone' : 'noEntries';
    return {headline: tr(key), detail: '', isDone: false, isEmpty: true};
  }
  if (tracker.subject === 'journal' || values.length === 0)
    return {headline: time, detail: joined(...values, last.label), isDone: false, isEmpty: false};
  return {headline: values[0], detail: joined(time, ...values.slice(1), last.label), isDone: false, isEmpty: false};
}

/**
 * @param {Tracker} tracker
 * @param {Value} value
 * @param {boolean} isDone
 * @param {Actions} actions
 */
function oneTapButton(tracker, value, isDone, actions) {
  const [field] = tracker.fields;
  const text = formatValue(field, value);
  let caption = tr('add', text);
  if (field.input === 'check')
    caption = isDone ? '✓' : tr('markDone');
  else if (tracker.subject === 'medication' && !field.unit)
    caption = tr('addDose');
  return button({
    id: `add-${tracker.id}`,
    className: 'compact primary add',
    disabled: isDone && field.input === 'check',
    onclick: () => actions.add(tracker, value),
  }, caption, tr('addValue', text, tracker.name));
}

/**
 * @param {Tracker} tracker
 * @param {number | undefined} chosen
 * @param {Actions} actions
 */
function ratingButtons(tracker, chosen, actions) {
  const [{key, unit, scale, ratingWords}] = tracker.fields;
  return element('div', {className: 'ratings'}, ...ratingWords.map((word, index) => {
    const value = {field: key, number: index + 1, unit, scale};
    const caption = word && scale <= maxRatingWords ? word : String(value.number);
    return button({
      id: `rate-${tracker.id}-${value.number}`,
      className: value.number === chosen ? 'primary' : '',
      // As on the desktop, the chosen rating is not recorded again.
      onclick: value.number === chosen ? null : () => actions.add(tracker, value),
    }, caption, tr('addValue', formatValue(tracker.fields[0], value), tracker.name));
  }));
}

/**
 * @param {Tracker} tracker
 * @param {Summary} summary
 * @param {{today: Day, coverage: Coverage, isListOpen: boolean}} context
 * @param {Actions} actions
 * @returns {Item}
 */
export function trackerCard(tracker, summary, {today, coverage, isListOpen}, actions) {
  const texts = cardTexts(tracker, summary, coverage, today);
  texts.detail = joined(texts.detail, impossibleText(tracker, summary.known.find(reading => reading.impossibleValues)));
  const isRating = tracker.subject === 'mood' && tracker.fields[0].input === 'rating';
  const rating = isRating && summary.today[0] ? numberOf(summary.today[0], tracker.fields[0]) : undefined;
  const count = summary.today.length + (summary.hasMoreToday ? '+' : '');
  const toggleText = summary.today.length > 0 && tr('todayCount', count);

  const create = () => {
    const main = element('button', {id: `open-${tracker.id}`, className: 'open', onclick: () => actions.open(tracker)},
      element('span', {className: 'title'}, trackerIcon(tracker), element('span', {className: 'tracker'}, tracker.name)),
      element('span', {className: texts.isEmpty ? 'headline empty' : 'headline'}, texts.headline),
      element('small', {className: 'detail'}, texts.detail));
    let add;
    if (tracker.oneTapValue && !isRating)
      add = oneTapButton(tracker, tracker.oneTapValue, texts.isDone, actions);
    else if (!isRating)
      add = button({className: 'compact', tabIndex: -1, onclick: main.onclick}, tr('addEntry'), tr('addEntryTo', tracker.name));

    // The toggle has a fixed place, so the first entry of a day does not move the buttons of other cards.
    const toggle = toggleText && element('button',
      {id: `list-${tracker.id}`, className: 'plain toggle', onclick: () => actions.toggleList(tracker)}, toggleText);
    if (toggle)
      toggle.setAttribute('aria-expanded', String(isListOpen));
    const rows = isListOpen ? summary.today.map(reading => todayRow(tracker, reading, summary, actions)) : [];
    return element('section', {className: 'card'},
      element('div', {className: 'row'}, main, add),
      toggle,
      isRating && ratingButtons(tracker, rating, actions),
      rows.length > 0 && element('ul', {className: 'today'}, ...rows));
  };
  return {data: [tracker, texts, rating, toggleText, isListOpen && [summary.today, summary.own]], create};
}
