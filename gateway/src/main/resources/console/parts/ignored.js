import { html } from '../lib/html.js';
import { Sentence } from './code.js';
import { Notice } from './layout.js';

/**
 * Says which input has no effect, and what would give it one.
 * @param {{sentences?: string[]}} props
 */
export const Ignored = ({ sentences = [] }) =>
  sentences.length > 0 &&
  html`<${Notice} tone="warning">${sentences.map((text) => html`<p><${Sentence} text=${text} /></p>`)}<//>`;
