import { EventTable } from '../activity/events.js';
import { ClusterButtons } from '../changes/cluster.js';
import { withQuery } from '../lib/address.js';
import { capital, MAIN_METRICS, metricName, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { useResource } from '../lib/resource.js';
import { Ignored } from '../parts/ignored.js';
import { Card, Empty, Facts, Loaded, Notice, PageHead } from '../parts/layout.js';
import { Age, ComponentLink, NONE, Time } from '../parts/links.js';
import { ApplicationState, Meter, SpreadCount, Status, Tier } from '../parts/status.js';
import { PagedTable, Table } from '../parts/table.js';
import { SlotState } from '../spread/slots.js';
import { Curves } from './curves.js';
import { NodePools } from './pools.js';
import { SentSecrets } from './sent-secrets.js';

/** @type {import('../parts/table.js').Columns<[string, Api.Fact]>} */
const VALUES = [
  ['Metric', ([metric]) => metricName(metric)],
  [
    'Value',
    ([, { value, unit, state, problem, kind, basis, hidden }]) => html`
      ${value == null ? NONE : html`<strong>${quantity(value, unit)}</strong>`} ${state === 'Stale' && html`<${Status} state=${state} />`}
      ${kind && html`<span class="muted small">${kind}</span>`}
      ${basis && html`<p class="muted small">Estimated for ${basis}</p>`}
      ${hidden?.value != null && html`<p class="muted small">Ignored: ${quantity(hidden.value, hidden.unit)} from ${hidden.source}</p>`}
      ${problem && html`<p class="muted small">${problem}</p>`}`,
  ],
  ['Source', ([, { source }]) => html`<span class="muted">${source}</span>`],
  ['Observed', ([, { observedAt }]) => html`<span class="muted"><${Age} at=${observedAt} /></span>`],
];

/**
 * Shows the state of a component in one cluster. That of a spread component's other copies would mislead here.
 * @type {(status: Api.ComponentStatus, cluster: string) => Children}
 */
function stateIn(status, cluster) {
  const { spread, slots = [] } = status;
  const slot = slots.find((one) => one.cluster === cluster);
  return html`
    ${slot ? html`<${SlotState} slot=${slot} />` : html`<${ApplicationState} status=${status} />`}
    ${spread && html`<p class="muted small">Serves in <${SpreadCount} spread=${spread} /></p>`}`;
}

/** @type {(cluster: string) => import('../parts/table.js').Columns<Api.ComponentStatus>} */
const componentsIn = (cluster) => [
  ['Component', (status) => html`<${ComponentLink} ...${status} site=${status.spread?.sites ? cluster : null} />`],
  ['State', (status) => stateIn(status, cluster)],
];

/** @param {{name: string}} props */
export function ClusterPage({ name }) {
  const resource = useResource(`/clusters/${name}`);
  /** @type {Api.ClusterCard | undefined} */
  const card = resource.data?.card;
  return html`
    <${PageHead} title=${name} parent=${['Clusters', '/clusters']} badge=${card && html`<${Status} state=${card.label} />`}>
      ${card && html`<${ClusterButtons} card=${card} />`}
    <//>
    <${Loaded} resource=${resource}>${(/** @type {Api.ClusterDetail} */ detail) => html`<${Content} ...${detail} />`}<//>`;
}

/** @param {string} metric */
const rank = (metric) => (MAIN_METRICS.includes(metric) ? MAIN_METRICS.indexOf(metric) : MAIN_METRICS.length);

/** @param {Api.ClusterDetail} props */
function Content({ card: { cluster, tier, region, state, reason, reserved, silentSince }, status }) {
  const labels = Object.entries(status.labels).map(([key, value]) => html`<span class="chip">${key}=${value}</span>`);
  const known = Object.entries(status.facts)
    .filter(([, fact]) => fact.value != null || fact.problem)
    .sort(([a], [b]) => rank(a) - rank(b));
  const suppose = (/** @type {string} */ what) => withQuery(location.pathname, { if: `${what}:${cluster}` });
  const questions = html`<p>What if it is <a href=${suppose('lost')}>lost</a> or <a href=${suppose('drained')}>drained</a>?</p>`;
  return html`
    ${reason && html`<${Notice} tone="warning">${capital(reason)}<//>`}
    <${Ignored} sentences=${status.ignored} />
    <${Facts} items=${[
      ['Tier', html`<${Tier} tier=${tier} />`],
      ['Region', region ?? NONE],
      ['Nodes', status.capacity.nodes],
      [
        'Reserved',
        html`<div class="meters"><${Meter} label="CPU" share=${reserved.cpu} /><${Meter} label="Memory" share=${reserved.memory} /></div>`,
      ],
      silentSince
        ? ['No response since', html`<${Time} at=${silentSince} />`]
        : ['Last report', html`<${Age} at=${status.lastReport} />`],
    ]} />
    ${state === 'Revoked' ? html`<${SentSecrets} cluster=${cluster} />` : html`<${Curves} cluster=${cluster} facts=${status.facts} />`}
    <div class="columns top-aligned">
      <div class="stack">
      <${Card} title="What runs here" aside=${questions}>
        <${PagedTable} path="/components" query=${{ cluster }} columns=${componentsIn(cluster)} cursor="components" size=${10}
          empty=${html`<${Empty} icon="component" title="Nothing runs here" />`} />
      <//>
      ${labels.length > 0 && html`<${Card} title="Labels"><div class="body chips">${labels}</div><//>`}
      </div>
      <${Card} title="Values"><${Table} columns=${VALUES} rows=${known} /><//>
    </div>
    ${status.pools && html`<${NodePools} pools=${status.pools} />`}
    <${Card} title="History"><${EventTable} query=${{ cluster }} cursor="events" size=${10} /><//>`;
}
