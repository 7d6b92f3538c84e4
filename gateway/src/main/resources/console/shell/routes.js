import { html } from '../lib/html.js';
import { OverviewPage } from '../overview/page.js';
import { Empty, PageHead } from '../parts/layout.js';
import { lazy } from './lazy.js';

const EventsPage = lazy(async () => (await import('../activity/events.js')).EventsPage);
const MovesPage = lazy(async () => (await import('../activity/moves.js')).MovesPage);
const AdvicePage = lazy(async () => (await import('../advice/page.js')).AdvicePage);
const ApplicationList = lazy(async () => (await import('../applications/list.js')).ApplicationList);
const ApplicationPage = lazy(async () => (await import('../applications/page.js')).ApplicationPage);
const ClusterList = lazy(async () => (await import('../clusters/list.js')).ClusterList);
const ClusterPage = lazy(async () => (await import('../clusters/page.js')).ClusterPage);
const ComponentPage = lazy(async () => (await import('../components/page.js')).ComponentPage);
const FindingsPage = lazy(async () => (await import('../findings/page.js')).FindingsPage);
const RunbookPage = lazy(async () => (await import('../runbook/page.js')).RunbookPage);
const SavingsPage = lazy(async () => (await import('../savings/page.js')).SavingsPage);
const SourceList = lazy(async () => (await import('../sources/list.js')).SourceList);
const TenantList = lazy(async () => (await import('../tenants/list.js')).TenantList);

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
