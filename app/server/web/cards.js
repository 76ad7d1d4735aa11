// Creates the cards of the trackers.

import {dailyChart} from './chart.js';
import {button, element, joined, trackerIcon} from './dom.js';
import {dueRows, shownDoses} from './dueitems.js';
import {describeReading, impossibleText, readingRow} from './rows.js';
import {numberOf, readingOf} from './summary.js';
import {tr} from './text.js';
import {formatDate, formatDayAndTime, formatTime, formatValue, formatValues} from './values.js';

/** @typedef {import('./dom.js').Item} Item */

/**
 * @typedef {object} Actions
 * @property {(tracker: Tracker) => void} open
 * @property {(tracker: Tracker, value: Value) => void} add
 * @property {(tracker: Tracker, value: Value) => void} rate
 * @property {(tracker: Tracker, dose: ScheduledDose, value: Value) => void} take
 * @property {(tracker: Tracker, item: DueItem) => void} confirmDue
 * @property {(entry: Entry) => void} keep Confirms that a dose repeats no other.
 * @property {(tracker: Tracker) => void} toggleList
 * @property {(entry: Entry) => void} edit
 * @property {(entry: Entry, description: string) => void} remove
 */

/**
 * How much the page knows about other devices: their current entries, those of some time ago, or none.
 * @typedef {'current' | 'outdated' | 'phoneOnly'} Coverage
 */

/**
 * @typedef {object} CardContext
 * @property {Day} today
 * @property {Coverage} coverage
 * @property {boolean} areFiguresCurrent
 * @property {boolean} isListOpen
 */

const maxRatingWords = 5;
const maxNamedEntries = 5;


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
 * Returns the lines that say how the server's figures differ from the present state.
 * @param {Tracker} tracker
 * @param {CardState} state
 * @param {Day} today
 */
function figureNotes(tracker, {card, added, removed}, today) {
  /** @type {(key: TextKey, readings: Reading[]) => string | false} */
  const list = (key, readings) => {
    const names = readings.slice(0, maxNamedEntries)
      .map(reading => `${describeReading(tracker, reading)} (${formatDayAndTime(reading.recordedAt, today)})`);
    const rest = readings.length > maxNamedEntries ? [tr('andMore', readings.length - maxNamedEntries)] : [];
    return readings.length > 0 && tr(key, [...names, ...rest].join('; '));
  };
  // Words such as "today" refer to the day of the figures.
  const ofOtherDay = card.day !== today.date
    && tr('figuresOf', formatDate(card.day, {weekday: 'short', month: 'short', day: 'numeric'}), joined(card.value, card.when, card.target));
  return [ofOtherDay, list('notIncluded', added.map(readingOf)), list('stillIncluded', removed)].flatMap(text => text || []);
}

/**
 * @param {Card} card
 * @param {string} color
 */
function progressBar({progress, exceedsTarget}, color) {
  if (progress === undefined)
    return undefined;
  const bar = element('span', {});
  bar.style.width = `${progress}%`;
  bar.style.backgroundColor = exceedsTarget ? 'var(--error)' : color;
  return element('span', {className: 'progress'}, bar);
}

/**
 * Returns the elements that the toggle of a card shows.
 * @param {Tracker} tracker
 * @param {Summary} summary
 * @param {Day} today
 * @param {Actions} actions
 */
function listElements(tracker, summary, today, actions) {
  const {figures} = summary;
  const rows = (figures?.entries ?? summary.today).map(reading =>
    readingRow(tracker, reading, figures ? formatDayAndTime(reading.recordedAt, today) : formatTime(reading.recordedAt), summary, actions));
  if (figures?.card.hasMoreEntries || figures?.entries.length === 0)
    rows.push(element('li', {className: 'hint'}, tr(rows.length > 0 ? 'moreOnComputer' : 'noneIn30Days')));
  return [figures && dailyChart(figures.card, tracker.color), rows.length > 0 && element('ul', {className: 'today'}, ...rows)];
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
      onclick: value.number === chosen ? null : () => actions.rate(tracker, value),
    }, caption, tr('addValue', formatValue(tracker.fields[0], value), tracker.name));
  }));
}

/**
 * @param {Tracker} tracker
 * @param {Summary} summary
 * @param {CardContext} context
 * @param {Actions} actions
 * @returns {Item}
 */
export function trackerCard(tracker, summary, context, actions) {
  const {today, coverage, isListOpen} = context;
  const {figures} = summary;
  const card = figures?.card.day === today.date ? figures.card : undefined;
  const texts = cardTexts(tracker, summary, coverage, today);
  if (card)
    Object.assign(texts, {headline: card.value, detail: card.when, isEmpty: false});
  // Online, new figures follow a change at once, and a note in between would move the buttons of other cards.
  const needsNotes = !context.areFiguresCurrent || !card || figures?.added.some(({state}) => state === 'rejected');
  const notes = figures && needsNotes ? figureNotes(tracker, figures, today) : [];
  texts.detail = joined(texts.detail, impossibleText(tracker, summary.known.find(reading => reading.impossibleValues)));
  const isRating = tracker.subject === 'mood' && tracker.fields[0].input === 'rating';
  const rating = isRating && summary.today[0] ? numberOf(summary.today[0], tracker.fields[0]) : undefined;
  const count = summary.today.length + (summary.hasMoreToday ? '+' : '');
  const toggleText = figures ? tr('last30Days') : summary.today.length > 0 && tr('todayCount', count);

  const create = () => {
    const main = element('button', {id: `open-${tracker.id}`, className: 'open', onclick: () => actions.open(tracker)},
      element('span', {className: 'title'}, trackerIcon(tracker), element('span', {className: 'tracker'}, tracker.name)),
      element('span', {className: texts.isEmpty ? 'headline empty' : 'headline'}, texts.headline),
      element('small', {className: 'detail'}, texts.detail),
      card && progressBar(card, tracker.color),
      card?.target && element('small', {className: 'target'}, card.target));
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
    const due = figures ? dueRows(tracker, summary, figures, context, actions) : [];
    return element('section', {className: 'card'},
      element('div', {className: 'row'}, main, add),
      toggle,
      isRating && ratingButtons(tracker, rating, actions),
      due.length > 0 && element('ul', {className: 'due-items'}, ...due),
      ...notes.map(text => element('small', {className: 'figure-note'}, text)),
      ...isListOpen ? listElements(tracker, summary, today, actions) : []);
  };
  const figureData = figures && [figures.card, figures.due, shownDoses(figures, today), notes, context, summary.own];
  return {data: [tracker, texts, rating, toggleText, figureData, isListOpen && [summary.today, summary.own]], create};
}
