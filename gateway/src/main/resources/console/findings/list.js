import { number } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Card } from '../parts/layout.js';
import { Time } from '../parts/links.js';
import { Detail, HarmBadge, Remedies, Subjects } from './parts.js';

/**
 * The findings that have no card of their own, one row for each cause.
 * @param {{title: string, groups: Api.FindingGroup[], open?: boolean, aside?: Children}} props
 */
export function FindingList({ title, groups, open, aside }) {
  const rows = groups.filter(({ findings }) => !findings[0].impact);
  if (!rows.length) return null;
  return html`
    <${Card} title=${title} aside=${aside}>
      <ul class="list">
        ${rows.map((group) => html`<${Group} key=${group.harm + group.level + group.cause} ...${group} open=${open} />`)}
      </ul>
    <//>`;
}

/** @param {Api.FindingGroup & {open?: boolean}} props */
function Group({ harm, level, findings: [first, ...others], count, open }) {
  const unlisted = count - 1 - others.length;
  return html`
    <li>
      <details class="group finding" open=${open || harm === 'degraded' || (harm === 'atRisk' && level === 'problem')}>
        <summary>
          <span class="level"><${HarmBadge} harm=${harm} level=${level} /></span>
          <span class="grow"><${Sentence} text=${first.found} /></span>
          ${count > 1 && html`<span class="chip">+${number(count - 1)}</span>`}
        </summary>
        <div class="stack">
          <${Help} finding=${first} />
          ${others.map(
            (finding) => html`
              <div class="stack tight another">
                <p><${Sentence} text=${finding.found} /></p>
                <${Help} finding=${finding} known=${first.action} />
              </div>`,
          )}
          ${unlisted > 0 && html`<p><a href="/findings">Show all ${number(count)}</a></p>`}
        </div>
      </details>
    </li>`;
}

/** @param {{finding: Api.DoctorFinding, known?: string}} props `known` is an action that the row has said already */
function Help({ finding, known }) {
  const { action, since, subjects, detail } = finding;
  return html`
    <div class="stack tight">
      ${action && action !== known && html`<p class="muted"><strong>What to do: </strong><${Sentence} text=${action} /></p>`}
      <div class="row small">
        <${Subjects} subjects=${subjects} />
        <${Remedies} finding=${finding} />
        ${since && html`<span class="muted">since <${Time} at=${since} /></span>`}
        <${Detail} text=${detail} />
      </div>
    </div>`;
}
