import { withQuery } from '../lib/address.js';
import { count } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Card, Empty, Loaded } from '../parts/layout.js';
import { adviceId, Emblem, Stake } from './parts.js';

/** The three largest pieces of advice. */
export function AdviceCard() {
  const resource = useResource('/advice?limit=3', never);
  const total = resource.data?.total ?? 0;
  return html`
    <${Card} title="Advice" note="The largest first, from what-if questions" aside=${html`<a href="/advice">${total > 3 ? `All ${total}` : 'Details'}</a>`}>
      <${Loaded} resource=${resource}>
        ${(/** @type {Api.AdvicePage} */ page) =>
          page.items.length
            ? html`<ul class="list">${page.items.map((advice) => html`<${Item} advice=${advice} />`)}</ul>`
            : html`<${NoAdvice} page=${page} />`}
      <//>
    <//>`;
}

/** @param {{advice: Api.Advice}} props */
const Item = ({ advice }) => html`
  <li class="advice-head">
    <${Emblem} advice=${advice} />
    <div class="grow">
      <a class="name" href=${withQuery('/advice', { open: adviceId(advice) })}>${advice.title}</a>
      <p class="small"><${Stake} advice=${advice} /></p>
    </div>
  </li>`;

/** @param {{page: Api.AdvicePage}} props */
export const NoAdvice = ({ page: { examined, remarks } }) =>
  remarks.length
    ? html`<${Empty} icon="advice" title="No advice yet">${remarks.join(' ')}<//>`
    : html`<${Empty} icon="good" title="No advice">${examined ? `${count(examined, 'question')} found no single point of failure and no saving worth a change.` : 'Nothing runs yet.'}<//>`;
