// The slots of a component that runs in a number of clusters.
import { capital } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Sentence } from '../parts/code.js';
import { Card } from '../parts/layout.js';
import { ClusterLink, NONE, Route, Time } from '../parts/links.js';
import { SpreadCount, Status } from '../parts/status.js';
import { Table } from '../parts/table.js';
import { generationOf, SLOT_TONES } from './site-groups.js';
import './styles.js';

/** @param {{slot: Api.SlotStatus}} props */
export const SlotState = ({ slot: { state, since } }) => html`
  <span>
    <${Status} state=${state} tone=${SLOT_TONES[state]} plain />
    ${since && html`<span class="muted small"> since <${Time} at=${since} /></span>`}
  </span>`;

/** @param {Api.SlotStatus} slot */
const placeOf = ({ cluster, movingTo }) =>
  movingTo
    ? html`<${Route} from=${cluster} to=${movingTo} />`
    : cluster
      ? html`<strong><${ClusterLink} name=${cluster} /></strong>`
      : html`<span class="muted">No cluster</span>`;

/** @param {{status: Api.ComponentStatus}} props */
export function Slots({ status: { component, spread, slots = [] } }) {
  if (!spread || spread.sites) return null;
  const { across } = spread;
  /** @type {import('../parts/table.js').Columns<Api.SlotStatus>} */
  const label = across
    ? [['Label', ({ labelValue }) => labelValue && html`<span class="chip">${across}=${labelValue}</span>`, 'short']]
    : [];
  /** @type {import('../parts/table.js').Columns<Api.SlotStatus>} */
  const columns = [
    ['Slot', ({ slot }) => html`<span class="muted">${slot}</span>`, 'short minor'],
    ['Cluster', placeOf, 'short'],
    ...label,
    ['State', (slot) => html`<${SlotState} slot=${slot} />`, 'short'],
    ['Generation', (slot) => generationOf(slot) ?? NONE, 'short minor'],
    ['Pods', ({ ready, state }) => (state === 'Offline' || ready === '-' ? NONE : ready), 'short minor'],
    [
      'Reason',
      ({ reason }) => reason && html`<span class="muted"><${Sentence} text=${capital(reason)} /></span>`,
      'wide',
    ],
  ];
  return html`
    <${Card} title="Clusters of ${component}" note=${html`Serves in <${SpreadCount} spread=${spread} />${across && `, across ${across}`}`}>
      <div class="site-rows"><${Table} columns=${columns} rows=${[...slots].sort((a, b) => a.slot.localeCompare(b.slot))} /></div>
    <//>`;
}
