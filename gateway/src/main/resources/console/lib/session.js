// Who uses the console, and what this user may do.
import { api, loginAsked, RequestError, send } from './api.js';
import { Store } from './store.js';

const RETRY_MILLIS = 3000;

export const session = new Store(/** @type {Api.Session | null} */ (null));

export const sessionError = new Store(/** @type {RequestError | null} */ (null));

let retry = 0;

export async function loadSession() {
  clearTimeout(retry);
  try {
    // Without the time of expiry, a renewed login is the same session, and the stream goes on.
    const next = { ...(await api('/session')), expires: undefined };
    if (JSON.stringify(next) !== JSON.stringify(session.value)) session.set(next);
    sessionError.set(null);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    sessionError.set(error);
    retry = setTimeout(loadSession, RETRY_MILLIS);
  }
}

/** @param {string} token */
export async function signIn(token) {
  await send('/auth/token', { method: 'POST', body: { token } });
  await loadSession();
}

/** Signs out, and loads the page again so that nothing of this user stays on it. */
export async function signOut() {
  await send('/auth/logout', { method: 'POST' });
  location.assign('/');
}

export const refusedToken = new Store(/** @type {RequestError | null} */ (null));

/** Loads the session, after signing in with the token in the address if there is one. */
export async function startSession() {
  const token = new URLSearchParams(location.hash.slice(1)).get('token');
  if (token) {
    history.replaceState(null, '', location.pathname + location.search);
    await signIn(token).catch((error) => refusedToken.set(error));
  }
  await loadSession();
}

/** @param {Api.Session | null} of */
export const mustSignIn = (of) => !!of && !of.user && (of.login === 'oidc' || of.login === 'kubernetes');

/** @param {Api.Session} of */
export const canSignIn = (of) => mustSignIn(of) || (of.login === 'token' && !of.rights.operate);

/**
 * @param {Api.Session} of
 * @param {Need} need
 */
export function may({ rights }, need) {
  if (need === 'operate') return rights.operate;
  const { all, names = [] } = rights.change;
  return all || (need === 'publish' ? names.length > 0 : names.includes(need.namespace));
}

loginAsked.subscribe(loadSession);
addEventListener('hashchange', startSession);
