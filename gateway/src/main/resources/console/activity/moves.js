import { useParameter } from '../lib/address.js';
import { capital, causeName, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Empty, PageHead } from '../parts/layout.js';
import { ComponentLink, NONE, Route, Time } from '../parts/links.js';
import { PagedTable, PeriodFilter, TextFilter, usePeriod } from '../parts/table.js';

/** @type {import('../parts/table.js').Columns<Api.Move>} */
const COLUMNS = [
  ['Time', ({ at }) => html`<span class="muted"><${Time} at=${at} /></span>`, 'short'],
  ['Component', (move) => html`<${ComponentLink} ...${move} />`, 'short'],
  ['Move', (move) => html`<${Route} ...${move} />`, 'wide'],
  ['Why', ({ cause, why }) => html`${causeName(cause)}<p class="muted small">${capital(why)}</p>`, 'prose'],
  ['Took', ({ at, arrived }) => (arrived ? span((Date.parse(arrived) - Date.parse(at)) / 1000) : NONE), 'number minor'],
  ['Users waited', ({ waitedSeconds }) => (waitedSeconds == null ? NONE : span(waitedSeconds)), 'number'],
];

export const MovesPage = () => html`
  <${PageHead} title="Moves" />
  <div class="card">
    <div class="row filters"><${TextFilter} label="Filter by name or reason" /><${PeriodFilter} /></div>
    <${PagedTable} path="/moves" query=${{ since: usePeriod(), q: useParameter('q') }} columns=${COLUMNS}
      empty=${html`<${Empty} icon="moves" title="Nothing moved in this time">Components move when their cluster is lost or another one is clearly better.<//>`} />
  </div>`;
