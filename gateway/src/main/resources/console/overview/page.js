import { PublishButton } from '../changes/publish.js';
import { useParameter, withQuery } from '../lib/address.js';
import { count, moment, number } from '../lib/format.js';
import { html } from '../lib/html.js';
import { lastVisit } from '../lib/preferences.js';
import { useResource } from '../lib/resource.js';
import { Comparison } from '../parts/consumption.js';
import { Icon } from '../parts/icon.js';
import { Card, Empty, Loaded, useTitle } from '../parts/layout.js';
import { Findings } from './findings.js';
import { ClusterMap } from './map.js';
import { RecentMoves } from './recent-moves.js';

export function OverviewPage() {
  useTitle('Overview');
  const since = useParameter('since') || lastVisit || '24h';
  const period =
    since === lastVisit
      ? `Since your last visit, ${moment(since)}`
      : since === '24h'
        ? 'In the last 24 hours'
        : `Since ${since}`;
  return html`
    <${Loaded} resource=${useResource(withQuery('/overview', { since }))}>
      ${(/** @type {Overview} */ overview) => html`
        <${Headline} overview=${overview} />
        <${Findings} groups=${overview.findings} />
        <div class="overview">
          <${ClusterMap} overview=${overview} />
          <div class="aside">
            <${RecentMoves} groups=${overview.moves} moving=${overview.moving} period=${period} />
            <${Saved} sums=${overview.savings} />
          </div>
        </div>`}
    <//>`;
}

/** @param {Overview} overview */
function sentence({ components, serving, needAttention, findings }) {
  if (!components) return 'Nothing runs yet';
  const serve = components === 1 ? 'serves' : 'serve';
  const all = serving === components && components > 1 ? 'All' : `${number(serving)} of`;
  const problems = findings.filter(({ level }) => level === 'problem').length;
  const needy = needAttention ? number(needAttention) : problems && count(problems, 'problem');
  const need = needy ? `; ${needy} ${(needAttention || problems) === 1 ? 'needs' : 'need'} you` : '';
  return `${all} ${count(components, 'component')} ${serve}${need}`;
}

/** @param {{overview: Overview}} props */
function Headline({ overview }) {
  const warnings = overview.findings.filter(({ level }) => level === 'warning').length;
  const problem = overview.findings.some(({ level }) => level === 'problem');
  const calm = overview.serving < overview.components ? 'busy' : overview.components ? 'good' : 'neutral';
  const tone = problem ? 'bad' : overview.needAttention ? 'warning' : calm;
  const ready = overview.clusters.filter(({ state }) => state === 'Ready').length;
  const facts = [
    count(overview.applications, 'application'),
    `${ready} of ${count(overview.clusters.length, 'cluster')} ready`,
    warnings ? count(warnings, 'warning') : !problem && !overview.needAttention && 'nothing needs you',
  ];
  return html`
    <header class="headline">
      <span class="emblem ${tone}"><${Icon} name=${tone} /></span>
      <div class="grow"><h1>${sentence(overview)}</h1><p class="muted">${facts.filter(Boolean).join(' · ')}</p></div>
      <${PublishButton} primary=${!overview.applications} />
    </header>`;
}

/** @param {{sums: Sums}} props */
function Saved({ sums: { used, baseline } }) {
  const known = used.wattHours != null || used.money;
  return html`
    <${Card} title="What moving saved" note="Estimated, for the last 24 hours" aside=${html`<a href="/savings">Details</a>`}>
      ${
        known
          ? html`<div class="body"><${Comparison} amount=${used} reference=${baseline} /></div>`
          : html`<${Empty} icon="savings" title="Nothing is counted yet">The first sums come some minutes after an application starts.<//>`
      }
    <//>`;
}
