import { useResource } from '../lib/resource.js';

const COLOURS = 12;

/**
 * Returns the class that colours a cluster. The colour follows from the place of the name among all members, so it
 * is the same on every page, and up to twelve clusters share none. A cluster that has left is grey.
 * @type {(names: string[], cluster: string) => string}
 */
export const colourOf = (names, cluster) =>
  names.includes(cluster) ? `series-${names.indexOf(cluster) % COLOURS}` : 'neutral';

/** @returns {(cluster: string) => string} */
export function useClusterColour() {
  /** @type {string[]} */
  const names = useResource('/cluster-names', () => false).data?.names ?? [];
  return (cluster) => colourOf(names, cluster);
}
