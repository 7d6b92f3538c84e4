// Where the subjects, remedies and runbook entries of findings lead.
import { applicationPath, clusterPath, componentPath, whyPath } from '../lib/address.js';
import { applicationName } from '../lib/format.js';

/** @param {Api.FindingSubject} subject */
export function subjectPath({ kind, name, application: key = '' }) {
  if (kind === 'cluster') return clusterPath(name);
  if (kind === 'source' || kind === 'tenant') return `/${kind}s`;
  return kind === 'component' ? componentPath(key, name) : applicationPath(key);
}

/** @param {Api.FindingSubject} subject */
export const subjectName = ({ kind, name, application: key = '' }) =>
  kind === 'component' ? `${applicationName(key)} / ${name}` : name;

/** @param {string} entry the heading or the anchor of an entry */
export const runbookPath = (entry) => `/runbook/${encodeURIComponent(entry)}`;

/**
 * Returns the label and the address of a remedy's button. An address with `do` opens a dialog with a preview.
 * @param {Api.FindingRemedy} remedy
 * @returns {{label: string, href: string} | null} null for a remedy of a newer gateway
 */
export function remedyLink({ kind, subject }) {
  if (kind === 'resumeFailovers') return { label: 'Resume failovers', href: '/?do=failovers' };
  if (!subject) return null;
  const page = subjectPath(subject);
  const name = subject.application ? applicationName(subject.application) : subject.name;
  /** @type {Record<string, [string, string]>} */
  const links = {
    uncordon: [`Uncordon ${name}`, `${page}?do=uncordon`],
    unpause: [`Unpause ${name}`, `${page}?do=unpause`],
    retry: ['Try again', `${page}?do=resume`],
    edit: [`Edit ${name}`, `${page}?do=edit`],
    rollBack: [`Roll ${name} back`, `${page}/versions`],
    explain: ['Why no cluster fits', whyPath(subject.application ?? '', subject.name)],
    inspect: [subject.kind === 'component' ? 'See its pods' : `Look at ${name}`, page],
  };
  return Object.hasOwn(links, kind) ? { label: links[kind][0], href: links[kind][1] } : null;
}

/**
 * Groups the victims of an outage by why they are down, in the order of their first appearance.
 * @param {Victim[]} victims
 */
export function byReason(victims) {
  /** @type {Map<string, Victim[]>} */
  const groups = new Map();
  for (const victim of victims) groups.get(victim.why)?.push(victim) ?? groups.set(victim.why, [victim]);
  return [...groups].map(([why, all]) => ({ why, victims: all }));
}
