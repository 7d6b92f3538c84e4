import { EventsPage } from '../activity/events.js';
import { MovesPage } from '../activity/moves.js';
import { AdvicePage } from '../advice/page.js';
import { ApplicationList } from '../applications/list.js';
import { ApplicationPage } from '../applications/page.js';
import { ClusterList } from '../clusters/list.js';
import { ClusterPage } from '../clusters/page.js';
import { ComponentPage } from '../components/page.js';
import { FindingsPage } from '../findings/page.js';
import { html } from '../lib/html.js';
import { OverviewPage } from '../overview/page.js';
import { Empty, PageHead } from '../parts/layout.js';
import { RunbookPage } from '../runbook/page.js';
import { SavingsPage } from '../savings/page.js';
import { SourceList } from '../sources/list.js';
import { TenantList } from '../tenants/list.js';

/** The entries of the navigation. */
export const SECTIONS = [
  { path: '/', name: 'Overview', icon: 'overview', page: OverviewPage },
  { path: '/findings', name: 'Findings', icon: 'warning', page: FindingsPage },
  { path: '/applications', name: 'Applications', icon: 'application', page: ApplicationList },
  { path: '/clusters', name: 'Clusters', icon: 'cluster', page: ClusterList },
  { path: '/tenants', name: 'Tenants', icon: 'tenant', page: TenantList },
  { path: '/sources', name: 'Sources', icon: 'source', page: SourceList },
  { path: '/moves', name: 'Moves', icon: 'moves', page: MovesPage },
  { path: '/events', name: 'Events', icon: 'events', page: EventsPage },
  { path: '/savings', name: 'Savings', icon: 'savings', page: SavingsPage },
  { path: '/advice', name: 'Advice', icon: 'advice', page: AdvicePage },
];

/** @param {string} path */
export function pageAt(path) {
  const section = SECTIONS.find((one) => one.path === (path.replace(/\/$/, '') || '/'));
  if (section) return html`<${section.page} />`;
  const [, application, tab, component] =
    path.match(/^\/applications\/([\w-]+\/[\w-]+)(?:\/(why|versions|events)(?:\/([\w-]+))?)?\/?$/) ?? [];
  if (application) {
    return html`<${ApplicationPage} key=${application} application=${application} tab=${tab} component=${component} />`;
  }
  const [, owner, name] = path.match(/^\/applications\/([\w-]+\/[\w-]+)\/components\/([\w-]+)\/?$/) ?? [];
  if (name) return html`<${ComponentPage} key=${path} application=${owner} component=${name} />`;
  const runbook = path.match(/^\/runbook(?:\/([^/]+))?\/?$/);
  if (runbook) return html`<${RunbookPage} entry=${runbook[1]} />`;
  const [, cluster] = path.match(/^\/clusters\/(\w[\w.-]*)\/?$/) ?? [];
  if (cluster) return html`<${ClusterPage} key=${cluster} name=${cluster} />`;
  return html`
    <${PageHead} title="Not found" />
    <div class="card"><${Empty} title="No page has this address"><a href="/">Go to the overview</a><//></div>`;
}
