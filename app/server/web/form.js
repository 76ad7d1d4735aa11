// The dialog for a new or an edited entry. It keeps the definition with which it was opened, so a value is
// always saved with the unit that the user saw.

import {byId, element, renderList, setText, trackerIcon} from './dom.js';
import {findDoubts, findOtherDueDose, findRepeatedDose} from './doubts.js';
import {createEditors, createReplacementEditor, reject, spreadValues} from './editors.js';
import * as store from './store.js';
import {numberOf} from './summary.js';
import {Problem, errorText, texts, tr} from './text.js';
import {currentTimestamp, dateOf, formatDayAndTime, formatValue, formatValues, hourMs, toTimestamp} from './values.js';

const maxLabelCodePoints = 64;
const maxNoteCodePoints = 2000;
const maxJournalCodePoints = 50000;
const maxLabelButtons = 6;
const maxLeadMs = hourMs;
/** After this time, the user may have forgotten the time that was chosen for a new entry. */
const maxChoiceAgeMs = hourMs;

const dialog = byId('editor', HTMLDialogElement);
const form = byId('entry', HTMLFormElement);
const trackerSelect = byId('tracker', HTMLSelectElement);
const labelInput = byId('label', HTMLInputElement);
const noteInput = byId('note', HTMLTextAreaElement);
const timeInput = byId('time', HTMLInputElement);
const saveButton = byId('save', HTMLButtonElement);

const fieldInputs = () => [...byId('fields').querySelectorAll('input')];

/** @param {HTMLInputElement} input */
const hasDefaultText = input => !input.value && /\d/.test(input.placeholder);

/**
 * @param {HTMLInputElement | HTMLTextAreaElement} input
 * @param {number} maxCodePoints
 */
function readText(input, maxCodePoints) {
  const text = input.value.trim().replace(/[\0\ufffe\uffff\p{Surrogate}]/gu, '\ufffd');
  return [...text].length > maxCodePoints ? reject(input, new Problem('tooLong', maxCodePoints)) : text;
}

function readEditedTime() {
  const timestamp = timeInput.validity.valid ? toTimestamp(new Date(timeInput.value)) : '';
  // Daylight saving time skips an hour.
  if (!timestamp || !timestamp.startsWith(timeInput.value))
    reject(timeInput, new Problem('invalidTime'));
  return timestamp;
}

/** @param {string} label */
function labelButton(label) {
  const button = element('button', {type: 'button', tabIndex: -1}, label);
  button.onclick = () => {
    labelInput.value = labelInput.value === label ? '' : label;
    labelInput.dispatchEvent(new Event('input', {bubbles: true}));
  };
  return button;
}

function markChosenLabel() {
  for (const button of byId('label-buttons').children)
    button.setAttribute('aria-pressed', String(button.textContent === labelInput.value));
}

/**
 * @typedef {object} FormOptions
 * @property {() => store.Home | undefined} home Returns the current state of the page.
 * @property {(draft: Draft, content: Content) => Promise<void>} save Stores the entry, and removes the draft.
 * @property {() => void} onClosed
 */

export class EntryForm {
  /** @type {'closed' | 'editing' | 'saving'} */
  #state = 'closed';
  /** @type {Draft} Valid unless the form is closed. */
  #draft = /** @type {Draft} */ ({});
  /** @type {import('./editors.js').Editor[]} One for each field. */
  #editors = [];
  /** @type {ReturnType<typeof createReplacementEditor>} */
  #replacement;
  /** @type {Tracker[]} The options of `trackerSelect`. */
  #trackers = [];
  #options;

  /** @param {FormOptions} options */
  constructor(options) {
    this.#options = options;
    form.oninput = ({target}) => this.#handleInput(target);
    form.onsubmit = event => {
      event.preventDefault();
      this.#submit();
    };
    trackerSelect.onchange = () => this.#changeTracker();
    byId('cancel').onclick = () => this.#discard();
    byId('fields').onkeydown = focusNextValueOnEnter;
    // The Back button and the Escape key close the dialog, and keep the draft.
    dialog.onclose = () => {
      if (!dialog.open)
        this.close();
    };
  }

  /**
   * Opens the form for a new entry of `tracker`, or for `entry`. Continues their draft, if there is one.
   * @param {Tracker} tracker
   * @param {Entry} [entry]
   */
  open(tracker, entry) {
    const home = this.#options.home();
    if (!home)
      return;
    const {accountId, trackers = []} = home.session;
    const target = entry?.recordId ?? tracker.id;
    const {label = '', note = '', recordedAt = currentTimestamp()} = entry?.content ?? {};
    const stored = home.drafts.find(draft => draft.target === target);
    const draft = stored ?? {accountId, target, tracker, entry, inputs: [], label, note, defaultTime: recordedAt};
    this.#draft = {...draft};
    this.#state = 'editing';

    const isRejected = entry?.state === 'rejected';
    const original = isRejected && formatValues(entry.tracker, entry.content.values).join(' · ');
    setText('original', isRejected ? tr('original', entry.tracker.name, original || '') : '');
    byId('tracker-row').hidden = !isRejected;
    const isListed = trackers.some(({id}) => id === draft.tracker.id);
    this.#trackers = isListed ? trackers : [draft.tracker, ...trackers];
    trackerSelect.replaceChildren(
      ...this.#trackers.map(({id, name}) => element('option', {selected: id === draft.tracker.id}, name)));

    labelInput.value = draft.label;
    noteInput.value = draft.note;
    // A due item has only a date.
    timeInput.value = draft.editedTime ?? `${draft.defaultTime}T00:00`.slice(0, 16);
    this.#showTracker();
    for (const [index, input] of fieldInputs().entries()) {
      Object.assign(input, draft.inputs[index]);
      input.dispatchEvent(new Event('restore'));
    }
    this.#clearError();
    dialog.showModal();
    (draft.tracker.subject === 'journal' ? noteInput : fieldInputs()[0])?.focus();
    if (entry && !stored && draft.tracker.subject !== 'journal')
      fieldInputs()[0]?.select();
  }

  /** Closes the form, and keeps its draft. */
  close() {
    if (this.#state === 'closed')
      return;
    this.#state = 'closed';
    dialog.close();
    // The hidden form must not keep the entries of a session that ends.
    form.reset();
    for (const id of ['title', 'last-entry', 'original', 'tracker', 'fields', 'labels', 'label-buttons', 'entry-error'])
      byId(id).replaceChildren();
    this.#options.onClosed();
  }

  /** Updates the time, the last entry and the labels, which can change while the form is open. */
  showRecentEntries() {
    const home = this.#options.home();
    if (this.#state === 'closed' || !home)
      return;
    this.#followClock();
    const {tracker, entry} = this.#draft;
    const last = entry ? undefined : this.#summary()?.last;
    const lastValues = formatValues(tracker, last?.values ?? []).join(' · ');
    setText('last-entry', last && lastValues ? tr('lastEntry', lastValues, formatDayAndTime(last.recordedAt, home.today)) : '');
    this.#showLabels().catch(error => setText('entry-error', errorText(error)));
  }

  /** A form can stay open for days. Until the user sets a time, a new entry has the current one. */
  #followClock() {
    const draft = this.#draft;
    if (draft.entry || draft.editedTime !== undefined)
      return;
    draft.defaultTime = currentTimestamp();
    if (document.activeElement !== timeInput)
      timeInput.value = draft.defaultTime.slice(0, 16);
  }

  #summary() {
    return this.#options.home()?.summaries.get(this.#draft.tracker.id);
  }

  #initialValues() {
    const {tracker, entry} = this.#draft;
    // In another tracker, an equal key and unit can mean something else, such as the opposite sign of spending.
    if (entry)
      return entry.content.tracker === tracker.id ? entry.content.values : [];
    return tracker.oneTapValue ? [tracker.oneTapValue] : [];
  }

  #showTracker() {
    const {tracker, entry} = this.#draft;
    const values = this.#initialValues();
    this.#editors = createEditors(tracker, tracker.fields.map(field => numberOf({values}, field)));
    byId('title').replaceChildren(trackerIcon(tracker), entry ? tr('editTitle', tracker.name) : tracker.name);
    const replaced = entry?.content.tracker === tracker.id ? entry.content.replacedReadings ?? [] : [];
    this.#replacement = createReplacementEditor(tracker, tracker.fields.map(field => numberOf({values: replaced}, field)));
    byId('fields').replaceChildren(...[...this.#editors, this.#replacement ?? []].flat().map(({node}) => node));
    // Typing replaces a default value, but an edit may change a single digit.
    for (const input of entry ? fieldInputs().filter(hasDefaultText) : [])
      Object.assign(input, {value: input.placeholder, placeholder: ''});
    const isJournal = tracker.subject === 'journal';
    noteInput.rows = isJournal ? 8 : 2;
    if (isJournal)
      byId('fields').before(byId('note-row'));
    else
      byId('time-row').before(byId('note-row'));
    this.showRecentEntries();
  }

  async #showLabels() {
    const {accountId, tracker} = this.#draft;
    const ownLabels = await store.loadLabels(accountId, tracker);
    if (this.#state === 'closed' || this.#draft.tracker !== tracker)
      return;
    const usedLabels = [...this.#summary()?.labels ?? [], ...ownLabels];
    // A device with another language may have used the label first. Two texts would split its mean.
    /** @param {TextKey} key */
    const templateLabel = key => usedLabels.find(label => texts[key].includes(label)) ?? tr(key);
    const templateLabels = tracker.subject === 'glucose' ? [templateLabel('fasting'), templateLabel('afterMeal')] : [];
    const labels = [...new Set([...usedLabels, ...templateLabels])];
    renderList('labels', labels.map(value => ({data: value, create: () => element('option', {value})})));
    renderList('label-buttons', labels.slice(0, maxLabelButtons).map(label => ({data: label, create: () => labelButton(label)})));
    markChosenLabel();
  }

  #changeTracker() {
    this.#draft.tracker = this.#trackers[trackerSelect.selectedIndex];
    this.#showTracker();
    this.#handleInput(trackerSelect);
  }

  #clearError() {
    setText('entry-error', '');
    form.querySelector('[aria-invalid]')?.removeAttribute('aria-invalid');
  }

  /** @param {EventTarget | null} source */
  #handleInput(source) {
    // A draft that is written during the save would outlive it.
    if (this.#state !== 'editing')
      return;
    const draft = this.#draft;
    if (source === timeInput)
      Object.assign(draft, {editedTime: timeInput.value, timeEditedAt: Date.now()});
    this.#followClock();
    draft.inputs = fieldInputs().map(({value, placeholder, checked}) => ({value, placeholder, checked}));
    draft.label = labelInput.value;
    draft.note = noteInput.value;
    markChosenLabel();
    this.#clearError();
    // Saving the entry reports a failure of the storage.
    store.saveDraft({...draft}).catch(() => {});
  }

  async #discard() {
    const {accountId, target, entry, note} = this.#draft;
    if (note.trim() !== (entry?.content.note ?? '') && !confirm(tr('confirmDiscardNote')))
      return;
    const removal = store.removeDraft(accountId, target);
    this.close();
    await removal.catch(error => setText('error', errorText(error)));
  }

  /**
   * Returns the input. Throws a Problem if it is invalid.
   * @returns {Content}
   */
  #readContent() {
    this.#followClock();
    const {tracker, entry, defaultTime, editedTime} = this.#draft;
    spreadValues(tracker, fieldInputs());
    const values = tracker.fields.flatMap(({key, unit, scale}, index) => {
      const number = this.#editors[index].read();
      return number === undefined ? [] : {field: key, number, unit, scale};
    });
    const label = readText(labelInput, maxLabelCodePoints);
    const note = readText(noteInput, tracker.subject === 'journal' ? maxJournalCodePoints : maxNoteCodePoints);
    if (values.length === 0 && !note)
      reject(fieldInputs()[0], new Problem('empty'));
    const recordedAt = editedTime === undefined ? defaultTime : readEditedTime();
    const {rule, period, dose} = entry?.content ?? {};
    const keptDose = entry && dateOf(recordedAt) === dateOf(entry.content.recordedAt) ? dose : undefined;
    return {tracker: tracker.id, values, label, note, recordedAt, replacedReadings: this.#replacement?.read(), rule, period, dose: keptDose};
  }

  /**
   * Asks whether an untouched default value belongs to the note in `content`, and removes the value if it does not.
   * @param {Content} content
   */
  #confirmDefault({note}) {
    const {fields, subject, oneTapValue} = this.#draft.tracker;
    const inputs = [...this.#editors[0].node.querySelectorAll('input')];
    const isCheck = fields[0].input === 'check';
    // A note about a habit often says why it was not done.
    const isDefault = isCheck ? !this.#draft.entry && inputs[0].checked : inputs.every(hasDefaultText);
    if (!note || !oneTapValue || !isDefault)
      return true;
    if (confirm(tr(subject === 'medication' ? 'confirmDose' : 'confirmDefault', formatValue(fields[0], oneTapValue))))
      return true;
    for (const input of inputs)
      Object.assign(input, {checked: false}).dispatchEvent(new Event('input', {bubbles: true}));
    return false;
  }

  /**
   * Asks about a time that the user chose long ago for a new entry, and returns to the current time if it is declined.
   * @param {Content} content
   */
  #confirmTime({recordedAt}) {
    const draft = this.#draft;
    const today = this.#options.home()?.today;
    const isRecent = Math.abs(Date.now() - (draft.timeEditedAt ?? 0)) < maxChoiceAgeMs;
    if (draft.entry || draft.editedTime === undefined || isRecent || !today || confirm(tr('confirmOldTime', formatDayAndTime(recordedAt, today))))
      return true;
    draft.editedTime = undefined;
    this.#followClock();
    return false;
  }

  /**
   * Asks about anything unusual in `content`. Returns the content to save, or nothing if the user declines.
   * @param {Content} content
   */
  #confirm(content) {
    const {tracker, entry, editedTime} = this.#draft;
    if (!this.#confirmTime(content) || !this.#confirmDefault(content))
      return undefined;
    const losesValues = entry?.state === 'rejected' && content.values.length < entry.content.values.length;
    if (losesValues && !confirm(tr('confirmFewerValues')))
      return undefined;
    const isInFuture = editedTime !== undefined && Date.parse(content.recordedAt) > Date.now() + maxLeadMs;
    if (isInFuture && !confirm(tr('confirmFuture')))
      return undefined;

    const keepsValues = JSON.stringify([content.values, content.replacedReadings])
      === JSON.stringify([entry?.content.values, entry?.content.replacedReadings]);
    if (keepsValues && content.recordedAt === entry?.content.recordedAt)
      return {...content, confirmed: entry.content.confirmed};
    const summary = this.#summary();
    const otherDose = entry || editedTime ? undefined : findOtherDueDose(tracker, content, summary);
    if (otherDose && !confirm(otherDose))
      return undefined;
    // The ranges are in the units of the current fields, which can differ from those of a draft.
    const current = this.#options.home()?.session.trackers?.find(({id}) => id === tracker.id);
    const isCurrent = JSON.stringify(current?.fields) === JSON.stringify(tracker.fields);
    const ranges = summary && isCurrent ? summary.ranges : [];
    const repetition = entry ? undefined : findRepeatedDose(tracker, content, summary);
    const doubts = [...repetition ? [repetition] : [], ...findDoubts(tracker, content, {known: summary?.known ?? [], ranges}, entry)];
    if (doubts.length === 0)
      return content;
    return confirm([...doubts, tr('confirmUnlikely')].join('\n')) ? {...content, confirmed: true} : undefined;
  }

  async #submit() {
    if (this.#state !== 'editing')
      return;
    this.#state = 'saving';
    saveButton.disabled = true;
    try {
      const content = this.#confirm(this.#readContent());
      if (content) {
        await this.#options.save(this.#draft, content);
        this.close();
      } else {
        fieldInputs()[0].focus();
      }
    } catch (error) {
      setText('entry-error', errorText(error));
    }
    saveButton.disabled = false;
    if (this.#state === 'saving')
      this.#state = 'editing';
  }
}

/**
 * Prevents Enter from saving half of a reading.
 * @param {KeyboardEvent} event
 */
function focusNextValueOnEnter(event) {
  const inputs = fieldInputs().filter(input => input.inputMode && input.offsetParent);
  const index = inputs.findIndex(input => input === event.target);
  if (event.key !== 'Enter' || index < 0 || index === inputs.length - 1)
    return;
  event.preventDefault();
  inputs[index + 1].focus();
  inputs[index + 1].select(); // Like Tab.
}
