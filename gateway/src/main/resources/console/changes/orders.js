// The orders to the lead. They make no new version, so the owner of an application does not have to give them.
import { useState } from 'preact/hooks';
import { applicationName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ChangeButton, ChangeDialog, needFor } from './change.js';

/** @type {Record<string, {verb: string, order?: string, effect: string}>} */
const ORDERS = {
  pause: {
    verb: 'Pause',
    effect:
      'The pods keep running. Changes by hand in the clusters are not reverted, a roll-out begins no further wave, and only a failover moves the application, until you unpause it.',
  },
  unpause: {
    verb: 'Unpause',
    effect: 'Changes by hand in the clusters are reverted, and the application moves again when a move is worth it.',
  },
  resume: {
    verb: 'Resume',
    effect: 'The components that have failed are tried again in the clusters where they failed. Mend the cause first.',
  },
  start: {
    verb: 'Start now',
    order: 'resume',
    effect: 'The Jobs that wait for a better hour start now, in the cluster that is best for that.',
  },
  promote: {
    verb: 'End soak',
    order: 'rollout/promote',
    effect: 'This wave passes as soon as its copies are available. The next wave soaks as usual.',
  },
  retry: {
    verb: 'Retry',
    order: 'resume',
    effect: 'The version that failed is rolled out again. Mend the cause first.',
  },
};

/** @param {{application: string, name: string}} props */
export function OrderButton({ application, name }) {
  const { verb, order = name, effect } = ORDERS[name];
  return html`
    <${ChangeButton} name=${name} label=${verb}>
      <${ChangeDialog} title="${verb} ${applicationName(application)}" verb=${verb} order need=${needFor(application)}
        request=${{ method: 'POST', path: `/applications/${application}/${order}` }}>
        <p>${effect}</p>
      <//>
    <//>`;
}

/** @param {{application: string, sites: string[]}} props */
export function SkipSiteButton({ application, sites }) {
  const [site, setSite] = useState('');
  return html`
    <${ChangeButton} name="skip" label="Skip a site">
      <${ChangeDialog} title="Skip a site of ${applicationName(application)}" verb="Skip" order need=${needFor(application)}
        request=${site ? { method: 'POST', path: `/applications/${application}/rollout/skip/${site}` } : null}>
        <p>No wave waits for the site, and its failure does not count. It gets the version when the roll-out is complete.</p>
        <select aria-label="Site" value=${site} onChange=${(/** @type {InputOf} */ event) => setSite(event.currentTarget.value)}>
          <option value="">Choose a site</option>
          ${sites.map((name) => html`<option value=${name}>${name}</option>`)}
        </select>
      <//>
    <//>`;
}
