import { html } from '../lib/html.js';

const RING = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z';

/** Outlines on a grid of 24 by 24. */
const PATHS = {
  overview: 'M12 3l9 5-9 5-9-5zM3 12.5l9 5 9-5M3 17l9 5 9-5',
  application: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9',
  component: 'M6 6h12v12H6zM10 10h4v4h-4z',
  cluster: 'M4 4h16v7H4zM4 13h16v7H4zM8 7.5h.01M8 16.5h.01',
  tenant: 'M4 21V4h10v17M14 10h6v11M2 21h20M8 8h2M8 12h2M8 16h2',
  source: 'M3 12h4l3-7 4 14 3-7h4',
  moves: 'M4 8h15l-4-4M20 16H5l4 4',
  events: 'M9 6h11M9 12h11M9 18h11M4.5 6h.01M4.5 12h.01M4.5 18h.01',
  savings: 'M5 19C4 10 9 5 20 4c0 11-5 16-13 14M4 21c2-5 5-8 10-11',
  advice: 'M9 18h6M10 21h4M9 15c0-2-3-3-3-6a6 6 0 0 1 12 0c0 3-3 4-3 6z',
  whatif: 'M12 21v-8L5 6M5 11V6h5M15 10l4-4M14 6h5v5',
  search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16 16l5 5',
  cloud: 'M7 19a4.5 4.5 0 0 1-.6-9 6 6 0 0 1 11.7 1.1A4 4 0 0 1 17.5 19z',
  fog: 'M5 7h14M3 12h13M19 12h2M7 17h12',
  edge: 'M7 7h10v10H7zM10 3v4M14 3v4M10 17v4M14 17v4M3 10h4M3 14h4M17 10h4M17 14h4',
  good: `${RING}M8 12.5l3 3 5-6`,
  busy: 'M20 12a8 8 0 1 1-3-6.2M18 2v4.5h-4.5',
  warning: 'M12 4l9.5 16h-19zM12 10v4M12 17h.01',
  bad: `${RING}M9 9l6 6M15 9l-6 6`,
  neutral: `${RING}M8 12h8`,
  info: `${RING}M12 11v5M12 8h.01`,
  close: 'M6 6l12 12M18 6L6 18',
  plus: 'M12 5v14M5 12h14',
  download: 'M12 4v11M7 11l5 5 5-5M5 20h14',
  weights: 'M4 7h16M4 17h16M9 4v6M15 14v6',
  light:
    'M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM12 2v2M12 20v2M2 12h2M20 12h2M5 5l1.5 1.5M17.5 17.5L19 19M5 19l1.5-1.5M17.5 6.5L19 5',
  dark: 'M20 14.5A8.5 8.5 0 0 1 9.5 4 8.5 8.5 0 1 0 20 14.5z',
  lock: 'M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3',
};

/** @param {{name: keyof typeof PATHS}} props */
export const Icon = ({ name }) =>
  html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;

export const Logo = () => html`<img class="logo" alt="" src=${new URL('../icon.svg', import.meta.url).href} />`;
