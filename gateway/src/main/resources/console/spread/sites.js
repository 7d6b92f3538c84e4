// The sites of a component: a square for each, and a table of those that need attention or match a filter.
import { useState } from 'preact/hooks';
import { here, setParameters, useParameter, withQuery } from '../lib/address.js';
import { capital, count, number } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Sentence } from '../parts/code.js';
import { Card, Empty, Problem, Tabs } from '../parts/layout.js';
import { NONE } from '../parts/links.js';
import { SpreadCount } from '../parts/status.js';
import { LabelFilter, Table, TextFilter } from '../parts/table.js';
import { SiteDialog } from './site.js';
import { generationOf, groupsOf, isOnTrial, matching } from './site-groups.js';
import { SlotState } from './slots.js';
import './styles.js';

const FIRST_ROWS = 6;
const MORE_ROWS = 50;

/** @param {Api.ComponentStatus} status */
export const runsAtSites = ({ spread }) => !!spread?.sites;

/**
 * Shows the sites of one component, which the user picks if several run at every site.
 * @param {{components: Api.ComponentStatus[], rollout?: Api.RolloutStatus}} props
 */
export function Sites({ components, rollout }) {
  const asked = useParameter('sites');
  const opened = useParameter('site');
  const status = components.find(({ component }) => component === asked) ?? components[0];
  if (!status?.spread) return null;
  const { component, spread, slots = [], pending } = status;
  const sites = slots.filter(({ cluster }) => cluster);
  const items = components.map(({ component: name }) => ({
    name,
    href: here({ sites: name, show: null }),
    current: name === component,
  }));
  const choice = items.length > 1 && html`<${Tabs} label="Components at every site" kind="segments" items=${items} />`;
  return html`
    <${Card} title="Sites of ${component}" note=${sites.length > 0 && html`Serves at <${SpreadCount} spread=${spread} />`} aside=${choice}>
      ${
        sites.length
          ? html`<${Fleet} key=${component} sites=${sites} rollout=${rollout} />`
          : html`<${Empty} icon="edge" title="No cluster matches">${pending}<//>`
      }
    <//>
    ${opened && html`<${SiteDialog} key=${opened} status=${status} cluster=${opened} />`}`;
}

/** @param {{sites: Api.SlotStatus[], rollout?: Api.RolloutStatus}} props */
function Fleet({ sites, rollout }) {
  const [shown, text, labels] = [useParameter('show'), useParameter('q'), useParameter('labels')];
  const labelled = useResource(labels ? withQuery('/clusters', { labelSelector: labels, limit: 1000 }) : null, never);
  /** @type {Page<Api.ClusterCard> | undefined} */
  const page = labelled.data;
  const names = page && new Set(page.items.map(({ cluster }) => cluster));
  const groups = groupsOf(sites, rollout);
  const found = groups
    .filter(({ id }) => !shown || id === shown)
    .flatMap((group) => group.sites)
    .filter(matching(text))
    .filter(({ cluster = '' }) => !names || names.has(cluster));
  const filtered = !!(shown || text || labels);
  const listed = filtered || sites.length <= FIRST_ROWS ? found : found.filter(({ state }) => state !== 'Serving');
  return html`
    <div class="body stack">
      <${Grid} groups=${groups} found=${new Set(found)} />
      <div class="row spread site-filters">
        <nav class="row" aria-label="Sites by state">
          ${groups.map(
            ({ id, name, look, sites: { length } }) => html`
              <a key=${id} class="site-key small" href=${here({ show: id === shown ? null : id })} aria-current=${id === shown ? 'true' : null}>
                <i class=${look} /><strong>${number(length)}</strong> ${name.toLowerCase()}
              </a>`,
          )}
        </nav>
        ${(filtered || sites.length > FIRST_ROWS) && html`<div class="row"><${TextFilter} label="Find a site or a reason" /><${LabelFilter} /></div>`}
      </div>
      ${labelled.error && html`<${Problem} error=${labelled.error} />`}
    </div>
    ${listed.length > 0 && html`<${Rows} key=${[shown, text, labels].join()} sites=${listed} rollout=${rollout} filtered=${filtered} />`}
    ${filtered && !listed.length && html`<${Empty} title="No site matches"><a href=${here({ show: null, q: null, labels: null })}>Clear the filters</a><//>`}`;
}

/** @param {MouseEvent} event */
function openSite({ target }) {
  if (target instanceof HTMLElement && target.dataset.site) setParameters({ site: target.dataset.site });
}

/**
 * The squares are one picture, so that a keyboard need not pass hundreds of them. The table leads to the same sites.
 * @param {{groups: import('./site-groups.js').SiteGroup[], found: Set<Api.SlotStatus>}} props
 */
function Grid({ groups, found }) {
  const label = groups.map(({ name, sites }) => `${name}: ${count(sites.length, 'site')}`).join('. ');
  const squares = groups.flatMap(({ name, look, sites }) =>
    sites.map(
      (site) =>
        html`<i key=${site.slot} class="${look} ${found.has(site) ? '' : 'faded'}" data-site=${site.cluster} title="${site.cluster} · ${name}" />`,
    ),
  );
  return html`<div class="site-grid" role="img" aria-label=${label} onClick=${openSite}>${squares}</div>`;
}

/** @param {{sites: Api.SlotStatus[], rollout?: Api.RolloutStatus, filtered: boolean}} props */
function Rows({ sites, rollout, filtered }) {
  const [most, setMost] = useState(FIRST_ROWS);
  /** @type {import('../parts/table.js').Columns<Api.SlotStatus>} */
  const columns = [
    ['Site', ({ cluster }) => html`<a class="strong" href=${here({ site: cluster })}>${cluster}</a>`, 'short'],
    ['State', (slot) => html`<${SlotState} slot=${slot} />`, 'short'],
    [
      'Generation',
      (slot) =>
        html`${generationOf(slot) ?? NONE}${isOnTrial(slot.generation, rollout) && html` <span class="chip">new</span>`}`,
      'short minor',
    ],
    ['Pods', ({ ready, state }) => (state === 'Offline' || ready === '-' ? NONE : ready), 'short minor'],
    [
      'Reason',
      ({ reason }) => reason && html`<span class="muted"><${Sentence} text=${capital(reason)} /></span>`,
      'wide',
    ],
  ];
  return html`
    <div class="site-rows"><${Table} columns=${columns} rows=${sites.slice(0, most)} /></div>
    ${
      sites.length > most &&
      html`
        <footer class="row">
          <span class="muted grow">${most} of ${number(sites.length)} ${filtered ? 'that match' : 'exceptions'}</span>
          <button type="button" onClick=${() => setMost(most + MORE_ROWS)}>Show more</button>
        </footer>`
    }`;
}
