import { useEffect } from 'preact/hooks';
import { html } from '../lib/html.js';
import { Store, useStore } from '../lib/store.js';

const SHOWN_MILLIS = 6000;

/** A short message about what the user has just done. */
export const toast = new Store('');

export function Toast() {
  const message = useStore(toast);
  useEffect(() => {
    const timer = setTimeout(() => toast.set(''), SHOWN_MILLIS);
    return () => clearTimeout(timer);
  }, [message]);
  return html`<div role="status">${message && html`<p class="toast">${message}</p>`}</div>`;
}
