import { html } from '../lib/html.js';
import { Notice } from '../parts/layout.js';
import { Age } from '../parts/links.js';
import { runbookPath } from './targets.js';

/**
 * Says that the last change of an application was refused, and why.
 * @param {{status: Api.AppStatus}} props
 */
export const RefusedNotice = ({ status: { refused } }) =>
  refused &&
  html`
    <${Notice} tone="warning">
      <p>
        <strong>The last change was refused <${Age} at=${refused.at} />.</strong> The version before it stays in force.${' '}
        <a href=${runbookPath('SpecRefused')}>Runbook</a>
      </p>
      ${refused.problems.map((problem) => html`<p>${problem}</p>`)}
    <//>`;
