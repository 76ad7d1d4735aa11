// The dialog for a new or rejected entry. It keeps the definition with which it was opened, so a value is
// always saved with the unit that the user saw.

import {byId, element, setText} from './dom.js';
import {errorText, tr} from './text.js';
import {formatNumber, formatValues, parseThousandths, partsByInput, splitNumber, toTimestamp, unitSymbol} from './values.js';

/** Focuses `input`, and throws a RangeError with `message`. */
function reject(input, message) {
  input.ariaInvalid = 'true';
  input.focus();
  throw new RangeError(message);
}

/** Returns the text that a number input shows. */
const shownText = input => input.value || input.placeholder;

function readThousandths(input) {
  try {
    return parseThousandths(shownText(input));
  } catch (error) {
    return reject(input, error.message);
  }
}

/**
 * Creates an input that shows `initialText` until the first edit. The text is a placeholder, so typing replaces it
 * regardless of the cursor and the selection, which differ between browsers.
 */
function numberInput(inputMode, initialText) {
  const input = element('input', {inputMode, placeholder: initialText});
  input.oninput = () => input.placeholder = '';
  input.onkeydown = ({key}) => {
    // Browsers report no deletion in an empty input.
    if (input.placeholder && ['Backspace', 'Delete'].includes(key))
      input.dispatchEvent(new InputEvent('input', {bubbles: true, inputType: 'deleteContentBackward'}));
  };
  return input;
}

// Each editor takes a field and its number, if any. It returns its `node` and a function `read`, which returns
// the number or NaN.

function numberEditor(field, number) {
  let keepsSign = field.spendingIsNegative;
  let text = number === undefined ? (keepsSign ? '-' : '') : formatNumber(number);
  const input = numberInput('decimal', text);
  const show = newText => input[input.value ? 'value' : 'placeholder'] = text = newText;
  // Replacing the number must neither turn spending into a refund nor undo the sign button.
  input.addEventListener('input', ({inputType}) => {
    const isSignDeleted = inputType?.startsWith('delete') && text === `-${input.value}`;
    if (keepsSign && text.startsWith('-') && !/[-−]/.test(input.value) && !isSignDeleted)
      show(`-${input.value}`);
    text = shownText(input);
  });
  // Some keypads have no minus key.
  const sign = element('button', {type: 'button', className: 'compact sign', tabIndex: -1, ariaLabel: tr('changeSign', field.name)}, '±');
  sign.onclick = () => {
    keepsSign = true;
    input.focus();
    show(text.startsWith('-') ? text.slice(1) : `-${text}`); // Setting a value moves the cursor to its end.
  };
  const hint = field.spendingIsNegative && element('small', {}, tr('negativeSpending'));
  const label = element('label', {}, field.unit ? `${field.name} (${unitSymbol(field.unit)})` : field.name, hint, input);
  return {node: element('div', {className: 'row'}, label, sign), read: () => readThousandths(input) / 1000};
}

function partsEditor(field, number) {
  const sizes = Object.values(partsByInput[field.input]);
  const labels = splitNumber(number ?? 0, partsByInput[field.input]).map(([name, count]) => {
    const value = number === undefined ? '' : formatNumber(count);
    // Whole hours only, because 7.30 could mean 7:30.
    return element('label', {}, numberInput(name === 'lb' ? 'decimal' : 'numeric', value), element('small', {}, tr(name)));
  });
  const read = () => labels.reduce((sum, {control}, index) => {
    const count = readThousandths(control);
    if (shownText(control).includes('-') || (sizes[index] > 1 && count % 1000))
      reject(control, tr('invalidPart'));
    return count === undefined ? sum : (sum ?? 0) + count * sizes[index];
  }, undefined) / 1000;
  return {node: element('fieldset', {}, element('legend', {}, field.name), element('div', {className: 'row'}, ...labels)), read};
}

function checkEditor(field, number) {
  const input = element('input', {type: 'checkbox', checked: number === 1});
  return {node: element('label', {className: 'choice'}, input, field.name), read: () => input.checked ? 1 : NaN};
}

function ratingEditor(field, number = 0) {
  const labels = [tr('noRating'), ...field.ratingWords.map((word, index) => `${index + 1} ${word}`)].map((text, point) =>
    element('label', {className: 'choice'}, element('input', {type: 'radio', name: `rating ${field.key}`, checked: point === number}), text));
  return {
    node: element('fieldset', {}, element('legend', {}, field.name), element('div', {className: 'choices'}, ...labels)),
    read: () => labels.findIndex(({control}) => control.checked) || NaN,
  };
}

const editorsByInput = {duration: partsEditor, stones: partsEditor, check: checkEditor, rating: ratingEditor};

/** Shows the fields of `tracker` with the `values` that still fit them. Returns a function that reads the values. */
function showFields(tracker, values) {
  const editors = tracker.fields.map(field => {
    const meaning = {field: field.key, unit: field.unit, scale: field.scale};
    const value = values.find(other => Object.keys(meaning).every(name => other?.[name] === meaning[name]));
    return {meaning, ...(editorsByInput[field.input] ?? numberEditor)(field, value?.number)};
  });
  setText('title', tracker.name);
  byId('fields').replaceChildren(...editors.map(({node}) => node));
  byId('note').rows = tracker.journal ? 6 : 2;
  return () => editors.map(({meaning, read}) => ({...meaning, number: read()})).filter(({number}) => !Number.isNaN(number));
}

function readText(id, maxCodePoints) {
  const text = byId(id).value.trim().replace(/[\0\ufffe\uffff\p{Surrogate}]/gu, '\ufffd');
  return [...text].length > maxCodePoints ? reject(byId(id), tr('tooLong', maxCodePoints)) : text;
}

function readTime() {
  const input = byId('time');
  const timestamp = input.validity.valid ? toTimestamp(new Date(input.value)) : '';
  if (!timestamp || !timestamp.startsWith(input.value)) // Daylight saving time skips an hour.
    reject(input, tr('invalidTime'));
  if (Date.parse(timestamp) > Date.now() + 3_600_000 && !confirm(tr('confirmFuture')))
    reject(input, '');
  return timestamp;
}

/**
 * Opens the form for `tracker`, and closes it after `save(tracker, content)` has succeeded.
 * A rejected `entry` can be moved to one of `trackers`. `labels` are suggestions.
 */
export function openForm({tracker, entry, trackers = [], labels = [], save}) {
  const values = entry?.body.values ?? (tracker.fields[0]?.input === 'check' ? [] : [tracker.oneTapValue]);
  let readValues = showFields(tracker, values);
  let isTimeEdited = false;
  setText('original', entry ? tr('original', entry.tracker.name, formatValues(entry.tracker, values)) : '');
  byId('tracker-row').hidden = !entry;
  byId('tracker').replaceChildren(...trackers.map(other => element('option', {selected: other === tracker}, other.name)));
  byId('tracker').onchange = ({target}) => {
    tracker = trackers[target.selectedIndex];
    // In another tracker, an equal key and unit can mean something else, such as the opposite sign of spending.
    readValues = showFields(tracker, tracker.id === entry.body.tracker ? values : []);
  };
  byId('labels').replaceChildren(...labels.map(value => element('option', {value})));
  byId('label').value = entry?.body.label ?? '';
  byId('note').value = entry?.body.note ?? '';
  // A form can stay open for hours. Until the user sets a time, it shows and saves that of the last input.
  let defaultTime;
  const refresh = event => {
    isTimeEdited ||= event?.target === byId('time');
    defaultTime = entry?.body.recordedAt ?? toTimestamp(new Date());
    if (!isTimeEdited)
      byId('time').value = defaultTime.slice(0, 16);
    setText('entry-error', '');
    byId('entry').querySelector('[aria-invalid]')?.removeAttribute('aria-invalid');
  };
  byId('entry').oninput = refresh;
  refresh();

  byId('entry').onsubmit = async event => {
    event.preventDefault();
    byId('save').disabled = true;
    try {
      const content = {tracker: tracker.id, values: readValues(), label: readText('label', 64), note: readText('note', 2000)};
      if (content.values.length === 0 && !content.note)
        reject(byId('entry').querySelector('input'), tr('empty'));
      if (entry && content.values.length < values.length && !confirm(tr('confirmFewerValues')))
        reject(byId('entry').querySelector('input'), '');
      await save(tracker, {...content, recordedAt: isTimeEdited ? readTime() : defaultTime});
      closeForm();
    } catch (error) {
      setText('entry-error', errorText(error));
    }
    byId('save').disabled = false;
  };
  byId('editor').showModal();
  (tracker.journal ? byId('note') : byId('entry').querySelector('input')).focus();
}

export const closeForm = () => byId('editor').close();

byId('cancel').onclick = closeForm;
// Enter moves to the next value, so that it cannot save half of a reading.
byId('fields').onkeydown = event => {
  const inputs = [...byId('fields').querySelectorAll('[inputmode]')];
  const next = inputs.includes(event.target) && inputs[inputs.indexOf(event.target) + 1];
  if (event.key === 'Enter' && next) {
    event.preventDefault();
    next.focus();
    next.select(); // Like Tab.
  }
};
