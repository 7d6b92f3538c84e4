import { percent, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';

/** @typedef {{name: string, unit: string, of: (consumption?: Api.Consumption) => number | undefined}} Measure */

/**
 * Returns money in each currency of the given amounts, then energy and carbon.
 * @param {(Api.Consumption | undefined)[]} amounts
 * @returns {Measure[]}
 */
export function measuresOf(...amounts) {
  const currencies = [...new Set(amounts.flatMap((amount) => Object.keys(amount?.money ?? {})))];
  /** @type {(unit: string) => Measure} */
  const money = (unit) => ({
    name: currencies.length > 1 ? `Money (${unit})` : 'Money',
    unit,
    of: (c) => c?.money?.[unit],
  });
  return [
    ...(currencies.length ? currencies : ['EUR']).map(money),
    { name: 'Energy', unit: 'Wh', of: (c) => c?.wattHours },
    { name: 'Carbon', unit: 'g', of: (c) => c?.grams },
  ];
}

/** @type {(amounts: Api.Consumption, unit: string) => number | undefined} */
export const amountIn = (amounts, unit) =>
  measuresOf(amounts)
    .find((measure) => measure.unit === unit)
    ?.of(amounts);

/**
 * Returns a saving in words and without a sign: `2 EUR saved`, or `2 EUR more` for a loss.
 * @type {(saved: number, unit: string) => string}
 */
export const savingText = (saved, unit) =>
  saved ? `${quantity(Math.abs(saved), unit)} ${saved < 0 ? 'more' : 'saved'}` : 'no change';

/**
 * Says how much less or more an amount is than its reference.
 * @param {{amount: number, reference: number}} props
 */
export function Difference({ amount, reference }) {
  const share = reference ? (amount - reference) / Math.abs(reference) : Math.sign(amount);
  if (Math.abs(share) < 0.0005) return html`<span class="difference muted">no change</span>`;
  const size = reference ? `${percent(Math.abs(share))} ` : '';
  return html`<span class="difference ${share < 0 ? 'good' : 'warning'}">${share < 0 ? `↓ ${size}less` : `↑ ${size}more`}</span>`;
}

/**
 * Returns the reference to show beside an amount, or their difference if both would be written alike.
 * @type {(amount: number, reference: number, unit: string) => string}
 */
export const beside = (amount, reference, unit) =>
  quantity(amount, unit) === quantity(reference, unit)
    ? savingText(reference - amount, unit)
    : `instead of ${quantity(reference, unit)}`;

/**
 * Compares money, energy and carbon with a reference.
 * @param {{amount?: Api.Consumption, reference?: Api.Consumption}} props
 */
export const Comparison = ({ amount, reference }) => html`
  <dl class="comparison">
    ${measuresOf(amount, reference).map(({ name, unit, of }) => {
      const [value, other] = [of(amount), of(reference)];
      if (value == null || other == null) return html`<div><dt>${name}</dt><dd class="muted">not known</dd></div>`;
      return html`
        <div>
          <dt>${name}</dt>
          <dd><strong>${quantity(value, unit)}</strong>${Math.abs(value - other) > Math.abs(other) * 1e-9 && html`<span class="muted small">${beside(value, other, unit)}</span>`}</dd>
          <dd><${Difference} amount=${value} reference=${other} /></dd>
        </div>`;
    })}
  </dl>`;
