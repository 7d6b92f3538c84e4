// The event stream. Only a visible tab holds one, because a browser opens at most six connections to a server.
import { API } from './api.js';
import { loadSession, mustSignIn, session } from './session.js';
import { Store } from './store.js';

/** Two beats of five seconds are missed, and a second has passed. */
const SILENCE_MILLIS = 11_000;
const RETRY_MILLIS = 2000;
const RENEW_MILLIS = 250;

/**
 * The state is `silent` when no beat arrives, and `behind` when the gateway does not hear Kafka.
 * `currentAt` is when the data was last known to be current.
 * @typedef {{state: 'connecting' | 'live' | 'silent' | 'behind', currentAt: number | null}} Connection
 */

export const connection = new Store(/** @type {Connection} */ ({ state: 'connecting', currentAt: null }));

export const changes = new Store(/** @type {Partial<Api.Change>} */ ({ all: true }));

/** @type {EventSource | null} */
let stream = null;
let silence = 0;
let retry = 0;

/** @param {Connection['state']} state */
function enter(state) {
  connection.set({ state, currentAt: state === 'live' ? Date.now() : connection.value.currentAt });
}

function expectBeat() {
  clearTimeout(silence);
  silence = setTimeout(() => {
    enter('silent');
    // A proxy that buffers the stream still passes other requests.
    changes.set({ all: true });
    expectBeat();
    open();
  }, SILENCE_MILLIS);
}

function close() {
  clearTimeout(retry);
  stream?.close();
  stream = null;
}

function open() {
  close();
  let first = true;
  stream = new EventSource(`${API}/stream`);
  stream.addEventListener('beat', (event) => {
    const current = JSON.parse(event.data).current;
    if (first || (current && connection.value.state !== 'live')) changes.set({ all: true });
    first = false;
    enter(current ? 'live' : 'behind');
    expectBeat();
  });
  stream.addEventListener('change', (event) => changes.set(JSON.parse(event.data)));
  // The gateway ends every stream after some minutes, to look up its user again.
  stream.addEventListener('expired', () => {
    close();
    retry = setTimeout(open, RENEW_MILLIS);
    loadSession();
  });
  stream.addEventListener('error', reopen);
}

/** Opens the stream again soon. An EventSource does not tell why it failed, so the session is checked meanwhile. */
function reopen() {
  close();
  if (connection.value.state === 'live') enter('connecting');
  retry = setTimeout(open, RETRY_MILLIS * (0.5 + Math.random()));
  loadSession();
}

function follow() {
  close();
  clearTimeout(silence);
  enter(mustSignIn(session.value) ? 'silent' : 'connecting');
  if (document.hidden || !session.value || mustSignIn(session.value)) return;
  expectBeat();
  open();
}

export function followChanges() {
  session.subscribe(follow);
  document.addEventListener('visibilitychange', follow);
  addEventListener('pagehide', close);
  addEventListener('pageshow', (event) => event.persisted && follow());
}
