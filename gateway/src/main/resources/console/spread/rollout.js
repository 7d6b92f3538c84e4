// A roll-out that is under way or has stopped, with its waves.
import { OrderButton, SkipSiteButton } from '../changes/orders.js';
import { applicationPath, withQuery } from '../lib/address.js';
import { capital, count, number, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Icon } from '../parts/icon.js';
import { Status } from '../parts/status.js';
import './styles.js';

/** @type {Record<string, string>} */
const ON_FAILURE = {
  Rollback: 'all go back to the last good version.',
  Pause: 'the roll-out stops.',
};

/** @param {Api.RolloutStatus} [rollout] */
export const hasStopped = (rollout) => !!rollout && !['Progressing', 'Complete'].includes(rollout.state);

/** @param {{application: string, rollout?: Api.RolloutStatus, statuses: Api.ComponentStatus[]}} props */
export function Rollout({ application, rollout, statuses }) {
  // Without waves, the states of the components say all that there is to say.
  if (!rollout || !(hasStopped(rollout) || (rollout.state === 'Progressing' && rollout.wave > 0))) return null;
  const { state, paused, text, message, components, soakSeconds, onFailure = '', to } = rollout;
  const stopped = hasStopped(rollout);
  const failure = rollout.maxFailures ? `the canary or more than ${rollout.maxFailures} fail` : 'a copy fails';
  const sites = statuses
    .filter(({ component }) => components.includes(component))
    .flatMap(({ slots = [] }) => slots.flatMap(({ cluster }) => cluster ?? []))
    .filter((site) => !rollout.skipped?.includes(site));
  const tone = stopped || paused ? 'warning' : 'busy';
  return html`
    <section class="card rollout ${tone}" aria-label="Roll-out">
      <header>
        <div class="row">
          <h2>Roll-out${components.length > 0 && ` of ${components.join(', ')}`}</h2>
          <${Status} state=${paused ? 'Paused' : state} tone=${tone} />
        </div>
        <div class="row">
          <a href=${withQuery(`${applicationPath(application)}/versions`, { version: to })}>What has changed?</a>
          <${SkipSiteButton} application=${application} sites=${[...new Set(sites)]} />
          ${!stopped && !paused && html`<${OrderButton} application=${application} name="promote" />`}
          ${stopped && html`<${OrderButton} application=${application} name="retry" />`}
        </div>
      </header>
      <div class="body stack">
        <div role="status">
          <p class="strong">${capital(text)}</p>
          ${message && html`<p class="prose"><${Sentence} text=${capital(message)} /></p>`}
        </div>
        ${rollout.wave > 0 && html`<${Waves} rollout=${rollout} tone=${tone} />`}
        ${
          stopped
            ? html`<p class="muted small">Publish a corrected version, or retry this one if the cause was elsewhere.</p>`
            : soakSeconds != null &&
              html`<p class="muted small">${rollout.wave < rollout.waves ? 'The next wave begins' : 'The roll-out is complete'} when this wave has been available for ${span(soakSeconds)}. If ${failure}, ${ON_FAILURE[onFailure]}</p>`
        }
      </div>
    </section>`;
}

/** @param {{rollout: Api.RolloutStatus, tone: string}} props */
function Waves({ rollout, tone }) {
  const { wave: present, waves, copiesAfter = [], paused } = rollout;
  const now = hasStopped(rollout) ? 'failed' : paused ? 'paused' : 'now';
  const steps = Array.from({ length: waves }, (_, index) => {
    const wave = index + 1;
    const [look, state] = wave < present ? ['good', 'passed'] : wave === present ? [tone, now] : ['later', ''];
    const copies = copiesAfter[index];
    return html`
      <li class=${look} aria-current=${wave === present ? 'step' : null}>
        <strong>Wave ${number(wave)}</strong>
        ${state && html`<span class="status ${look}"><${Icon} name=${look} />${state}</span>`}
        ${copies != null && html`<p class="muted">${wave === waves ? 'all' : index ? 'up to' : ''} ${count(copies, 'copy', 'copies')}</p>`}
      </li>`;
  });
  return html`<ol class="waves small" aria-label="Waves">${steps}</ol>`;
}
