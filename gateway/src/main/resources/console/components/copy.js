// What a component consists of in one cluster. Messages and last words come from containers, and are drawn as text.
import { capital, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Code, Sentence } from '../parts/code.js';
import { CommandLine } from '../parts/command-line.js';
import { Icon } from '../parts/icon.js';
import { Notice } from '../parts/layout.js';
import { Age, ClusterLink } from '../parts/links.js';
import { Status } from '../parts/status.js';

/** @type {Record<string, string>} */
const TONES = {
  Ready: 'good',
  Complete: 'good',
  Completed: 'good',
  NotReady: 'busy',
  Progressing: 'busy',
  Terminating: 'busy',
  Suspended: 'warning',
  Missing: 'warning',
  Troubled: 'bad',
  Failed: 'bad',
};

/** @param {{copy: Api.CopyContents, role?: string}} props */
export function Copy({ copy: { cluster, state, knowledge, lastHeard, addresses, objects, pods, notes }, role }) {
  const outdated = knowledge === 'Outdated';
  const sentences = notes.map((note) => html`<p><${Sentence} text=${note} /></p>`);
  const current = knowledge === 'Current';
  return html`
    <section class="card copy" aria-label="In ${cluster}">
      <header>
        <h2>In <${ClusterLink} name=${cluster} /></h2>
        ${state !== 'Serving' && !outdated && html`<span class="muted">${words(role ?? state)}</span>`}
      </header>
      ${
        !current &&
        html`
          <div class="body">
            <${Notice} tone=${outdated ? 'warning' : 'info'}>
              ${sentences}
              ${lastHeard && html`<p class="muted small">Last heard <${Age} at=${lastHeard} />.</p>`}
            <//>
          </div>`
      }
      ${
        (current || pods.length + objects.length + addresses.length > 0) &&
        html`
          <div class="contents">
            <div>
              <h3>Pods</h3>
              <ul class="list">
                ${pods.map((pod) => html`<${Pod} key=${pod.name} pod=${pod} />`)}
                ${!pods.length && html`<li class="muted">${current ? 'No pods' : 'Not known'}</li>`}
                ${current && notes.length > 0 && html`<li class="muted small">${sentences}</li>`}
              </ul>
            </div>
            <div>
              ${addresses.length > 0 && html`<h3>Public address</h3><ul class="list">${addresses.map(Address)}</ul>`}
              <h3>Objects</h3>
              <ul class="list">
                ${objects.map((object) => html`<${KubernetesObject} object=${object} outdated=${outdated} />`)}
                ${!objects.length && html`<li class="muted">${current ? 'No objects' : 'Not known'}</li>`}
              </ul>
            </div>
          </div>`
      }
    </section>`;
}

/** @param {{pod: Api.PodStatus}} props */
function Pod({ pod: { name, state, condition, ready, restarts, node, created, message, exit, logs } }) {
  const tone = TONES[condition] ?? 'neutral';
  return html`
    <li class="pod stack tight">
      <p class="row spread">
        <strong>${name}</strong>
        <span class="status ${tone} ${tone === 'bad' ? 'pill' : ''}"><${Icon} name=${tone} />${state}</span>
      </p>
      <p class="muted small">
        ${`${ready} ready · ${restarts} ${restarts === 1 ? 'restart' : 'restarts'} · ${node ? `on ${node}` : 'no node yet'}`}
        ${created && html` · created <${Age} at=${created} />`}
        ${exit?.at && html` · last failed <${Age} at=${exit.at} />`}
      </p>
      ${message && html`<p>${capital(message)}</p>`}
      ${exit?.lastWords && html`<${Code} label="Termination message of ${name}">${exit.lastWords}<//>`}
      ${logs && html`<${CommandLine} line=${logs} label="the command for the log of ${name}" />`}
    </li>`;
}

/** @param {Api.PublicAddress} address */
const Address = ({ object, hosts }) => html`
  <li>
    ${hosts.map((host) => html`<p class="strong">${host}</p>`)}
    ${!hosts.length && html`<p>None yet</p>`}
    <p class="muted small">${object}</p>
  </li>`;

/** @param {{object: Api.ObjectReport, outdated: boolean}} props */
const KubernetesObject = ({ object: { kind, name, state, message }, outdated }) => html`
  <li>
    <p class="row spread">
      <span><span class="muted">${kind}</span> ${name}</span>
      ${
        outdated || !TONES[state]
          ? html`<span class="muted">${state}</span>`
          : html`<${Status} state=${state} tone=${TONES[state]} plain />`
      }
    </p>
    ${message && html`<p class="muted small">${message}</p>`}
  </li>`;
