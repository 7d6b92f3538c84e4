import { causeName, count, countPlaces, span } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Card, Empty } from '../parts/layout.js';
import { ComponentLink, Route, Time } from '../parts/links.js';
import { Status } from '../parts/status.js';

const GROUPS = 4;
const MOVES = 4;

/** @param {Api.MoveGroup} group */
const causeOf = ({ cause, cluster }) =>
  cluster ? `${cluster} ${cause === 'ClusterLost' ? 'lost' : 'drained'}` : causeName(cause);

/**
 * Names a group by its cause. Moves for gain are the usual ones, and are named by what went where.
 * @param {Api.MoveGroup} group
 */
export function titleOf(group) {
  const [first] = group.moves;
  if (group.cause !== 'BetterOffer' || !first) return causeOf(group);
  return `${first.component} to ${first.to}${group.count > 1 ? `, and ${group.count - 1} more` : ''}`;
}

/** @param {Transfer[]} moves */
const routes = (moves) =>
  moves
    .slice(0, MOVES)
    .map((move) => html`<p class="move small"><${ComponentLink} ...${move} /><${Route} ...${move} /></p>`);

/**
 * Says what a group of moves meant for users. After a loss, that is their wait and what is still down.
 * @param {Api.MoveGroup} group
 * @param {Api.Incident[]} incidents
 */
export function outcome({ cause, cluster = '', count: moved, served, longestSeconds, longestWaitSeconds }, incidents) {
  const lost = cause === 'ClusterLost';
  const ongoing = incidents.find((one) => one.state === 'Ongoing' && [one.cluster, ...one.together].includes(cluster));
  if (lost && ongoing)
    return `${count(ongoing.downCount, 'component')} still down; ${ongoing.recoveredCount} recovered`;
  if (served < moved) return `${moved} moved; ${served} arrived`;
  const upTo = moved > 1 ? 'up to ' : '';
  if (longestWaitSeconds != null) return `${moved} moved; users waited ${upTo}${span(longestWaitSeconds)}`;
  // The time of a failover counts from the decision, and would understate the wait.
  return `${moved} moved${lost || longestSeconds == null ? '' : ` in ${upTo}${span(longestSeconds)}`}`;
}

/** @param {{groups: Api.MoveGroup[], moving: Transfer[], incidents: Api.Incident[], period: string}} props */
export const RecentMoves = ({ groups, moving, incidents, period }) => html`
  <${Card} title="What moved" note=${period} aside=${html`<a href="/moves">All moves</a>`}>
    <ul class="list">
      ${
        moving.length > 0 &&
        html`<li class="stack tight">
        <p class="row spread"><strong>${countPlaces(moving)} under way</strong><${Status} state="Moving" /></p>
        ${routes(moving)}
      </li>`
      }
      ${groups.slice(0, GROUPS).map(
        (group) => html`
          <li key=${group.at + group.cause}>
            <details class="group">
              <summary>
                <span class="grow"><strong>${titleOf(group)}</strong><br />${outcome(group, incidents)}</span>
                <span class="small"><${Time} at=${group.at} /></span>
              </summary>
              <div class="stack tight">${routes(group.moves)}</div>
            </details>
          </li>`,
      )}
    </ul>
    ${!groups.length && !moving.length && html`<${Empty} icon="moves" title="Nothing moved">Moves appear here as they happen.<//>`}
  <//>`;
