import { metricName, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Card } from '../parts/layout.js';
import { NONE } from '../parts/links.js';
import { Status } from '../parts/status.js';
import { Table } from '../parts/table.js';

/** @param {Api.Fact | undefined} fact */
const shown = (fact) => html`
  ${fact?.value == null ? NONE : quantity(fact.value, fact.unit)} ${fact?.state === 'Stale' && html`<${Status} state="Stale" />`}
  ${fact?.basis && html`<span class="muted small">estimate</span>`}`;

/** @type {import('../parts/table.js').Columns<Api.NodePool>} */
const SIZES = [
  [
    'Pool',
    ({ name, taints = [] }) => html`
      <strong>${name}</strong>
      ${taints.map(({ key, value, effect }) => html`<p class="muted small">${key}${value && `=${value}`}:${effect}</p>`)}`,
  ],
  ['Nodes', ({ nodes }) => String(nodes)],
  ['CPU', ({ size }) => quantity(size.cpuMillis, 'm')],
  ['Memory', ({ size }) => quantity(size.memoryBytes, 'B')],
  ['GPUs', ({ gpus }) => String(gpus)],
];

/**
 * The kinds of nodes of a cluster, with a column for each price and power that a pool has.
 * @param {{pools: Api.NodePool[]}} props
 */
export function NodePools({ pools }) {
  const metrics = [...new Set(pools.flatMap(({ facts }) => Object.keys(facts)))].sort();
  /** @type {import('../parts/table.js').Columns<Api.NodePool>} */
  const values = metrics.map((metric) => [metricName(metric), ({ facts }) => shown(facts[metric])]);
  return html`<${Card} title="Node pools"><${Table} columns=${[...SIZES, ...values]} rows=${pools} /><//>`;
}
