// The names, times and routes that many pages show.
import { applicationPath, clusterPath, componentPath, withQuery } from '../lib/address.js';
import { applicationName, moment, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { useNow } from '../lib/resource.js';

export const NONE = html`<span class="muted">–</span>`;

/** @param {{name?: string}} props */
export const ClusterLink = ({ name }) => (name ? html`<a class="name" href=${clusterPath(name)}>${name}</a>` : NONE);

/** @param {{name: string}} props */
export const NamespaceLink = ({ name }) => html`<a href=${withQuery('/applications', { namespace: name })}>${name}</a>`;

/** @param {{application: string}} props */
export const ApplicationLink = ({ application }) =>
  html`<a class="name strong" href=${applicationPath(application)}>${applicationName(application)}</a>`;

/** @param {{application: string, component: string, site?: string}} props */
export const ComponentLink = ({ application, component, site }) => html`
  <a class="name" href=${withQuery(componentPath(application, component), { site })}>
    <span class="muted">${applicationName(application)} / </span><strong>${component}</strong>
  </a>`;

/**
 * Shows a move. The arrow of a move that is only supposed is dashed.
 * @param {{from?: string, to?: string, supposed?: boolean}} props
 */
export const Route = ({ from, to, supposed }) => html`
  <span class="route">
    ${from ? html`<span>${from}</span>` : html`<span class="muted">new</span>`}
    <svg class="arrow ${supposed ? 'supposed' : ''}" viewBox="0 0 28 10" role="img" aria-label="to">
      <path d="M1 5h24" /><path d="M22 1l5 4-5 4" />
    </svg>
    <strong>${to ?? 'nowhere'}</strong>
  </span>`;

/** @param {{at: string}} props */
export const Time = ({ at }) => html`<time datetime=${at} title=${at}>${moment(at)}</time>`;

/** @param {{at?: string}} props */
export function Age({ at }) {
  const now = useNow(5000);
  if (!at) return NONE;
  const seconds = (now - Date.parse(at)) / 1000;
  return html`<time datetime=${at} title=${moment(at)}>${seconds < 10 ? 'just now' : `${span(seconds)} ago`}</time>`;
}
