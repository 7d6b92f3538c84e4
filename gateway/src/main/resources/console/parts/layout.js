// The frames that all pages share.
import { useEffect } from 'preact/hooks';
import { html } from '../lib/html.js';
import { Icon } from './icon.js';

/** @param {string} title */
export function useTitle(title) {
  useEffect(() => {
    document.title = `${title} · QONNECT`;
  }, [title]);
}

/** @param {{title: string, parent?: [string, string], badge?: Children, lead?: Children, children?: Children}} props */
export function PageHead({ title, parent, badge, lead, children }) {
  useTitle(title);
  return html`
    <header class="page-head">
      <div>
        ${parent && html`<a class="parent" href=${parent[1]}>${parent[0]}</a>`}
        <div class="row"><h1>${title}</h1>${badge}</div>
        ${lead && html`<p class="muted">${lead}</p>`}
      </div>
      ${children && html`<div class="row">${children}</div>`}
    </header>`;
}

/** @param {{title: string, note?: Children, aside?: Children, children: Children}} props */
export const Card = ({ title, note, aside, children }) => html`
  <section class="card" aria-label=${title}>
    <header><div><h2>${title}</h2>${note && html`<p class="muted small">${note}</p>`}</div>${aside}</header>
    ${children}
  </section>`;

/** @param {{icon?: string, title: string, children?: Children}} props */
export const Empty = ({ icon = 'search', title, children }) => html`
  <div class="empty"><${Icon} name=${icon} /><strong>${title}</strong>${children && html`<p>${children}</p>`}</div>`;

/** @param {{tone?: string, children: Children}} props */
export const Notice = ({ tone = 'info', children }) => html`
  <div class="notice ${tone}" role=${tone === 'bad' ? 'alert' : null}><${Icon} name=${tone} /><div>${children}</div></div>`;

/**
 * Shows a failed request with all its findings. The message of a finding names its line and its field.
 * @param {{error: import('../lib/api.js').RequestError}} props
 */
export function Problem({ error }) {
  const findings = error.findings.filter((finding) => finding.line || finding.message !== error.message);
  const repeats = findings.some((finding) => error.message.includes(finding.message));
  return html`
    <${Notice} tone="bad">
      <strong>${repeats ? 'The request is refused.' : error.message}</strong>
      ${findings.map(({ message }) => html`<p>${message}</p>`)}
    <//>`;
}

/**
 * Shows a resource, or a placeholder while it loads, or why it is missing.
 * @param {{resource: import('../lib/resource.js').Resource<any>, children: (data: any) => Children}} props
 */
export function Loaded({ resource: { data, error }, children }) {
  if (data !== undefined) return children(data);
  if (error?.status === 404) {
    return html`<${Empty} title="Not found">${error.message} <a href="/">Go to the overview</a><//>`;
  }
  if (error) return html`<div class="padded"><${Problem} error=${error} /></div>`;
  return html`<div class="loading" role="status" aria-label="Loading"><span /><span /><span /></div>`;
}

/**
 * Links to views of which one is shown.
 * @param {{label: string, kind?: string, items: {name: string, href: string, current: boolean}[]}} props
 */
export const Tabs = ({ label, kind = 'tabs', items }) => html`
  <nav class=${kind} aria-label=${label}>
    ${items.map(({ name, href, current }) => html`<a href=${href} aria-current=${current ? 'page' : null}>${name}</a>`)}
  </nav>`;

/**
 * A strip of named values.
 * @param {{items: [string, Children][]}} props
 */
export const Facts = ({ items }) => html`
  <dl class="card facts">${items.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
