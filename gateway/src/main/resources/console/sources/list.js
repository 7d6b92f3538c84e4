import { useParameter } from '../lib/address.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Empty, PageHead } from '../parts/layout.js';
import { Age, ClusterLink, NONE } from '../parts/links.js';
import { Status } from '../parts/status.js';
import { PagedTable, TextFilter } from '../parts/table.js';

const MAX_NAMED = 8;

/** @param {{source: Api.SourceStatus}} props */
function Reach({ source: { clusters, components, unmatched } }) {
  const all = [
    ...clusters.map((name) => html`<${ClusterLink} name=${name} />`),
    ...[...components, ...unmatched].map((name) => html`<span class="name">${name}</span>`),
  ];
  if (!all.length) return NONE;
  return html`
    <span class="chips">
      ${!!unmatched.length && html`<strong>Nothing matches</strong>`}
      ${all.slice(0, MAX_NAMED)}
      ${all.length > MAX_NAMED && html`<span class="muted">and ${all.length - MAX_NAMED} more</span>`}
    </span>`;
}

/** @type {import('../parts/table.js').Columns<Api.SourceStatus>} */
const COLUMNS = [
  ['Source', ({ source }) => html`<strong>${source}</strong>`],
  ['State', ({ state }) => html`<${Status} state=${state} />`],
  ['Reaches', (source) => html`<${Reach} source=${source} />`, 'wide'],
  [
    'Last result',
    ({ problem, lastValue, ignored = [] }) =>
      html`${problem ?? lastValue ?? NONE}${ignored.map((text) => html`<p class="muted small"><${Sentence} text=${text} /></p>`)}`,
    'wide',
  ],
  ['Age', ({ lastAt }) => (lastAt ? html`<${Age} at=${lastAt} />` : NONE)],
];

export function SourceList() {
  const query = { q: useParameter('q') };
  const empty = query.q
    ? html`<${Empty} title="No source matches"><a href="/sources">Clear the filter</a><//>`
    : html`<${Empty} icon="source" title="No source has published">Sources give prices, carbon intensity and power.<//>`;
  return html`
    <${PageHead} title="Sources" />
    <div class="card">
      <div class="row filters"><${TextFilter} label="Filter by name" /></div>
      <${PagedTable} path="/sources" query=${query} columns=${COLUMNS} empty=${empty} />
    </div>`;
}
