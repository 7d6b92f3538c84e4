import { applicationPath } from '../lib/address.js';
import { applicationName, capital } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Card } from '../parts/layout.js';
import { Status } from '../parts/status.js';

const FIRST_GROUPS = 4;

/**
 * The findings of `doctor`, grouped by cause. Without findings, the headline says that nothing needs the user.
 * @param {{groups: FindingGroup[]}} props
 */
export function Findings({ groups }) {
  if (!groups.length) return null;
  /** @param {FindingGroup[]} some */
  const list = (some) =>
    html`<ul class="list">${some.map((group) => html`<${Group} key=${group.cause} ...${group} />`)}</ul>`;
  const further = groups.slice(FIRST_GROUPS);
  return html`
    <${Card} title="Needs you">
      ${list(groups.slice(0, FIRST_GROUPS))}
      ${further.length > 0 && html`<details class="further"><summary>${further.length} more</summary>${list(further)}</details>`}
    <//>`;
}

/**
 * A cause. It takes one line until it is opened, unless it is a problem or concerns an application.
 * @param {FindingGroup} props
 */
function Group({ level, found: [first, ...others], count, action, runbook, applications }) {
  const unnamed = count - 1 - others.length;
  return html`
    <li>
      <details class="group finding" open=${level === 'problem' || applications.length > 0}>
        <summary>
          <span class="level"><${Status} state=${level} /></span>
          <span class="grow"><${Sentence} text=${first} /></span>
          ${count > 1 && html`<span class="chip">+${count - 1}</span>`}
        </summary>
        <div class="stack tight">
          ${others.map((text) => html`<p><${Sentence} text=${text} /></p>`)}
          ${unnamed > 0 && html`<p class="muted"><code>qonnect doctor</code> lists ${unnamed} more.</p>`}
          ${action && html`<p class="muted"><strong>What to do: </strong><${Sentence} text=${capital(action)} /></p>`}
          <div class="row small">
            ${applications.map((key) => html`<a class="button" href=${applicationPath(key)}>Open ${applicationName(key)}</a>`)}
            ${runbook && html`<span class="muted">Runbook: ${runbook}</span>`}
          </div>
        </div>
      </details>
    </li>`;
}
