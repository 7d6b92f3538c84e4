import { useParameter } from '../lib/address.js';
import { words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Empty, PageHead } from '../parts/layout.js';
import { ApplicationLink, ClusterLink, Time } from '../parts/links.js';
import { Status } from '../parts/status.js';
import { ChoiceFilter, PagedTable, PeriodFilter, TextFilter, usePeriod } from '../parts/table.js';

/** @type {import('../parts/table.js').Columns<Api.Event>} */
const COLUMNS = [
  ['Time', ({ at }) => html`<span class="muted"><${Time} at=${at} /></span>`, 'short'],
  [
    'About',
    ({ application, cluster }) =>
      application ? html`<${ApplicationLink} application=${application} />` : html`<${ClusterLink} name=${cluster} />`,
    'short',
  ],
  [
    'Event',
    ({ severity, reason }) =>
      severity === 'Warning' ? html`<${Status} state=${reason} tone="warning" plain />` : words(reason),
    'short wide',
  ],
  ['Message', ({ message }) => message, 'prose'],
];

/** @param {{query: Record<string, string>, size?: number, cursor?: string}} props */
export const EventTable = ({ query, size, cursor }) =>
  html`<${PagedTable} path="/events" query=${query} size=${size} cursor=${cursor} columns=${COLUMNS} empty=${html`<${Empty} icon="events" title="No events" />`} />`;

export const EventsPage = () => html`
  <${PageHead} title="Events" />
  <div class="card">
    <div class="row filters"><${TextFilter} label="Filter by text" /><${PeriodFilter} /><${ChoiceFilter} name="severity" all="All severities" options=${['Warning', 'Normal']} /></div>
    <${EventTable} query=${{ since: usePeriod(), q: useParameter('q'), severity: useParameter('severity') }} />
  </div>`;
