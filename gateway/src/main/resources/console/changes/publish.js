import { useState } from 'preact/hooks';
import { applicationPath, go } from '../lib/address.js';
import { html } from '../lib/html.js';
import { ChangeButton, ChangeDialog } from './change.js';

const PLACEHOLDER =
  'apiVersion: qonnect.io/v1alpha1\nkind: Application\nmetadata: {name: hello}\nspec:\n  components: …';

/** @param {{primary?: boolean}} props */
export const PublishButton = ({ primary }) =>
  html`<${ChangeButton} name="publish" label="Publish" icon="plus" primary=${primary}><${PublishDialog} /><//>`;

/**
 * Opens the application, unless it is not accepted yet and so may have no page.
 * @param {Api.Receipt} receipt
 */
const show = ({ application, generation }) => application && generation != null && go(applicationPath(application));

function PublishDialog() {
  const [text, setText] = useState('');
  const request = text.trim() ? { method: 'POST', path: '/applications', body: text } : null;
  return html`
    <${ChangeDialog} title="Publish an application" verb="Publish" need="publish" request=${request}
      onDone=${show}>
      <label class="field">The application as YAML or JSON, with its manifests inside
        <textarea rows="9" autofocus spellcheck=${false} placeholder=${PLACEHOLDER} value=${text}
          onInput=${(/** @type {InputOf} */ event) => setText(event.currentTarget.value)} />
      </label>
      <input type="file" aria-label="Read the application from a file" accept=".yaml,.yml,.json"
        onChange=${(/** @type {InputOf} */ event) => event.currentTarget.files?.[0]?.text().then(setText)} />
    <//>`;
}
