import { useParameter } from '../lib/address.js';
import { MAIN_METRICS, metricName, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { TIERS } from '../overview/map.js';
import { Empty, PageHead } from '../parts/layout.js';
import { ClusterLink, NONE } from '../parts/links.js';
import { Meter, Status, Tier } from '../parts/status.js';
import { ChoiceFilter, LabelFilter, PagedTable, TextFilter } from '../parts/table.js';

const STATES = ['Ready', 'Cordoned', 'Draining', 'NotReady', 'Silent', 'Unregistered', 'Revoked'];

/** @type {(metric: string) => (typeof COLUMNS)[number]} */
const valueColumn = (metric) => [
  metricName(metric),
  ({ values: { [metric]: fact } }) =>
    fact?.value == null
      ? NONE
      : `${quantity(fact.value, fact.unit)}${fact.state === 'Stale' ? ', stale' : ''}${fact.estimate ? ', estimate' : ''}`,
  'number',
  metric,
];

/** @type {import('../parts/table.js').Columns<Api.ClusterCard>} */
const COLUMNS = [
  ['Cluster', ({ cluster }) => html`<strong><${ClusterLink} name=${cluster} /></strong>`, '', 'name'],
  ['State', ({ label }) => html`<${Status} state=${label} />`, '', 'state'],
  [
    'Tier',
    ({ tier, region }) => html`<${Tier} tier=${tier} />${region && html`<span class="muted"> · ${region}</span>`}`,
    'wide',
    'tier',
  ],
  ['Components', ({ components }) => components, 'number', 'components'],
  ...MAIN_METRICS.map(valueColumn),
  ['CPU reserved', ({ reserved }) => html`<${Meter} share=${reserved.cpu} />`, 'minor', 'cpu'],
];

export function ClusterList() {
  const query = {
    q: useParameter('q'),
    state: useParameter('state'),
    tier: useParameter('tier'),
    labelSelector: useParameter('labels'),
  };
  const empty = Object.values(query).some(Boolean)
    ? html`<${Empty} title="No cluster matches"><a href="/clusters">Clear the filters</a><//>`
    : html`<${Empty} icon="cluster" title="No cluster has joined">Add one with <code>qonnect join</code>.<//>`;
  return html`
    <${PageHead} title="Clusters" />
    <div class="card">
      <div class="row filters">
        <${TextFilter} label="Filter by name" />
        <${LabelFilter} />
        <${ChoiceFilter} name="tier" all="All tiers" options=${TIERS} />
        <${ChoiceFilter} name="state" all="All states" options=${STATES} />
      </div>
      <${PagedTable} path="/clusters" query=${{ ...query, sort: useParameter('sort') }} columns=${COLUMNS} empty=${empty} />
    </div>`;
}
