// Where the data of a component is, and how far its move has come.
import { capital } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Age } from './links.js';
import { Meter } from './status.js';

/** @param {{status: Api.ComponentStatus}} props */
export function DataFacts({ status: { component, data, pending } }) {
  if (!data) return null;
  const { summary, move, obstacle, failure, snapshotFailure, oldClaims = [] } = data;
  return html`
    <p class="small prose">${component} ${summary}.</p>
    ${move?.percent != null && html`<${Meter} share=${move.percent / 100} calm />`}
    ${move?.stoppedAt && html`<p class="muted small">It was stopped <${Age} at=${move.stoppedAt} />.</p>`}
    ${obstacle && html`<p class="small prose">Its data cannot move: ${obstacle}.</p>`}
    ${failure && !pending && html`<p class="small prose">${capital(failure)}.</p>`}
    ${snapshotFailure && html`<p class="small prose">Its old snapshots cannot be deleted: ${snapshotFailure}.</p>`}
    ${oldClaims.map(
      ({ cluster, until }) =>
        html`<p class="muted small">Its old PVCs in ${cluster} stay until ${new Date(until).toLocaleString()}.</p>`,
    )}`;
}
