// A what-if question is a list of clauses. Each is a parameter `if` of the address, such as `lost:edge-1`,
// `times:edge-1:cost.node:2`, `weights:shop/web:cost=1,energy=3` or `tier:shop/web:ui,api:any`.
import { readWeights, writeWeights } from '../changes/weights.js';
import { useAddress } from '../lib/address.js';
import { Store } from '../lib/store.js';

/** @typedef {{kind: string, subject: string, detail: string, factor: string}} Clause */

/** @type {Record<string, string>} */
export const KINDS = {
  lost: 'A cluster is lost',
  drained: 'A cluster is drained',
  cordoned: 'A cluster is cordoned',
  uncordoned: 'A cluster is uncordoned',
  times: 'A price or another value changes',
  like: 'A cluster like this one is added',
  weights: 'An application has other weights',
  tier: 'An application has another tier',
  noAffinity: 'An application drops its affinity',
  noConstraint: 'An application drops a constraint',
};

/** The kinds whose subject is an application. In `tier` and `noAffinity`, the detail lists components. */
export const OF_APPLICATION = ['weights', 'tier', 'noAffinity', 'noConstraint'];

/** The answer that the panel shows, which the map draws as dashed arrows. */
export const supposed = new Store(/** @type {Api.WhatIfAnswer | null} */ (null));

/** @type {(text: string) => Clause} */
export function readClause(text) {
  const [kind, subject = '', detail = '', factor = ''] = text.split(':');
  return { kind: Object.hasOwn(KINDS, kind) ? kind : 'lost', subject, detail, factor };
}

export const useClauses = () => useAddress().searchParams.getAll('if').map(readClause);

/** @param {Clause} clause */
export const writeClause = ({ kind, subject, detail, factor }) =>
  [kind, subject, detail, factor].join(':').replace(/:+$/, '');

/** @param {Clause} clause */
export const isComplete = ({ kind, subject, detail, factor }) =>
  !!subject &&
  (!['weights', 'times', 'noConstraint'].includes(kind) || !!detail) &&
  (!['times', 'tier'].includes(kind) || !!factor);

/**
 * Returns the body for the API; null if no clause is complete.
 * @param {Clause[]} clauses
 */
export function questionOf(clauses) {
  const complete = clauses.filter(isComplete);
  const of = (/** @type {string} */ kind) => complete.filter((clause) => clause.kind === kind);
  const subjects = (/** @type {string} */ kind) => of(kind).map(({ subject }) => subject);
  if (!complete.length) return null;
  return {
    lost: subjects('lost'),
    drained: subjects('drained'),
    cordoned: subjects('cordoned'),
    uncordoned: subjects('uncordoned'),
    values: of('times').map(({ subject, detail, factor }) => ({
      cluster: subject,
      metric: detail,
      factor: Number(factor),
    })),
    added: subjects('like').map((like, index) => ({ name: `new-cluster-${index + 1}`, like })),
    weights: of('weights').map(({ subject, detail }) => ({ application: subject, weights: readWeights(detail) })),
    placements: [
      ...of('tier').map(({ subject, detail, factor }) => ({
        application: subject,
        components: list(detail),
        tiers: list(factor),
      })),
      ...of('noAffinity').map(({ subject, detail }) => ({
        application: subject,
        components: list(detail),
        noAffinity: true,
      })),
      ...of('noConstraint').map(({ subject, detail }) => ({ application: subject, noConstraint: detail })),
    ],
  };
}

/** @param {string} text */
const list = (text) => (text ? text.split(',') : []);

/**
 * Returns the clauses of a question that advice has asked.
 * @param {Api.WhatIfQuestion} question
 */
export function clausesOf({ lost = [], uncordoned = [], weights = [], placements = [] }) {
  /** @type {(kind: string, subject: string, detail?: string, factor?: string) => Clause} */
  const clause = (kind, subject, detail = '', factor = '') => ({ kind, subject, detail, factor });
  return [
    ...lost.map((cluster) => clause('lost', cluster)),
    ...uncordoned.map((cluster) => clause('uncordoned', cluster)),
    ...weights.map((change) => clause('weights', change.application, writeWeights(change.weights))),
    ...placements.map(({ application, components = [], tiers, noConstraint }) => {
      if (noConstraint) return clause('noConstraint', application, noConstraint);
      return clause(tiers ? 'tier' : 'noAffinity', application, components.join(','), tiers?.join(','));
    }),
  ];
}
