import { useParameter, withQuery } from '../lib/address.js';
import { API } from '../lib/api.js';
import { moment, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Chart } from '../parts/chart.js';
import { Difference, measuresOf } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';
import { Card, Empty, Loaded, PageHead } from '../parts/layout.js';
import { ApplicationLink, NONE } from '../parts/links.js';
import { Pager, PeriodFilter, Table, usePeriod } from '../parts/table.js';
import { againstBestFixed, Breakdown, Caveats, forcedMoves } from './breakdown.js';

/** @typedef {import('../parts/consumption.js').Measure} Measure */

export function SavingsPage() {
  const since = usePeriod();
  const resource = useResource(
    withQuery('/savings', { since, limit: 50, after: useParameter('after') || null }),
    never,
  );
  return html`
    <${PageHead} title="Savings" lead="Estimates, against leaving each component where it was first placed, and against the best fixed cluster in hindsight.">
      <${PeriodFilter} />
      <a class="button" download href=${withQuery(`${API}/savings.csv`, { since })}><${Icon} name="download" />CSV</a>
    <//>
    <${Loaded} resource=${resource}>${(/** @type {Savings} */ savings) => html`<${Content} ...${savings} />`}<//>`;
}

/** @param {Savings} props */
function Content({ countedFrom, total, applications, period, periods, unknown, notes }) {
  if (!countedFrom) {
    return html`<div class="card"><${Empty} icon="savings" title="Nothing is counted in this time">The first sums come some minutes after an application starts.<//></div>`;
  }
  const measures = measuresOf(total.used, total.baseline);
  /** @type {import('../parts/table.js').Columns<SavingsLine>} */
  const columns = [
    ['Application', ({ name }) => html`<${ApplicationLink} application=${name} />`],
    ['Moves', movesCell, 'number'],
    ...measures.map(savedColumn),
  ];
  return html`
    <div class="columns">${measures.map((measure) => html`<${Total} measure=${measure} total=${total} period=${period} periods=${periods} />`)}</div>
    <${Card} title="By application" note="Counted from ${moment(countedFrom)}. A negative saving is a loss.">
      <${Table} columns=${columns} rows=${applications.items} />
      <${Pager} page=${applications} />
    <//>
    <${Breakdown} total=${total} measures=${measures} notes=${notes} />
    <${Caveats} total=${total} unknown=${unknown} notes=${notes} />`;
}

/** @param {SavingsLine} line */
function movesCell(line) {
  const forced = forcedMoves(line);
  return html`${line.moves}${forced > 0 && html`<p class="small muted">${forced} forced</p>`}`;
}

/** @type {(measure: Measure) => import('../parts/table.js').Columns<SavingsLine>[number]} */
const savedColumn = (measure) => [
  `${measure.name} saved`,
  (line) => {
    const { unit, of } = measure;
    const { used, baseline, saved } = line;
    const fixed = againstBestFixed(line, measure);
    const amount = of(saved);
    if (amount == null) return NONE;
    return html`${quantity(amount, unit)}<p class="small"><${Difference} amount=${of(used)} reference=${of(baseline)} /></p>
      ${fixed && html`<p class="small muted">${fixed} against the best fixed cluster</p>`}`;
  },
  'number',
];

/** @param {{measure: Measure, total: Sums, period: string, periods: Savings['periods']}} props */
function Total({ measure: { name, unit, of }, total, period, periods }) {
  const [used, baseline, saved] = [of(total.used), of(total.baseline), of(total.saved)];
  if (used == null || baseline == null || saved == null) {
    return html`<${Card} title=${name}><${Empty} icon="info" title="Not known">The clusters in use have no value for it.<//><//>`;
  }
  /** @param {'used' | 'baseline'} which */
  const points = (which) => periods.map((step) => [Date.parse(step.at) / 1000, of(step[which]) ?? 0]);
  /** @type {(label: string, amount: number, tone: string) => Children} */
  const bar = (label, amount, tone) => html`
    <span class="muted">${label}</span>
    <span class="bar"><span class=${tone} style=${{ width: `${Math.max(0, (100 * amount) / (Math.max(used, baseline) || 1))}%` }} /></span>
    <span>${quantity(amount, unit)}</span>`;
  const series = [
    { name: `Used per ${period}`, points: points('used') },
    { name: 'Without moves', points: points('baseline'), dashed: true, muted: true },
  ];
  return html`
    <${Card} title=${name} aside=${html`<${Difference} amount=${used} reference=${baseline} />`}>
      <div class="body">
        <p><span class="figure">${quantity(Math.abs(saved), unit)}</span> ${saved < 0 ? 'more' : 'saved'}</p>
        <div class="amounts small">${bar('Used', used, 'series-0')}${bar('Without moves', baseline, 'neutral')}</div>
      </div>
      ${periods.length > 1 && html`<${Chart} label=${name} unit=${unit} series=${series} />`}
    <//>`;
}
