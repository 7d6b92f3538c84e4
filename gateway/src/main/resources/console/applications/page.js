import { EventTable } from '../activity/events.js';
import { DeleteButton, WeightsButton } from '../changes/application.js';
import { EditButton } from '../changes/edit.js';
import { OrderButton } from '../changes/orders.js';
import { weightsText } from '../changes/weights.js';
import { RefusedNotice } from '../findings/refused.js';
import { applicationPath } from '../lib/address.js';
import { words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, useResource } from '../lib/resource.js';
import { Sentence } from '../parts/code.js';
import { Facts, Loaded, Notice, PageHead, Tabs } from '../parts/layout.js';
import { Age, NamespaceLink, NONE, Time } from '../parts/links.js';
import { PathChart } from '../parts/path-chart.js';
import { ApplicationState, toneOf } from '../parts/status.js';
import { Labels } from '../parts/table.js';
import { hasStopped, Rollout } from '../spread/rollout.js';
import { runsAtSites, Sites } from '../spread/sites.js';
import { Slots } from '../spread/slots.js';
import { Placement } from './placement.js';
import { Versions } from './versions.js';
import { Why } from './why.js';

const TABS = { '': 'Placement', why: 'Why there', versions: 'Versions', events: 'Events' };

/** @param {{application: string, tab?: string, component?: string}} props */
export function ApplicationPage({ application, tab = '', component }) {
  const resource = useResource(
    `/applications/${application}`,
    (change) => ofApplication(application)(change) || !!change.clusters?.length,
  );
  /** @type {Api.AppStatus | undefined} */
  const status = resource.data?.status;
  const tabs = Object.entries(TABS).map(([path, name]) => ({
    name,
    href: applicationPath(application) + (path && `/${path}`),
    current: path === tab,
  }));
  return html`
    <${PageHead} title=${application.split('/')[1]} parent=${['Applications', '/applications']}
      lead=${!!Object.keys(status?.labels ?? {}).length && html`<${Labels} labels=${status?.labels} list="/applications" />`}
      badge=${status && html`<${ApplicationState} status=${status} />`}>
      ${status && !status.state.startsWith('Delet') && html`<${Changes} detail=${resource.data} />`}
    <//>
    <${Loaded} resource=${resource}>
      ${(/** @type {Api.ApplicationDetail} */ detail) => html`
        <${Summary} detail=${detail} />
        <${Tabs} label="Views of the application" items=${tabs} />
        ${tab === '' && html`<${Places} detail=${detail} />`}
        ${tab === 'why' && html`<${Why} detail=${detail} component=${component} />`}
        ${tab === 'versions' && html`<${Versions} status=${detail.status} />`}
        ${tab === 'events' && html`<div class="card"><${EventTable} query=${{ application }} /></div>`}`}
    <//>`;
}

/** @param {{detail: Api.ApplicationDetail}} props */
const Changes = ({ detail: { status, resumable } }) => html`
  <${DeleteButton} application=${status.application} />
  ${resumable && !hasStopped(status.rollout) && html`<${OrderButton} application=${status.application} name=${status.state === 'Scheduled' ? 'start' : 'resume'} />`}
  <${OrderButton} application=${status.application} name=${status.pause ? 'unpause' : 'pause'} />
  <${EditButton} status=${status} />
  <${WeightsButton} status=${status} />`;

/** @param {{detail: Api.ApplicationDetail}} props */
const Summary = ({ detail: { status, author, publishedAt, owner } }) => html`
  <${Facts} items=${[
    ['Namespace', html`<${NamespaceLink} name=${status.application.split('/')[0]} />`],
    ['Serving', `${status.serving} of ${status.components}`],
    ['Optimises', weightsText(status.weights)],
    ['Method', status.algorithm ?? NONE],
    ['Published', html`<${Age} at=${publishedAt} />${author && ` by ${author}`}`],
  ]} />
  <${Harm} health=${status.health} troubles=${status.troubles ?? []} />
  <${RefusedNotice} status=${status} />
  ${owner && html`<${Notice}><p>This application belongs to its Application resource in ${owner}. Preview changes here, and make them there.</p><//>`}
  ${status.pause && html`<${Pause} ...${status.pause} />`}
  <${Warnings} texts=${[
    ...(status.health.status === 'Up' ? (status.troubles ?? []) : []),
    ...(status.undoneWork ?? []).map(({ component, cluster, message }) => `${component} in ${cluster}: ${message}`),
    ...(status.risks ?? []).map(({ message }) => message),
  ]} />`;

/** @param {{health: Api.Health, troubles: string[]}} props */
const Harm = ({ health: { status, label, since, reason }, troubles }) =>
  status !== 'Up' &&
  html`
    <${Notice} tone=${toneOf(label)}>
      <strong>${words(label)}${since && html` since <${Time} at=${since} />`}</strong>
      ${reason && html`<p><${Sentence} text=${reason} /></p>`}
      ${troubles.length > 0 && html`<details><summary>By component</summary>${troubles.map((text) => html`<p><${Sentence} text=${text} /></p>`)}</details>`}
    <//>`;

/** @param {{since: string, author?: string}} props */
const Pause = ({ since, author }) => html`
  <${Notice} tone="warning">
    <p>Paused <${Age} at=${since} />${author && ` by ${author}`}. Changes by hand are not reverted, and only a failover moves it, until you unpause it.</p>
  <//>`;

/** @param {{texts: string[]}} props */
const Warnings = ({ texts }) =>
  texts.length
    ? html`<${Notice} tone="warning">${texts.map((text) => html`<p><${Sentence} text=${text} /></p>`)}<//>`
    : null;

/**
 * Where the components run and ran. Harm comes before the path, which starts with the component that moves most.
 * A component at every site has no path, since it never moves.
 * @param {{detail: Api.ApplicationDetail}} props
 */
function Places({ detail }) {
  const { application, health, rollout } = detail.status;
  const [liveliest] = [...detail.timeline].sort((a, b) => b.stays.length - a.stays.length);
  const names = detail.components.filter((one) => !runsAtSites(one)).map(({ component }) => component);
  const parts = [
    html`<${PathChart} key="path" application=${application} component=${liveliest?.component} components=${names} />`,
    html`<${Placement} key="placement" detail=${detail} />`,
  ];
  return html`
    <${Rollout} application=${application} rollout=${rollout} statuses=${detail.components} />
    <${Sites} components=${detail.components.filter(runsAtSites)} rollout=${rollout} />
    ${detail.components.map((status) => html`<${Slots} key=${status.component} status=${status} />`)}
    ${health.status === 'Up' ? parts : parts.reverse()}`;
}
