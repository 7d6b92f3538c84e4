// The values and moves of the path chart, for readers who cannot see it.
import { moment, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { ClusterLink } from '../parts/links.js';
import { Table } from '../parts/table.js';
import { known } from './geometry.js';
import { reasonOf } from './words.js';

/**
 * The content of the chart as two tables.
 * @param {{path: Api.ComponentPath}} props
 */
export function PathTables({ path: { lines, others, legs, times, now, unit } }) {
  const present = times.indexOf(now);
  /** @type {(values: Api.SampledValues) => string} */
  const range = (values) => {
    const ends = known(values).length ? [Math.min(...known(values)), Math.max(...known(values))] : [];
    return [...new Set(ends.map((value) => quantity(value, unit)))].join(' to ') || '–';
  };
  /** @type {(name: Children, series: Api.SampledValues[], why: string) => Children[]} */
  const row = (name, series, why) => [
    name,
    range(series.flatMap((values) => values.slice(0, present))),
    range(series.map((values) => values[present])),
    range(series.flatMap((values) => values.slice(present + 1))),
    html`<${Sentence} text=${why} />`,
  ];
  const clusters = [
    ...lines.map(({ cluster, values, why }) => row(html`<${ClusterLink} name=${cluster} />`, [values], why)),
    ...(others ? [row(`${others.clusters} others`, [others.low, others.high], '')] : []),
  ];
  const stays = legs.map((leg) => [
    html`<${ClusterLink} name=${leg.cluster} />`,
    leg.from ? `${moment(leg.from)}${leg.foreseen ? ' (foreseen)' : ''}` : 'Earlier',
    leg.until ? `${moment(leg.until)}${leg.lost ? ' (lost)' : ''}` : '–',
    html`<${Sentence} text=${reasonOf(leg)} />`,
  ]);
  /** @param {string[]} names */
  const columns = (names) => names.map((name, index) => [name, (/** @type {Children[]} */ cells) => cells[index]]);
  return html`
    <${Table} columns=${columns(['Cluster', 'Past', 'Now', 'Coming', 'Why there, or why not'])} rows=${clusters} />
    ${stays.length > 0 && html`<${Table} columns=${columns(['Stay', 'From', 'Until', 'Reason'])} rows=${stays} />`}`;
}
