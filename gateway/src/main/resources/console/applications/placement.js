// Where the components of an application run, where they ran, and how they reach each other.
import { componentPath, whyPath, withQuery } from '../lib/address.js';
import { count, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { DataFacts } from '../parts/data.js';
import { Card } from '../parts/layout.js';
import { ClusterLink, NONE, Route } from '../parts/links.js';
import { ApplicationState, SpreadCount, Status } from '../parts/status.js';
import { Table } from '../parts/table.js';
import { Timeline } from './timeline.js';

/**
 * Returns what is known of the pods of a copy. The last count of a cluster that does not report is left out.
 * @type {(copy: Api.CopyStatus, health: Api.Health) => string}
 */
function podsOf({ state, ready, idle, role }, { cause }) {
  if (role || state === 'Stranded' || cause === 'ClusterSilent' || ready === '-') return '';
  return idle ? ' · idle' : ` · ${ready} pods`;
}

/** @param {Api.ComponentStatus} status */
function copiesOf(status) {
  const { copies, pending, health, spread } = status;
  const reason = health.status === 'Up' || health.cause === 'DataMoving' ? undefined : health.reason;
  if (spread) {
    return html`
      <p><${SpreadCount} spread=${spread} /></p>
      ${reason && html`<p class="muted small prose">${reason}</p>`}`;
  }
  return html`
    ${copies.map(
      (copy) => html`
        <p>
          <${ClusterLink} name=${copy.cluster} />
          <span class="muted">${copies.length > 1 && ` · ${words(copy.role ?? copy.state)}`}${podsOf(copy, health)}</span>
        </p>
        ${!reason && copy.message && html`<p class="muted small prose">${copy.message}</p>`}`,
    )}
    ${(reason ?? pending) && html`<p class="muted small prose">${reason ?? pending}</p>`}
    <${DataFacts} status=${status} />`;
}

/** @type {import('../parts/table.js').Columns<Api.ComponentStatus>} */
const COMPONENTS = [
  [
    'Component',
    ({ application, component }) =>
      html`<a class="strong" href=${componentPath(application, component)}>${component}</a>`,
  ],
  ['Health', (status) => html`<${ApplicationState} status=${status} />`],
  ['Runs on', copiesOf],
  [
    'Reason',
    ({ application, component }) =>
      html`<a href=${whyPath(application, component)} aria-label="Why there: ${component}">Why there?</a>`,
    'short',
  ],
];

/** @type {import('../parts/table.js').Columns<Api.ComponentCall>} */
const CALLS = [
  ['Call', ({ from, to }) => html`<${Route} from=${from} to=${to} />`, 'wide'],
  ['State', ({ state }) => html`<${Status} state=${state} />`],
  [
    'Clusters',
    ({ fromCluster, toCluster, fromClusters = [] }) => {
      const from = fromClusters.length > 1 ? count(fromClusters.length, 'site') : fromCluster;
      return fromCluster === toCluster ? from : html`<${Route} from=${from} to=${toCluster} />`;
    },
    'wide',
  ],
  ['Path', ({ detail }) => (detail ? html`<span class="muted">${detail}</span>` : NONE), 'wide'],
];

/** @param {{detail: Api.ApplicationDetail}} props */
export const Placement = ({ detail: { status, components, calls, timeline } }) => html`
  ${(timeline.length > 0 || !status.spread) && html`<${Timeline} lanes=${timeline} />`}
  <${Card} title="Components" aside=${html`<a href=${withQuery('/', { application: status.application })}>Show on the map</a>`}>
    <${Table} columns=${COMPONENTS} rows=${components} />
  <//>
  ${calls.length > 0 && html`<${Card} title="Calls"><${Table} columns=${CALLS} rows=${calls} /><//>`}`;
