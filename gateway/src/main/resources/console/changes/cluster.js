import { html } from '../lib/html.js';
import { ChangeButton, ChangeDialog } from './change.js';

const CHANGES = [
  { name: 'uncordon', verb: 'Uncordon', effect: 'The cluster takes components again.' },
  { name: 'cordon', verb: 'Cordon', effect: 'The cluster takes no new components. What runs there stays.' },
  { name: 'drain', verb: 'Drain', effect: 'The cluster takes no new components, and those that it runs move away.' },
  {
    name: 'revoke',
    verb: 'Revoke',
    effect:
      'For a cluster that is stolen or broken into. It gets no more commands, its reports are ignored, and its components start elsewhere. Only the command line can undo this.',
  },
];

/**
 * The changes that are of no use in a state. A cluster that is not ready may or may not be cordoned.
 * @type {Record<string, string[]>}
 */
const NEEDLESS = {
  Ready: ['uncordon'],
  Cordoned: ['cordon'],
  Draining: ['cordon', 'drain'],
  Unregistered: ['uncordon', 'cordon', 'drain', 'revoke'],
  Revoked: ['uncordon', 'cordon', 'drain', 'revoke'],
};

/** @param {{card: Api.ClusterCard}} props */
export const ClusterButtons = ({ card: { cluster, state } }) =>
  CHANGES.filter(({ name }) => !NEEDLESS[state]?.includes(name)).map(
    ({ name, verb, effect }) => html`
      <${ChangeButton} key=${name} name=${name} label=${verb}>
        <${ChangeDialog} title="${verb} ${cluster}" verb=${verb} need="operate" request=${{ method: 'POST', path: `/clusters/${cluster}/${name}` }}>
          <p class="muted">${effect}</p>
        <//>
      <//>`,
  );
