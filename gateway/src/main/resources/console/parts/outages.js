/**
 * Returns the times in which a component did not serve because its cluster was lost: from the silence of that
 * cluster until a later stay served. An outage that goes on has no end.
 * @param {Api.Stay[]} stays oldest first
 * @returns {{cluster: string, from: string, until?: string}[]}
 */
export function outagesOf(stays) {
  /** @type {{cluster: string, from: string, until?: string}[]} */
  const outages = [];
  for (const { cluster, until, served, lost } of stays) {
    const last = outages.at(-1);
    if (last && !last.until) last.until = served;
    if (lost && until && (!last || last.until)) outages.push({ cluster, from: until, until: undefined });
  }
  return outages;
}
