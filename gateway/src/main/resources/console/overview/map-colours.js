// The value by which the map is coloured, with its legend and its time slider.
import { useState } from 'preact/hooks';
import { setParameters, useParameter, withQuery } from '../lib/address.js';
import { metricName, minute, number, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { presentValues } from './map-layout.js';

const METRICS = ['carbon.intensity', 'energy.price', 'cost.node', 'power.node'];

/** @typedef {{metric: string, unit: string, values: Map<string, number>, ends: number[]}} Colouring */

/**
 * Returns the colouring that the address asks for, and its controls. Without a choice, the first metric in which
 * clusters differ is taken. Other times are fetched only when the user asks for them.
 * @type {(clusters: MappedCluster[]) => {colouring?: Colouring, controls: Children}}
 */
export function useColouring(clusters) {
  const offered = METRICS.filter((one) => presentValues(clusters, one).values.size);
  const asked = useParameter('colour');
  const usual = offered.find((one) => new Set(presentValues(clusters, one).values.values()).size > 1);
  const metric = asked ? offered.find((one) => one === asked) : usual;
  const [sliding, setSliding] = useState(false);
  const [time, setTime] = useState(/** @type {number | null} */ (null));
  const fetched = useResource(sliding && metric ? withQuery('/curves', { measure: metric }) : null, never).data;
  /** @type {Api.ComparedCurves | undefined} */
  const curves = fetched?.metric === metric ? fetched : undefined;
  const index = curves ? curves.times.filter((one) => one <= (time ?? curves.now)).length - 1 : 0;
  const colouring = metric ? (curves ? atTime(curves, Math.max(0, index)) : atPresent(clusters, metric)) : undefined;
  const toggle = () => {
    setSliding(!sliding);
    setTime(null);
  };
  const controls =
    offered.length > 0 &&
    html`
      <div class="map-colours small">
        <select aria-label="Value that colours the map" value=${metric ?? 'none'}
          onChange=${(/** @type {InputOf} */ event) => setParameters({ colour: event.currentTarget.value })}>
          ${offered.map((one) => html`<option value=${one}>${metricName(one)}</option>`)}
          <option value="none">No colour</option>
        </select>
        ${colouring && html`<${Scale} ...${colouring} />`}
        ${curves && html`<${Slider} curves=${curves} index=${index} setTime=${setTime} />`}
        ${colouring && html`<button type="button" aria-expanded=${sliding} onClick=${toggle}>${sliding ? 'Back to now' : 'Other times'}</button>`}
      </div>`;
  return { colouring, controls };
}

/** @param {number[]} values */
const endsOf = (values) => (values.length ? [Math.min(...values), Math.max(...values)] : [0, 0]);

/** @type {(clusters: MappedCluster[], metric: string) => Colouring} */
function atPresent(clusters, metric) {
  const { unit, values } = presentValues(clusters, metric);
  return { metric, unit, values, ends: endsOf([...values.values()]) };
}

/**
 * Returns the colouring at one of the times. The scale spans all times, so that colours can be compared while sliding.
 * @type {(curves: Api.ComparedCurves, index: number) => Colouring}
 */
export function atTime({ metric, unit, clusters }, index) {
  const values = new Map();
  for (const [cluster, series] of Object.entries(clusters)) {
    if (series[index] != null) values.set(cluster, series[index]);
  }
  return {
    metric,
    unit,
    values,
    ends: endsOf(Object.values(clusters).flatMap((all) => all.filter((one) => one != null))),
  };
}

/** @param {Colouring} props */
const Scale = ({ ends: [low, high], unit }) =>
  html`<span class="scale muted">${number(low)}<i role="img" aria-label="to" />${quantity(high, unit)}</span>`;

/** @param {{curves: Api.ComparedCurves, index: number, setTime: (time: number | null) => void}} props */
function Slider({ curves: { times, now }, index, setTime }) {
  const time = times[Math.max(0, index)];
  const text = time === now ? 'Now' : `${time > now ? 'Expected at' : 'At'} ${minute(time * 1000)}`;
  /** @param {InputOf} event */
  const slide = ({ currentTarget: { valueAsNumber } }) =>
    setTime(times[valueAsNumber] === now ? null : times[valueAsNumber]);
  return html`
    <input type="range" aria-label="Time of the colours" aria-valuetext=${text} max=${times.length - 1} value=${index} onInput=${slide} />
    <strong>${text}</strong>`;
}
