// Shows the state of the store, and connects the page to the form and the sync loop.

import {disconnect, lostAccountNotice, revokeFileUrls, saveAsFile} from './accounts.js';
import {pair} from './api.js';
import {trackerCard} from './cards.js';
import {byId, element, renderList, setText} from './dom.js';
import {findOtherDueDose, findRepeatedDose} from './doubts.js';
import {isEditable, newEntry} from './entry.js';
import {doseAt, doseName} from './figures.js';
import {EntryForm} from './form.js';
import {entryRow} from './rows.js';
import * as store from './store.js';
import {SyncLoop} from './sync.js';
import {Problem, errorText, language, tr} from './text.js';
import {currentTimestamp, dayMs, formatAge, formatDate, formatValues, instantOf} from './values.js';

const doubleTapMs = 500;
const maxPressMs = 1000;
const undoMs = 10_000;
const refreshMs = 20_000;
/** Within this time, another rating corrects the previous one. */
const ratingCorrectionMs = 120_000;
const maxClockErrorMs = 300_000;
/** After a longer time without a response, a wrong clock is the more likely cause. */
const maxOfflineMs = 365 * dayMs;
/** The age from which an overview is outdated. The sync loop replaces it every minute. */
const maxOverviewAgeMs = 120_000;
const initialListLimit = 5;
const listLimitStep = 20;

/** @type {store.Home | undefined} The last state of the store. It is absent without an active session. */
let home;
/** @type {Session | undefined} */
let revokedSession;
let listLimit = initialListLimit;
/** @type {string | undefined} The tracker whose card lists today's entries. */
let openListId;
/** @type {boolean | undefined} The browser has agreed to keep the storage. */
let isStoragePersistent;

const sync = new SyncLoop();
const form = new EntryForm({home: () => home, save: saveForm, onClosed: reload});

// --- Actions ---

let lastAttempt = Promise.resolve();

/**
 * Runs the user's `action`, shows its error, and sends its changes.
 * @param {() => Promise<unknown>} action
 */
function attempt(action) {
  setText('error', '');
  lastAttempt = action().then(() => {}, error => {
    showToast();
    setText('error', errorText(error));
    scrollTo(0, 0);
  }).then(() => sync.sendNow());
}

let lastTap = {target: '', time: 0};

/**
 * Returns true if `target`, or a button of the form that covered it, has just been tapped.
 * @param {string} target
 */
function isDoubleTap(target) {
  const isDouble = [target, 'form'].includes(lastTap.target) && performance.now() - lastTap.time < doubleTapMs;
  if (!isDouble)
    lastTap = {target, time: performance.now()};
  return isDouble;
}

let toastTimer = 0;
/** @type {string | undefined} The record id of the entry whose change the toast reports. */
let reportedId;

/**
 * Shows `text` for some seconds, with an Undo button if there is an `undo`. Without arguments, hides both.
 * @param {string} text
 * @param {() => Promise<unknown>} [undo]
 */
function showToast(text = '', undo) {
  clearTimeout(toastTimer);
  reportedId = undefined;
  setText('toast-text', text);
  byId('undo').hidden = !undo;
  byId('undo').onclick = () => {
    if (!undo || isDoubleTap('undo'))
      return;
    showToast();
    attempt(undo);
  };
  if (text)
    toastTimer = setTimeout(showToast, undoMs);
}

/**
 * @param {TextKey} key
 * @param {Entry} entry
 * @param {() => Promise<unknown>} [undo]
 */
function report(key, {accountId, recordId, tracker, content}, undo) {
  if (accountId !== home?.session.accountId) // The session has ended during the write.
    return;
  setText('error', '');
  showToast(tr(key, [tracker.name, ...formatValues(tracker, content.values)].join(' · ')), undo);
  reportedId = key === 'notSaved' ? undefined : recordId;
}

/**
 * @param {Entry} entry
 * @param {string} [draftTarget]
 */
async function addEntry(entry, draftTarget) {
  listLimit = initialListLimit;
  await store.addEntry(entry, draftTarget);
  report('saved', entry, () => store.deleteEntry(entry).then(() => report('removedEntry', entry)));
}

/**
 * @param {Entry} entry
 * @param {Tracker} tracker
 * @param {Content} content
 */
async function editEntry(entry, tracker, content) {
  const previous = await store.editEntry(entry, tracker, content);
  const undo = () => store.editEntry(entry, previous.tracker, previous.content).then(() => report('restoredEntry', previous));
  report('saved', {...entry, tracker, content}, undo);
}

/**
 * @param {Draft} draft
 * @param {Content} content
 */
async function saveForm({accountId, target, tracker, entry}, content) {
  await (entry ? editEntry(entry, tracker, content) : addEntry(newEntry(accountId, tracker, content), target));
  sync.sendNow();
  // The next form must not find the removed draft.
  await reload();
}

/**
 * Adds an entry with one tap, after a question if there is a reason for `doubt` or it repeats a dose.
 * @param {Tracker} tracker
 * @param {Omit<Content, 'tracker'>} members
 * @param {string} [doubt]
 * @param {Partial<Entry>} [properties]
 */
function addByTap(tracker, members, doubt, properties) {
  if (!home || isDoubleTap(tracker.id))
    return;
  const content = {tracker: tracker.id, ...members};
  const summary = home.summaries.get(tracker.id);
  const otherDose = findOtherDueDose(tracker, content, summary);
  if (otherDose && !confirm(otherDose))
    return;
  const question = doubt ?? findRepeatedDose(tracker, content, summary);
  if (question && !confirm(`${question}\n${tr('confirmUnlikely')}`))
    return;
  const entry = newEntry(home.session.accountId, tracker, question ? {...content, confirmed: true} : content);
  attempt(() => addEntry({...entry, ...properties}));
}

let lastRating = Promise.resolve();

/**
 * Records a rating, or corrects the one that this phone has just recorded.
 * @param {Tracker} tracker
 * @param {Value} value
 */
async function rate(tracker, value) {
  await lastAttempt; // The previous tap may still be saving.
  await reload();
  const summary = home?.summaries.get(tracker.id);
  const previous = summary?.own.find(({recordId}) => recordId === summary.today[0]?.id);
  const isCorrection = previous && isEditable(previous) && previous.content.values.length === 1
    && Math.abs(Date.now() - instantOf(previous.content.recordedAt)) < ratingCorrectionMs;
  if (!isCorrection)
    actions.add(tracker, value);
  else if (previous.content.values[0].number !== value.number && !isDoubleTap(`${tracker.id} ${value.number}`))
    attempt(() => editEntry(previous, tracker, {...previous.content, values: [value]}));
}

/** @type {import('./cards.js').Actions} */
const actions = {
  open: tracker => form.open(tracker),
  add: (tracker, value) => addByTap(tracker, {values: [value], recordedAt: currentTimestamp()}),
  rate(tracker, value) {
    lastRating = lastRating.then(() => rate(tracker, value));
  },
  take(tracker, dose, value) {
    const recordedAt = currentTimestamp();
    // A late dose can be nearer to the next time.
    addByTap(tracker, {values: [value], recordedAt, dose: doseAt([dose], recordedAt) ? undefined : doseName(dose)});
  },
  confirmDue(tracker, {id, hasSimilarEntry, isEditable: isPlain, parts, ...members}) {
    const isTyped = home?.summaries.get(tracker.id)?.figures?.added.some(({content}) =>
      !content.rule && content.values.some(({number}) => members.values.some(value => value.number === number)));
    addByTap(tracker, members, hasSimilarEntry || isTyped ? tr('confirmSimilar') : undefined, {recordId: id, isReadOnly: !isPlain, parts});
  },
  keep: entry => attempt(() => editEntry(entry, entry.tracker, {...entry.content, confirmed: true})),
  toggleList({id}) {
    openListId = openListId === id ? undefined : id;
    render();
  },
  edit(entry) {
    // Only the entry's own definition is sure to fit its values, but a rejected entry must fit the current one.
    const current = home?.session.trackers?.find(({id}) => id === entry.content.tracker);
    form.open(entry.state === 'rejected' && current ? current : entry.tracker, entry);
  },
  remove(entry, description) {
    if (!confirm(tr(entry.state === 'superseded' ? 'confirmDiscardEdit' : 'confirmDeletion', description)))
      return;
    showToast();
    attempt(() => store.deleteEntry(entry));
  },
};

// --- Rendering ---

/** @returns {'pairing' | 'home'} */
const currentPage = () => home && location.hash === '' ? 'home' : 'pairing';

/** @type {(download: Download, today: Day) => boolean} */
const isCurrent = ({fetchedAt, date}, today) =>
  Math.abs(Date.now() - fetchedAt) < maxOverviewAgeMs && date === today.date && sync.state !== 'failed';

/** @param {store.Home} state */
const areFiguresCurrent = ({session: {figures}, today}) => Boolean(figures && isCurrent(figures, today) && !sync.haveFiguresFailed);

/**
 * @param {store.Home} state
 * @returns {import('./cards.js').Coverage}
 */
function coverageOf({session: {overview}, today}) {
  if (!overview)
    return 'phoneOnly';
  return isCurrent(overview, today) ? 'current' : 'outdated';
}

/**
 * Returns false if the phone may not read `tracker`, such as the target of a merge.
 * @param {Session} session
 * @param {Tracker} tracker
 */
const hasOverview = ({overview}, tracker) => Boolean(overview?.trackers.some(({id}) => id === tracker.id));

/** @param {Session} session */
function isClockWrong({serverTime = Date.now()}) {
  const sinceResponseMs = Date.now() - serverTime;
  return Math.abs(sync.clockErrorMs ?? 0) > maxClockErrorMs || sinceResponseMs < -maxClockErrorMs || sinceResponseMs > maxOfflineMs;
}

/** @param {number} queuedCount */
function syncProblemText(queuedCount) {
  if (sync.state !== 'failed')
    return '';
  const isOffline = sync.error instanceof Problem && sync.error.key === 'unreachable';
  return isOffline && queuedCount === 0 ? tr('offline') : errorText(sync.error);
}

/** @param {store.Home} state */
function overviewAgeText(state) {
  const {session} = state;
  const outdated = session.figures && !areFiguresCurrent(state) ? session.figures : coverageOf(state) === 'outdated' && session.overview;
  const failure = sync.haveFiguresFailed && sync.state === 'online' ? [tr('figuresFailed')] : [];
  if (!outdated)
    return failure.join();
  const age = isClockWrong(session) ? tr('overviewOutdated') : tr('overviewAge', formatAge(Date.now() - outdated.fetchedAt));
  return [...failure, age].join(' ');
}

/** @param {store.Home} state */
function renderStatus(state) {
  const {session, queuedCount, failedCount} = state;
  const isStuck = queuedCount > 0 && sync.state === 'failed';
  const counts = [queuedCount > 0 && tr('queuedCount', queuedCount), failedCount > 0 && tr('rejectedCount', failedCount)];
  const summary = counts.filter(Boolean).join(' ') || (sync.state === 'online' ? tr('allSent') : '');
  setText('status', [summary, syncProblemText(queuedCount)].filter(Boolean).join(' '));
  byId('status').dataset.state = failedCount > 0 ? 'rejected' : queuedCount > 0 ? 'pending' : sync.state;
  byId('keep-open').hidden = !isStuck;
  byId('eviction').hidden = !isStuck || isStoragePersistent === true;

  setText('age', overviewAgeText(state));
  const lacksTracker = session.overview && session.trackers?.some(tracker => !hasOverview(session, tracker));
  byId('phone-only').hidden = session.canRead !== false && !lacksTracker;
  byId('wrong-clock').hidden = byId('form-wrong-clock').hidden = !isClockWrong(session);
}

/**
 * @param {store.Home} state
 * @returns {import('./dom.js').Item[]}
 */
function trackerItems(state) {
  const {session: {trackers}, summaries, today} = state;
  if (!trackers?.length) {
    const text = tr(trackers ? 'noTrackers' : 'loading');
    return [{data: text, create: () => element('p', {}, text)}];
  }
  return trackers.flatMap((tracker, index) => {
    const coverage = hasOverview(state.session, tracker) ? coverageOf(state) : 'phoneOnly';
    const summary = /** @type {Summary} */ (summaries.get(tracker.id));
    const context = {today, coverage, areFiguresCurrent: areFiguresCurrent(state), isListOpen: tracker.id === openListId};
    const card = trackerCard(tracker, summary, context, actions);
    const startsGroup = tracker.group && tracker.group !== trackers[index - 1]?.group;
    return startsGroup ? [{data: [tracker.group, index], create: () => element('h2', {}, tracker.group)}, card] : [card];
  });
}

/**
 * @param {Draft} draft
 * @returns {import('./dom.js').Item}
 */
function draftNotice({accountId, target, tracker, entry}) {
  const create = () => element('div', {className: 'notice row draft'},
    element('span', {}, tr('draft', tracker.name)),
    element('button', {className: 'compact plain', onclick: () => form.open(tracker, entry)}, tr('continue')));
  return {data: [accountId, target, tracker.name, entry], create};
}

function render() {
  const page = currentPage();
  byId('home').hidden = page !== 'home';
  byId('pairing').hidden = page !== 'pairing';
  byId('cancel-pairing').hidden = !home;
  byId('revoked').hidden = byId('erase').hidden = !revokedSession;
  setText('pairing-notice', home ? tr('replaceNotice', home.session.username) : '');
  if (!home)
    return;
  const state = home;
  setText('account', state.session.username);
  setText('date', formatDate(state.today.date, {weekday: 'long', month: 'long', day: 'numeric'}));
  renderStatus(state);
  const refused = state.listed.find(({recordId, error}) => recordId === reportedId && error);
  if (refused)
    report('notSaved', refused);
  renderList('accounts', state.lostAccounts.map(account => lostAccountNotice(account, state.session, attempt)));
  renderList('drafts', state.drafts.map(draftNotice));
  renderList('trackers', trackerItems(state));
  renderList('entries', state.listed.map(entry => entryRow(entry, state, actions)));
  byId('recent').hidden = state.listed.length === 0;
  byId('more').hidden = !state.hasMore;
  form.showRecentEntries();
}

/** Removes all data of the previous session from the page, also from its hidden parts. */
function clearPage() {
  form.close();
  showToast();
  revokeFileUrls();
  listLimit = initialListLimit;
  openListId = undefined;
  for (const id of ['account', 'status', 'age', 'accounts', 'drafts', 'trackers', 'entries'])
    byId(id).replaceChildren();
}

let pressEnded = Promise.resolve();

/** Postpones rendering during a tap, which would be lost if its button were replaced before the release. */
function handlePress() {
  pressEnded = new Promise(resolve => {
    for (const type of ['click', 'pointercancel'])
      addEventListener(type, () => setTimeout(resolve), {once: true, capture: true});
    setTimeout(resolve, maxPressMs);
  });
}

async function loadAndRender() {
  try {
    const loaded = await store.loadHome(listLimit);
    const session = loaded ? loaded.session : await store.loadSession();
    await pressEnded;
    revokedSession = session?.state === 'revoked' ? session : undefined;
    const isOtherAccount = loaded?.session.accountId !== home?.session.accountId;
    home = loaded;
    if (isOtherAccount)
      clearPage();
    render();
  } catch (error) {
    setText('error', errorText(error));
  }
}

let runningReload = Promise.resolve();
/** @type {Promise<void> | undefined} */
let nextReload;

/** Shows the current state of the store. The calls that arrive during a reload share the next one. */
function reload() {
  nextReload ??= runningReload.then(() => {
    nextReload = undefined;
    runningReload = loadAndRender();
    return runningReload;
  });
  return nextReload;
}

// --- Pairing ---

const codeInput = byId('code', HTMLInputElement);

/** Copies the code from the URL. Pairing needs a tap, because a link could lead to another user's account. */
function readFragment() {
  codeInput.value = location.hash === '#connect' ? '' : location.hash.slice(1);
  setText('pairing-error', '');
  return reload();
}

function leavePairing() {
  history.replaceState(null, '', './');
  return readFragment();
}

async function connect() {
  const button = byId('connect', HTMLButtonElement);
  setText('error', '');
  setText('pairing-error', '');
  button.disabled = true;
  try {
    await pair(codeInput.value.replace(/.*#/, ''));
    sync.syncNow();
    await leavePairing();
    requestPersistence();
  } catch (error) {
    setText('pairing-error', errorText(error));
  }
  button.disabled = false;
}

// --- Start ---

/** Asks the browser to keep the storage. */
async function requestPersistence() {
  if (!home)
    return;
  isStoragePersistent = await navigator.storage?.persist?.();
  render();
}

async function registerServiceWorker() {
  // The note also appears if the installation is slow or has failed.
  const noteTimer = setTimeout(() => byId('no-offline').hidden = false, navigator.serviceWorker ? 5000 : 0);
  navigator.serviceWorker.ready.then(() => {
    clearTimeout(noteTimer);
    byId('no-offline').hidden = true;
  });
  const rules = {createScriptURL: () => 'serviceworker.js'};
  const policy = Reflect.get(globalThis, 'trustedTypes')?.createPolicy('worker', rules) ?? rules;
  const registration = await navigator.serviceWorker.register(policy.createScriptURL(''));
  await registration.update(); // A new version applies from the next start.
}

byId('pairing').onsubmit = event => {
  event.preventDefault();
  connect();
};
byId('cancel-pairing').onclick = leavePairing;
byId('more').onclick = () => {
  listLimit += listLimitStep;
  reload();
};
byId('save-file').onclick = () => attempt(async () => home && saveAsFile(home.session));
byId('disconnect').onclick = () => attempt(async () => home && disconnect(home.session));
byId('erase').onclick = () => attempt(async () => revokedSession && disconnect(revokedSession));
for (const id of ['save', 'cancel'])
  byId(id).addEventListener('click', () => isDoubleTap('form'));

document.documentElement.lang = language;
for (const node of document.querySelectorAll('[data-text]'))
  node.textContent = tr(/** @type {TextKey} */ (node.getAttribute('data-text')));
store.onChange(reload);
byId('home').addEventListener('pointerdown', handlePress);
addEventListener('hashchange', readFragment);
addEventListener('online', () => sync.syncNow());
document.addEventListener('visibilitychange', () => {
  if (document.hidden)
    return;
  reload();
  sync.syncNow();
});
// The date and the age of the overview also change without a write.
setInterval(reload, refreshMs);
readFragment().then(requestPersistence);
sync.run(reload);
registerServiceWorker().catch(() => {});
