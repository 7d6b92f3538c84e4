// The orders to the lead. They make no new version, so the owner of an application does not have to give them.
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
