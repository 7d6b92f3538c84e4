import { metricName, quantity, unitName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofCluster, useResource } from '../lib/resource.js';
import { Chart } from '../parts/chart.js';
import { Card, Loaded } from '../parts/layout.js';

/** @type {Record<string, string>} */
const OUTLOOKS = { Calendar: 'Published ahead', PastWeek: 'Forecast from last week' };

const ORDER = ['carbon.intensity', 'energy.price', 'cost.node', 'power.node'];

/**
 * Returns the curves that are worth a chart, carbon and prices first. A constant value is only in the table of values.
 * @param {Api.MetricCurve[]} curves
 */
export function changingCurves(curves) {
  const rank = (/** @type {Api.MetricCurve} */ { metric }) =>
    ORDER.includes(metric) ? ORDER.indexOf(metric) : ORDER.length;
  return curves
    .filter(({ past, forecast }) => new Set([...past, ...forecast].map(([, value]) => value)).size > 1)
    .sort((a, b) => rank(a) - rank(b));
}

/**
 * The past and the forecast of every metric that has changed or will change.
 * @param {{cluster: string, facts: Record<string, Api.Fact>}} props
 */
export function Curves({ cluster, facts }) {
  /** @param {{curves: Api.MetricCurve[]}} reply */
  const show = ({ curves }) => {
    const shown = changingCurves(curves);
    return (
      shown.length > 0 &&
      html`<div class="curves">${shown.map((curve) => html`<${CurveCard} key=${curve.metric} ...${curve} fact=${facts[curve.metric]} />`)}</div>`
    );
  };
  return html`<${Loaded} resource=${useResource(`/clusters/${cluster}/curves`, ofCluster(cluster))}>${show}<//>`;
}

/** @param {Api.MetricCurve & {fact?: Api.Fact}} props */
function CurveCard({ metric, unit, past, forecast, outlook, fact }) {
  const series = [
    { name: 'Past', points: past },
    ...(forecast.length
      ? [
          {
            name: OUTLOOKS[outlook] ?? 'Forecast',
            points: [...past.slice(-1), ...forecast.filter(([at]) => at > (past.at(-1)?.[0] ?? 0))],
            dashed: true,
          },
        ]
      : []),
  ];
  return html`
    <${Card} title=${metricName(metric)} note=${fact?.basis && `Estimated for ${fact.basis}`} aside=${html`<strong>${fact?.value == null ? unitName(unit) : quantity(fact.value, unit)}</strong>`}>
      <${Chart} label=${metricName(metric)} unit=${unit} series=${series} />
    <//>`;
}
