// Says whether the data on the page is current.
import { moment } from '../lib/format.js';
import { html } from '../lib/html.js';
import { connection } from '../lib/live.js';
import { useStore } from '../lib/store.js';
import { Notice } from '../parts/layout.js';

const LABELS = { connecting: 'Connecting', live: 'Live', silent: 'Stale', behind: 'Stale' };

/** @type {Record<string, string>} */
const CAUSES = {
  silent: 'No updates arrive: the gateway is away, or a proxy buffers its event stream.',
  behind: 'The gateway cannot reach Kafka.',
};

export function Freshness() {
  const label = LABELS[useStore(connection).state];
  return html`<span class="freshness ${label.toLowerCase()}" role="status">${label}</span>`;
}

export function StaleBanner() {
  const { state, currentAt } = useStore(connection);
  if (!CAUSES[state]) return null;
  return html`
    <${Notice} tone="warning">
      <strong>This page is stale${currentAt && ` since ${moment(currentAt)}`}.</strong> ${CAUSES[state]} Changes are off until it is live again.
    <//>`;
}
