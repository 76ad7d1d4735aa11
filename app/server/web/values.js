// Converts numbers and times to and from text. Units are never converted.

import {tr} from './text.js';

// In the C locale, WebKitGTK reports "C", which is not a language tag.
const locale = navigator.language === 'C' ? 'en-US' : navigator.language;

export const formatNumber = (number, minimumFractionDigits = 0) => number.toLocaleString(
  locale, {useGrouping: false, numberingSystem: 'latn', minimumFractionDigits, maximumFractionDigits: 3});

/**
 * Returns the number in `input` in thousandths, or undefined if there is none. Throws a RangeError with a message.
 * Accepts both decimal separators, because a phone's keypad may have only that of another language.
 */
export function parseThousandths(input) {
  const text = input.normalize('NFKC').trim().replace('−', '-');
  if (text === '' || text === '-')
    return undefined;
  const [match, sign, whole, separator, fraction = ''] = /^(-?)(\d{0,12})(?:([.,])(\d{0,3})0*)?$/.exec(text) ?? [];
  if (!match || whole + fraction === '')
    throw new RangeError(tr('invalidNumber', formatNumber(1234.5)));
  const thousandths = Number(sign + whole + fraction.padEnd(3, '0'));
  if (/^-?[1-9]\d{0,2}[.,]\d{3}$/.test(text) && !formatNumber(0.5).includes(separator))
    throw new RangeError(tr('ambiguousNumber', text, thousandths, text.endsWith('0') ? text.replace(/[.,]?0+$/, '') : `${text}0`));
  return thousandths;
}

/** The inputs that have several parts, each with its size in the unit of the field. */
export const partsByInput = {duration: {h: 3600, min: 60, s: 1}, stones: {st: 14, lb: 1}};

/** Splits `number` into `parts`. Returns pairs of a part's name and count. */
export function splitNumber(number, parts) {
  return Object.entries(parts).map(([name, size]) => {
    const count = size === 1 ? number : Math.trunc(number / size);
    number -= count * size;
    return [name, count];
  });
}

/** Returns the text that is displayed for `unit`, such as € for EUR. An unknown code stays as it is. */
export function unitSymbol(unit) {
  if (!/^[A-Z]{3}$/.test(unit))
    return unit;
  const parts = new Intl.NumberFormat(locale, {style: 'currency', currency: unit}).formatToParts(0);
  return parts.find(({type}) => type === 'currency').value;
}

/** Formats one `value` of `field` with its unit. */
export function formatValue(field, {number, unit}) {
  if (field.input === 'check')
    return number ? '✓' : '✗';
  if (field.input === 'rating')
    return `${number} ${field.ratingWords[number - 1] ?? ''}`.trim();
  const parts = unit === field.unit && number !== 0 && partsByInput[field.input];
  if (!parts)
    return `${formatNumber(number, field.decimals)}\u00a0${unitSymbol(unit)}`.trim();
  return splitNumber(number, parts).filter(([, count]) => count).map(([name, count]) => `${formatNumber(count)}\u00a0${tr(name)}`).join(' ');
}

/** Formats the `values` of an entry. Names the fields if `tracker` has several. */
export const formatValues = (tracker, values) => values.map(value => {
  const field = tracker.fields.find(({key}) => key === value.field);
  return (tracker.fields.length > 1 ? `${field.name}\u00a0` : '') + formatValue(field, value);
}).join(' · ');

/** Returns `date` as an RFC 3339 timestamp with the phone's UTC offset at that time. */
export function toTimestamp(date) {
  const offsetMs = Math.round(-date.getTimezoneOffset()) * 60_000;
  const offset = (offsetMs < 0 ? '-' : '+') + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  return new Date(date.getTime() + offsetMs).toISOString().replace('Z', offset);
}

/** Formats `timestamp` on the clock of the place where it was recorded. */
export const formatTimestamp = timestamp =>
  new Date(`${timestamp.slice(0, 19)}Z`).toLocaleString(locale, {dateStyle: 'medium', timeStyle: 'short', timeZone: 'UTC'});
