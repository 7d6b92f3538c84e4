// A what-if question is a list of clauses. Each is a parameter `if` of the address, such as `lost:edge-1`,
// `times:edge-1:cost.node:2` or `weights:shop/web:cost=1,energy=3`.
import { readWeights } from '../changes/weights.js';
import { useAddress } from '../lib/address.js';
import { Store } from '../lib/store.js';

/** @typedef {{kind: string, subject: string, detail: string, factor: string}} Clause */

/** @type {Record<string, string>} */
export const KINDS = {
  lost: 'A cluster is lost',
  drained: 'A cluster is drained',
  cordoned: 'A cluster is cordoned',
  times: 'A price or another value changes',
  like: 'A cluster like this one is added',
  weights: 'An application has other weights',
};

/** The answer that the panel shows, which the map draws as dashed arrows. */
export const supposed = new Store(/** @type {Answer | null} */ (null));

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
  !!subject && (kind !== 'weights' || !!detail) && (kind !== 'times' || (!!detail && !!factor));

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
    values: of('times').map(({ subject, detail, factor }) => ({
      cluster: subject,
      metric: detail,
      factor: Number(factor),
    })),
    added: subjects('like').map((like, index) => ({ name: `new-cluster-${index + 1}`, like })),
    weights: of('weights').map(({ subject, detail }) => ({ application: subject, weights: readWeights(detail) })),
  };
}
