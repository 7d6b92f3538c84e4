// The changes of one application.
import { useState } from 'preact/hooks';
import { applicationPath, go, useParameter } from '../lib/address.js';
import { applicationName, versionName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, useResource } from '../lib/resource.js';
import { ChangeButton, ChangeDialog, needFor } from './change.js';
import { positive, readWeights, WeightSliders } from './weights.js';

/** @param {{status: Api.AppStatus}} props */
export const WeightsButton = ({ status }) =>
  html`<${ChangeButton} name="weights" label="Change weights" icon="weights" primary><${WeightsDialog} status=${status} /><//>`;

/** @param {{status: Api.AppStatus}} props */
function WeightsDialog({ status: { application, weights: present } }) {
  const proposed = useParameter('weights');
  const [weights, setWeights] = useState(proposed ? readWeights(proposed) : present);
  const body = positive(weights);
  const request = Object.keys(body).length
    ? { method: 'PUT', path: `/applications/${application}/weights`, body }
    : null;
  return html`
    <${ChangeDialog} title="Weights of ${applicationName(application)}" verb="Apply weights" need=${needFor(application)} request=${request}>
      <${WeightSliders} weights=${weights} onChange=${setWeights} />
      ${!request && html`<p class="muted">Give at least one objective a weight.</p>`}
    <//>`;
}

/** @param {{application: string, version: Api.Version}} props */
export function RollbackButton({ application, version }) {
  const [now, setNow] = useState(false);
  /** @type {Api.ApplicationDetail | undefined} */
  const detail = useResource(applicationPath(application), ofApplication(application)).data;
  const pace = html`
    <select aria-label="Pace" value=${String(now)} onChange=${(/** @type {InputOf} */ event) => setNow(event.currentTarget.value === 'true')}>
      <option value="false">In waves</option>
      <option value="true">At once</option>
    </select>`;
  return html`
    <${ChangeButton} name="rollback" label="Roll back to this">
      <${ChangeDialog} title="Roll ${applicationName(application)} back to the ${versionName(version)}" verb="Roll back" need=${needFor(application)}
        request=${{ method: 'POST', path: `/applications/${application}/rollback`, body: { generation: version.generation, now: now || undefined } }}
        onDone=${() => go(applicationPath(application))}>
        ${detail?.status.rollout && pace}
      <//>
    <//>`;
}

/** @param {{application: string}} props */
export const DeleteButton = ({ application }) => html`
  <${ChangeButton} name="delete" label="Delete">
    <${ChangeDialog} title="Delete ${applicationName(application)}" verb="Delete everywhere" danger need=${needFor(application)}
      request=${{ method: 'DELETE', path: `/applications/${application}` }}>
      <p class="muted">Its objects are deleted in every cluster, with their data.</p>
    <//>
  <//>`;
