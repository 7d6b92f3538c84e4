import { html } from '../lib/html.js';
import { useResource } from '../lib/resource.js';
import { Empty, Loaded, PageHead } from '../parts/layout.js';
import { Incidents } from './incident.js';
import { FindingList } from './list.js';

export const FindingsPage = () => html`
  <${PageHead} title="Findings" lead="Everything that needs somebody, ranked by what users suffer.">
    <a class="button" href="/runbook">Runbook</a>
  <//>
  <${Loaded} resource=${useResource('/findings')}>
    ${(/** @type {Page<Api.FindingGroup>} */ { items }) => html`
      <${Incidents} groups=${items} />
      <${FindingList} title="Needs you" groups=${items.filter(({ harm }) => harm !== 'operator')} open />
      <${FindingList} title="For the operator" groups=${items.filter(({ harm }) => harm === 'operator')} open />
      ${!items.length && html`<div class="card"><${Empty} icon="good" title="Nothing needs you" /></div>`}`}
  <//>`;
