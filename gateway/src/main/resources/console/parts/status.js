import { count, number, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Icon } from './icon.js';

/** The health, activities and states of applications, copies, clusters, calls, events and findings by tone. Others are neutral. */
const TONES = {
  good: ['Up', 'Serving', 'Ready', 'Working', 'Scheduled', 'ok'],
  busy: [
    'Accepted',
    'Placing',
    'Moving',
    'Retiring',
    'Deleting',
    'Preparing',
    'Draining',
    'NotUpYet',
    'DataMoving',
    'Starting',
    'RollingOut',
  ],
  warning: [
    'Degraded',
    'NeverRan',
    'Held',
    'Stalled',
    'FailingOver',
    'Pending',
    'Partial',
    'Cordoned',
    'Silent',
    'Unregistered',
    'Unmatched',
    'Stale',
    'Obstructed',
    'Warning',
    'warning',
  ],
  bad: ['Down', 'Lost', 'NotAvailable', 'Disconnected', 'NotReady', 'Revoked', 'Stranded', 'Failing', 'problem'],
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
 * Shows whether users are served. The reason is the tooltip.
 * @param {{health: Api.Health, plain?: boolean}} props
 */
export const HealthBadge = ({ health: { label, reason }, plain }) =>
  html`<span title=${reason}><${Status} state=${label} plain=${plain} /></span>`;

/**
 * Shows what is being done, more quietly than the health, and nothing at rest.
 * @param {{activity: string}} props
 */
export const ActivityBadge = ({ activity }) =>
  activity === 'None' ? null : html`<${Status} state=${activity} plain />`;

/**
 * Shows the health of an application or a component, and beside it the activity and a pause.
 * @param {{status: {health: Api.Health, activity: string, pause?: object}}} props
 */
export const ApplicationState = ({ status: { health, activity, pause } }) => html`
  <span class="chips health">
    <${HealthBadge} health=${health} />
    <${ActivityBadge} activity=${activity} />
    ${pause && html`<${Status} state="Paused" tone="warning" plain />`}
  </span>`;

/**
 * Says in how many clusters or sites a spread component serves.
 * @param {{spread: Api.SpreadStatus}} props
 */
export const SpreadCount = ({ spread: { serving, wanted, sites } }) =>
  `${number(serving)} of ${count(wanted, sites ? 'site' : 'cluster')}`;

/** @param {{tier: string}} props */
export const Tier = ({ tier }) => html`<span class="tier ${tier}"><${Icon} name=${tier} />${words(tier)}</span>`;

/** @param {{label?: string, share: number, calm?: boolean}} props a calm meter does not warn when it is nearly full */
export const Meter = ({ label, share, calm }) => html`
  <span class="meter ${share >= 0.9 && !calm ? 'full' : ''}">
    <span>${label}</span>
    <span class="track"><span style=${{ width: `${Math.min(100, share * 100)}%` }} /></span>
    <span>${Math.round(share * 100)} %</span>
  </span>`;
