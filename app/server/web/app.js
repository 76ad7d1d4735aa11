// Shows the state of the store, and connects the page to the form and the sync loop.

import {byId, element, renderIfChanged, setText} from './dom.js';
import {closeForm, openForm} from './form.js';
import * as store from './store.js';
import {isQueued, pair, startSyncing} from './sync.js';
import {errorText, language, tr} from './text.js';
import {formatTimestamp, formatValue, formatValues, toTimestamp} from './values.js';

const doubleTapMs = 500;

let state = {entries: []};
let syncProblem = '';
let toastTimer;
let lastTap = {};

// Set before the first rendering, so that the warning does not move the buttons.
byId('eviction').hidden = await navigator.storage?.persisted().catch(() => false);

const syncNow = startSyncing(error => {
  syncProblem = error ? errorText(error) : '';
  reload();
});

/** Runs the user's `action`, and shows its error. */
async function attempt(action) {
  setText('error', '');
  try {
    await action();
  } catch (error) {
    setText('toast', '');
    setText('error', errorText(error));
    scrollTo(0, 0);
  }
}

/** Returns true if `target`, or a button of the form that covered it, has just been tapped. */
function isDoubleTap(target) {
  const isDouble = [target, 'form'].includes(lastTap.target) && performance.now() - lastTap.time < doubleTapMs;
  if (!isDouble)
    lastTap = {target, time: performance.now()};
  return isDouble;
}

/** Stores a new entry, or new content for the rejected `entry`. */
async function save(accountId, entry, tracker, content) {
  if (!entry)
    await store.addEntry(accountId, tracker, content);
  else if (!await store.correctEntry(entry, tracker, content))
    throw new RangeError(tr('notEditable'));
  setText('error', '');
  setText('toast', tr('saved', tracker.name, formatValues(tracker, content.values)));
  clearTimeout(toastTimer);
  toastTimer = setTimeout(setText, 3000, 'toast', '');
  syncNow();
}

function edit(entry) {
  const available = state.session.trackers ?? [];
  const current = available.find(({id}) => id === entry.body.tracker);
  const trackers = current ? available : [entry.tracker, ...available];
  openForm({tracker: current ?? entry.tracker, entry, trackers, save: save.bind(null, entry.accountId, entry)});
}

function trackerRow(accountId, tracker) {
  const saveNew = save.bind(null, accountId, undefined);
  const open = element('button', {className: 'tracker'}, tracker.name);
  open.style.borderLeftColor = tracker.color;
  open.onclick = () => {
    const labels = state.entries.filter(({body}) => body.tracker === tracker.id && body.label).map(({body}) => body.label);
    openForm({tracker, labels: [...new Set(labels.reverse())], save: saveNew});
  };
  const row = element('div', {className: 'row'}, open);
  if (tracker.oneTapValue) {
    const text = formatValue(tracker.fields[0], tracker.oneTapValue);
    const onclick = () => isDoubleTap(tracker) || attempt(() =>
      saveNew(tracker, {tracker: tracker.id, values: [tracker.oneTapValue], recordedAt: toTimestamp(new Date())}));
    const caption = tracker.oneTapValue.number < 0 ? text : `+ ${text}`;
    row.append(element('button', {className: 'compact primary', ariaLabel: tr('addValue', text, tracker.name), onclick}, caption));
  }
  return row;
}

function trackerRows({accountId, trackers}) {
  if (!trackers?.length)
    return [element('p', {}, tr(trackers ? 'noTrackers' : 'loading'))];
  return trackers.flatMap((tracker, index) => {
    const startsGroup = tracker.group && tracker.group !== trackers[index - 1]?.group;
    return [...startsGroup ? [element('h2', {}, tracker.group)] : [], trackerRow(accountId, tracker)];
  });
}

function entryRow(entry) {
  const {body} = entry;
  const {name} = state.session.trackers?.find(({id}) => id === body.tracker) ?? entry.tracker;
  const values = formatValues(entry.tracker, body.values);
  const time = formatTimestamp(body.recordedAt);
  const summary = `${name} ${values}, ${time}`;
  const badge = entry.deletionKey ? 'deleting' : entry.state;
  const button = (key, onclick) =>
    element('button', {id: `${key}-${body.id}`, className: `compact ${key}`, ariaLabel: `${tr(key)}: ${summary}`, onclick}, tr(key));
  const remove = () => confirm(tr('confirmDeletion', summary)) && attempt(() => store.deleteEntry(entry).then(syncNow));
  const row = element('li', {className: 'row'},
    element('div', {},
      element('strong', {}, name), ` ${values}`,
      element('small', {className: 'note'}, [body.label, body.note].filter(Boolean).join(' · ')),
      element('small', {}, `${time} `, element('span', {className: 'badge'}, tr(badge))),
      entry.error && element('small', {className: 'error'}, tr(entry.error))),
    badge === 'rejected' && button('edit', () => edit(entry)),
    badge !== 'deleting' && entry.error !== 'notDeleted' && button('delete', remove));
  row.dataset.state = badge;
  return row;
}

function render() {
  const {session, entries} = state;
  byId('home').hidden = !session || location.hash !== '';
  byId('pairing').hidden = !byId('home').hidden;
  byId('cancel-pairing').hidden = !session;
  setText('account', session?.username ?? '');
  setText('pairing-notice', session ? tr('replaceNotice', session.username) : '');
  if (!session)
    return;
  const queued = entries.filter(isQueued).length;
  const rejected = entries.filter(entry => entry.state === 'rejected');
  const counts = [queued && tr('queuedCount', queued), rejected.length && tr('rejectedCount', rejected.length)];
  const summary = counts.filter(Boolean).join(' ') || (session.isRevoked ? '' : tr('allSent'));
  setText('status', `${summary} ${syncProblem} ${tr('onlyWhileOpen')}`);
  byId('status').classList.toggle('error', rejected.length > 0);
  byId('revoked').hidden = !session.isRevoked;
  renderIfChanged('trackers', [session.accountId, session.trackers], () => trackerRows(session));
  const shown = [...new Set([...rejected, ...entries.filter(entry => entry.state !== 'deleted').reverse()])];
  renderIfChanged('entries', [shown, session.trackers], () => shown.map(entryRow));
}

async function reload() {
  try {
    const loaded = await store.load();
    if (loaded.session?.accountId !== state.session?.accountId) {
      closeForm();
      setText('toast', '');
    }
    state = loaded;
    render();
  } catch (error) {
    setText('error', errorText(error));
  }
}

/** Asks the browser to keep the storage, and shows a warning until it agrees. */
async function requestPersistence() {
  if (state.session)
    byId('eviction').hidden = await navigator.storage?.persist();
}

/** Copies the code from the URL. Pairing needs a tap, because a link could lead to another user's account. */
function readFragment() {
  byId('code').value = location.hash === '#connect' ? '' : location.hash.slice(1);
  setText('pairing-error', '');
  return reload();
}

function leavePairing() {
  history.replaceState(null, '', './');
  return readFragment();
}

async function registerServiceWorker() {
  const rules = {createScriptURL: () => 'serviceworker.js'};
  const policy = globalThis.trustedTypes?.createPolicy('worker', rules) ?? rules;
  const registration = await navigator.serviceWorker.register(policy.createScriptURL(''));
  await registration.update(); // A new version applies from the next start.
}

byId('pairing').onsubmit = async event => {
  event.preventDefault();
  setText('pairing-error', '');
  byId('connect').disabled = true;
  try {
    await pair(byId('code').value.split('#').pop());
    syncNow();
    await leavePairing();
    requestPersistence();
  } catch (error) {
    setText('pairing-error', errorText(error));
  }
  byId('connect').disabled = false;
};
byId('cancel-pairing').onclick = leavePairing;
for (const id of ['save', 'cancel'])
  byId(id).addEventListener('click', () => isDoubleTap('form'));

document.documentElement.lang = language;
for (const node of document.querySelectorAll('[data-text]'))
  node.textContent = tr(node.dataset.text);
store.onChange(reload);
addEventListener('hashchange', readFragment);
addEventListener('online', syncNow);
document.addEventListener('visibilitychange', () => document.hidden || reload().then(syncNow));
readFragment().then(requestPersistence);
// The warning also appears if the installation is slow or has failed.
const offlineWarning = setTimeout(() => byId('no-offline').hidden = false, navigator.serviceWorker ? 5000 : 0);
navigator.serviceWorker?.ready.then(() => {
  clearTimeout(offlineWarning);
  byId('no-offline').hidden = true;
});
registerServiceWorker().catch(() => {});
