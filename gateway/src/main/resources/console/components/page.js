// A component down to its pods, in each cluster that it is in.
import { applicationPath, whyPath } from '../lib/address.js';
import { applicationName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, useResource } from '../lib/resource.js';
import { Sentence } from '../parts/code.js';
import { DataFacts } from '../parts/data.js';
import { Empty, Loaded, Notice, PageHead } from '../parts/layout.js';
import { Age } from '../parts/links.js';
import { PathChart } from '../parts/path-chart.js';
import { ApplicationState, toneOf } from '../parts/status.js';
import { runsAtSites, Sites } from '../spread/sites.js';
import { Slots } from '../spread/slots.js';
import { Copy } from './copy.js';

/** @param {{application: string, component: string}} props */
export function ComponentPage({ application, component }) {
  const resource = useResource(
    `/applications/${application}/components/${component}`,
    (change) => ofApplication(application)(change) || !!change.clusters?.length,
  );
  /** @type {Api.ComponentStatus | undefined} */
  const status = resource.data?.status;
  return html`
    <${PageHead} title=${component} parent=${[applicationName(application), applicationPath(application)]}
      badge=${status && html`<${ApplicationState} status=${status} />`}>
      ${status && html`<a class="button" href=${whyPath(application, component)}>Why there?</a>`}
    <//>
    <${Loaded} resource=${resource}>
      ${(/** @type {Api.ComponentDetail} */ { status, copies }) => html`
        <${HealthReason} health=${status.health} />
        ${status.data && html`<${Notice} tone=${status.data.failure || status.data.obstacle ? 'warning' : 'info'}><${DataFacts} status=${status} /><//>`}
        ${runsAtSites(status) ? html`<${Sites} components=${[status]} />` : html`<${Copies} status=${status} copies=${copies} />`}`}
    <//>`;
}

/** @param {Api.ComponentDetail} props */
const Copies = ({ status, copies }) => html`
  <${Slots} status=${status} />
  ${copies.map((copy) => html`<${Copy} key=${copy.cluster} copy=${copy} role=${status.copies.find(({ cluster }) => cluster === copy.cluster)?.role} />`)}
  ${!copies.length && html`<div class="card"><${Empty} icon="component" title="In no cluster">It has no objects and no pods.<//></div>`}
  <${PathChart} application=${status.application} component=${status.component} />`;

/** @param {{health: Api.Health}} props */
const HealthReason = ({ health: { label, since, reason } }) =>
  reason && ['warning', 'bad'].includes(toneOf(label))
    ? html`
      <${Notice} tone=${toneOf(label)}>
        <p><${Sentence} text=${reason} /></p>
        ${since && html`<p class="muted small">It began <${Age} at=${since} />.</p>`}
      <//>`
    : null;
