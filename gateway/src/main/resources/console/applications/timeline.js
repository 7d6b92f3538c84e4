import { setParameters, useParameter } from '../lib/address.js';
import { capital, causeName, moment, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { useNow } from '../lib/resource.js';
import { useClusterColour } from '../parts/cluster-colour.js';
import { Sentence } from '../parts/code.js';
import { Card, Empty } from '../parts/layout.js';
import { ClusterLink } from '../parts/links.js';
import { outagesOf } from '../parts/outages.js';

const STAYS_PER_LANE = 8;
/** The least distance between two labels of the axis, in percent. */
const LABEL_ROOM = 13;

/**
 * Maps times to percent. A gap between two events takes room by the logarithm of its length, so that a move of
 * seconds is seen beside a night without one.
 * @param {number[]} times
 */
function foldedScale(times) {
  const sorted = [...new Set(times)].sort((a, b) => a - b);
  let sum = 0;
  const sums = sorted.map((time, index) => {
    sum += index ? Math.log1p((time - sorted[index - 1]) / 2000) : 0;
    return sum;
  });
  return new Map(sorted.map((time, index) => [time, (100 * sums[index]) / (sum || 1)]));
}

/** @param {Map<number, number>} scale */
function labelsOf(scale) {
  let last = -LABEL_ROOM;
  return [...scale].filter(([, left]) => {
    if (left - last < LABEL_ROOM || left > 100 - LABEL_ROOM) return false;
    last = left;
    return true;
  });
}

/**
 * One lane for each component or numbered slot, with a bar for each stay in a cluster. Bars overlap while both copies exist.
 * The bar of a lost cluster ends when the cluster fell silent, and an outage follows until the component serves again.
 * @param {{lanes: Api.Lane[]}} props
 */
export function Timeline(props) {
  const lanes = props.lanes
    .filter(({ slot, stays }) => !slot || stays.length)
    .map((lane) => (lane.slot ? { ...lane, component: `${lane.component} ${lane.slot}` } : lane));
  const clock = useNow(2000);
  const chosen = useParameter('stay');
  const colour = useClusterColour();
  const stays = lanes.flatMap(({ component, stays: all }) =>
    all
      .map((stay, index) => ({ ...stay, component, row: index % 2, id: `${component}@${stay.from ?? ''}` }))
      .slice(-STAYS_PER_LANE),
  );
  if (!stays.length)
    return html`<${Card} title="Timeline"><${Empty} icon="moves" title="Nothing has been placed yet" /><//>`;
  // The other slots of a spread component serve on, so the gap of one slot is no outage.
  const outages = lanes.flatMap(({ component, slot }) => {
    if (slot) return [];
    const own = stays.filter((stay) => stay.component === component);
    return outagesOf(own).map((outage) => ({
      ...outage,
      component,
      row: own.find(({ until, lost }) => lost && until === outage.from)?.row,
    }));
  });
  const times = [...stays, ...outages].flatMap(({ from, until }) =>
    [from, until].flatMap((time) => (time ? Date.parse(time) : [])),
  );
  const now = Math.max(clock, Math.max(...times) + 2000);
  // A stay without a start is older than the records, and begins at the left edge.
  const edge = stays.some(({ from }) => !from) ? [Math.min(now, ...times) - 60_000] : [];
  const scale = foldedScale([...edge, ...times, now]);
  const selected = stays.find(({ id }) => id === chosen);
  /** @type {(from?: string, until?: string) => {left: string, width: string}} */
  const extent = (from, until) => {
    const left = from ? (scale.get(Date.parse(from)) ?? 0) : 0;
    const right = scale.get(until ? Date.parse(until) : now) ?? 100;
    return { left: `${left}%`, width: `${Math.max(0, right - left)}%` };
  };
  /** @param {(typeof outages)[number]} outage */
  const gap = ({ component, cluster, from, until, row }) => {
    const length = span(((until ? Date.parse(until) : now) - Date.parse(from)) / 1000);
    const text = `${component} ${until ? 'was' : 'has been'} down for ${length}: ${cluster} stopped responding at ${moment(from)}`;
    return html`<div class="outage row-${row}" role="img" style=${extent(from, until)} aria-label=${text} title=${text}><span>Down ${length}</span></div>`;
  };
  /** @param {(typeof stays)[number]} stay */
  const bar = ({ id, component, cluster, from, until, row }) => html`
      <button type="button" key=${id} class="stay ${colour(cluster)} row-${row} ${until ? '' : 'present'}"
        style=${extent(from, until)} aria-pressed=${id === chosen} title=${cluster}
        aria-label="${component} on ${cluster} ${from ? `from ${moment(from)}` : 'at first'}" onClick=${() => setParameters({ stay: id === chosen ? null : id })}>
        <span>${cluster}</span>
      </button>`;
  const labels = labelsOf(scale).filter(([time]) => !edge.includes(time));
  return html`
    <${Card} title="Timeline" note="Quiet times are shortened. Select a bar for the reason of that decision.">
      <div class="timeline-frame"><div class="timeline">
        ${lanes.map(
          ({ component }) => html`
            <strong>${component}</strong>
            <div class="lane">
              ${labels.map(([, left]) => html`<i style=${{ left: `${left}%` }} />`)}
              ${stays.filter((stay) => stay.component === component).map(bar)}
              ${outages.filter((outage) => outage.component === component).map(gap)}
            </div>`,
        )}
        <div class="axis">${labels.map(([time, left]) => html`<span style=${{ left: `${left}%` }}>${moment(time)}</span>`)}<span>now</span></div>
      </div></div>
      ${selected && html`<${Reason} stay=${selected} now=${now} />`}
    <//>`;
}

/** @param {{stay: Api.Stay & {component: string}, now: number}} props */
const Reason = ({ stay: { component, cluster, from, until, cause, why, lost }, now }) => html`
  <footer role="status">
    <p>
      <strong>${component} on <${ClusterLink} name=${cluster} /></strong>
      ${from && html`<span class="muted"> from ${moment(from)}, for ${span(((until ? Date.parse(until) : now) - Date.parse(from)) / 1000)}</span>`}
      ${lost && html`<span class="muted">, until the cluster was lost</span>`}
      ${cause && html` <span class="chip">${causeName(cause)}</span>`}
    </p>
    <p><${Sentence} text=${capital(why ?? '') || 'The reason is no longer known.'} /></p>
  </footer>`;
