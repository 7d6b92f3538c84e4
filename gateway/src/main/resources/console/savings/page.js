import { here, useParameter, withQuery } from '../lib/address.js';
import { API } from '../lib/api.js';
import { count, moment, percent, quantity, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Chart } from '../parts/chart.js';
import { Difference, measuresOf, savingText } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';
import { Card, Empty, Loaded, Notice, PageHead } from '../parts/layout.js';
import { ApplicationLink, NONE } from '../parts/links.js';
import { Pager, PeriodFilter, Table, usePeriod } from '../parts/table.js';
import { Breakdown, Caveats } from './breakdown.js';
import { basisOf, NEEDS_A_DAY, soundRate } from './rate.js';

/** @typedef {import('../parts/consumption.js').Measure} Measure */

/** The history is kept for 35 days, so this period has every month that is known. */
const ALL_MONTHS = '35d';

export function SavingsPage() {
  const query = { since: usePeriod(), ratesOfMonth: 'true', namespace: useParameter('namespace') || null };
  const resource = useResource(
    withQuery('/savings', { ...query, limit: 50, after: useParameter('after') || null }),
    never,
  );
  return html`
    <${PageHead} title="Savings" lead="What chosen moves and waiting save, estimated against leaving each component where it was first placed.">
      <${PeriodFilter} />
      <${Download} query=${query} />
    <//>
    ${query.namespace && html`<${Notice}>Only the team ${query.namespace}. <a href=${here({ namespace: null, after: null })}>Show all teams</a><//>`}
    <${Loaded} resource=${resource}>${(/** @type {Api.SavingsReport} */ savings) => html`<${Content} savings=${savings} query=${query} />`}<//>`;
}

/** @typedef {{since: string, ratesOfMonth: string, namespace: string | null}} Query */

/** @param {{query: Query, by?: string}} props */
const Download = ({ query, by }) => html`
  <a class="button" download aria-label=${by && `CSV by ${by}`} href=${withQuery(`${API}/savings.csv`, { ...query, by })}><${Icon} name="download" />CSV</a>`;

/** @param {{savings: Api.SavingsReport, query: Query}} props */
function Content({
  savings: { countedFrom, total, namespaces, applications, period, periods, unknown, notes },
  query,
}) {
  if (!countedFrom) {
    return html`
      <div class="card"><${Empty} icon="savings" title="Nothing is counted in this time">The first sums come some minutes after an application starts.<//></div>
      <${Months} namespace=${query.namespace} />`;
  }
  const measures = measuresOf(total.used, total.baseline);
  const rate = soundRate(total);
  const note = rate ? `Per month, ${basisOf(rate)}.` : `Since ${moment(countedFrom)}.`;
  /** @type {import('../parts/table.js').Columns<Api.SavingsLine>} */
  const columns = [['Moves', movesCell, 'number'], ...measures.map(rate ? rateColumn : sumColumn)];
  /** @param {Api.SavingsLine} line */
  const team = ({ name }) => html`<a class="name strong" href=${here({ namespace: name, after: null })}>${name}</a>`;
  /** @param {Api.SavingsLine} line */
  const application = ({ name }) => html`<${ApplicationLink} application=${name} />`;
  return html`
    <div class="columns">${measures.map((measure) => html`<${Total} measure=${measure} total=${total} period=${period} periods=${periods} />`)}</div>
    <${Forced} total=${total} measures=${measures} />
    ${
      namespaces.length > 1 &&
      html`
      <${Card} title="By team" note="A team is a namespace. ${note}" aside=${html`<${Download} query=${query} by="namespace" />`}>
        <${Table} columns=${[['Team', team], ...columns]} rows=${namespaces} />
      <//>`
    }
    <${Months} namespace=${query.namespace} />
    <${Card} title="By application" note=${note}>
      <${Table} columns=${[['Application', application], ...columns]} rows=${applications.items} />
      <${Pager} page=${applications} />
    <//>
    <${Breakdown} total=${total} measures=${measures} notes=${notes} />
    <${Caveats} total=${total} unknown=${unknown} notes=${notes} />`;
}

/** @param {{total: Api.SavingsLine, measures: Measure[]}} props */
function Forced({ total, measures }) {
  const amounts = measures.flatMap(({ name, unit, of }) => {
    const amount = of(soundRate(total)?.savedByForcedMoves ?? total.savedBy.forced);
    return amount ? `${name.toLowerCase()} ${savingText(amount, unit)}` : [];
  });
  if (!total.outagesAvoided && !amounts.length) return null;
  return html`
    <${Notice} tone=${total.outagesAvoided ? 'good' : 'info'}>
      ${total.outagesAvoided > 0 && html`<p><strong>${count(total.outagesAvoided, 'outage')} avoided</strong> by failover in this time.</p>`}
      ${amounts.length > 0 && html`<p>Failovers and other forced moves are nobody’s choice, and count apart${soundRate(total) && '. Per month'}: ${amounts.join(', ')}.</p>`}
    <//>`;
}

/** @param {{namespace: string | null}} props */
function Months({ namespace }) {
  const query = { since: ALL_MONTHS, namespace };
  /** @type {Api.SavingsMonth[]} */
  const months = useResource(withQuery('/savings', { ...query, limit: 1 }), never).data?.months ?? [];
  if (!months.length) return null;
  /** @param {Api.SavingsMonth} month */
  const name = ({ month, countedSeconds }) =>
    html`<strong>${monthName(month)}</strong><p class="small muted">${span(countedSeconds)} counted</p>`;
  /** @type {import('../parts/table.js').Columns<Api.SavingsMonth>} */
  const columns = [
    ['Month', name],
    ['Outages avoided', ({ total }) => total.outagesAvoided, 'number'],
    ...measuresOf(...months.map(({ total }) => total.used)).map(monthColumn),
  ];
  return html`
    <${Card} title="By month" note="Sums of the last 35 days, in UTC. The CSV has each team’s." aside=${html`<${Download} query=${query} by="month" />`}>
      <${Table} columns=${columns} rows=${months.toReversed()} />
    <//>`;
}

/** @param {string} month such as 2026-05 */
const monthName = (month) =>
  new Date(`${month}-01T00:00Z`).toLocaleDateString('en-GB', { month: 'long', year: 'numeric', timeZone: 'UTC' });

/** @param {Api.SavingsLine} line */
function movesCell({ moves, outagesAvoided }) {
  return html`${moves}${outagesAvoided > 0 && html`<p class="small muted">${count(outagesAvoided, 'outage')} avoided</p>`}`;
}

/** @type {(measure: Measure) => import('../parts/table.js').Columns<Api.SavingsLine>[number]} */
const rateColumn = (measure) => [
  `${measure.name} a month`,
  ({ perMonth }) => (perMonth && !perMonth.rough ? savedCell(perMonth, measure) : NONE),
  'number',
];

/** @type {(measure: Measure) => import('../parts/table.js').Columns<Api.SavingsMonth>[number]} */
const monthColumn = (measure) => [measure.name, ({ total }) => savedCell(total, measure), 'number'];

/** @type {(measure: Measure) => import('../parts/table.js').Columns<Api.SavingsLine>[number]} */
const sumColumn = (measure) => [measure.name, (line) => savedCell(line, measure), 'number'];

/** @type {(sums: ChoiceSums, measure: Measure) => Children} */
function savedCell({ used, baseline, savedByChoice }, { unit, of }) {
  const [saved, reference] = [of(savedByChoice), of(baseline) ?? 0];
  if (saved == null) return NONE;
  return html`
    ${saved ? html`<span class="difference ${saved < 0 ? 'warning' : 'good'}">${savingText(saved, unit)}</span>` : html`<span class="muted">no change</span>`}
    <p class="small muted">${saved && reference > 0 ? `${percent(Math.abs(saved) / reference)} · ` : ''}${quantity(of(used) ?? 0, unit)} used</p>`;
}

/** @param {{measure: Measure, total: Api.SavingsLine, period: string, periods: Api.SavingsReport['periods']}} props */
function Total({ measure: { name, unit, of }, total, period, periods }) {
  const rate = soundRate(total);
  const sums = rate ?? total;
  const [used, baseline, saved] = [of(sums.used), of(sums.baseline), of(sums.savedByChoice)];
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
    <${Card} title=${name} aside=${html`<${Difference} amount=${baseline - saved} reference=${baseline} />`}>
      <div class="body">
        <p><span class="figure">${quantity(Math.abs(saved), unit)}</span> ${saved < 0 ? 'more' : 'saved'} ${rate ? 'a month' : 'so far'}</p>
        <p class="small muted">${rate ? `Projected ${basisOf(rate)}.` : NEEDS_A_DAY}</p>
        <div class="amounts small">${bar('Used', used, 'series-0')}${bar('Without moves', baseline, 'neutral')}</div>
      </div>
      ${periods.length > 1 && html`<${Chart} label=${name} unit=${unit} series=${series} />`}
    <//>`;
}
