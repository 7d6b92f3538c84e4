import { useState } from 'preact/hooks';
import { countPlaces } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Comparison } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';
import { ComponentLink, Route } from '../parts/links.js';
import { SiteChangeItem } from '../spread/site-changes.js';

const FIRST = 6;

/**
 * What would fit nowhere, what would hold up a drain, the cost, and what would move.
 * @param {{answer: Api.WhatIfAnswer}} props
 */
export const WhatIfAnswer = ({ answer: { moves, unplaced, blocked, sites = [], before, after, remarks } }) => html`
  <${Group} tone="bad" verdict="would fit nowhere" items=${unplaced.filter(({ remaining }) => !remaining?.length)} />
  <${Group} tone="warning" verdict="would be missing, while others serve" items=${unplaced.filter(({ remaining }) => remaining?.length)} />
  ${
    sites.length > 0 &&
    html`<div class="stack tight">
      <h3>Sites that would change</h3>
      <ul class="boxed">${sites.map((one) => html`<${SiteChangeItem} name=${html`<${ComponentLink} ...${one} />`} sites=${one.sites} />`)}</ul>
    </div>`
  }
  <${Group} tone="warning" verdict="would hold up the drain" items=${blocked} />
  <div class="stack tight"><h3>Estimated use per hour</h3><${Comparison} amount=${after} reference=${before} /></div>
  <${Group} verdict="would move" items=${moves} />
  ${!moves.length && html`<h3>Nothing would move</h3>`}
  ${remarks.map((text) => html`<p class="muted small"><${Sentence} text=${text} /></p>`)}`;

/** @param {{tone?: string, verdict: string, items: Transfer[]}} props */
function Group({ tone, verdict, items }) {
  const [all, setAll] = useState(false);
  if (!items.length) return null;
  const title = `${countPlaces(items)} ${verdict}`;
  return html`
    <div class="stack tight">
      <h3>${tone ? html`<span class="status ${tone}"><${Icon} name=${tone} /><strong>${title}</strong></span>` : title}</h3>
      <ul class="boxed">
        ${items.slice(0, all ? undefined : FIRST).map(
          (item) => html`
            <li>
              <p class="row spread"><${ComponentLink} ...${item} />${item.to && html`<${Route} ...${item} supposed />`}</p>
              <p class="muted small"><${Sentence} text=${item.why ?? ''} /></p>
            </li>`,
        )}
      </ul>
      ${!all && items.length > FIRST && html`<button type="button" class="quiet" onClick=${() => setAll(true)}>Show all</button>`}
    </div>`;
}
