import { words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Icon } from './icon.js';

/** The states of applications, copies, clusters, calls, events and findings by tone. Others are neutral. */
const TONES = {
  good: ['Serving', 'Ready', 'Working', 'ok'],
  busy: ['Accepted', 'Placing', 'Moving', 'Retiring', 'Deleting', 'Preparing', 'Draining'],
  warning: [
    'Stalled',
    'FailingOver',
    'Pending',
    'Cordoned',
    'Silent',
    'Unregistered',
    'Unmatched',
    'Stale',
    'Obstructed',
    'Warning',
    'warning',
  ],
  bad: ['NotAvailable', 'Disconnected', 'NotReady', 'Stranded', 'Failing', 'problem'],
};

/** @param {string} state */
export const toneOf = (state) => Object.entries(TONES).find(([, all]) => all.includes(state))?.[0] ?? 'neutral';

/**
 * Shows a state by a word, a shape and a colour.
 * @param {{state: string, tone?: string, plain?: boolean}} props
 */
export const Status = ({ state, tone = toneOf(state), plain }) =>
  html`<span class="status ${tone} ${plain ? '' : 'pill'}"><${Icon} name=${tone} />${words(state)}</span>`;

/**
 * Shows the state of an application, and beside it what that state does not say.
 * @param {{status: AppStatus}} props
 */
export const ApplicationState = ({ status: { state, pause, undoneWork } }) => html`
  <span class="chips">
    <${Status} state=${state} />
    ${pause && html`<${Status} state="Paused" tone="warning" />`}
    ${!!undoneWork?.length && html`<${Status} state="WorkNotDone" tone="warning" />`}
  </span>`;

/** @param {{tier: string}} props */
export const Tier = ({ tier }) => html`<span class="tier ${tier}"><${Icon} name=${tier} />${words(tier)}</span>`;

/** @param {{label?: string, share: number}} props */
export const Meter = ({ label, share }) => html`
  <span class="meter ${share >= 0.9 ? 'full' : ''}">
    <span>${label}</span>
    <span class="track"><span style=${{ width: `${Math.min(100, share * 100)}%` }} /></span>
    <span>${Math.round(share * 100)} %</span>
  </span>`;
