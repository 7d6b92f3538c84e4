// The clusters in three fixed bands. Positions follow from tier and name alone, so nothing drifts.
import { useState } from 'preact/hooks';
import { setParameters, useParameter } from '../lib/address.js';
import { applicationName, count } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, useResource } from '../lib/resource.js';
import { useStore } from '../lib/store.js';
import { Card, Empty } from '../parts/layout.js';
import { Tier } from '../parts/status.js';
import { supposed, useClauses } from '../whatif/question.js';
import { Arrows } from './arrows.js';
import { ClusterTile } from './tile.js';

export const TIERS = ['cloud', 'fog', 'edge'];
/** A band with more clusters names only those that matter now, and counts the others. */
const NAMED_CLUSTERS = 6;
/** Up to this many components, the tiles name them. */
const NAMED_COMPONENTS = 60;
const LISTED_APPLICATIONS = 200;

/** @param {{overview: Overview}} props */
export function ClusterMap({ overview }) {
  const chosen = useParameter('application');
  const path = `/applications?limit=${LISTED_APPLICATIONS}`;
  /** @type {AppStatus[]} */
  const applications = useResource(overview.applications <= LISTED_APPLICATIONS ? path : null).data?.items ?? [];
  const selected = chosen || (applications.length === 1 ? applications[0].application : '');
  /** @type {AppDetail | undefined} */
  const detail = useResource(
    /^[\w-]+\/[\w-]+$/.test(selected) ? `/applications/${selected}` : null,
    ofApplication(selected),
  ).data;
  const answer = useStore(supposed);
  const shown = overview.components <= NAMED_COMPONENTS ? applications : [];
  const guests = detail
    ? copiesOf(detail)
    : shown.flatMap(({ application, clusters }) =>
        Object.entries(clusters).map(([component, cluster]) => ({ application, component, cluster })),
      );
  // During a move, the calls of old and new copies would hide the move.
  const calls = overview.moving.some(({ application }) => application === selected) ? [] : (detail?.calls ?? []);
  const arrows = answer
    ? answer.moves.map(({ from, to }) => ({ kind: 'supposed', from, to }))
    : [
        ...calls.map((call) => ({ kind: 'call', from: call.fromCluster, to: call.toCluster })),
        ...overview.moving.map(({ from, to }) => ({ kind: 'moving', from, to })),
      ];
  const involved = new Set([...guests.map(({ cluster }) => cluster), ...arrows.flatMap(({ from, to }) => [from, to])]);
  const keys = [...new Set([...applications.map(({ application }) => application), chosen].filter(Boolean))];
  if (!overview.clusters.length) {
    return html`<${Card} title="What runs where"><${Empty} icon="cluster" title="No cluster has joined">Add one with <code>qonnect join</code>.<//><//>`;
  }
  return html`
    <${Card} title="What runs where" aside=${html`<div class="row"><${Legend} arrows=${arrows} /><${Choice} keys=${keys} chosen=${chosen} /></div>`}>
      <div class="map">
        ${TIERS.map((tier) => {
          const clusters = overview.clusters.filter((cluster) => cluster.tier === tier);
          return html`<${Band} tier=${tier} clusters=${clusters} involved=${involved} guests=${guests} />`;
        })}
        <${Arrows} arrows=${arrows} />
      </div>
    <//>`;
}

/** @param {AppDetail} detail */
const copiesOf = ({ components }) =>
  components.flatMap(({ application, component, copies }) =>
    copies.filter(({ state }) => state !== 'Retired').map(({ cluster }) => ({ application, component, cluster })),
  );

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

/** @param {{tier: string, clusters: ClusterCard[], involved: Set<string>, guests: import('./tile.js').Guest[]}} props */
function Band({ tier, clusters, involved, guests }) {
  const [unfolded, setUnfolded] = useState(false);
  const suppositions = useClauses().filter(({ kind }) => ['lost', 'drained', 'cordoned'].includes(kind));
  const matters = clusters.filter(({ cluster, state }) => state !== 'Ready' || involved.has(cluster));
  const busiest = clusters.filter((one) => !matters.includes(one)).sort((a, b) => b.components - a.components);
  const folded = busiest.slice(Math.max(0, NAMED_CLUSTERS - matters.length));
  const named = clusters.filter((one) => unfolded || !folded.includes(one));
  const hidden = folded.reduce((sum, { components }) => sum + components, 0);
  return html`
    <section class="band ${tier}" aria-label="Tier ${tier}">
      <h3><${Tier} tier=${tier} /></h3>
      <div class="tiles">
        ${named.map(
          (card) =>
            html`<${ClusterTile} key=${card.cluster} card=${card} supposition=${suppositions.find(({ subject }) => subject === card.cluster)?.kind} guests=${guests.filter(({ cluster }) => cluster === card.cluster)} />`,
        )}
        ${!clusters.length && html`<p class="muted">No clusters</p>`}
        ${
          folded.length > 0 &&
          html`<button type="button" class="quiet fold" aria-expanded=${unfolded} onClick=${() => setUnfolded(!unfolded)}>
          ${unfolded ? 'Show fewer' : `${folded.length} more, all ready, with ${count(hidden, 'component')}`}
        </button>`
        }
      </div>
    </section>`;
}
