// The clusters by region or by tier, with the applications that they run.
import { here, setParameters, useParameter } from '../lib/address.js';
import { applicationName, count, number, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, useResource } from '../lib/resource.js';
import { useStore } from '../lib/store.js';
import { Card, Empty, Tabs } from '../parts/layout.js';
import { Tier } from '../parts/status.js';
import { supposed, useClauses } from '../whatif/question.js';
import { Arrows } from './arrows.js';
import { useColouring } from './map-colours.js';
import { groupsOf, hasRegions, sizesOf } from './map-layout.js';
import { ClusterCell, ClusterDot, ClusterTile } from './tile.js';

export { TIERS } from './map-layout.js';

/** With more applications, the map offers only those that it names, and fetches no list. */
const LISTED_APPLICATIONS = 50;

/** @param {{overview: Overview}} props */
export function ClusterMap({ overview }) {
  const { clusters } = overview;
  const chosen = useParameter('application');
  const path = `/applications?limit=${LISTED_APPLICATIONS}`;
  const list = useResource(overview.applications <= LISTED_APPLICATIONS ? path : null);
  /** @type {{application: string}[]} */
  const applications = list.data?.items ?? clusters.flatMap(({ guests }) => guests);
  const keys = [...new Set([...applications.map(({ application }) => application), chosen].filter(Boolean))].sort();
  const selected = chosen || (overview.applications === 1 ? (keys[0] ?? '') : '');
  /** @type {Api.ApplicationDetail | undefined} */
  const detail = useResource(
    /^[\w-]+\/[\w-]+$/.test(selected) ? `/applications/${selected}` : null,
    ofApplication(selected),
  ).data;
  const arrows = arrowsOf(overview, useStore(supposed), detail);
  const suppositions = useClauses().filter(({ kind }) => ['lost', 'drained', 'cordoned'].includes(kind));
  const { colouring, controls } = useColouring(clusters);
  const asked = useParameter('group');
  const by = asked === 'region' || (asked !== 'tier' && hasRegions(clusters)) ? 'region' : 'tier';
  if (!clusters.length) {
    return html`<${Card} title="What runs where"><${Empty} icon="cluster" title="No cluster has joined">Add one with <code>qonnect join</code>.<//><//>`;
  }
  const own = detail && guestsOf(detail);
  const touched = [
    ...arrows.flatMap(({ kind, from = '', to = '' }) => (kind === 'call' ? [to] : [from, to])),
    ...suppositions.map(({ subject }) => subject),
  ];
  const sizes = sizesOf(clusters, new Set(own?.keys()), new Set(touched));
  /** @param {MappedCluster} card */
  const show = (card) => {
    const { cluster } = card;
    const shown = { card, colouring, supposition: suppositions.find(({ subject }) => subject === cluster)?.kind };
    const guests = own ? [own.get(cluster) ?? []].flat() : card.guests;
    const region = by === 'tier' && hasRegions(clusters) ? card.region : '';
    const Size = { tile: ClusterTile, cell: ClusterCell, dot: ClusterDot }[sizes.get(cluster) ?? 'cell'];
    return html`<${Size} key=${cluster} ...${shown} guests=${guests} region=${region} withTier=${by === 'region'} />`;
  };
  const groupings = ['region', 'tier'].map((group) => ({
    name: words(group),
    href: here({ group }),
    current: group === by,
  }));
  const choices = html`
    <div class="row">
      <${Legend} arrows=${arrows} />
      <${Choice} keys=${keys} chosen=${chosen} />
      ${(by === 'region' || hasRegions(clusters)) && html`<${Tabs} label="Grouping of the map" kind="segments" items=${groupings} />`}
    </div>`;
  return html`
    <${Card} title="What runs where" aside=${choices}>
      ${controls}
      <div class="map">
        ${groupsOf(clusters, by).map((group) => html`<${Band} key=${group.name} by=${by} ...${group} sizes=${sizes} show=${show} />`)}
        <${Arrows} arrows=${arrows} />
      </div>
    <//>`;
}

/** @type {(overview: Overview, answer?: Api.WhatIfAnswer | null, detail?: Api.ApplicationDetail) => import('./arrows.js').Arrow[]} */
function arrowsOf({ moving }, answer, detail) {
  if (answer) return answer.moves.map(({ from, to }) => ({ kind: 'supposed', from, to }));
  // During a move, the calls of old and new copies would hide the move.
  const calls = moving.some(({ application }) => application === detail?.status.application)
    ? []
    : (detail?.calls ?? []);
  return [
    ...calls.flatMap(({ fromCluster, fromClusters = [fromCluster], toCluster }) =>
      fromClusters.map((from) => ({ kind: 'call', from, to: toCluster })),
    ),
    ...moving.map(({ from, to }) => ({ kind: 'moving', from, to })),
  ];
}

/**
 * Returns what one application has in each cluster, with all components named.
 * @param {Api.ApplicationDetail} detail
 */
function guestsOf({ components }) {
  /** @type {Map<string, Api.Guest>} */
  const guests = new Map();
  for (const { application, component, copies } of components) {
    for (const { cluster } of copies.filter(({ state }) => state !== 'Retired')) {
      const names = [...(guests.get(cluster)?.names ?? []), component];
      guests.set(cluster, { application, names, components: names.length });
    }
  }
  return guests;
}

/** @param {{keys: string[], chosen: string}} props */
const Choice = ({ keys, chosen }) =>
  (keys.length > 1 || chosen) &&
  html`
    <select aria-label="Application whose calls are drawn" value=${chosen}
      onChange=${(/** @type {InputOf} */ event) => setParameters({ application: event.currentTarget.value || null })}>
      <option value="">All applications</option>
      ${keys.map((key) => html`<option value=${key}>${applicationName(key)}</option>`)}
    </select>`;

/** @param {{arrows: import('./arrows.js').Arrow[]}} props */
const Legend = ({ arrows }) =>
  Object.entries({ call: 'calls', moving: 'moves now', supposed: 'would move' })
    .filter(([kind]) => arrows.some((arrow) => arrow.kind === kind && arrow.from !== arrow.to))
    .map(([kind, name]) => html`<span class="key small ${kind === 'call' ? 'muted' : 'dashed'}">${name}</span>`);

/**
 * The clusters of a region or a tier, the largest first.
 * @param {import('./map-layout.js').Group & {by: string, sizes: Map<string, string>, show: (card: MappedCluster) => Children}} props
 */
function Band({ by, name, clusters, sizes, show }) {
  const [tiles, cells, dots] = ['tile', 'cell', 'dot'].map((size) =>
    clusters.filter(({ cluster }) => sizes.get(cluster) === size),
  );
  const components = clusters.reduce((sum, one) => sum + one.components, 0);
  const closed = [...new Set(dots.map(({ label }) => label))]
    .filter((label) => label !== 'Ready')
    .map((label) => `, ${number(dots.filter((one) => one.label === label).length)} ${words(label).toLowerCase()}`);
  // The band asks for the room of its clusters in one row, counted in tiles, so that small groups share a row.
  const width = tiles.length + Math.max(tiles.length ? 0 : 0.8, cells.length * 0.7, dots.length / 60);
  return html`
    <section class="band ${tiles.length === 4 ? 'in-pairs' : ''}" style=${{ '--tiles': width }} aria-label=${name ? `${words(by)} ${name}` : 'No region'}>
      <header>
        <h3>${by === 'tier' ? html`<${Tier} tier=${name} />` : name || 'No region'}</h3>
        <span class="muted small">${clusters.length > 3 && `${count(clusters.length, 'cluster')} · `}${count(components, 'component')}</span>
      </header>
      ${tiles.map(show)}
      ${cells.length > 0 && html`<div class="cells" style=${{ '--cells': cells.length }}>${cells.map(show)}</div>`}
      ${dots.length > 0 && html`<div class="dots">${dots.map(show)}<span class="muted small">${dots.some((one) => one.components) ? `${number(dots.length)} ${dots.length < clusters.length ? 'more' : 'in all'}` : `${number(dots.length)} empty`}${closed}</span></div>`}
    </section>`;
}
