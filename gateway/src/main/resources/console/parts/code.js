import { html } from '../lib/html.js';

/** @param {{label: string, children: Children}} props */
export const Code = ({ label, children }) => html`<pre tabindex="0" role="group" aria-label=${label}>${children}</pre>`;

/** @type {Record<string, string>} */
const LINE_KINDS = { '+': 'added', '-': 'removed', '@': 'hunk' };

/**
 * Shows a unified diff without its file names.
 * @param {{diff: string}} props
 */
export function Diff({ diff }) {
  const lines = diff
    .replace(/^--- .*\n\+\+\+ .*\n/, '')
    .trimEnd()
    .split('\n');
  return html`
    <${Code} label="Differences">
      ${lines.map((line) => html`<span class="line ${LINE_KINDS[line[0]] ?? ''}">${line}</span>`)}
    <//>`;
}

/**
 * Shows a sentence of the gateway, which puts commands between backticks.
 * @param {{text: string}} props
 */
export const Sentence = ({ text }) =>
  text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? html`<code>${part}</code>` : part));
