import { AdviceCard } from '../advice/card.js';
import { ChangeDialog } from '../changes/change.js';
import { PublishButton } from '../changes/publish.js';
import { Incidents } from '../findings/incident.js';
import { FindingList } from '../findings/list.js';
import { HARMS } from '../findings/parts.js';
import { useParameter, withQuery } from '../lib/address.js';
import { count, moment } from '../lib/format.js';
import { html } from '../lib/html.js';
import { lastVisit } from '../lib/preferences.js';
import { useResource } from '../lib/resource.js';
import { Icon } from '../parts/icon.js';
import { Loaded, useTitle } from '../parts/layout.js';
import { PathChart } from '../parts/path-chart.js';
import { SavedCard } from '../savings/card.js';
import { ClusterMap } from './map.js';
import { RecentMoves } from './recent-moves.js';

/** The first page: what users suffer, then what the federation does and saves, then the notes for its operator. */
export function OverviewPage() {
  useTitle('Overview');
  const since = useParameter('since') || lastVisit || '24h';
  const resuming = useParameter('do') === 'failovers';
  const period =
    since === lastVisit
      ? `Since your last visit, ${moment(since)}`
      : since === '24h'
        ? 'In the last 24 hours'
        : `Since ${since}`;
  const all = html`<a href="/findings">All findings</a>`;
  return html`
    <${Loaded} resource=${useResource(withQuery('/overview', { since }))}>
      ${(/** @type {Overview} */ overview) => html`
        <${Headline} overview=${overview} />
        <${Incidents} groups=${overview.findings} />
        <${FindingList} title="Needs you" groups=${overview.findings.filter((group) => !isNote(group))} aside=${all} />
        <${Work} overview=${overview} period=${period} />
        <${FindingList} title="For the operator" groups=${overview.findings.filter(isNote)} aside=${all} />`}
    <//>
    ${resuming && html`<${ResumeDialog} />`}`;
}

/**
 * What the federation does. During an outage, the map and the moves come before the chart and the savings.
 * @param {{overview: Overview, period: string}} props
 */
function Work({ overview, period }) {
  const outage = overview.findings.some(({ findings }) => findings[0].impact);
  const wide = [html`<${PathChart} key="path" />`, html`<${ClusterMap} key="map" overview=${overview} />`];
  const narrow = [
    html`<${SavedCard} key="saved" line=${overview.savings} />`,
    html`<${AdviceCard} key="advice" />`,
    html`<${RecentMoves} key="moves" groups=${overview.moves} moving=${overview.moving} incidents=${overview.incidents} period=${period} />`,
  ];
  return html`
    ${!outage && html`<${Purpose} overview=${overview} />`}
    <div class="overview">
      <div class="stack">${outage ? wide.reverse() : wide}</div>
      <div class="aside">${outage ? narrow.reverse() : narrow}</div>
    </div>`;
}

/** @param {Api.FindingGroup} group */
const isNote = ({ harm, level }) => harm === 'operator' && level !== 'problem';

/** @param {{overview: Overview}} props */
function Headline({ overview: { headline, applications, components, clusters, findings } }) {
  const tone = headline.harm ? HARMS[headline.harm].tone : components ? 'good' : 'neutral';
  const found = findings.reduce((sum, group) => sum + group.count, 0);
  return html`
    <header class="headline">
      <span class="emblem ${tone}"><${Icon} name=${tone} /></span>
      <div class="grow">
        <h1>${headline.text}</h1>
        <p class="muted">
          ${headline.facts.map((fact) => `${fact} · `)}
          ${found ? html`<a href="/findings">${count(found, 'finding')}</a>` : 'nothing needs you'}
        </p>
      </div>
      <${PublishButton} primary=${!applications && clusters.length > 0} />
    </header>`;
}

/**
 * Says what the product does, in the numbers of this federation.
 * @param {{overview: Overview}} props
 */
const Purpose = ({ overview: { applications, clusters } }) => html`
  <p class="purpose">
    <strong>
      QONNECT runs ${applications ? `your ${count(applications, 'application')}` : 'your applications'} in the best of
      your ${clusters.length > 1 ? count(clusters.length, 'Kubernetes cluster') : 'Kubernetes clusters'}.
    </strong>
    It moves their components when another cluster is cheaper, cleaner or faster, and when one fails.
  </p>`;

const ResumeDialog = () => html`
  <${ChangeDialog} title="Resume failovers" verb="Resume failovers" order need="operate" request=${{ method: 'POST', path: '/resume' }}>
    <p class="muted">
      Clusters that do not respond then count as lost, and their components start elsewhere. If the clusters still run,
      those components run twice until the clusters report again.
    </p>
  <//>`;
