import { count } from '../lib/format.js';
import { html } from '../lib/html.js';

/**
 * What a change would do to the sites of a component, as an item of a list.
 * @param {{name: Children, sites: Api.SiteChanges}} props
 */
export const SiteChangeItem = ({ name, sites: { before, after, exceptions } }) => html`
  <li>
    <p class="row spread">
      ${name}
      <span class="muted">${before === after ? 'at' : `from ${before} to`} ${count(after, 'site')}</span>
    </p>
    ${exceptions.map(({ text }) => html`<p class="muted small">${text}</p>`)}
  </li>`;
