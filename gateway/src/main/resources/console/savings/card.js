import { count, percent, quantity } from '../lib/format.js';
import { html } from '../lib/html.js';
import { measuresOf } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';
import { Card, Empty } from '../parts/layout.js';
import { basisOf, soundRate } from './rate.js';

/**
 * What chosen moves and waiting save per month, or else so far, and the outages that failovers avoided.
 * @param {{line: Api.SavingsLine}} props
 */
export function SavedCard({ line }) {
  const rate = soundRate(line);
  const sums = rate ?? line;
  const measures = measuresOf(sums.used).filter(({ of }) => of(sums.savedByChoice) != null);
  const note = `Against never moving or waiting${rate ? `; ${basisOf(rate)}` : ''}`;
  return html`
    <${Card} title="What moving saves" note=${note} aside=${html`<a href="/savings">Details</a>`}>
      ${
        measures.length
          ? html`<div class="body"><dl class="saved">${measures.map((measure) => html`<${Rate} measure=${measure} sums=${sums} period=${rate ? 'a month' : 'so far'} />`)}</dl></div>`
          : html`<${Empty} icon="savings" title="Nothing is counted yet">The first sums come some minutes after an application starts in a cluster with a price or power.<//>`
      }
      ${line.outagesAvoided > 0 && html`<footer><${Outages} line=${line} /></footer>`}
    <//>`;
}

/** @param {{measure: import('../parts/consumption.js').Measure, sums: ChoiceSums, period: string}} props */
function Rate({ measure: { name, unit, of }, sums, period }) {
  const [saved, baseline] = [of(sums.savedByChoice) ?? 0, of(sums.baseline) ?? 0];
  return html`
    <div>
      <dt>${name} ${saved < 0 ? 'added' : 'saved'} ${period}</dt>
      <dd class="row spread"><span class="figure">${quantity(Math.abs(saved), unit)}</span>${baseline > 0 && html`<span class="difference ${saved < 0 ? 'warning' : 'good'}">${percent(Math.abs(saved) / baseline)} of ${quantity(baseline, unit)}</span>`}</dd>
    </div>`;
}

/** @param {{line: Api.SavingsLine}} props */
const Outages = ({ line }) => html`
  <p class="outages"><${Icon} name="good" /><span><strong>${count(line.outagesAvoided, 'outage')} avoided</strong> by failover in the last 24 hours</span></p>`;
