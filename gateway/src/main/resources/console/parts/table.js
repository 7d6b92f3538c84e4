import { here, setParameters, useParameter, withQuery } from '../lib/address.js';
import { number, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Loaded, Tabs } from './layout.js';

const PAGE_SIZE = 50;

/**
 * @template T
 * @typedef {[name: string, cell: (row: T) => Children, style?: string, sort?: string][]} Columns
 */

/**
 * A table. A column with the name of one of the API's orders can be sorted. At the width of a phone, each row becomes a block of named values.
 * @param {{columns: Columns<unknown>, rows: unknown[]}} props
 */
export const Table = ({ columns, rows }) => html`
  <table>
    <thead><tr>${columns.map(([name, , style, sort]) => html`<${Heading} name=${name} style=${style} sort=${sort} />`)}</tr></thead>
    <tbody>
      ${rows.map(
        (row) =>
          html`<tr>${columns.map(([name, cell, style]) => html`<td class=${style} data-name=${name}><div>${cell(row)}</div></td>`)}</tr>`,
      )}
    </tbody>
  </table>`;

/** @param {{name: string, style?: string, sort?: string}} props */
function Heading({ name, style, sort }) {
  const present = useParameter('sort') || 'name';
  if (!sort) return html`<th scope="col" class=${style}>${name}</th>`;
  const direction = { [sort]: 'ascending', [`-${sort}`]: 'descending' }[present];
  return html`
    <th scope="col" class=${style} aria-sort=${direction}>
      <a href=${here({ sort: present === sort ? `-${sort}` : sort, after: null })}>${name}</a>
    </th>`;
}

/**
 * One page of a list that the server filters. The address holds the position under the name `cursor`.
 * @param {{path: string, query: Record<string, string>, columns: Columns<unknown>, empty: Children, cursor?: string, size?: number}} props
 */
export function PagedTable({ path, query, columns, empty, cursor = 'after', size = PAGE_SIZE }) {
  const after = useParameter(cursor);
  const given = Object.entries({ ...query, after }).filter(([, value]) => value);
  const resource = useResource(withQuery(path, { ...Object.fromEntries(given), limit: size }));
  return html`
    <${Loaded} resource=${resource}>
      ${(/** @type {Page<unknown>} */ page) => html`
        ${page.items.length ? html`<${Table} columns=${columns} rows=${page.items} />` : empty}
        <${Pager} page=${page} cursor=${cursor} />`}
    <//>`;
}

/** @param {{page: Page<unknown>, cursor?: string}} props */
export function Pager({ page, cursor = 'after' }) {
  const after = useParameter(cursor);
  if (!after && !page.next) return null;
  return html`
    <footer class="row">
      <span class="muted grow">${page.items.length} of ${number(page.total)}</span>
      ${after && html`<a class="button" href=${here({ [cursor]: null })}>First page</a>`}
      ${page.next && html`<a class="button" href=${here({ [cursor]: page.next })}>Next page</a>`}
    </footer>`;
}

/** @type {(name: string) => (event: InputOf) => void} */
const filterBy = (name) => (event) => setParameters({ [name]: event.currentTarget.value || null, after: null });

/** @param {{label: string}} props */
export const TextFilter = ({ label }) =>
  html`<input type="search" aria-label=${label} placeholder=${label} value=${useParameter('q')} onInput=${filterBy('q')} />`;

/** @param {{name: string, all: string, options: string[], show?: (option: string) => string}} props */
export const ChoiceFilter = ({ name, all, options, show = words }) => html`
  <select aria-label=${words(name)} value=${useParameter(name)} onChange=${filterBy(name)}>
    <option value="">${all}</option>
    ${options.map((option) => html`<option value=${option}>${show(option)}</option>`)}
  </select>`;

export const LabelFilter = () => html`
  <input type="search" aria-label="Filter by labels" placeholder="Labels, such as team=retail" spellcheck=${false}
    autocapitalize="off" defaultValue=${useParameter('labels')} key=${useParameter('labels')} onChange=${filterBy('labels')} />`;

/** A choice of the user's namespaces, if there are several. */
export function NamespaceFilter() {
  const chosen = useParameter('namespace');
  /** @type {{namespace: string}[]} */
  const known = useResource('/namespaces?limit=1000', never).data?.items ?? [];
  const names = [...new Set([...known.map(({ namespace }) => namespace), chosen])].filter(Boolean);
  if (names.length < 2 && !chosen) return null;
  return html`<${ChoiceFilter} name="namespace" all="All namespaces" options=${names} show=${String} />`;
}

/**
 * Shows labels as links that filter a list by them.
 * @param {{labels?: Record<string, string>, list: string}} props
 */
export const Labels = ({ labels = {}, list }) => html`
  <span class="chips">
    ${Object.entries(labels).map(
      ([key, value]) =>
        html`<a class="chip" href=${withQuery(list, { labels: `${key}=${value}` })}>${key}=${value}</a>`,
    )}
  </span>`;

const PERIODS = { '1h': 'Hour', '24h': '24 hours', '7d': '7 days', '30d': '30 days' };

export const usePeriod = () => useParameter('since') || '24h';

export function PeriodFilter() {
  const period = usePeriod();
  const items = Object.entries(PERIODS).map(([since, name]) => ({
    name,
    href: here({ since, after: null }),
    current: since === period,
  }));
  return html`<${Tabs} label="Period" kind="segments" items=${items} />`;
}
