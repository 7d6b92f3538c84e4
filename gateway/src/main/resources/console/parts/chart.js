import { useEffect, useRef, useState } from 'preact/hooks';
import { moment, quantity, unitName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { theme } from '../lib/preferences.js';
import { useStore } from '../lib/store.js';

/** @typedef {{name: string, points: [number, number][], dashed?: boolean, muted?: boolean}} Series */

const HEIGHT = 190;

/**
 * Draws values over time, as steps. uPlot is loaded with the first chart, so other pages do not pay for it.
 * @param {{label: string, unit: string, series: Series[]}} props
 */
export function Chart({ label, unit, series }) {
  const frame = useRef(/** @type {HTMLElement | null} */ (null));
  const [library, setLibrary] = useState(/** @type {{default: typeof import('uplot')} | null} */ (null));
  const [failed, setFailed] = useState(false);
  const [pointed, setPointed] = useState('');
  const colours = useStore(theme);
  useEffect(() => void import('uplot').then(setLibrary, () => setFailed(true)), []);
  useEffect(() => {
    const element = frame.current;
    if (!library || !element) return;
    const Plot = library.default;
    const data = Plot.join(series.map(({ points }) => [points.map(([at]) => at), points.map(([, value]) => value)]));
    /** @param {import('uplot')} plot */
    const point = ({ cursor: { idx } }) => setPointed(idx == null ? '' : reading(data, idx, series, unit));
    const plot = new Plot({ ...options(Plot, element, series, unit), hooks: { setCursor: [point] } }, data, element);
    const sizes = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT }));
    sizes.observe(element);
    return () => {
      sizes.disconnect();
      plot.destroy();
    };
  }, [library, colours, JSON.stringify(series)]);
  const values = series.flatMap(({ points }) => points.map(([, value]) => value));
  const range = `from ${quantity(Math.min(...values), unit)} to ${quantity(Math.max(...values), unit)}`;
  const legend = series.map(
    ({ name, dashed, muted }) =>
      html`<span class="key ${dashed ? 'dashed' : ''} ${muted ? 'muted' : ''}">${name}</span>`,
  );
  return html`
    <figure class="chart">
      <div ref=${frame} role="img" aria-label="${label}, ${range}" />
      <figcaption>${failed ? 'The chart did not load. Reload the page.' : pointed || (series.length > 1 && legend)}</figcaption>
    </figure>`;
}

/** @type {(data: import('uplot').AlignedData, index: number, series: Series[], unit: string) => string} */
function reading(data, index, series, unit) {
  const values = series.flatMap(({ name }, column) => {
    const value = data[column + 1][index];
    return value == null ? [] : [`${name} ${quantity(value, unit)}`];
  });
  return [moment(data[0][index] * 1000), ...values].join(' · ');
}

/** @type {(Plot: typeof import('uplot'), element: HTMLElement, series: Series[], unit: string) => import('uplot').Options} */
function options(Plot, element, series, unit) {
  // A canvas cannot read variables, so the style sheet lends it these properties of the frame.
  const {
    color: text,
    borderColor: grid,
    caretColor: line,
    outlineColor: area,
    fontFamily,
  } = getComputedStyle(element);
  const axis = { stroke: text, font: `11px ${fontFamily}`, ticks: { show: false } };
  return {
    width: element.clientWidth,
    height: HEIGHT,
    legend: { show: false },
    padding: [10, 18, 0, 0],
    cursor: { y: false, points: { show: false }, drag: { x: false } },
    scales: { y: { range: (_, low, high) => [Math.min(0, low), high > 0 ? high * 1.1 : 1] } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 80,
        grid: { show: false },
        values: (_, ticks, __, ___, step) => ticks.map((at) => tick(at, step)),
      },
      {
        ...axis,
        size: 64 + 5 * unitName(unit).length,
        grid: { stroke: grid, width: 1 },
        values: (_, ticks) => ticks.map((value) => quantity(value, unit)),
      },
    ],
    series: [
      {},
      ...series.map(({ dashed, muted, points }) => ({
        stroke: muted ? text : line,
        fill: dashed ? undefined : area,
        dash: dashed ? [5, 4] : [],
        width: 2,
        points: { show: points.length === 1 },
        paths: Plot.paths.stepped?.({ align: 1 }),
      })),
    ],
  };
}

/** @type {(seconds: number, step: number) => string} */
function tick(seconds, step) {
  const date = new Date(seconds * 1000);
  const time = date.toLocaleTimeString('en-GB');
  if (time === '00:00:00') return date.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return step < 60 ? time : time.slice(0, 5);
}
