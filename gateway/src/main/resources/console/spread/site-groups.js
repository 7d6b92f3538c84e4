// Groups and filters the sites of a component. The gateway has derived their states, and put the exceptions first.

/** @typedef {{id: string, name: string, look: string, sites: Api.SlotStatus[]}} SiteGroup */

/** @type {Record<string, string>} */
export const SLOT_TONES = {
  Failing: 'bad',
  Pending: 'warning',
  Offline: 'neutral',
  Starting: 'busy',
  Leaving: 'neutral',
  Serving: 'good',
};

/**
 * Returns one group for each state. Sites that serve have one for each version, the newest first.
 * @type {(sites: Api.SlotStatus[], rollout?: Api.RolloutStatus) => SiteGroup[]}
 */
export function groupsOf(sites, rollout) {
  /** @type {Map<string, SiteGroup>} */
  const groups = new Map();
  const serving = sites.filter(({ state }) => state === 'Serving');
  const generations = [...new Set(serving.map(({ generation = 0 }) => generation))].sort((a, b) => b - a);
  /** @type {(id: string, name: string, look: string, site: Api.SlotStatus) => void} */
  const add = (id, name, look, site) => {
    if (!groups.has(id)) groups.set(id, { id, name, look, sites: [] });
    groups.get(id)?.sites.push(site);
  };
  for (const site of sites.filter(({ state }) => state !== 'Serving')) {
    add(site.state, site.state, `${SLOT_TONES[site.state] ?? 'neutral'} ${site.state.toLowerCase()}`, site);
  }
  for (const generation of generations) {
    const name = generations.length > 1 ? `Serving ${versionOf(generation, rollout)}` : 'Serving';
    const look = isOnTrial(generation, rollout) ? 'info' : 'good calm';
    for (const site of serving.filter((one) => (one.generation ?? 0) === generation)) {
      add(generations.length > 1 ? `Serving-${generation}` : 'Serving', name, look, site);
    }
  }
  return [...groups.values()];
}

/**
 * Whether a generation is the one that a roll-out has not completed yet.
 * @type {(generation?: number, rollout?: Api.RolloutStatus) => boolean}
 */
export const isOnTrial = (generation, rollout) => rollout?.from != null && generation === rollout.to;

/**
 * Returns the generation that a cluster has reported, and the wanted one if that differs.
 * @type {(slot: Api.SlotStatus) => string | undefined}
 */
export const generationOf = ({ generation, wantedGeneration }) =>
  wantedGeneration == null || wantedGeneration === generation
    ? generation?.toString()
    : `${generation ?? 'none'} (${wantedGeneration} wanted)`;

/** @type {(generation: number, rollout?: Api.RolloutStatus) => string} */
const versionOf = (generation, rollout) =>
  isOnTrial(generation, rollout)
    ? 'the new version'
    : generation === rollout?.from
      ? 'the last good version'
      : `generation ${generation}`;

/**
 * Returns a test for the sites whose name, state or reason has all words of a text.
 * @type {(text: string) => (site: Api.SlotStatus) => boolean}
 */
export function matching(text) {
  const wanted = text.toLowerCase().split(/\s+/).filter(Boolean);
  return ({ cluster = '', state, reason = '' }) => {
    const known = `${cluster} ${state} ${reason}`.toLowerCase();
    return wanted.every((word) => known.includes(word));
  };
}
