import { html } from '../lib/html.js';
import { useResource } from '../lib/resource.js';
import { Card, Empty, Loaded } from '../parts/layout.js';
import { Table } from '../parts/table.js';

/** @type {import('../parts/table.js').Columns<Api.SentSecret>} */
const COLUMNS = [
  ['Application', ({ application }) => application],
  ['Object', ({ object }) => object],
  ['In the newest version', ({ current }) => (current ? 'yes' : 'no')],
];

/** @param {Api.SentSecretList} list */
const content = ({ secrets, completeness }) => html`
  ${secrets.length > 0 ? html`<${Table} columns=${COLUMNS} rows=${secrets} />` : html`<${Empty} icon="component" title="No Secret is on record" />`}
  <p class="body muted small">${completeness} It shows only the namespaces that you may view.</p>`;

/**
 * Lists the Secrets that a revoked cluster was sent, whose values must be changed.
 * @param {{cluster: string}} props
 */
export function SentSecrets({ cluster }) {
  const resource = useResource(`/clusters/${cluster}/secrets`);
  return html`<${Card} title="Secrets to change"><${Loaded} resource=${resource}>${content}<//><//>`;
}
