import { count, reasonAfter } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Diff, Sentence } from '../parts/code.js';
import { Comparison } from '../parts/consumption.js';
import { Notice } from '../parts/layout.js';
import { Route } from '../parts/links.js';

/** @param {Preview['places']} places */
function summaryOf(places) {
  const groups = {
    move: places.filter((place) => place.now && place.then && place.now !== place.then),
    start: places.filter((place) => !place.now && place.then),
    'run nowhere': places.filter((place) => !place.then),
  };
  const parts = Object.entries(groups).flatMap(([verb, some]) =>
    some.length ? `${count(some.length, 'component')} would ${verb}` : [],
  );
  return parts.join(', ') || 'nothing would move';
}

/**
 * What a new version of an application would do. What it would destroy comes first.
 * @param {{preview: Preview}} props
 */
export function ApplicationPreview({ preview }) {
  const { places, explanation, diff, perHour, deletions = [] } = preview;
  const cautions = [preview.endedCalls, preview.replacements, preview.unlinked, preview.warnings].flatMap(
    (some) => some ?? [],
  );
  const deleted = deletions.filter(({ kept }) => !kept).map(({ object }) => object);

  return html`
    <h3>Preview: ${summaryOf(places)}</h3>
    ${deleted.length > 0 && html`<${Notice} tone="warning"><strong>Would be deleted:</strong> ${deleted.join(', ')}<//>`}
    ${cautions.length > 0 && html`<${Notice} tone="warning">${cautions.map((text) => html`<p><${Sentence} text=${text} /></p>`)}<//>`}
    <ul class="boxed">
      ${places.map((place) => {
        const why = explanation?.components.find(({ component }) => component === place.component)?.why[0];
        const stays = place.now && place.now === place.then;
        return html`
          <li>
            <p class="row spread">
              <strong>${place.component}</strong>
              ${stays ? html`<span class="muted">stays on ${place.now}</span>` : html`<${Route} from=${place.now} to=${place.then} supposed />`}
            </p>
            ${why && !stays && html`<p class="muted small"><${Sentence} text=${reasonAfter(why, `${place.component} -> ${place.then}`)} /></p>`}
          </li>`;
      })}
    </ul>
    ${perHour && Object.keys(perHour.after).length > 0 && html`<div class="stack tight"><h3>Estimated use per hour</h3><${Comparison} amount=${perHour.after} reference=${perHour.before} /></div>`}
    ${diff && html`<details open=${diff.split('\n').length < 40}><summary>Changes to the application</summary><${Diff} diff=${diff} /></details>`}`;
}
