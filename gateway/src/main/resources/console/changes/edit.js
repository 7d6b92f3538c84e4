import { useState } from 'preact/hooks';
import { applicationName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { useAnswer } from '../lib/resource.js';
import { Loaded } from '../parts/layout.js';
import { ChangeButton, ChangeDialog, needFor } from './change.js';

/** @param {{status: Api.AppStatus}} props */
export const EditButton = ({ status }) =>
  html`<${ChangeButton} name="edit" label="Edit"><${EditDialog} status=${status} /><//>`;

/**
 * Edits the version that was in force when the dialog opened. If another version arrives meanwhile, the gateway
 * refuses the change, so that the editor does not undo that version.
 * @param {{status: Api.AppStatus}} props
 */
function EditDialog({ status: { application, generation } }) {
  const [basedOn] = useState(generation);
  const [edited, setEdited] = useState(/** @type {string | null} */ (null));
  const stored = useAnswer({ path: `/applications/${application}/spec?generation=${basedOn}` });
  const changed = !!edited?.trim() && edited !== stored.data;
  const request = changed
    ? { method: 'PUT', path: `/applications/${application}?keepSecrets=true`, body: edited }
    : null;
  return html`
    <${ChangeDialog} title="Edit ${applicationName(application)}" verb="Publish" need=${needFor(application)} basedOn=${basedOn} request=${request}>
      <${Loaded} resource=${stored}>
        ${(/** @type {string} */ text) => html`
          <label class="field">The application as YAML. A Secret keeps each value that you leave as ***
            <textarea rows="14" wrap="off" spellcheck=${false} value=${edited ?? text}
              onInput=${(/** @type {InputOf} */ event) => setEdited(event.currentTarget.value)} />
          </label>`}
      <//>
    <//>`;
}
