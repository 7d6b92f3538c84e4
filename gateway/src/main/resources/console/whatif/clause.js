// The form of one clause of a what-if question.
import { useEffect, useState } from 'preact/hooks';
import { readWeights, WeightSliders, writeWeights } from '../changes/weights.js';
import { withQuery } from '../lib/address.js';
import { MAIN_METRICS, metricName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useAnswer, useResource } from '../lib/resource.js';
import { CloseButton } from '../parts/dialog.js';
import { KINDS, OF_APPLICATION } from './question.js';

/** @typedef {import('./question.js').Clause} Clause */

const FACTORS = {
  0.25: 'falls to a quarter',
  0.5: 'halves',
  0.9: 'falls by 10 %',
  1.1: 'rises by 10 %',
  1.5: 'rises by half',
  2: 'doubles',
  5: 'rises fivefold',
};

const TIERS = { any: 'any tier', cloud: 'only cloud', fog: 'only fog', edge: 'only edge' };

/** @param {{label: string, value: string, options: [string, string][], onChange: (value: string) => void}} props */
const Select = ({ label, value, options, onChange }) => html`
  <select aria-label=${label} value=${value} onChange=${(/** @type {InputOf} */ event) => onChange(event.currentTarget.value)}>
    ${!options.some(([known]) => known === value) && html`<option value=${value}>${value || `Choose the ${label.toLowerCase()}…`}</option>`}
    ${options.map(([key, name]) => html`<option value=${key}>${name}</option>`)}
  </select>`;

/** @param {{clause: Clause, clusters: Api.ClusterCard[], onChange: (clause: Clause) => void, onRemove?: () => void}} props */
export function ClauseForm({ clause, clusters, onChange, onRemove }) {
  const { kind, subject, detail, factor } = clause;
  /** @param {string} next */
  const setKind = (next) =>
    onChange({
      kind: next,
      subject: subjectFor(next, clause),
      detail: next === 'times' ? MAIN_METRICS[0] : '',
      factor: { times: '2', tier: 'any' }[next] ?? '',
    });
  const set = (/** @type {keyof Clause} */ field) => (/** @type {string} */ value) =>
    onChange({ ...clause, [field]: value });
  const metrics = [...MAIN_METRICS, 'energy.price', 'network.latency'].map((metric) => [metric, metricName(metric)]);
  return html`
    <div class="clause">
      <div class="pair">
        <${Select} label="Change" value=${kind} options=${Object.entries(KINDS)} onChange=${setKind} />
        ${onRemove && html`<${CloseButton} label="Remove this change" onClick=${onRemove} />`}
      </div>
      ${
        OF_APPLICATION.includes(kind)
          ? html`<${ApplicationClause} clause=${clause} onChange=${onChange} />`
          : html`<${Select} label="Cluster" value=${subject} options=${clusters.map(({ cluster }) => [cluster, cluster])} onChange=${set('subject')} />`
      }
      ${
        kind === 'times' &&
        html`<div class="pair">
        <${Select} label="Value" value=${detail} options=${metrics} onChange=${set('detail')} />
        <${Select} label="Factor" value=${factor} options=${Object.entries(FACTORS).sort(([a], [b]) => Number(a) - Number(b))} onChange=${set('factor')} />
      </div>`
      }
      ${kind === 'tier' && html`<${Select} label="Tier" value=${factor} options=${Object.entries(TIERS)} onChange=${set('factor')} />`}
      ${kind === 'noConstraint' && html`<${Select} label="Metric" value=${detail} options=${metrics} onChange=${set('detail')} />`}
      ${(kind === 'tier' || kind === 'noAffinity') && detail && html`<p class="muted small">Only for ${detail.replaceAll(',', ', ')}</p>`}
    </div>`;
}

/**
 * Returns the subject with which a clause of another kind starts: the same one if it fits, or the page's application.
 * @type {(kind: string, before: Clause) => string}
 */
function subjectFor(kind, before) {
  if (OF_APPLICATION.includes(kind) === OF_APPLICATION.includes(before.kind)) return before.subject;
  return OF_APPLICATION.includes(kind) ? (location.pathname.match(/^\/applications\/([\w-]+\/[\w-]+)/)?.[1] ?? '') : '';
}

/**
 * Finds an application as its name is typed, and starts the sliders of weights at the present ones.
 * @param {{clause: Clause, onChange: (clause: Clause) => void}} props
 */
function ApplicationClause({ clause, onChange }) {
  const [typed, setTyped] = useState(clause.subject);
  const [id] = useState(() => `applications-${Math.random()}`);
  /** @type {Api.AppStatus[]} */
  const found = useAnswer({ path: withQuery('/applications', { q: typed || null, limit: 20 }) }).data?.items ?? [];
  const named = clause.kind === 'weights' && /^[\w-]+\/[\w-]+$/.test(clause.subject);
  /** @type {Api.AppStatus | undefined} */
  const status = useResource(named ? `/applications/${clause.subject}` : null, never).data?.status;
  const match = found.find(({ application }) => application === typed);
  useEffect(() => {
    if (clause.subject) setTyped(clause.subject);
  }, [clause.subject]);
  useEffect(() => {
    if (match && match.application !== clause.subject) onChange({ ...clause, subject: match.application, detail: '' });
  }, [match?.application]);
  return html`
    <input aria-label="Application" placeholder="namespace/name" list=${id} value=${typed}
      onInput=${(/** @type {InputOf} */ event) => setTyped(event.currentTarget.value)} />
    <datalist id=${id}>${found.map(({ application }) => html`<option value=${application} />`)}</datalist>
    ${
      status?.application === clause.subject &&
      html`<${Sliders} key=${clause.subject} first=${clause.detail ? readWeights(clause.detail) : status.weights}
      onChange=${(/** @type {Weights} */ weights) => onChange({ ...clause, detail: writeWeights(weights) })} />`
    }`;
}

/**
 * Keeps weights that are all zero, which an address cannot hold.
 * @param {{first: Weights, onChange: (weights: Weights) => void}} props
 */
function Sliders({ first, onChange }) {
  const [weights, setWeights] = useState(first);
  /** @param {Weights} next */
  const change = (next) => {
    setWeights(next);
    onChange(next);
  };
  return html`<${WeightSliders} weights=${weights} onChange=${change} />`;
}
