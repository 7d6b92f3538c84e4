// The address holds the whole state of a view: the page, its filters, the open dialog and the what-if question.
import { Store, useStore } from './store.js';

/** @typedef {Record<string, string | number | string[] | null | undefined>} Query */

const address = new Store(new URL(location.href));

export const useAddress = () => useStore(address);

/** @param {string} name */
export const useParameter = (name) => useAddress().searchParams.get(name) ?? '';

/**
 * Returns a path with parameters set. Null and undefined remove a parameter.
 * @param {string} path
 * @param {Query} query
 */
export function withQuery(path, query) {
  const url = new URL(path, location.origin);
  for (const [name, value] of Object.entries(query)) {
    url.searchParams.delete(name);
    for (const one of [value ?? []].flat()) url.searchParams.append(name, String(one));
  }
  return url.pathname + url.search.replace(/%3A/g, ':').replace(/%2F/g, '/');
}

/**
 * Returns the present address with other parameters.
 * @param {Query} query
 */
export const here = (query) => withQuery(location.pathname + location.search, query);

/** @param {string} path */
export function go(path, { replace = false } = {}) {
  const next = new URL(path, location.origin);
  const paged = !replace && next.searchParams.get('after') !== address.value.searchParams.get('after');
  const otherPage = next.pathname !== location.pathname || paged;
  history[replace ? 'replaceState' : 'pushState'](null, '', path);
  address.set(new URL(location.href));
  if (otherPage) scrollTo(0, 0);
}

/**
 * Changes parameters without an entry in the browser's history.
 * @param {Query} query
 */
export const setParameters = (query) => go(here(query), { replace: true });

/** @param {string} key namespace/name */
export const applicationPath = (key) => `/applications/${key.split('/').map(encodeURIComponent).join('/')}`;

/** @type {(key: string, component: string) => string} */
export const whyPath = (key, component) => `${applicationPath(key)}/why/${encodeURIComponent(component)}`;

/** @type {(key: string, component: string) => string} */
export const componentPath = (key, component) => `${applicationPath(key)}/components/${encodeURIComponent(component)}`;

/** @param {string} name */
export const clusterPath = (name) => `/clusters/${encodeURIComponent(name)}`;

addEventListener('popstate', () => address.set(new URL(location.href)));

addEventListener('click', (event) => {
  const link = event.target instanceof Element ? event.target.closest('a[href^="/"]') : null;
  const path = link?.getAttribute('href');
  const modified = event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
  if (!path || modified || /^\/(api|auth)\//.test(path)) return;
  event.preventDefault();
  go(path);
});
