// Creates the rows of a card for doses, due items, and questions about doses.

import {button, element, joined} from './dom.js';
import {isEditable} from './entry.js';
import {tr} from './text.js';
import {formatDayAndTime, formatTime, formatValues} from './values.js';

/** @typedef {import('./cards.js').Actions} Actions */

const maxDueItems = 5;

/**
 * Returns the doses of today, and an earlier one that is still due.
 * @param {CardState} state
 * @param {Day} today
 */
export const shownDoses = ({doses}, today) => doses.filter(({day, state}) => day === today.date || state === 'due');

/**
 * @param {Tracker} tracker
 * @param {DoseState} dose
 * @param {import('./cards.js').CardContext} context
 * @param {Actions} actions
 */
function doseRow(tracker, dose, {today, areFiguresCurrent}, actions) {
  const {day, dueFrom, state, taken, value} = dose;
  const time = day === today.date ? formatTime(dueFrom) : formatDayAndTime(dueFrom, today);
  /** @type {Record<DoseState['state'], string>} */
  const texts = {
    taken: joined(tr('doseTaken'), taken && formatTime(taken.recordedAt)),
    skipped: tr('doseSkipped'),
    missed: tr('doseMissed'),
    upcoming: '',
    due: tr(areFiguresCurrent ? 'doseDue' : 'doseDueAsKnown'),
  };
  const row = element('li', {className: 'row dose'},
    element('div', {}, element('strong', {}, time), ` ${texts[state]}`),
    state === 'due' && value && button({id: `take-${tracker.id}`, className: 'compact take', onclick: () => actions.take(tracker, dose, value)},
      tr('takeNow'), `${tr('takeNow')}: ${tracker.name}, ${time}`));
  row.dataset.state = state;
  return row;
}

/**
 * @param {Tracker} tracker
 * @param {DueItem} item
 * @param {Day} today
 * @param {Actions} actions
 */
function dueRow(tracker, item, today, actions) {
  const text = joined(...formatValues(tracker, item.values), item.label) || tr('note');
  const due = joined(tr('dueOn', formatDayAndTime(item.recordedAt, today)), item.hasSimilarEntry && tr('similarEntry'));
  return element('li', {className: 'row due'},
    element('div', {}, element('strong', {}, text), element('small', {}, due)),
    button({id: `confirm-${item.id}`, className: 'compact confirm', onclick: () => actions.confirmDue(tracker, item)},
      tr('confirm'), `${tr('confirm')}: ${tracker.name} ${text}, ${due}`));
}

/**
 * A phone can answer the question about two doses only if it has recorded one of them.
 * @param {DoseNotice} notice
 * @param {Summary} summary
 * @param {Actions} actions
 */
function noticeRow({text, entryIds}, {own}, actions) {
  const entry = own.find(other => entryIds.includes(other.recordId) && isEditable(other));
  return element('li', {className: 'question'},
    element('p', {}, entry || entryIds.length === 0 ? text : `${text} ${tr('answerOnComputer')}`),
    entry && element('div', {className: 'row'},
      element('button', {className: 'one-dose', onclick: () => actions.remove(entry, formatTime(entry.content.recordedAt))}, tr('oneDoseTaken')),
      element('button', {className: 'two-doses', onclick: () => actions.keep(entry)}, tr('twoDosesTaken'))));
}

/**
 * @param {Tracker} tracker
 * @param {Summary} summary
 * @param {CardState} state
 * @param {import('./cards.js').CardContext} context
 * @param {Actions} actions
 */
export function dueRows(tracker, summary, state, context, actions) {
  /** @param {string} id */
  const isAnswered = id => state.removed.some(reading => reading.id === id)
    || summary.own.some(({recordId, content}) => recordId === id && content.confirmed);
  const notices = (state.card.notices ?? []).filter(({entryIds}) => !entryIds.some(isAnswered));
  const moreCount = state.due.length - maxDueItems;
  return [
    ...shownDoses(state, context.today).map(dose => doseRow(tracker, dose, context, actions)),
    ...notices.map(notice => noticeRow(notice, summary, actions)),
    ...state.due.slice(0, maxDueItems).map(item => dueRow(tracker, item, context.today, actions)),
    ...moreCount > 0 ? [element('li', {className: 'hint'}, tr('moreDue', moreCount))] : [],
  ];
}
