// Every change takes the same way: a button, a dialog with the gateway's preview, and a confirmation.
import { useState } from 'preact/hooks';
import { go, here, setParameters, useParameter, withQuery } from '../lib/address.js';
import { api } from '../lib/api.js';
import { html } from '../lib/html.js';
import { connection } from '../lib/live.js';
import { useAnswer } from '../lib/resource.js';
import { canSignIn, may, session } from '../lib/session.js';
import { useStore } from '../lib/store.js';
import { Dialog } from '../parts/dialog.js';
import { Icon } from '../parts/icon.js';
import { Loaded, Notice, Problem } from '../parts/layout.js';
import { askToSignIn } from '../shell/login.js';
import { toast } from '../shell/toast.js';
import { WhatIfAnswer } from '../whatif/answer.js';
import { ApplicationPreview, Warnings } from './preview.js';

/** @typedef {{method: string, path: string, body?: unknown}} Request */

const CONFLICT = 412;

/**
 * A button that opens a dialog by putting its name into the address.
 * @param {{name: string, label: string, icon?: string, primary?: boolean, children: Children}} props
 */
export function ChangeButton({ name, label, icon, primary, children }) {
  const { state } = useStore(connection);
  const stale = state === 'silent' || state === 'behind';
  const open = useParameter('do') === name;
  return html`
    <button type="button" class=${primary ? 'primary' : ''} disabled=${stale} onClick=${() => go(here({ do: name }))}>
      ${icon && html`<${Icon} name=${icon} />`}${label}
    </button>
    ${open && children}`;
}

/** @param {string} application */
export const needFor = (application) => ({ namespace: application.split('/')[0] });

const close = () => setParameters({ do: null, weights: null });

/**
 * Previews a request, and sends it once confirmed. The request carries the generation that the preview saw, so a
 * change that somebody made meanwhile is not overwritten.
 * @param {object} props
 * @param {string} props.title
 * @param {string} props.verb the label of the confirmation
 * @param {Need} props.need
 * @param {Request | null} props.request null while the form is incomplete
 * @param {boolean} [props.danger]
 * @param {boolean} [props.order] the request is an order to the lead, which has no preview
 * @param {number} [props.basedOn] the generation that the form was filled from, if not the one that the preview saw
 * @param {(receipt: Api.Receipt) => void} [props.onDone]
 * @param {Children} [props.children] the form
 */
export function ChangeDialog({ title, verb, need, request, danger, order, basedOn, onDone, children }) {
  const user = useStore(session);
  const live = useStore(connection).state === 'live';
  const allowed = !!user && may(user, need);
  const [attempt, setAttempt] = useState(0);
  const [sending, setSending] = useState(false);
  const [failure, setFailure] = useState(/** @type {import('../lib/api.js').RequestError | null} */ (null));
  const [typedName, setTypedName] = useState('');
  const dryRun = request && !order ? { ...request, path: withQuery(request.path, { dryRun: 'true' }) } : null;
  // The preview is made again after a time without updates, in which anything may have changed.
  const preview = useAnswer(dryRun, { attempt: [attempt, live] });
  const destroys = !!preview.data?.destroyedClaims?.length;
  const previewed =
    order || (preview.current && !!preview.data && (!destroys || typedName.trim() === nameOf(preview.data)));
  const confirm = async () => {
    if (!request) return;
    setSending(true);
    setFailure(null);
    const generation = need === 'operate' || order ? undefined : (basedOn ?? preview.data.generation ?? null);
    await api(request.path, { ...request, generation }).then(
      (receipt) => {
        close();
        const waits = !order && receipt.application && receipt.generation == null;
        // An order has no preview that could have shown its warnings.
        const unseen = order ? (receipt.warnings ?? []) : [];
        toast.set(
          waits
            ? 'The change is recorded, and not accepted yet. Events will show the verdict.'
            : ['The change is recorded.', ...unseen].join(' '),
        );
        onDone?.(receipt);
      },
      (error) => {
        setFailure(error);
        setSending(false);
        setAttempt(attempt + 1);
      },
    );
  };
  return html`
    <${Dialog} title=${title} onClose=${close}>
      <div class="body" tabindex="0" role="group" aria-label="Change and preview">
        ${user && !allowed && html`<${NotAllowed} user=${user} />`}
        ${
          failure?.status === CONFLICT
            ? html`<${Notice} tone="warning">Somebody changed the application meanwhile, so nothing was sent. ${basedOn === undefined ? 'Check the new preview.' : 'Copy your change, and open the editor again.'}<//>`
            : failure && html`<${Problem} error=${failure} />`
        }
        ${children}
        ${
          dryRun &&
          html`<section class="preview stack ${preview.current ? '' : 'outdated'}" aria-label="Preview" aria-busy=${!preview.current}>
          <${Loaded} resource=${preview}>
            ${(/** @type {Api.WhatIfAnswer | Api.Preview} */ data) => (need === 'operate' ? html`<${Warnings} texts=${data.warnings} /><${WhatIfAnswer} answer=${data} />` : html`<${ApplicationPreview} preview=${data} />`)}
          <//>
        </section>`
        }
      </div>
      ${destroys && html`<${NameConfirmation} preview=${preview.data} value=${typedName} onInput=${setTypedName} />`}
      <footer class="row">
        <span class="muted small grow">${live ? 'Nothing changes until you confirm.' : 'Changes are off until the page is live.'}</span>
        <button type="button" onClick=${close}>Cancel</button>
        <button type="button" class=${danger || destroys ? 'danger' : 'primary'} disabled=${!live || !allowed || sending || !request || !previewed} onClick=${confirm}>${verb}</button>
      </footer>
    <//>`;
}

/** @param {Api.Preview} preview */
const nameOf = ({ application }) => application.split('/')[1];

/**
 * Asks for the application's name before a change that deletes data.
 * @param {{preview: Api.Preview, value: string, onInput: (text: string) => void}} props
 */
const NameConfirmation = ({ preview, value, onInput }) => html`
  <label class="field confirmation">
    <span>This deletes the data in ${preview.destroyedClaims?.join(', ')}. Type <strong>${nameOf(preview)}</strong> to confirm.</span>
    <input type="text" autocomplete="off" autocapitalize="off" spellcheck=${false} value=${value}
      onInput=${(/** @type {InputOf} */ event) => onInput(event.currentTarget.value)} />
  </label>`;

/** @param {{user: Api.Session}} props */
function NotAllowed({ user }) {
  if (canSignIn(user)) {
    return html`<${Notice}><p class="row">This change needs a login. <button type="button" onClick=${askToSignIn}>Sign in</button></p><//>`;
  }
  const reason =
    user.login === 'none'
      ? 'This gateway has no login, so it changes nothing.'
      : `${user.user} has no right to make this change.`;
  return html`<${Notice}>${reason}<//>`;
}
