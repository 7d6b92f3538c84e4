import { applicationPath } from '../lib/address.js';
import { applicationName, capital } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Card } from '../parts/layout.js';
import { Status } from '../parts/status.js';

const OPEN_GROUPS = 3;

/**
 * The findings of `doctor`, grouped by cause. Without findings, the headline says that nothing needs the user.
 * @param {{groups: FindingGroup[]}} props
 */
export function Findings({ groups }) {
  if (!groups.length) return null;
  /** @param {FindingGroup[]} some */
  const list = (some) => html`<ul class="list">${some.map((group) => html`<${Group} ...${group} />`)}</ul>`;
  const further = groups.slice(OPEN_GROUPS);
  return html`
    <${Card} title="Needs you">
      ${list(groups.slice(0, OPEN_GROUPS))}
      ${further.length > 0 && html`<details class="further"><summary>${further.length} more</summary>${list(further)}</details>`}
    <//>`;
}

/** @param {FindingGroup} props */
function Group({ level, found: [first, ...others], count, action, runbook, applications }) {
  const unnamed = count - 1 - others.length;
  return html`
    <li class="finding">
      <div><${Status} state=${level} /></div>
      <div class="stack tight">
        <p class="strong"><${Sentence} text=${first} /></p>
        ${
          count > 1 &&
          html`<details>
          <summary>${count - 1} more with this cause</summary>
          ${others.map((text) => html`<p><${Sentence} text=${text} /></p>`)}
          ${unnamed > 0 && html`<p class="muted"><code>qonnect doctor</code> lists ${unnamed} more.</p>`}
        </details>`
        }
        ${action && html`<p class="muted"><${Sentence} text=${capital(action)} />${runbook && ` Runbook: ${runbook}.`}</p>`}
        ${applications.length > 0 && html`<p class="row">${applications.map((key) => html`<a href=${applicationPath(key)}>Open ${applicationName(key)}</a>`)}</p>`}
      </div>
    </li>`;
}
