import { useState } from 'preact/hooks';
import { percent, words } from '../lib/format.js';
import { html } from '../lib/html.js';

const OBJECTIVES = ['energy', 'cost', 'performance', 'carbon', 'latency'];

/** @param {Weights} weights */
export const positive = (weights) => Object.fromEntries(Object.entries(weights).filter(([, weight]) => weight > 0));

/** @param {Weights} weights */
const sum = (weights) => Object.values(weights).reduce((a, b) => a + b, 0);

/**
 * Returns `energy 75 %, cost 25 %`, or `energy` alone.
 * @param {Weights} weights
 */
export function weightsText(weights) {
  const used = Object.entries(positive(weights)).sort(([, a], [, b]) => b - a);
  return (
    used.map(([name, weight]) => (used.length > 1 ? `${name} ${percent(weight / sum(weights))}` : name)).join(', ') ||
    '–'
  );
}

/**
 * Returns `energy=3,cost=1`, the form of weights in an address.
 * @param {Weights} weights
 */
export const writeWeights = (weights) =>
  Object.entries(positive(weights))
    .map((entry) => entry.join('='))
    .join(',');

/** @type {(text: string) => Weights} */
export const readWeights = (text) =>
  positive(
    Object.fromEntries(
      text
        .split(',')
        .map((pair) => pair.split('='))
        .map(([name, weight]) => [name, Number(weight)]),
    ),
  );

/**
 * A slider for each built-in objective, and for each metric that the application weights.
 * @param {{weights: Weights, onChange: (weights: Weights) => void}} props
 */
export function WeightSliders({ weights, onChange }) {
  const [first] = useState(weights);
  const max = Math.max(1, ...Object.values(first));
  return html`
    <div class="sliders">
      ${[...new Set([...OBJECTIVES, ...Object.keys(first)])].map(
        (name) => html`
          <label>
            <span>${OBJECTIVES.includes(name) ? words(name) : name}</span>
            <input type="range" name=${name} min="0" max=${max} step=${max / 20} value=${weights[name] ?? 0}
              style=${{ '--filled': `${(100 * (weights[name] ?? 0)) / max}%` }}
              onInput=${(/** @type {InputOf} */ event) => onChange({ ...weights, [name]: Number(event.currentTarget.value) })} />
            <span class="muted">${Math.round((100 * (weights[name] ?? 0)) / (sum(weights) || 1))} %</span>
          </label>`,
      )}
    </div>`;
}
