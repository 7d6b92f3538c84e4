// The drawing of a component's path. It is SVG, so that the style sheets colour it in both themes.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { causeName, moment, number, quantity, unitName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { outagesOf } from '../parts/outages.js';
import {
  corners,
  cut,
  firstKnown,
  known,
  outline,
  scale,
  seconds,
  spread,
  timeTicks,
  valueTicks,
  varies,
} from './geometry.js';
import { reasonOf } from './words.js';

/** @typedef {import('./geometry.js').Scale} Scale */
/** @typedef {{path: Api.ComponentPath, x: Scale, y: Scale, colour: (cluster: string) => string, slope: number}} Drawing */

const TOP = 44;
const LABEL_HEIGHT = 15;
const LETTER_WIDTH = 6.7;
const NARROW = 560;

/** @param {Api.PathLeg} leg */
export const legId = ({ cluster, from, foreseen }) => `${cluster}@${foreseen ? from?.slice(0, 16) : (from ?? '')}`;

/**
 * @param {{path: Api.ComponentPath, label: string, colour: Drawing['colour'], selected?: Api.PathLeg, select: (leg: Api.PathLeg) => void}} props
 */
export function Plot({ path, label, colour, selected, select }) {
  const frame = useRef(/** @type {HTMLElement | null} */ (null));
  const [width, setWidth] = useState(0);
  const [pointed, setPointed] = useState(/** @type {number | null} */ (null));
  useLayoutEffect(() => {
    const element = frame.current;
    if (!element) return;
    const sizes = new ResizeObserver(() => setWidth(element.clientWidth));
    sizes.observe(element);
    setWidth(element.clientWidth);
    return () => sizes.disconnect();
  }, []);
  const { times, lines, others, now } = path;
  const narrow = width < NARROW;
  const bottom = TOP + Math.max(varies(path) ? (narrow ? 190 : 236) : 110, (lines.length + 1) * LABEL_HEIGHT);
  const values = [...lines.map((line) => line.values), others?.low ?? [], others?.high ?? []].flatMap(known);
  const ticks = valueTicks(values);
  const longest = Math.max(9, ...lines.map(({ cluster }) => cluster.length));
  const letters = Math.min(longest, narrow ? 11 : 24);
  const left = 12 + LETTER_WIDTH * Math.max(...ticks.map((tick) => number(tick).length));
  const right = Math.max(left + 1, width - 18 - letters * LETTER_WIDTH);
  const [start, end] = [firstKnown(path), times[times.length - 1]];
  const toX = scale([start, end], [left, right]);
  /** @type {Drawing} */
  const drawing = {
    path,
    colour,
    slope: Math.min(3600, (end - start) / 30),
    x: (time) => toX(Math.min(end, Math.max(start, time))),
    y: scale([ticks[0], ticks[ticks.length - 1]], [bottom, TOP]),
  };
  const { x, y } = drawing;
  /** @param {PointerEvent} event */
  const point = ({ clientX }) => {
    const offset = clientX - (frame.current?.getBoundingClientRect().x ?? 0);
    setPointed(offset < left || offset > right ? null : times.filter((time) => x(time) <= offset).length - 1);
  };
  const hours = timeTicks(start, end, (right - left) / 72);
  return html`
    <div class="plot" ref=${frame}>
      <svg width=${width} height=${bottom + 24} role="img" aria-label=${label} onPointerMove=${point} onPointerLeave=${() => setPointed(null)}>
        <rect class="future" x=${x(now)} y=${TOP} width=${right - x(now)} height=${bottom - TOP} />
        <text y=${TOP - 12}>${unitName(path.unit)}</text>
        ${ticks.map(
          (tick) => html`
            <path class="grid" d="M${left} ${y(tick)}H${right}" />
            <text x=${left - 8} y=${y(tick) + 4} text-anchor="end">${number(tick)}</text>`,
        )}
        ${hours.map((time) => html`<text x=${x(time)} y=${bottom + 17} text-anchor="middle">${timeLabel(time)}</text>`)}
        ${others && html`<${Others} ...${drawing} low=${others.low} high=${others.high} />`}
        <${Lines} ...${drawing} />
        <path class="now" d="M${x(now)} ${TOP - 6}V${bottom}" />
        <text class="strong" x=${x(now)} y=${TOP - 10} text-anchor="middle">now</text>
        ${right - x(now) > 110 && path.outlook !== 'None' && html`<text x=${right} y=${TOP - 10} text-anchor="end">forecast</text>`}
        <${Legs} ...${drawing} selected=${selected} select=${select} bottom=${bottom} />
        <${Labels} ...${drawing} letters=${letters} bottom=${bottom} />
        ${pointed != null && times[pointed] && html`<path class="pointer" d="M${x(times[pointed])} ${TOP}V${bottom}" />`}
      </svg>
      <${Strip} ...${drawing} selected=${selected} select=${select} />
      ${pointed != null && times[pointed] && html`<${Readout} ...${drawing} index=${pointed} width=${width} />`}
    </div>`;
}

/** @param {number} time */
function timeLabel(time) {
  const date = new Date(time * 1000);
  const clock = date.toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
  return clock === '00:00' ? date.toLocaleDateString('en-GB', { weekday: 'short', day: 'numeric' }) : clock;
}

/** @type {(values: Api.SampledValues, drawing: Drawing) => import('./geometry.js').Point[]} */
const lineOf = (values, { path: { times }, slope }) =>
  corners(
    times.map((time, index) => [time, values[index]]),
    times[times.length - 1],
    slope,
  );

/** @param {Drawing} drawing */
function Lines(drawing) {
  const { path, x, y, colour } = drawing;
  return path.lines.map(
    ({ cluster, values, available }) =>
      html`<path class="thin ${colour(cluster)} ${available ? '' : 'closed'}" d=${outline(lineOf(values, drawing), x, y)} />`,
  );
}

/** @param {Drawing & {low: Api.SampledValues, high: Api.SampledValues}} props */
function Others({ low, high, ...drawing }) {
  const around = [...lineOf(low, drawing), ...lineOf(high, drawing).reverse()].filter(([, value]) => value != null);
  return html`<path class="others" d=${outline(around, drawing.x, drawing.y)} />`;
}

/** @type {(leg: Api.PathLeg, path: Api.ComponentPath) => number[]} */
const extentOf = ({ from, until }, { times }) => [
  Math.max(times[0], from ? seconds(from) : 0),
  Math.min(times[times.length - 1], until ? seconds(until) : Infinity),
];

/**
 * Returns the words above the marks, by the index of the stay. Where words would overlap, the next move goes first,
 * then the moves that were forced, then the newest.
 * @param {Drawing} drawing
 */
function notesOf({ path: { legs, times }, x }) {
  const next = legs.findIndex(({ foreseen }) => foreseen);
  const notes = legs.flatMap(({ from, cause, foreseen }, index) => {
    if (!from || !cause || !index || (foreseen && index !== next)) return [];
    const text = index === next ? 'Next move' : causeName(cause);
    const [at, half] = [x(seconds(from)), (text.length * LETTER_WIDTH) / 2];
    const rank = index === next ? 0 : cause === 'BetterOffer' ? 2 : 1;
    return at - half < x(times[0]) ? [] : { index, text, at, half, rank };
  });
  /** @type {typeof notes} */
  const placed = [];
  for (const note of notes.sort((a, b) => a.rank - b.rank || b.index - a.index)) {
    const repeats = note.rank === 2 && placed.some(({ rank }) => rank === 2);
    if (!repeats && placed.every(({ at, half }) => Math.abs(at - note.at) > half + note.half)) placed.push(note);
  }
  return new Map(placed.map(({ index, text }) => [index, text]));
}

/**
 * The bold line, solid up to now and dashed after it, with a mark where each move arrives.
 * @param {Drawing & {selected?: Api.PathLeg, select: (leg: Api.PathLeg) => void, bottom: number}} props
 */
function Legs({ selected, select, bottom, ...drawing }) {
  const { path, x, y, colour, slope } = drawing;
  const { legs, now } = path;
  // A stay follows the thin line of its cluster. A cluster without such a line has only the values of the stay.
  const parts = legs.map((leg) => {
    const [from, until] = extentOf(leg, path);
    const thin = path.lines.find(({ cluster }) => cluster === leg.cluster);
    const line = thin
      ? lineOf(thin.values, drawing)
      : corners(/** @type {[number, number][]} */ (leg.points), until, slope);
    return { from, until, line, whole: cut(line, from, until) };
  });
  const lines = parts.map(
    ({ from, until, line }, index) => html`
      <path class="bold ${colour(legs[index].cluster)}" d=${outline(cut(line, from, Math.min(until, now)), x, y)} />
      <path class="bold coming ${colour(legs[index].cluster)}" d=${outline(cut(line, Math.max(from, now), until), x, y)} />`,
  );
  const notes = notesOf(drawing);
  const moves = legs.flatMap((leg, index) => {
    const [arrival, departure] = [parts[index].whole[0]?.[1], parts[index - 1]?.whole.at(-1)?.[1]];
    if (!leg.from || arrival == null || seconds(leg.from) < path.times[0]) return [];
    const [across, down] = [x(parts[index].from), y(arrival)];
    const note = notes.get(index);
    return html`
      <g class="mark ${colour(leg.cluster)} ${leg.foreseen ? 'coming' : ''}" onClick=${() => select(leg)}>
        <title>${moment(leg.from)}, to ${leg.cluster}. ${reasonOf(leg)}</title>
        ${note && html`<path class="leader" d="M${across} 17V${down}" /><text x=${across} y="12" text-anchor="middle">${note}</text>`}
        ${departure != null && html`<path d="M${across} ${y(departure)}V${down}" />`}
        ${leg === selected && html`<circle class="halo" cx=${across} cy=${down} r="10" />`}
        <circle cx=${across} cy=${down} r="4.5" />
      </g>`;
  });
  const outages = outagesOf(legs.filter(({ foreseen }) => !foreseen)).map(({ from, until }) => {
    const [start, end] = [x(seconds(from)), x(until ? seconds(until) : now)];
    return html`<rect class="outage" x=${start - 1.5} y=${TOP} width=${end - start + 3} height=${bottom - TOP} />`;
  });
  return [outages, lines, moves];
}

/** @param {Drawing & {letters: number, bottom: number}} props */
function Labels({ letters, bottom, ...drawing }) {
  const { path, x, y, colour } = drawing;
  const { lines, others, times, legs } = path;
  const last = (/** @type {Api.SampledValues} */ values) => y(lineOf(values, drawing).at(-1)?.[1] ?? 0);
  const here = legs.filter(({ foreseen, lost }) => !foreseen && !lost).at(-1)?.cluster;
  const labels = [
    ...lines.map(({ cluster, values }) => ({ name: cluster, tone: colour(cluster), at: last(values) })),
    ...(others
      ? [{ name: `${others.clusters} others`, tone: 'neutral', at: (last(others.low) + last(others.high)) / 2 }]
      : []),
  ];
  const places = spread(
    labels.map(({ at }) => at),
    LABEL_HEIGHT,
    TOP,
    bottom,
  );
  const right = x(times[times.length - 1]);
  return labels.map(
    ({ name, tone, at }, index) => html`
      <g class="label ${tone}">
        <path d="M${right} ${at}L${right + 10} ${places[index]}" />
        <text class=${name === here ? 'strong' : ''} x=${right + 14} y=${places[index] + 4}>${shortened(name, letters)}</text>
      </g>`,
  );
}

/**
 * Cuts the start off a name, at a hyphen if enough is left, because the names of clusters often differ only at their end.
 * @type {(name: string, letters: number) => string}
 */
const shortened = (name, letters) =>
  name.length <= letters ? name : `…${name.slice(1 - letters).replace(/^[^-]*-(?=.{4})/, '')}`;

/**
 * The stays as a row of buttons below the axis, by which a keyboard reaches the reason of each move.
 * @param {Drawing & {selected?: Api.PathLeg, select: (leg: Api.PathLeg) => void}} props
 */
const Strip = ({ path, x, colour, selected, select }) => html`
  <div class="strip" role="group" aria-label="Stays of ${path.component}">
    ${path.legs.map((leg) => {
      const [start, end] = extentOf(leg, path).map(x);
      const name = `${leg.foreseen ? 'Foreseen: ' : ''}${leg.cluster} ${leg.from ? `from ${moment(leg.from)}` : 'at first'}`;
      return (
        end > start &&
        html`
          <button type="button" key=${legId(leg)} class="stay ${colour(leg.cluster)} ${leg.foreseen ? 'coming' : ''}"
            style=${{ left: `${start}px`, width: `${end - start - 1}px` }} aria-pressed=${leg === selected}
            aria-label=${name} title=${name} onClick=${() => select(leg)}>
            ${end - start > 48 && html`<span>${leg.cluster}</span>`}
          </button>`
      );
    })}
  </div>`;

/** @param {Drawing & {index: number, width: number}} props */
function Readout({ path: { times, lines, unit }, x, colour, index, width }) {
  const at = x(times[index]);
  const rows = lines.flatMap(({ cluster, values }) => known([values[index]]).map((value) => ({ cluster, value })));
  return html`
    <div class="readout small" aria-hidden="true" style=${at < width / 2 ? { left: `${at + 14}px` } : { right: `${width - at + 14}px` }}>
      <strong>${moment(times[index] * 1000)}</strong>
      ${rows
        .sort((a, b) => b.value - a.value)
        .map(
          ({ cluster, value }) =>
            html`<p><span class="swatch ${colour(cluster)}">${cluster}</span>${quantity(value, unit)}</p>`,
        )}
    </div>`;
}
