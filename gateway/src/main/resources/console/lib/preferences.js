// What the browser remembers: the theme and the last visit. Without storage, both last until the page is closed.
import { Store } from './store.js';

const DAY_MILLIS = 86_400_000;
/** A shorter absence continues a visit. */
const ABSENCE_MILLIS = 3_600_000;

/** @type {(key: string, value?: string) => string | null} */
function stored(key, value) {
  try {
    if (value !== undefined) localStorage.setItem(`qonnect.${key}`, value);
    return localStorage.getItem(`qonnect.${key}`);
  } catch {
    return null;
  }
}

const system = matchMedia('(prefers-color-scheme: dark)');
const preferred = () => stored('theme') ?? (system.matches ? 'dark' : 'light');

export const theme = new Store(preferred());

export function toggleTheme() {
  const next = theme.value === 'dark' ? 'light' : 'dark';
  stored('theme', next);
  theme.set(next);
}

theme.subscribe((name) => document.documentElement.setAttribute('data-theme', name));
theme.set(theme.value);
system.addEventListener('change', () => theme.set(preferred()));

const seen = Number(stored('seen'));
if (seen && Date.now() - seen > ABSENCE_MILLIS) stored('visit', String(seen));
const visit = Number(stored('visit'));

/** The end of the previous visit; null if there was none in the last 30 days. */
export const lastVisit = Date.now() - visit < 30 * DAY_MILLIS ? new Date(visit).toISOString() : null;

const noteVisit = () => stored('seen', String(Date.now()));
noteVisit();
document.addEventListener('visibilitychange', noteVisit);
