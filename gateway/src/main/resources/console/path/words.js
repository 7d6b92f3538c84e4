// What the path chart says in words: its title and its moves.
import { capital, causeName, count, metricName, minute } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { ClusterLink } from '../parts/links.js';
import { seconds } from './geometry.js';

const MEASURES = new Map([
  ['cost', 'Cost'],
  ['energy', 'Power'],
  ['carbon', 'Emissions'],
  ['carbon.intensity', 'Grid carbon'],
]);

/** @param {string} measure */
export const measureName = (measure) => MEASURES.get(measure) ?? metricName(measure);

/**
 * Says what the lines are.
 * @param {Api.ComponentPath} path
 */
export function captionOf({ measure, component, perNode, withoutValue, outlook, lines }) {
  const subject = measure.includes('.') ? '' : perNode ? ' of one node' : ` of ${component}`;
  return [
    `${measureName(measure)}${subject} in each cluster that may run ${subject && !perNode ? 'it' : component}.`,
    'The bold line is where it runs.',
    lines.some(({ available }) => !available) && 'A dotted cluster cannot take it now.',
    outlook === 'PastWeek' && 'The forecast follows last week.',
    withoutValue > 0 && `${count(withoutValue, 'cluster has', 'clusters have')} no such value.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Returns the time of a foreseen move, to the minute, because a forecast is no more exact.
 * @type {(at: string, now: number) => string}
 */
export function foreseenTime(at, now) {
  const left = seconds(at) - now;
  if (left < 60) return 'within a minute';
  const clock = new Date(at).toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
  return `at ${clock}, in ${left < 7200 ? `${Math.round(left / 60)} min` : `${Math.round(left / 3600)} h`}`;
}

/** @param {{why?: string, cause?: string}} move */
export const reasonOf = ({ why = '' }) => capital(why) || 'The reason is no longer known.';

/**
 * Returns a sentence without the brackets at its end. A selected move and the tables have the whole sentence.
 * @param {string} sentence
 */
export const withoutDetails = (sentence) => sentence.replace(/ \([^()]*\)\.$/, '.');

/**
 * Says where the component goes next, or that it stays.
 * @param {{path: Api.ComponentPath}} props
 */
export function NextMove({ path: { nextMove, foreseenUntil, remark, now } }) {
  const none = foreseenUntil
    ? `None is foreseen in the next ${Math.round((seconds(foreseenUntil) - now) / 3600)} hours`
    : 'Not known';
  const why = nextMove ? withoutDetails(nextMove.why) : remark;
  return html`
    <div class="next-move">
      <dt>Next move</dt>
      <dd>
        <p>
          ${nextMove ? html`<strong>To <${ClusterLink} name=${nextMove.to} /> ${foreseenTime(nextMove.at, now)}</strong>` : html`<strong>${none}</strong>`}
        </p>
        ${why && html`<p class="muted"><${Sentence} text=${why} /></p>`}
      </dd>
    </div>`;
}

/**
 * Says when Jobs that wait will start, and what that saves.
 * @param {{plan: Api.PlannedStart, now: number}} props
 */
export const PlannedStart = ({ plan: { cluster, start, why }, now }) => html`
  <div class="next-move">
    <dt>Planned start</dt>
    <dd>
      <p><strong>In <${ClusterLink} name=${cluster} /> ${foreseenTime(start, now)}</strong></p>
      <p class="muted"><${Sentence} text=${why} /></p>
    </dd>
  </div>`;

/**
 * Says when and why the component came to a cluster.
 * @param {{title: string, leg: Api.PathLeg, before?: Api.PathLeg, now: number, brief: boolean}} props
 */
export function Arrival({ title, leg, before, now, brief }) {
  const when = leg.from && (leg.foreseen ? foreseenTime(leg.from, now) : `at ${minute(leg.from)}`);
  const route = before ? html`From ${before.cluster} to ` : 'In ';
  return html`
    <div class="arrival" aria-live="polite">
      <dt>${title}${before && leg.cause && ` · ${causeName(leg.cause)}`}</dt>
      <dd>
        <p>
          <strong>${route}<${ClusterLink} name=${leg.cluster} /> ${before ? when : leg.from && `since ${minute(leg.from)}`}</strong>
        </p>
        ${leg.from && html`<p class="muted"><${Sentence} text=${brief ? withoutDetails(reasonOf(leg)) : reasonOf(leg)} /></p>`}
      </dd>
    </div>`;
}
