// How the map arranges, sizes and colours clusters. Clusters keep their order by name unless they are harmed.

export const TIERS = ['cloud', 'fog', 'edge'];
/** Up to this many clusters, each one that runs something gets a full tile. */
export const FEW_CLUSTERS = 16;
/** The most full tiles on a larger map. */
const MOST_TILES = 9;
/** With more clusters that run something, a tier is a fleet of sites, whose names would fill many screens. */
const MOST_NAMED = 80;
const NAMES = new Intl.Collator('en', { numeric: true });

/** @typedef {{name: string, clusters: MappedCluster[]}} Group */

/**
 * Ranks a cluster by what users suffer there; 0 = nothing. A cordon or a drain is no harm.
 * @param {MappedCluster} cluster
 */
export function harmOf({ down, degraded, state, components }) {
  if (down) return 4;
  if (state === 'NotReady' && components) return 3;
  if (degraded) return 2;
  return state === 'NotReady' ? 1 : 0;
}

/** @type {(a: MappedCluster, b: MappedCluster) => number} */
const worstFirst = (a, b) => harmOf(b) - harmOf(a) || b.down - a.down || NAMES.compare(a.cluster, b.cluster);

/**
 * Whether the regions tell clusters apart.
 * @param {MappedCluster[]} clusters
 */
export const hasRegions = (clusters) => new Set(clusters.flatMap(({ region }) => region ?? [])).size > 1;

/**
 * Groups clusters, and puts harm first among the groups and in each. Empty regions come last.
 * Clusters without a region have the name ''.
 * @type {(clusters: MappedCluster[], by: 'region' | 'tier') => Group[]}
 */
export function groupsOf(clusters, by) {
  /** @type {Map<string, MappedCluster[]>} */
  const groups = new Map();
  for (const cluster of [...clusters].sort(worstFirst)) {
    const name = cluster[by] ?? '';
    groups.set(name, [...(groups.get(name) ?? []), cluster]);
  }
  const empty = (/** @type {Group} */ group) => +!group.clusters.some(({ components }) => components);
  /** @type {(a: Group, b: Group) => number} */
  const usual = (a, b) =>
    by === 'tier'
      ? TIERS.indexOf(a.name) - TIERS.indexOf(b.name)
      : empty(a) - empty(b) || +!a.name - +!b.name || NAMES.compare(a.name, b.name);
  return [...groups]
    .map(([name, members]) => ({ name, clusters: members }))
    .sort((a, b) => harmOf(b.clusters[0]) - harmOf(a.clusters[0]) || usual(a, b));
}

/**
 * Returns the number of components that nine in ten sites of a fleet do not exceed; undefined = the clusters are no fleet.
 * @param {MappedCluster[]} clusters
 */
function usualLoad(clusters) {
  const loads = clusters
    .map(({ components }) => components)
    .filter(Boolean)
    .sort((a, b) => a - b);
  return loads.length > MOST_NAMED ? loads[Math.floor(loads.length * 0.9)] : undefined;
}

/**
 * Returns the size of each cluster: a `tile` with all values, a `cell` with name and load, or a `dot`.
 * @param {MappedCluster[]} clusters
 * @param {Set<string>} hosts the clusters of the selected application
 * @param {Set<string>} touched the clusters that an arrow or a supposition concerns
 * @returns {Map<string, 'tile' | 'cell' | 'dot'>}
 */
export function sizesOf(clusters, hosts, touched) {
  const few = clusters.length <= FEW_CLUSTERS;
  const usual = new Map(TIERS.map((tier) => [tier, usualLoad(clusters.filter((one) => one.tier === tier))]));
  // Some sites of a fleet are always offline, so only harm to users, more work or a question singles one out.
  const plain = (/** @type {MappedCluster} */ one) =>
    one.components <= (usual.get(one.tier) ?? -1) && !one.down && !one.degraded;
  const wanted = clusters.filter(
    (one) => !plain(one) && (harmOf(one) > 1 || hosts.has(one.cluster) || (few && one.components)),
  );
  const tiles = wanted.sort(worstFirst).slice(0, few ? FEW_CLUSTERS : MOST_TILES);
  return new Map(
    clusters.map((one) => {
      const named = few || (!plain(one) && (one.components || harmOf(one))) || touched.has(one.cluster);
      return [one.cluster, tiles.includes(one) ? 'tile' : named ? 'cell' : 'dot'];
    }),
  );
}

/**
 * Returns the present values of a metric by cluster, in the unit that most clusters have.
 * @type {(clusters: MappedCluster[], metric: string) => {unit: string, values: Map<string, number>}}
 */
export function presentValues(clusters, metric) {
  const all = clusters.flatMap(({ cluster, values }) => (values[metric] ? { cluster, ...values[metric] } : []));
  const share = (/** @type {string} */ unit) => all.filter((one) => one.unit === unit).length;
  const unit = [...new Set(all.map((one) => one.unit))].sort((a, b) => share(b) - share(a))[0] ?? '';
  return {
    unit,
    values: new Map(all.filter((one) => one.unit === unit).map(({ cluster, value = 0 }) => [cluster, value])),
  };
}

/**
 * Returns the place of a value between the ends of a scale, from 0 to 100.
 * @type {(value: number, ends: number[]) => number}
 */
export const levelOf = (value, [low, high]) =>
  high > low ? Math.round(100 * Math.min(1, Math.max(0, (value - low) / (high - low)))) : 50;
