import { PublishButton } from '../changes/publish.js';
import { weightsText } from '../changes/weights.js';
import { useParameter } from '../lib/address.js';
import { count } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Empty, PageHead } from '../parts/layout.js';
import { Age, ApplicationLink, NONE } from '../parts/links.js';
import { ApplicationState, SpreadCount } from '../parts/status.js';
import { ChoiceFilter, LabelFilter, Labels, NamespaceFilter, PagedTable, TextFilter } from '../parts/table.js';

const HEALTH = ['Down', 'Degraded', 'Up'];
const NAMED_CLUSTERS = 3;

/** @param {Api.AppStatus} status */
function clustersOf(status) {
  const spread = Object.entries(status.spread ?? {});
  const single = Object.entries(status.clusters).filter(([component]) => !spread.some(([name]) => name === component));
  const names = [...new Set(single.map(([, cluster]) => cluster))];
  if (!names.length && !spread.length) return NONE;
  return html`
    <span class="chips">
      ${spread.slice(0, NAMED_CLUSTERS).map(([component, one]) => html`<span class="chip">${component}: <${SpreadCount} spread=${one} /></span>`)}
      ${spread.length > NAMED_CLUSTERS && html`<span class="chip">+${count(spread.length - NAMED_CLUSTERS, 'component')}</span>`}
      ${names.slice(0, NAMED_CLUSTERS).map((name) => html`<span class="chip">${name}</span>`)}
      ${names.length > NAMED_CLUSTERS && html`<span class="chip">+${names.length - NAMED_CLUSTERS}</span>`}
    </span>`;
}

/** @type {import('../parts/table.js').Columns<Api.AppStatus>} */
const COLUMNS = [
  ['Application', ({ application }) => html`<${ApplicationLink} application=${application} />`, '', 'name'],
  ['Health', (status) => html`<${ApplicationState} status=${status} />`, '', 'health'],
  ['Serving', ({ serving, components }) => `${serving} of ${components}`, 'minor', 'components'],
  ['Optimises', ({ weights }) => weightsText(weights), 'minor'],
  ['Clusters', clustersOf, 'wide'],
  ['Labels', ({ labels }) => html`<${Labels} labels=${labels} list="/applications" />`, 'minor'],
  [
    'Last decision',
    ({ decidedAt }) => html`<span class="muted"><${Age} at=${decidedAt} /></span>`,
    'minor',
    'decidedAt',
  ],
];

export function ApplicationList() {
  const query = {
    q: useParameter('q'),
    health: useParameter('health'),
    state: useParameter('state'),
    namespace: useParameter('namespace'),
    labelSelector: useParameter('labels'),
  };
  const empty = Object.values(query).some(Boolean)
    ? html`<${Empty} title="No application matches"><a href="/applications">Clear the filters</a><//>`
    : html`<${Empty} icon="application" title="No applications yet">Publish one here, or with <code>qonnect publish</code>.<//>`;
  return html`
    <${PageHead} title="Applications"><${PublishButton} primary /><//>
    <div class="card">
      <div class="row filters">
        <${TextFilter} label="Filter by name" />
        <${LabelFilter} />
        <${NamespaceFilter} />
        <${ChoiceFilter} name="health" all="Any health" options=${HEALTH} />
      </div>
      <${PagedTable} path="/applications" query=${{ ...query, sort: useParameter('sort') }} columns=${COLUMNS} empty=${empty} />
    </div>`;
}
