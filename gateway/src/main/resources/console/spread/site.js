import { Copy } from '../components/copy.js';
import { componentPath, setParameters, withQuery } from '../lib/address.js';
import { capital } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, ofCluster, useResource } from '../lib/resource.js';
import { Sentence } from '../parts/code.js';
import { Dialog } from '../parts/dialog.js';
import { Empty, Loaded } from '../parts/layout.js';
import { Labels } from '../parts/table.js';
import { generationOf } from './site-groups.js';
import { SlotState } from './slots.js';

/**
 * One site with its labels, pods and objects, which are fetched only now.
 * @param {{status: Api.ComponentStatus, cluster: string}} props
 */
export function SiteDialog({ status: { application, component, slots = [] }, cluster }) {
  const slot = slots.find((one) => one.cluster === cluster);
  return html`
    <${Dialog} title="${component} at ${cluster}" kind="site" onClose=${() => setParameters({ site: null })}>
      <div class="body" tabindex="0" role="group" aria-label="The site">
        ${
          slot
            ? html`<${Site} application=${application} component=${component} cluster=${cluster} slot=${slot} />`
            : html`<${Empty} icon="edge" title="This cluster is no site of ${component}" />`
        }
      </div>
    <//>`;
}

/** @param {{application: string, component: string, cluster: string, slot: Api.SlotStatus}} props */
function Site({ application, component, cluster, slot }) {
  const resource = useResource(
    withQuery(componentPath(application, component), { cluster }),
    (change) => ofApplication(application)(change) || ofCluster(cluster)(change),
  );
  /** @type {Api.ClusterDetail | undefined} */
  const member = useResource(`/clusters/${cluster}`, ofCluster(cluster)).data;
  return html`
    <div class="stack tight">
      <div class="row">
        <${SlotState} slot=${slot} />
        ${slot.generation != null && html`<span class="muted grow">generation ${generationOf(slot)}</span>`}
        <${Labels} labels=${member?.status.labels} list="/clusters" />
      </div>
      ${slot.reason && html`<p class="prose"><${Sentence} text=${capital(slot.reason)} /></p>`}
    </div>
    <${Loaded} resource=${resource}>
      ${(/** @type {Api.ComponentDetail} */ { copies }) => copies.map((copy) => html`<${Copy} key=${copy.cluster} copy=${copy} />`)}
    <//>`;
}
