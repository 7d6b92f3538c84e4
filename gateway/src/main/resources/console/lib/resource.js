// Hooks that fetch what a page shows.
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { api } from './api.js';
import { changes } from './live.js';

/**
 * @template T
 * @typedef {{data?: T, error?: import('./api.js').RequestError}} Resource
 */

/** Findings and sums also change with time alone. */
const REFRESH_MILLIS = 15_000;
const PAUSE_MILLIS = 200;
const TYPING_MILLIS = 250;

/** @type {(key: string) => (change: Partial<Api.Change>) => boolean} */
export const ofApplication = (key) => (change) => !!change.applications?.includes(key);

/** @type {(name: string) => (change: Partial<Api.Change>) => boolean} */
export const ofCluster = (name) => (change) => !!change.clusters?.includes(name);

export const never = () => false;

/**
 * Fetches a path, and again after each change that concerns it. One request is under way at a time. The last data
 * stays while the gateway is away, and goes when the gateway refuses the request.
 * @param {string | null} path null = nothing is needed
 * @param {(change: Partial<Api.Change>) => boolean} concerns must depend on the path alone
 * @returns {Resource<any>}
 */
export function useResource(path, concerns = () => true) {
  const [state, setState] = useState(/** @type {Resource<any>} */ ({}));
  useLayoutEffect(() => {
    if (!path) return setState({});
    let ended = false;
    let busy = false;
    let outdated = false;
    const load = async () => {
      outdated = true;
      if (busy) return;
      busy = true;
      while (outdated && !ended) {
        outdated = false;
        await api(path).then(
          (data) => ended || setState({ data }),
          (error) => ended || setState((old) => ({ data: isPassing(error) ? old.data : undefined, error })),
        );
        await new Promise((resume) => setTimeout(resume, PAUSE_MILLIS));
      }
      busy = false;
    };
    load();
    const timer = setInterval(() => document.hidden || load(), REFRESH_MILLIS);
    const unsubscribe = changes.subscribe((change) => (change.all || concerns(change)) && load());
    return () => {
      ended = true;
      clearInterval(timer);
      unsubscribe();
    };
  }, [path]);
  return state;
}

/** @param {{status: number}} error */
const isPassing = ({ status }) => status === 0 || status === 401 || status === 429 || status >= 500;

/**
 * Sends a request that changes nothing, such as a preview, once the user has stopped typing. `current` is false while
 * the result belongs to an earlier request. A new attempt counts as a new request, a new round does not.
 * @param {({path: string} & import('./api.js').Options) | null} request
 * @param {{attempt?: unknown, round?: unknown}} again another value of either sends the request again
 * @returns {Resource<any> & {current: boolean}}
 */
export function useAnswer(request, { attempt, round } = {}) {
  const key = JSON.stringify([request, attempt]);
  const [state, setState] = useState(/** @type {Resource<any> & {key?: string}} */ ({}));
  useEffect(() => {
    if (!request) return;
    let ended = false;
    const ask = () =>
      api(request.path, request).then(
        (data) => ended || setState({ key, data }),
        (error) => ended || setState({ key, error }),
      );
    const timer = setTimeout(ask, state.key ? TYPING_MILLIS : 0);
    return () => {
      ended = true;
      clearTimeout(timer);
    };
  }, [key, round]);
  return request ? { data: state.data, error: state.error, current: state.key === key } : { current: false };
}

/**
 * Returns the present time, and renders again at an interval.
 * @param {number} millis
 */
export function useNow(millis) {
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), millis);
    return () => clearInterval(timer);
  }, [millis]);
  return Date.now();
}
