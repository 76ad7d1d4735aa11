// Gets entries out of an account that the phone cannot reach: into the current account, or into a file.

import {derivedId} from './ids.js';
import {dateOf} from './values.js';

/**
 * Returns true if each value of `entry` means the same in `tracker` as in the tracker for which it was typed.
 * @param {Entry} entry
 * @param {Tracker} tracker
 */
function keepsMeaningIn(entry, tracker) {
  /** @type {(keyof Field)[]} */
  const properties = ['name', 'input', 'unit', 'scale', 'spendingIsNegative', 'isIncome', 'isMeter'];
  return tracker.kind === entry.tracker.kind && entry.content.values.every(value => {
    const [source, target] = [entry.tracker, tracker].map(({fields}) => fields.find(({key}) => key === value.field));
    return source && target && properties.every(name => source[name] === target[name]);
  });
}

/**
 * Returns the id of the tracker for `entry` in an account with `trackers`.
 *
 * A computer's transfer keeps the ids, also of merged and archived trackers, which `trackers` lacks. The entry therefore
 * keeps its id unless a tracker has the same name and meaning. The server rejects an id that it does not know.
 * @param {Entry} entry
 * @param {Tracker[]} trackers
 */
export function trackerIdAfterMove(entry, trackers) {
  const namesakes = trackers.filter(({name}) => name === entry.tracker.name);
  const isListed = trackers.some(({id}) => id === entry.tracker.id);
  return !isListed && namesakes.length === 1 && keepsMeaningIn(entry, namesakes[0]) ? namesakes[0].id : entry.tracker.id;
}

/**
 * Returns `entry` with the id of its tracker among `trackers` if it has a key of Daybook 2.0 instead, and otherwise undefined.
 *
 * The id starts with the random part of the key, which is in base 32, or with zeros if the key is a plain name.
 * @param {Entry} entry
 * @param {Tracker[]} trackers
 * @returns {Entry | undefined}
 */
export function withTrackerId(entry, trackers) {
  const key = entry.content.tracker;
  if (/^[0-9a-f-]{36}$/.test(key))
    return undefined;
  const randomPart = /.~([0-9a-v]{8})$/.exec(key)?.[1];
  const prefix = parseInt(randomPart ?? '0', 32).toString(16).padStart(12, '0');
  const tracker = trackers.find(({id, name}) => id.replace('-', '').startsWith(prefix) && (randomPart || name === entry.tracker.name));
  return tracker && {...entry, tracker: {...entry.tracker, id: tracker.id}, content: {...entry.content, tracker: tracker.id}};
}

/** @param {Field} field */
function exportedFormat({input, decimals, ratingWords}) {
  if (input === 'rating')
    return `rating=${ratingWords.join()}`;
  if (input === 'check' || input === 'duration')
    return input;
  return decimals > 0 ? String(decimals) : 'auto';
}

/** @param {Tracker} tracker */
function exportedDefinition({id, name, color, kind, subject, fields}) {
  const exportedFields = fields.map((field, index) => [field.key, {
    name: field.name,
    position: index + 1,
    format: exportedFormat(field),
    unit: field.unit || undefined,
    kind: field.isMeter && kind !== 'meter' ? 'meter' : undefined,
    spendingSign: field.spendingIsNegative ? -1 : undefined,
    income: field.isIncome || undefined,
  }]);
  return {
    collection: 'trackers',
    id,
    fields: {name, color, kind, subject, state: 'active', fields: Object.fromEntries(exportedFields)},
  };
}

/**
 * @param {Entry} entry
 * @param {Tracker} tracker The exported definition.
 */
function exportedEntry({recordId, content, parts, editCount}, tracker) {
  /** @param {Value[]} values */
  const exported = (values = []) => values.length === 0 ? undefined : Object.fromEntries(values.map(({field, number, unit, scale}) => {
    // Like the server, give a rating on a former scale that scale as its unit.
    const isOnFormerScale = scale > 1 && tracker.fields.find(({key}) => key === field)?.scale !== scale;
    return [field, {number, unit: isOnFormerScale ? `/${scale}` : unit || undefined}];
  }));
  return {
    clientEntryId: recordId,
    trackerId: tracker.id,
    tracker: tracker.name,
    date: dateOf(content.recordedAt),
    time: content.recordedAt.includes('T') ? content.recordedAt : undefined,
    values: exported(content.values),
    replacedReadings: exported(content.replacedReadings),
    parts,
    rule: content.rule,
    period: content.period,
    label: content.label || undefined,
    note: content.note || undefined,
    // Otherwise, an import keeps the earlier content that a computer may have.
    change: editCount > 0 ? 'changed' : undefined,
    skipIfDeleted: true,
  };
}

/**
 * Returns the record that makes a late dose count for its confirmed time, like confirmedDoseSetting() on the server.
 * @param {Entry} entry
 */
function exportedDoseSettings({tracker, content: {dose, recordedAt}}) {
  if (!dose)
    return [];
  const [day, time] = dose.split(' ');
  const [kind, field, from] = ['extra-dose', recordedAt.replace('.000', '').replace('+00:00', 'Z'), dateOf(recordedAt)];
  const id = derivedId(tracker.id, `${kind} ${field} ${from} `);
  return [{collection: 'tracker_settings', id, fields: {tracker: tracker.id, kind, field, from, value: {day, time}}}];
}

/**
 * Returns `entries` in the format of Daybook's JSON export. An import skips those that the account already has.
 * @param {Entry[]} entries
 */
export function toExportFile(entries) {
  const kept = entries.filter(entry => !entry.deletionKey && entry.error !== 'editOfDeleted').sort((a, b) => b.position - a.position);
  /** @type {Map<string, Tracker>} The newest definition, with the fields that only older ones have. */
  const trackers = new Map();
  const exported = kept.map(entry => {
    const newest = trackers.get(entry.tracker.id) ?? entry.tracker;
    const formerFields = entry.tracker.fields.filter(({key}) => !newest.fields.some(field => field.key === key));
    const tracker = {...newest, fields: [...newest.fields, ...formerFields]};
    trackers.set(tracker.id, tracker);
    return exportedEntry(entry, tracker);
  });
  const definitions = [...[...trackers.values()].map(exportedDefinition), ...kept.flatMap(exportedDoseSettings)];
  return JSON.stringify({entries: exported, definitions});
}
