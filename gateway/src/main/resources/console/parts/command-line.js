import { html } from '../lib/html.js';
import { toast } from '../shell/toast.js';

/**
 * Shows a command with a button that copies it. One click on the command selects it, which also works on a page that
 * is served without TLS, where browsers offer no clipboard.
 * @param {{line: string, label: string}} props
 */
export function CommandLine({ line, label }) {
  const copy = () =>
    navigator.clipboard.writeText(line).then(
      () => toast.set('Copied.'),
      () => toast.set('The browser refused to copy. Select the command instead.'),
    );
  return html`
    <p class="command-line">
      <code>${line}</code>
      ${navigator.clipboard && html`<button type="button" class="quiet" aria-label="Copy ${label}" onClick=${copy}>Copy</button>`}
    </p>`;
}
