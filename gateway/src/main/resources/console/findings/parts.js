// What the cards of outages and the rows of other findings share.
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Icon } from '../parts/icon.js';
import { remedyLink, runbookPath, subjectName, subjectPath } from './targets.js';

/** The name and the tone of each harm. */
export const HARMS = {
  down: { name: 'Down', tone: 'bad' },
  degraded: { name: 'Degraded', tone: 'warning' },
  atRisk: { name: 'At risk', tone: 'warning' },
  operator: { name: 'Note', tone: 'neutral' },
};

/** @param {{harm: Api.Harm, level?: string}} props */
export function HarmBadge({ harm, level }) {
  const { name, tone } =
    harm === 'operator' && level === 'problem' ? { name: 'Problem', tone: 'warning' } : HARMS[harm];
  return html`<span class="status pill ${tone}"><${Icon} name=${tone === 'neutral' ? 'info' : tone} />${name}</span>`;
}

/** @param {{finding: Api.DoctorFinding, primary?: boolean}} props */
export const Remedies = ({ finding: { remedies = [], runbook }, primary }) => html`
  <div class="row remedies">
    ${remedies
      .flatMap((remedy) => remedyLink(remedy) ?? [])
      .map(
        ({ label, href }, index) =>
          html`<a class="button ${primary && index === 0 ? 'primary' : ''}" href=${href}>${label}</a>`,
      )}
    ${runbook && html`<a class="runbook-link" href=${runbookPath(runbook)}>Runbook</a>`}
  </div>`;

/** @param {{subjects?: Api.FindingSubject[]}} props */
export const Subjects = ({ subjects = [] }) =>
  subjects.map(
    (subject) => html`
      <a class="chip subject" href=${subjectPath(subject)}><${Icon} name=${subject.kind} />${subjectName(subject)}</a>`,
  );

/** @param {{text?: string}} props */
export const Detail = ({ text }) =>
  text && html`<details class="detail small"><summary>Details</summary><p><${Sentence} text=${text} /></p></details>`;
