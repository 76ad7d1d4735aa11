// Sends requests to the server. See "Phones" in protocol.md.

import * as store from './store.js';
import {Problem} from './text.js';

const timeoutMs = 15_000;
const maxDelayMs = 86_400_000;

/**
 * @typedef {object} Reply
 * @property {number} status 0 unless the response is from a Daybook server.
 * @property {(name: string) => string | undefined} header
 * @property {any} json
 * @property {number} time The server's clock in Unix milliseconds.
 */

/**
 * Rejects with a Problem if there is no complete response.
 * @param {string} method
 * @param {string} path
 * @param {Record<string, string>} headers
 * @param {object} [body]
 * @returns {Promise<Reply>}
 */
async function request(method, path, headers, body) {
  const abortController = new AbortController();
  const timer = setTimeout(() => abortController.abort(), timeoutMs);
  try {
    const response = await fetch(`../v1/phone/${path}`, {
      method,
      headers: {'Content-Type': 'application/json', ...headers},
      body: JSON.stringify(body),
      cache: 'no-store',
      redirect: 'error',
      signal: abortController.signal,
    });
    /** @type {Reply['header']} */
    const header = name => response.headers.get(name) ?? undefined;
    const status = header('Daybook-Protocol') ? response.status : 0;
    const json = status === 0 || status === 204 ? {} : await response.json();
    return {status, header, json, time: Date.parse(header('Date') ?? '') || Date.now()};
  } catch {
    throw new Problem('unreachable');
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Exchanges `code` for a session, which replaces the current one.
 * @param {string} code
 */
export async function pair(code) {
  const nonce = await store.pairingNonce();
  const previousToken = (await store.loadSession())?.token;
  const {status, json} = await request('POST', 'session', {}, {code, nonce, previousToken});
  if (status === 401)
    throw new Problem('invalidCode');
  if (status !== 201)
    throw new Problem(status === 429 ? 'tooManyCodes' : 'unreachable');
  const {accountId, username} = json.account;
  await store.startSession({state: 'active', accountId, username, token: json.token});
}

/** @type {(session: Session) => Record<string, string>} */
const credentialsOf = ({token, accountId}) => ({'Authorization': `Bearer ${token}`, 'Daybook-Account': accountId});

/**
 * Revokes the token of `session`. Returns false if the server has not confirmed that.
 * @param {Session} session
 */
export function signOut(session) {
  return request('DELETE', 'session', credentialsOf(session)).then(({status}) => status === 204 || status === 401, () => false);
}

/**
 * Returns the delay from `Retry-After`, which has seconds or a date (RFC 9110, section 10.2.3), or 0.
 * @param {Reply} reply
 */
function requestedDelayMs({header, time}) {
  const text = header('Retry-After') ?? '';
  const delayMs = /^\d+$/.test(text) ? Number(text) * 1000 : Date.parse(text) - time;
  return delayMs > 0 ? Math.min(delayMs, maxDelayMs) : 0;
}

/**
 * Returns the rest of the requested delay. Setting the clock back ends it.
 * @param {Session} [session]
 */
export function remainingDelayMs(session) {
  const delay = session?.delay;
  return delay && Date.now() >= delay.from ? Math.max(0, delay.until - Date.now()) : 0;
}

/**
 * Sends a request for `session`, and rejects with a Problem for the failures that affect all requests.
 * @param {Session} session
 * @param {string} method
 * @param {string} path
 * @param {Record<string, string>} [headers]
 * @param {object} [body]
 * @returns {Promise<Reply>}
 */
export async function send(session, method, path, headers, body) {
  const current = await store.loadSession();
  if (current?.token !== session.token)
    throw new Problem('reconnected');
  if (current.delay && remainingDelayMs(current) > 0)
    throw new Problem(current.delay.reason);

  const reply = await request(method, path, {...headers, ...credentialsOf(session)}, body);
  const delayMs = requestedDelayMs(reply);
  // The quota does not delay downloads and deletions, and failed figures do not delay new entries.
  if (delayMs > 0 && reply.json.code !== 'QUOTA_EXCEEDED' && !path.startsWith('figures')) {
    const reason = reply.json.code === 'ACCOUNT_DISABLED' ? 'disabled' : 'busy';
    await store.updateSession(session, {delay: {from: Date.now(), until: Date.now() + delayMs, reason}});
    throw new Problem(reason);
  }
  if (reply.status === 401) {
    await store.updateSession(session, {state: 'revoked'});
    throw new Problem('signedOut');
  }
  return reply.header('Daybook-Account') === session.accountId ? reply : {...reply, status: 0, json: {}};
}
