import { countPlaces, reasonAfter } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Diff, Sentence } from '../parts/code.js';
import { Comparison } from '../parts/consumption.js';
import { Notice } from '../parts/layout.js';
import { Route } from '../parts/links.js';
import { SiteChangeItem } from '../spread/site-changes.js';

/** @param {Api.Preview['places']} places */
function summaryOf(places) {
  const single = places.filter(({ sites }) => !sites);
  const groups = {
    move: single.filter((place) => place.now && place.then && place.now !== place.then),
    start: single.filter((place) => !place.now && place.then),
    'run nowhere': single.filter((place) => !place.then && !place.slot),
    'have no cluster': single.filter((place) => !place.then && place.slot),
    'run at other sites': places.filter(({ sites }) => sites && sites.before !== sites.after),
  };
  const parts = Object.entries(groups).flatMap(([verb, some]) =>
    some.length ? `${countPlaces(some)} would ${verb}` : [],
  );
  return parts.join(', ') || 'nothing would move';
}

/** @param {{texts?: string[]}} props */
export const Warnings = ({ texts = [] }) =>
  texts.length > 0 &&
  html`<${Notice} tone="warning">${texts.map((text) => html`<p><${Sentence} text=${text} /></p>`)}<//>`;

/**
 * What a new version of an application would do. What it would destroy comes first.
 * @param {{preview: Api.Preview}} props
 */
export function ApplicationPreview({ preview }) {
  const { places, explanation, diff, perHour, deletions = [], waves = [] } = preview;
  const cautions = [preview.endedCalls, preview.replacements, preview.unlinked, preview.warnings].flatMap(
    (some) => some ?? [],
  );
  const deleted = deletions.filter(({ kept }) => !kept).map(({ object }) => object);

  return html`
    <h3>Preview: ${summaryOf(places)}</h3>
    ${deleted.length > 0 && html`<${Notice} tone="warning"><strong>Would be deleted:</strong> ${deleted.join(', ')}<//>`}
    <${Warnings} texts=${cautions} />
    <ul class="boxed">
      ${places.map((place) => {
        const name = html`<strong>${place.component}${place.slot && html` <span class="muted">slot ${place.slot}</span>`}</strong>`;
        if (place.sites) return html`<${SiteChangeItem} name=${name} sites=${place.sites} />`;
        const explained = explanation?.components.find(({ component }) => component === place.component);
        const why = (explained?.slots?.find(({ slot }) => slot === place.slot) ?? explained)?.why[0];
        const stays = place.now && place.now === place.then;
        return html`
          <li>
            <p class="row spread">
              ${name}
              ${stays ? html`<span class="muted">stays on ${place.now}</span>` : html`<${Route} from=${place.now} to=${place.then} supposed />`}
            </p>
            ${why && !stays && html`<p class="muted small"><${Sentence} text=${reasonAfter(why, `${place.component} -> ${place.then}`)} /></p>`}
          </li>`;
      })}
    </ul>
    ${waves.length > 0 && html`<div class="stack tight"><h3>Waves</h3>${waves.map(({ text }) => html`<p><${Sentence} text=${text} /></p>`)}</div>`}
    ${perHour && Object.keys(perHour.after).length > 0 && html`<div class="stack tight"><h3>Estimated use per hour</h3><${Comparison} amount=${perHour.after} reference=${perHour.before} /></div>`}
    ${diff && html`<details open=${diff.split('\n').length < 40}><summary>Changes to the application</summary><${Diff} diff=${diff} /></details>`}`;
}
