// The types that the modules share. Only the type check reads this file. See "Phones" in protocol.md.

interface Value {
  field: string;
  number: number;
  unit: string;
  /** The highest point of a rating or a check mark, and 0 for another field. */
  scale: number;
}

interface Bounds {
  minimum?: number;
  maximum?: number;
}

interface Field extends Bounds {
  key: string;
  name: string;
  input: 'number' | 'duration' | 'stones' | 'check' | 'rating';
  unit: string;
  scale: number;
  decimals: number;
  ratingWords: string[];
  spendingIsNegative: boolean;
  canBeNegative: boolean;
  isMeter: boolean;
  isIncome: boolean;
  /** See TypingErrorRule in plausibility.h. */
  typingErrors?: {factor: number, minCompared: number, hasMinimum: boolean};
}

interface Tracker {
  id: string;
  name: string;
  color: string;
  group: string;
  kind: string;
  subject: string;
  fields: Field[];
  oneTapValue?: Value;
  /** The keys of two fields whose first value is usually the higher one. */
  descending?: [string, string];
  /** The key of the income field that shares one input with the first field. */
  pairedIncome?: string;
  /** A dose within this time of another one probably repeats it. */
  repeatMinutes?: number;
}

/** The body of a creation or an update, without the `id`. */
interface Content {
  tracker: string;
  recordedAt: string;
  values: Value[];
  label?: string;
  note?: string;
  confirmed?: boolean;
  /** The last readings of replaced meters. */
  replacedReadings?: Value[];
  /** The due item that the entry settles. */
  rule?: string;
  period?: string;
  /** The day and the time of the confirmed dose, if another one is nearer. */
  dose?: string;
}

/** See entry.js for the transitions. */
type EntryState = 'creating' | 'updating' | 'deleting' | 'synced' | 'deleted' | 'rejected' | 'superseded';

/** An entry that was recorded on this phone, together with its queued operations. */
interface Entry {
  /** The id that requests use. */
  id: string;
  /** The id on the server and on computers. It is the primary key. */
  recordId: string;
  /** The only account in which the entry is shown and sent. */
  accountId: string;
  /** The account in which the entry was recorded. It differs from `accountId` after a move. */
  originAccountId: string;
  /** The definition with which the entry was typed. */
  tracker: Tracker;
  content: Content;
  /** The form cannot show the entry, which is a transfer or a split payment. */
  isReadOnly?: boolean;
  /** The amounts of a split payment by label. The server adds them, so only a saved file needs them. */
  parts?: Record<string, number>;
  editCount: number;
  state: EntryState;
  /** The creation or update whose outcome is unknown. Each retry sends it unchanged. */
  request?: {key: string, content: Content, editCount: number};
  /** The idempotency key of the deletion. It is set if the user has deleted the entry. */
  deletionKey?: string;
  /** A request may have reached a server. */
  wasSent: boolean;
  /** Of the last acknowledgment. */
  checkpoint?: string;
  /** Unix milliseconds on the server's clock. */
  acknowledgedAt?: number;
  /** The last values of `Daybook-Content-Hash`. */
  hashes: string[];
  /** The deletion is being repeated after a server rollback. */
  isDeletionLost?: boolean;
  /** The deletion found no record, because the server has lost the entry. */
  isMissing?: boolean;
  error?: TextKey;
  /** The store's revision when the entry was added. */
  position: number;
  /** The store's revision when the entry was last changed. */
  revision: number;
}

/** An entry from any device, without its note. */
interface Reading {
  id: string;
  /** An RFC 3339 timestamp or date. */
  recordedAt: string;
  label?: string;
  values: Value[];
  /** The values that the server leaves out of `values`, until a user corrects or confirms them. */
  impossibleValues?: Value[];
  /** Only for an entry of this phone. */
  replacedReadings?: Value[];
}

interface TrackerOverview {
  id: string;
  last?: Reading;
  today: Reading[];
  hasMoreToday: boolean;
  labels: string[];
  ranges: (Bounds & {field: string})[];
}

/** A day of an account. See dayOf() in values.js. */
interface Day {
  date: string;
  /** An entry before this hour counts for the previous day. */
  startHour: number;
}

interface Download {
  /** The day for which it was requested. */
  date: string;
  /** Unix milliseconds on the phone's clock. */
  fetchedAt: number;
  /** The store's revision before the request. The download may lack any later change. */
  revision: number;
}

interface Overview extends Download {
  trackers: TrackerOverview[];
}

/** The four timestamps are clock times, written as if the phone were in UTC. */
interface ScheduledDose {
  day: string;
  time: string;
  dueFrom: string;
  dueUntil: string;
  /** A dose that is recorded in this range belongs to this time. */
  matchesFrom: string;
  matchesUntil: string;
  isSkipped: boolean;
  value?: Value;
  taken?: {id: string, recordedAt: string};
}

interface DoseState extends ScheduledDose {
  state: 'upcoming' | 'due' | 'missed' | 'taken' | 'skipped';
}

interface DoseNotice {
  text: string;
  /** The two entries that may be one dose. */
  entryIds: string[];
}

interface DueItem {
  /** The record id that every device gives the entry. */
  id: string;
  rule: string;
  period: string;
  recordedAt: string;
  label: string;
  values: Value[];
  hasSimilarEntry: boolean;
  isEditable: boolean;
  parts?: Record<string, number>;
}

/** The card of Today that the server has computed. */
interface Card {
  id: string;
  /** The day of the figures, and the last one of the chart and the entries. */
  day: string;
  firstDay: string;
  value: string;
  when: string;
  target: string;
  progress?: number;
  exceedsTarget: boolean;
  chart: {name: string, isMean: boolean, days: ({number: number, text: string} | null)[]};
  entries: Reading[];
  hasMoreEntries: boolean;
  doses?: ScheduledDose[];
  notices?: DoseNotice[];
  due: DueItem[];
}

interface Figures extends Download {
  trackers: Card[];
}

/** A card together with the later changes on this phone. */
interface CardState {
  card: Card;
  /** The entries that the figures do not include yet. */
  added: Entry[];
  /** The entries that the figures include, although this phone has deleted or changed them. */
  removed: Reading[];
  /** Newest first. */
  entries: Reading[];
  doses: DoseState[];
  due: DueItem[];
}

interface Session {
  /** The page shows nothing of a revoked session, because another user may now have the phone. */
  state: 'active' | 'revoked';
  accountId: string;
  username: string;
  token: string;
  /** The earlier accounts with this username that the server has lost. Only their entries can be moved or saved. */
  lostAccountIds?: string[];
  /** Absent until the first download. */
  trackers?: Tracker[];
  canRead?: boolean;
  canReadFigures?: boolean;
  dayStartHour?: number;
  overview?: Overview;
  figures?: Figures;
  /** The server's clock at the last download, in Unix milliseconds. */
  serverTime?: number;
  /** From `Retry-After`, in Unix milliseconds on the phone's clock. */
  delay?: {from: number, until: number, reason: TextKey};
}

/** The merged state of one tracker. */
interface Summary {
  /** Newest first. */
  today: Reading[];
  hasMoreToday: boolean;
  /** The entries of today and at least one earlier entry, if any is known. Newest first. */
  known: Reading[];
  /** The newest entry with a value. In a journal, any entry counts. */
  last?: Reading;
  /** False if the newest entry was deleted on this phone, and the server has not yet named the previous one. */
  isLastKnown: boolean;
  labels: string[];
  ranges: TrackerOverview['ranges'];
  /** The entries of this phone among `known`. */
  own: Entry[];
  figures?: CardState;
}

/** The unsaved input of the form. */
interface Draft {
  accountId: string;
  /** The id of the tracker for a new entry, or the record id of the edited entry. */
  target: string;
  tracker: Tracker;
  entry?: Entry;
  inputs: {value: string, placeholder: string, checked: boolean}[];
  label: string;
  note: string;
  /** The timestamp that is saved unless `editedTime` is set. */
  defaultTime: string;
  editedTime?: string;
  /** Unix milliseconds on the phone's clock. */
  timeEditedAt?: number;
}

interface LostAccount {
  accountId: string;
  entryCount: number;
}

// TypeScript 4.8 lacks this option.
declare namespace Intl {
  interface NumberFormatOptions {
    numberingSystem?: string | undefined;
  }
}

type TextKey = keyof typeof import('./text.js').texts;
