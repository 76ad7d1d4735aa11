// Converts numbers and times to and from text. Units are never converted.

import {Problem, language, tr} from './text.js';

// In the C locale, WebKitGTK reports "C", which is not a language tag.
export const locale = navigator.language === 'C' ? 'en-US' : navigator.language;
// Words such as "yesterday" must be in the language of the texts around them.
const wordLocale = locale.startsWith(language) ? locale : language;

// --- Numbers ---

/** @type {(number: number, options: Intl.NumberFormatOptions) => string} */
const format = (number, options) =>
  number.toLocaleString(locale, {numberingSystem: 'latn', maximumFractionDigits: 3, ...options});

/** @param {number} number */
export const formatForInput = number => format(number, {useGrouping: false});

/** @param {string} unit */
export const isCurrency = unit => /^[A-Z]{3}$/.test(unit);

/** @param {string} unit */
const currencyFormat = unit => isCurrency(unit) ? new Intl.NumberFormat(locale, {style: 'currency', currency: unit}) : undefined;

/**
 * Replaces the variants of digits, spaces, apostrophes and the minus sign with those of ASCII.
 * @param {string} text
 */
const toAscii = text => text.normalize('NFKC').replace('−', '-').replaceAll('’', "'").replace(/\p{Cf}/gu, '').trim();

const decimalSeparator = formatForInput(0.5).includes(',') ? ',' : '.';
const groupSeparator = toAscii(format(1_000_000, {})).replace(/\d/g, '').charAt(0);

/**
 * Returns the digits of `text` if it is a whole number with valid groups.
 * @param {string} text
 * @param {string} separator
 */
function withoutGroups(text, separator) {
  const groups = text.split(separator);
  const digits = groups.join('');
  if (groups.length < 2 || !/^[1-9]\d*$/.test(digits))
    return undefined;
  const hasGroupsOfThree = groups.every((group, index) => index === 0 ? /^\d{1,3}$/.test(group) : group.length === 3);
  // India has groups of two digits as well.
  return hasGroupsOfThree || toAscii(format(Number(digits), {})) === text ? digits : undefined;
}

/**
 * Returns the number in `input` in thousandths, or undefined if there is none. Throws a Problem.
 *
 * Follows the separators of the locale. A phone's keypad may have only the decimal separator of another language, so
 * that one is also accepted where it cannot separate groups, unless `unit` has no fractions.
 * @param {string} input
 * @param {string} unit
 */
export function parseThousandths(input, unit) {
  const text = toAscii(input);
  if (text === '' || text === '-')
    return undefined;
  const sign = text.startsWith('-') ? '-' : '';
  const unsigned = text.slice(sign.length);
  const otherSeparator = decimalSeparator === '.' ? ',' : '.';

  // As on the desktop, 1,234 is a whole number only where commas separate groups. Elsewhere both readings are common.
  const [, thousands, units] = /^([1-9]\d{0,2})[.,](\d{3})$/.exec(unsigned) ?? [];
  if (thousands && unsigned.includes(otherSeparator) && groupSeparator !== ',')
    throw new Problem('ambiguousNumber', text, sign + thousands + units, sign + thousands + decimalSeparator + units);

  const maxDecimals = currencyFormat(unit)?.resolvedOptions().maximumFractionDigits ?? 3;
  if (thousands && unsigned.includes(decimalSeparator) && maxDecimals < 3)
    throw new Problem('ambiguousAmount', text, sign + thousands + units);

  const hasFractions = maxDecimals > 0;
  const usesOtherSeparator = hasFractions && unsigned.includes(otherSeparator) && /^(0[.,]\d{3}|\d*[.,]\d{0,2})$/.test(unsigned);
  const [whole, fraction = '', ...rest] = unsigned.split(usesOtherSeparator ? otherSeparator : decimalSeparator);
  // Austria groups amounts of money with points, and other numbers with spaces.
  const digits = withoutGroups(whole, groupSeparator) ?? (fraction && !usesOtherSeparator && withoutGroups(whole, otherSeparator) || whole);
  const isValid = rest.length === 0 && /^\d{0,12}$/.test(digits) && /^\d{0,3}0*$/.test(fraction) && digits + fraction !== '';
  if (!isValid)
    throw new Problem('invalidNumber', formatForInput(hasFractions ? 1234.5 : 1234));
  return Number(sign + digits + fraction.slice(0, 3).padEnd(3, '0'));
}

/**
 * Works like parseThousandths(), but also accepts a calculation such as 12.50+2*3.20. As in the app, only money can be
 * divided, and the result is rounded half away from zero.
 * @param {string} input
 * @param {string} unit
 */
export function parseCalculation(input, unit) {
  const text = toAscii(input).replaceAll('×', '*').replaceAll('÷', '/');
  const decimals = currencyFormat(unit)?.resolvedOptions().maximumFractionDigits;
  // 120-80 and 120/80 are two values, unless they are money.
  if (!(decimals === undefined ? /^-?[^-/]+[+*][^-/]+$/ : /.[-+*/]/).test(text))
    return parseThousandths(input, unit);
  const invalid = new Problem('invalidCalculation');
  let [sum, sumDivisor] = [0n, 1n];
  for (const term of text.split(/(?=[-+])/)) {
    let [product, divisor] = [term.startsWith('-') ? -1n : 1n, 1n];
    for (const factor of term.replace(/^[-+]/, '').split(/(?=[*/])/)) {
      const thousandths = parseThousandths(factor.replace(/^[*/]/, ''), unit);
      if (thousandths === undefined || /^[-+]?\s*[*/]/.test(term) || (thousandths === 0 && factor.startsWith('/')))
        throw invalid;
      const [above, below] = factor.startsWith('/') ? [1000, thousandths] : [thousandths, 1000];
      [product, divisor] = [product * BigInt(above), divisor * BigInt(below)];
    }
    [sum, sumDivisor] = [sum * divisor + product * sumDivisor, sumDivisor * divisor];
  }
  const step = /[*/]/.test(text) ? 10n ** BigInt(3 - Math.min(decimals ?? 3, 3)) : 1n;
  const steps = ((sum < 0n ? -sum : sum) * 2000n + sumDivisor * step) / (2n * sumDivisor * step);
  if (steps * step >= 10n ** 15n)
    throw invalid;
  return Number((sum < 0n ? -steps : steps) * step);
}

/**
 * The inputs that have several parts, each with its size in the unit of the field.
 * @type {Partial<Record<Field['input'], [TextKey, number][]>>}
 */
export const partsByInput = {duration: [['h', 3600], ['min', 60], ['s', 1]], stones: [['st', 14], ['lb', 1]]};

/**
 * @param {number} number
 * @param {[TextKey, number][]} parts
 */
export function splitNumber(number, parts) {
  return parts.map(([name, size]) => {
    const count = size === 1 ? number : Math.trunc(number / size);
    number -= count * size;
    return {name, size, count};
  });
}

/**
 * Returns the text that is displayed for `unit`, such as € for EUR. An unknown code stays as it is.
 * @param {string} unit
 */
export function unitSymbol(unit) {
  return currencyFormat(unit)?.formatToParts(0).find(({type}) => type === 'currency')?.value ?? unit;
}

/**
 * Formats a value with its unit.
 * @param {Field | undefined} field
 * @param {{number: number, unit: string}} value
 */
export function formatValue(field, {number, unit}) {
  const hasUnitOfField = unit === field?.unit;
  if (hasUnitOfField && field.input === 'check')
    return number ? '✓' : '✗';
  if (hasUnitOfField && field.input === 'rating')
    return `${number} ${field.ratingWords[number - 1] ?? ''}`.trim();
  const parts = hasUnitOfField && number !== 0 && partsByInput[field.input];
  const digits = {minimumFractionDigits: field?.decimals ?? 0};
  if (unitSymbol(unit) !== unit)
    return format(number, {...digits, style: 'currency', currency: unit});
  if (!parts)
    return `${format(number, digits)}\u00a0${unit}`.trim();
  const shownParts = splitNumber(number, parts).filter(({count}) => count !== 0);
  return shownParts.map(({name, count}) => `${format(count, {})}\u00a0${tr(name)}`).join(' ');
}

/** The key of money that moves between the user's own accounts. No field has it. */
const transferKey = 'transfer~own';

/**
 * Formats `values` in the order of the fields. Names each field after the first, and writes a blood pressure as 120/80.
 * @param {Tracker} tracker
 * @param {Value[]} values
 */
export function formatValues({fields, descending}, values) {
  const [upper, lower] = (descending ?? []).map(key => values.find(({field}) => field === key));
  const isPair = upper && lower && upper.unit === lower.unit;
  const transfers = values.filter(({field}) => field === transferKey).map(({number, unit}) =>
    tr(number < 0 ? 'incomingTransfer' : 'outgoingTransfer', formatValue(fields[0], {number: Math.abs(number), unit})));
  return [...transfers, ...fields.flatMap((field, index) => {
    const value = values.find(other => other.field === field.key);
    if (!value || (isPair && value === lower))
      return [];
    if (isPair && value === upper)
      return `${format(upper.number, {})}/${formatValue(field, lower)}`;
    const needsName = index > 0 || (field.input === 'check' && fields.length > 1);
    return (needsName ? `${field.name}\u00a0` : '') + formatValue(field, value);
  })];
}

// --- Times ---

/**
 * Returns `date` as an RFC 3339 timestamp with the phone's UTC offset at that time.
 * @param {Date} date
 */
export function toTimestamp(date) {
  const offsetMs = Math.round(-date.getTimezoneOffset()) * 60_000;
  const offset = (offsetMs < 0 ? '-' : '+') + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  return new Date(date.getTime() + offsetMs).toISOString().replace('Z', offset);
}

export const currentTimestamp = () => toTimestamp(new Date());

/** @param {string} recordedAt A timestamp or a date. */
export const dateOf = recordedAt => recordedAt.slice(0, 10);

/** @param {string} recordedAt */
const hasTime = recordedAt => recordedAt.includes('T');

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;

/**
 * Returns the time on the clock of the place where it was recorded, in Unix milliseconds as if that place used UTC.
 * @param {string} timestamp
 */
export const wallClockOf = timestamp => Date.parse(timestamp.replace(/(Z|[-+]\d\d:\d\d)$/, 'Z'));

/**
 * Returns the date for which an entry counts, like EntryTime::day().
 * @param {string} recordedAt A timestamp or a date.
 * @param {number} startHour The hour at which the days of the account start.
 */
export function dayOf(recordedAt, startHour) {
  if (!hasTime(recordedAt))
    return recordedAt;
  return dateOf(new Date(wallClockOf(recordedAt) - startHour * hourMs).toISOString());
}

/** @returns {Day} */
export const currentDay = (startHour = 0) => ({date: dayOf(currentTimestamp(), startHour), startHour});

/**
 * Returns Unix milliseconds. A date without a time counts as the start of that day.
 * @param {string} recordedAt
 */
export const instantOf = recordedAt => Date.parse(hasTime(recordedAt) ? recordedAt : `${recordedAt}T00:00`);

/**
 * Formats the time of day on the clock of the place where it was recorded. Returns an empty text for a date.
 * @param {string} recordedAt
 */
export function formatTime(recordedAt) {
  if (!hasTime(recordedAt))
    return '';
  return new Date(wallClockOf(recordedAt)).toLocaleTimeString(locale, {timeStyle: 'short', timeZone: 'UTC'});
}

/**
 * @param {string} date
 * @param {Intl.DateTimeFormatOptions} options
 */
export const formatDate = (date, options) => new Date(date).toLocaleDateString(locale, {...options, timeZone: 'UTC'});

const relativeTime = new Intl.RelativeTimeFormat(wordLocale, {numeric: 'auto'});

/**
 * Returns a text such as "yesterday, 08:44".
 * @param {string} recordedAt
 * @param {Day} today
 */
export function formatDayAndTime(recordedAt, today) {
  const days = (Date.parse(dayOf(recordedAt, today.startHour)) - Date.parse(today.date)) / dayMs;
  const day = Math.abs(days) < 7 ? relativeTime.format(days, 'day') : formatDate(dateOf(recordedAt), {dateStyle: 'medium'});
  return [day, formatTime(recordedAt)].filter(Boolean).join(', ');
}

/**
 * Returns a text such as "5 minutes ago".
 * @param {number} ageMs
 */
export function formatAge(ageMs) {
  const minutes = Math.max(1, Math.floor(ageMs / 60_000));
  if (minutes < 120)
    return relativeTime.format(-minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 72 ? relativeTime.format(-hours, 'hour') : relativeTime.format(-Math.floor(hours / 24), 'day');
}
