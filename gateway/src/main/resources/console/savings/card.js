import { count, percent, quantity, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { measuresOf } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';
import { Card, Empty } from '../parts/layout.js';

/**
 * What chosen moves save per month at the rate of a line's period, and the outages that failovers avoided.
 * @param {{line: Api.SavingsLine}} props
 */
export function SavedCard({ line }) {
  const rate = line.perMonth;
  const measures = rate ? measuresOf(rate.used).filter(({ of }) => of(rate.savedByChoice) != null) : [];
  const note = rate && `Against never moving; estimate from ${rate.rough ? 'only ' : ''}${span(rate.countedSeconds)}`;
  return html`
    <${Card} title="What moving saves" note=${note} aside=${html`<a href="/savings">Details</a>`}>
      ${
        rate && measures.length
          ? html`<div class="body"><dl class="saved">${measures.map((measure) => html`<${Rate} measure=${measure} rate=${rate} />`)}</dl></div>`
          : html`<${Empty} icon="savings" title="Nothing is counted yet">The first sums come some minutes after an application starts in a cluster with a price or power.<//>`
      }
      ${line.outagesAvoided > 0 && html`<footer><${Outages} line=${line} /></footer>`}
    <//>`;
}

/** @param {{measure: import('../parts/consumption.js').Measure, rate: Api.MonthlyRate}} props */
function Rate({ measure: { name, unit, of }, rate }) {
  const [saved, baseline] = [of(rate.savedByChoice) ?? 0, of(rate.baseline) ?? 0];
  return html`
    <div>
      <dt>${name} ${saved < 0 ? 'added' : 'saved'} a month</dt>
      <dd class="row spread"><span class="figure">${quantity(Math.abs(saved), unit)}</span>${baseline > 0 && html`<span class="difference ${saved < 0 ? 'warning' : 'good'}">${percent(Math.abs(saved) / baseline)} of ${quantity(baseline, unit)}</span>`}</dd>
    </div>`;
}

/** @param {{line: Api.SavingsLine}} props */
const Outages = ({ line }) => html`
  <p class="outages"><${Icon} name="good" /><span><strong>${count(line.outagesAvoided, 'outage')} avoided</strong> by failover in that time</span></p>`;
