// What the card and the page of advice share.
import { percent, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { amountIn } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';

/**
 * Returns a name for an address that stays while the amounts of the advice change.
 * @param {Api.Advice} advice
 */
export function adviceId({ kind, cluster, applications, question, title }) {
  if (kind === 'IdleWeight') return title;
  return [kind, cluster ?? applications[0], question?.placements?.[0].noConstraint].filter(Boolean).join(':');
}

/** @param {{advice: Api.Advice}} props */
export function Emblem({ advice: { kind, saving } }) {
  const [tone, icon] = saving
    ? [saving.tradeOff ? 'neutral' : 'good', 'savings']
    : kind === 'IdleWeight'
      ? ['neutral', 'weights']
      : ['warning', 'cluster'];
  return html`<span class="advice-emblem ${tone}"><${Icon} name=${icon} /></span>`;
}

/**
 * Says what is at stake: the amount per month, or else the sort of the advice.
 * @param {{advice: Api.Advice}} props
 */
export function Stake({ advice: { kind, saving } }) {
  if (saving?.tradeOff) return html`<span class="muted">Trade-off</span>`;
  if (saving?.days === 0) return html`<span class="difference good">Saves ${percent(saving.share)}</span>`;
  if (saving) {
    return html`<span class="difference good">Saves ${quantity(amountIn(saving.perMonth, saving.unit) ?? 0, saving.unit)} a month</span>`;
  }
  const sort =
    { ClusterLoss: 'Risk: single point of failure', IdleWeight: 'Missing value' }[kind] ?? 'Ends a wait for a cluster';
  return html`<span class="muted">${sort}</span>`;
}
