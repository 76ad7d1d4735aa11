// The inputs for the fields of a tracker.

import {element} from './dom.js';
import {Problem, tr} from './text.js';
import {formatForInput, isCurrency, parseCalculation, parseThousandths, partsByInput, splitNumber, unitSymbol} from './values.js';

/**
 * @typedef {object} Editor
 * @property {HTMLElement} node
 * @property {() => number | undefined} read Returns the number, if any. Throws a Problem.
 */

/** @typedef {(field: Field, number: number | undefined, tracker: Tracker) => Editor} EditorFactory */

/**
 * Marks and focuses `input`, and throws `error`.
 * @param {HTMLElement} input
 * @param {unknown} error
 * @returns {never}
 */
export function reject(input, error) {
  input.setAttribute('aria-invalid', 'true');
  input.focus();
  throw error;
}

/** @param {HTMLInputElement} input */
const shownText = input => input.value || input.placeholder;

/**
 * @param {HTMLInputElement} input
 * @param {Field} field
 * @param {typeof parseThousandths} parse
 */
function readThousandths(input, {unit}, parse = parseThousandths) {
  try {
    return parse(shownText(input), unit);
  } catch (error) {
    return reject(input, error);
  }
}

/**
 * Creates an input that shows `initialText` until the first edit. The text is a placeholder, so typing replaces it
 * regardless of the cursor and the selection, which differ between browsers.
 * @param {string} inputMode
 * @param {string} initialText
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

/**
 * Returns the button that changes the sign in `input`, because some keypads have no minus key.
 * @param {Field} field
 * @param {HTMLInputElement} input
 */
function signButton(field, input) {
  let keepsSign = field.spendingIsNegative;
  let previousText = shownText(input);
  /** @param {string} text */
  const show = text => input[input.value ? 'value' : 'placeholder'] = previousText = text;

  // A draft can have replaced the initial text.
  input.addEventListener('restore', () => {
    previousText = shownText(input);
    keepsSign ||= input.placeholder === '-';
  });
  // Replacing the number must neither turn spending into a refund nor undo the sign button.
  input.addEventListener('input', event => {
    const isDeletion = event instanceof InputEvent && event.inputType.startsWith('delete');
    const isSignDeleted = isDeletion && previousText === `-${input.value}`;
    if (keepsSign && previousText.startsWith('-') && !/[-−]/.test(input.value) && !isSignDeleted)
      show(`-${input.value}`);
    previousText = shownText(input);
  });

  const button = element('button', {type: 'button', className: 'compact sign', tabIndex: -1}, '±');
  button.setAttribute('aria-label', tr('changeSign', field.name));
  button.onclick = () => {
    keepsSign = true;
    input.focus();
    // Setting a value moves the cursor to its end.
    show(/^[-−]/.test(previousText) ? previousText.slice(1) : `-${previousText}`);
    button.dispatchEvent(new Event('input', {bubbles: true}));
  };
  return button;
}

/**
 * The input adds the minus sign by itself, so that sign applies to the whole calculation.
 * @type {typeof parseThousandths}
 */
function parseNegativeSpending(text, unit) {
  const magnitude = parseCalculation(text.replace(/^\s*[-−](?![-−])/, ''), unit);
  return magnitude && /^\s*[-−]/.test(text) ? -magnitude : magnitude;
}

/** @type {(field: Field, number: number | undefined) => Editor} */
function numberEditor(field, number) {
  const emptyText = field.spendingIsNegative ? '-' : '';
  const input = numberInput('decimal', number === undefined ? emptyText : formatForInput(number));
  const unit = field.unit && element('span', {className: 'unit'}, ` (${unitSymbol(field.unit)})`);
  const hint = field.spendingIsNegative && element('small', {}, tr('negativeSpending'));
  const label = element('label', {}, element('span', {}, field.name, unit), hint, input);
  const hasSign = field.canBeNegative || field.spendingIsNegative;
  return {
    node: element('div', {className: hasSign ? 'row' : 'narrow'}, label, hasSign && signButton(field, input)),
    read() {
      const thousandths = readThousandths(input, field, field.spendingIsNegative ? parseNegativeSpending : parseCalculation);
      return thousandths === undefined ? undefined : thousandths / 1000;
    },
  };
}

/** @type {EditorFactory} */
function partsEditor(field, number, tracker) {
  const parts = splitNumber(number ?? 0, partsByInput[field.input] ?? [])
    .filter(({name, count}) => !(tracker.subject === 'sleep' && name === 's' && count === 0));
  // Whole hours only, because 7.30 could mean 7:30.
  const inputs = parts.map(({name, count}) =>
    numberInput(name === 'lb' ? 'decimal' : 'numeric', number === undefined ? '' : formatForInput(count)));
  const labels = parts.map(({name}, index) => element('label', {}, inputs[index], element('small', {}, tr(name))));
  return {
    node: element('fieldset', {}, element('legend', {}, field.name), element('div', {className: 'row'}, ...labels)),
    read() {
      let sum;
      for (const [index, input] of inputs.entries()) {
        const thousandths = readThousandths(input, field);
        const {size} = parts[index];
        if (/[-−]/.test(shownText(input)) || (size > 1 && (thousandths ?? 0) % 1000 !== 0))
          reject(input, new Problem('invalidPart'));
        if (thousandths !== undefined)
          sum = (sum ?? 0) + thousandths * size;
      }
      return sum === undefined ? undefined : sum / 1000;
    },
  };
}

/** @type {EditorFactory} */
function checkEditor(field, number) {
  const input = element('input', {type: 'checkbox', checked: number === 1});
  return {node: element('label', {className: 'choice check'}, input, field.name), read: () => input.checked ? 1 : undefined};
}

/** @type {EditorFactory} */
function ratingEditor(field, number = 0) {
  const texts = [tr('noRating'), ...field.ratingWords.map((word, index) => `${index + 1} ${word}`)];
  const inputs = texts.map((_, point) => element('input', {type: 'radio', name: `rating ${field.key}`, checked: point === number}));
  const labels = texts.map((text, point) => element('label', {className: 'choice'}, inputs[point], text));
  return {
    node: element('fieldset', {}, element('legend', {}, field.name), element('div', {className: 'choices'}, ...labels)),
    read() {
      const point = inputs.findIndex(input => input.checked);
      return point > 0 ? point : undefined;
    },
  };
}

/** @type {Record<Field['input'], EditorFactory>} */
const factories = {number: numberEditor, duration: partsEditor, stones: partsEditor, check: checkEditor, rating: ratingEditor};

/**
 * Returns the editors of the spending `field` and its income, which share one input and a switch.
 * As in the app, typed spending is positive even if the tracker stores it as negative.
 * @param {Field} field
 * @param {number | undefined} spending
 * @param {number | undefined} income
 * @returns {[Editor, Editor]}
 */
function amountEditors(field, spending, income) {
  /** @param {number | undefined} number */
  const convertSign = number => number && field.spendingIsNegative ? -number : number;
  const amount = numberEditor({...field, name: tr('amount'), spendingIsNegative: false}, income ?? convertSign(spending));
  const spendingInput = element('input', {type: 'radio', name: 'direction', checked: income === undefined});
  const incomeInput = element('input', {type: 'radio', name: 'direction', checked: income !== undefined});
  const choices = element('div', {className: 'choices'},
    element('label', {className: 'choice'}, spendingInput, tr('spending')),
    element('label', {className: 'choice'}, incomeInput, tr('income')));
  return [
    {node: amount.node, read: () => incomeInput.checked ? undefined : convertSign(amount.read())},
    {node: choices, read: () => incomeInput.checked ? amount.read() : undefined},
  ];
}

/**
 * Returns one editor for each field of `tracker`.
 * @param {Tracker} tracker
 * @param {(number | undefined)[]} numbers The initial number of each field.
 */
export function createEditors(tracker, numbers) {
  const {fields, pairedIncome} = tracker;
  const editors = fields.map((field, index) => factories[field.input](field, numbers[index], tracker));
  const incomeIndex = fields.findIndex(({key}) => key === pairedIncome);
  // An entry with both amounts needs two inputs.
  if (incomeIndex > 0 && (numbers[0] === undefined || numbers[incomeIndex] === undefined))
    [editors[0], editors[incomeIndex]] = amountEditors(fields[0], numbers[0], numbers[incomeIndex]);
  return editors;
}

/**
 * Returns the inputs for the last readings of replaced meters, or nothing if `tracker` has no meter.
 * @param {Tracker} tracker
 * @param {(number | undefined)[]} numbers The initial reading of each field.
 * @returns {{node: HTMLElement, read: () => Value[] | undefined} | undefined}
 */
export function createReplacementEditor({kind, fields}, numbers) {
  const meters = fields.filter(({isMeter, input}) => isMeter || (kind === 'meter' && input === 'number'));
  if (meters.length === 0)
    return undefined;
  const checkbox = element('input', {id: 'replaced', type: 'checkbox', checked: numbers.some(number => number !== undefined)});
  const editors = meters.map(field =>
    numberEditor({...field, name: tr('oldReading', field.name)}, numbers[fields.indexOf(field)]));
  const inputs = element('div', {hidden: !checkbox.checked}, element('p', {className: 'hint'}, tr('replacementHelp')), ...editors.map(({node}) => node));
  for (const type of ['input', 'restore'])
    checkbox.addEventListener(type, () => inputs.hidden = !checkbox.checked);
  return {
    node: element('div', {}, element('label', {className: 'choice'}, checkbox, tr('meterReplaced')), inputs),
    read() {
      if (!checkbox.checked)
        return undefined;
      const values = meters.flatMap(({key, unit, scale}, index) => {
        const number = editors[index].read();
        return number === undefined ? [] : {field: key, number, unit, scale};
      });
      return values.length > 0 ? values : reject(inputs.querySelector('input') ?? checkbox, new Problem('noOldReading'));
    },
  };
}

/**
 * Moves the parts of a text such as 120/80 64 from the first of `inputs` to the following ones, if those are empty.
 * @param {Tracker} tracker
 * @param {HTMLInputElement[]} inputs
 */
export function spreadValues({fields}, inputs) {
  const [first, ...rest] = inputs[0]?.value.trim().split(/\s*\/\s*/) ?? [];
  const texts = [first, ...rest.flatMap(text => text.split(/\s+/))];
  const targets = fields.slice(0, texts.length);
  const fits = targets.length === texts.length && targets.every(({input, isIncome, unit}) => input === 'number' && !isIncome && !isCurrency(unit));
  if (rest.length === 0 || !fits || inputs.slice(1, texts.length).some(input => input.value))
    return;
  for (const [index, text] of texts.entries())
    inputs[index].value = text;
}
