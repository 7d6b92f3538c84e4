import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { html } from '../lib/html.js';

/** @typedef {{kind: string, from?: string, to?: string}} Arrow */

/** More arrows could not be told apart; the lists beside the map have all. */
const MOST = 24;
const BOW = 30;

/**
 * Draws arrows between the tiles of the map that contains it, one for each kind and pair of clusters.
 * The dots of a group share their arrows.
 * @param {{arrows: Arrow[]}} props
 */
export function Arrows({ arrows }) {
  const canvas = useRef(/** @type {SVGElement | null} */ (null));
  const [paths, setPaths] = useState(/** @type {{kind: string, line: string, head: string}[]} */ ([]));
  useLayoutEffect(() => {
    const map = canvas.current?.parentElement;
    if (!map) return;
    const sizes = new ResizeObserver(() => {
      const next = layOut(map, arrows);
      setPaths((old) => (JSON.stringify(old) === JSON.stringify(next) ? old : next));
    });
    sizes.observe(map);
    return () => sizes.disconnect();
  }, [arrows]);
  return html`
    <svg ref=${canvas} class="arrows" aria-hidden="true">
      ${paths.map(({ kind, line, head }) => html`<g class=${kind}><path class="shaft" d=${line} /><path class="head" d=${head} /></g>`)}
    </svg>`;
}

/** @type {(map: HTMLElement, arrows: Arrow[]) => {kind: string, line: string, head: string}[]} */
function layOut(map, arrows) {
  const origin = map.getBoundingClientRect();
  const boxes = new Map();
  for (const tile of map.querySelectorAll('[data-cluster]')) {
    const { x, y, width, height } = (tile.closest('.dots') ?? tile).getBoundingClientRect();
    boxes.set(tile.getAttribute('data-cluster'), new DOMRect(x - origin.x, y - origin.y, width, height));
  }
  const drawable = arrows.filter(({ from, to }) => from !== to && boxes.has(from) && boxes.has(to));
  const curves = drawable.map(({ kind, from, to }) => ({ kind, ...curve(boxes.get(from), boxes.get(to)) }));
  return [...new Map(curves.map((one) => [one.kind + one.line, one])).values()].slice(0, MOST);
}

/**
 * Joins the edges of two tiles that face each other. Tiles in one row are joined by a bow above them.
 * @param {DOMRect} from
 * @param {DOMRect} to
 */
function curve(from, to) {
  const lean = Math.sign(Math.round(to.x - from.x)) * from.width * 0.2;
  const [x1, x2] = [from.x + from.width / 2 + lean, to.x + to.width / 2 - lean];
  const sameRow = Math.abs(from.y - to.y) < 2;
  const down = sameRow || to.y > from.y ? 1 : -1;
  const y1 = sameRow || down < 0 ? from.top : from.bottom;
  const tip = down > 0 ? to.top : to.bottom;
  const y2 = tip - down * 6;
  const [bend1, bend2] = sameRow ? [y1 - BOW, y1 - BOW] : [y1 + down * BOW, y2 - down * BOW];
  return { line: `M${x1} ${y1}C${x1} ${bend1} ${x2} ${bend2} ${x2} ${y2}`, head: `M${x2} ${tip}l-4 ${-down * 7}h8z` };
}
