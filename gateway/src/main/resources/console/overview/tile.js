// A cluster on the map, in three sizes.
import { applicationPath, clusterPath, whyPath } from '../lib/address.js';
import { applicationName, count, metricName, moment, number, quantity, unitName, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Icon } from '../parts/icon.js';
import { Meter, Status, toneOf } from '../parts/status.js';
import { levelOf } from './map-layout.js';

/** @typedef {{card: MappedCluster, colouring?: import('./map-colours.js').Colouring, supposition?: string}} Shown */

const METRICS = ['cost.node', 'energy.price', 'power.node', 'carbon.intensity'];

/**
 * Returns the class and the style by which a cluster shows its trouble and its value.
 * @param {Shown} props
 */
function lookOf({ card, colouring, supposition }) {
  const value = colouring?.values.get(card.cluster);
  const tone = card.down ? 'bad' : card.state !== 'Ready' ? toneOf(card.label) : card.degraded ? 'warning' : '';
  const trouble = supposition ? 'troubled info' : tone ? `troubled ${tone}` : 'well';
  return {
    look: `${trouble} ${card.down && card.label !== 'Ready' ? 'harmed' : ''} ${value == null || card.silentSince ? '' : 'coloured'}`,
    style: colouring && value != null ? { '--level': `${levelOf(value, colouring.ends)}%` } : {},
    value,
  };
}

/** @param {Shown} props */
const State = ({ card, supposition }) =>
  supposition
    ? html`<${Status} state="If ${supposition}" tone="info" plain />`
    : html`<${Status} state=${card.label} plain />`;

/** @param {{card: MappedCluster}} props */
const Harm = ({ card: { down, degraded, silentSince } }) =>
  (down > 0 || degraded > 0 || silentSince) &&
  html`
    <p class="harm small">
      ${down > 0 && html`<strong class="bad">${number(down)} down</strong>`}
      ${degraded > 0 && html`<strong class="warning">${number(degraded)} degraded</strong>`}
      ${silentSince && html`<span class="muted">no response since ${moment(silentSince)}</span>`}
    </p>`;

/**
 * A cluster with its values and the applications that it runs.
 * @param {Shown & {guests: Api.Guest[], region?: string, withTier: boolean}} props
 */
export function ClusterTile({ guests, region, withTier, ...shown }) {
  const { card, colouring } = shown;
  const { look, style, value } = lookOf(shown);
  const others = card.applications - guests.length;
  return html`
    <article class="tile ${look}" style=${style} data-cluster=${card.cluster}>
      <header>
        ${withTier && html`<span class="muted" role="img" title=${words(card.tier)} aria-label=${words(card.tier)}><${Icon} name=${card.tier} /></span>`}
        <a class="name strong" href=${clusterPath(card.cluster)} title=${card.cluster}>${card.cluster}</a>
        <span class="small" title=${card.reason}><${State} ...${shown} /></span>
      </header>
      <${Harm} card=${card} />
      <dl>
        ${colouring && html`<${Value} metric=${colouring.metric} ...${card.values[colouring.metric]} value=${value} unit=${colouring.unit} main />`}
        ${METRICS.filter((metric) => metric !== colouring?.metric).map((metric) => html`<${Value} metric=${metric} ...${card.values[metric]} />`)}
        ${region && html`<div><dt class="unseen">Region</dt><dd class="muted">${region}</dd></div>`}
      </dl>
      ${!card.silentSince && html`<div class="meters"><${Meter} label="CPU" share=${card.reserved.cpu} /><${Meter} label="Mem" share=${card.reserved.memory} /></div>`}
      <div class="chips">
        ${guests.map((guest) => html`<${GuestChip} key=${guest.application} ...${guest} />`)}
        ${others > 0 && html`<a class="chip" href=${clusterPath(card.cluster)}>${guests.length ? `+${number(others)}` : count(others, 'application')}</a>`}
      </div>
    </article>`;
}

/** @param {Api.Guest} props */
const GuestChip = ({ application, components, names, down, degraded }) => html`
  <a class="chip guest ${down ? 'bad' : degraded ? 'warning' : 'neutral'}"
    href=${names.length === 1 ? whyPath(application, names[0]) : applicationPath(application)}>
    <strong>${applicationName(application)}</strong> ${names.join(', ') || `×${components}`}${down ? ' · down' : degraded ? ' · degraded' : ''}
  </a>`;

/** @param {{metric: string, main?: boolean} & Partial<Api.ShownValue>} props */
const Value = ({ metric, value, unit = '', state, estimate, main }) =>
  value != null &&
  html`
    <div title=${metricName(metric)} class=${main ? 'strong' : null}>
      <dt class="unseen">${metricName(metric)}</dt>
      <dd>${number(value)} <span class="muted">${unitName(unit)}${state === 'Stale' && ', stale'}${estimate && ', estimate'}</span></dd>
    </div>`;

/**
 * Says all that a small cluster has no room for.
 * @type {(shown: Shown, value?: number) => string}
 */
function summaryOf({ card, colouring }, value) {
  const names = card.guests.map(({ application }) => applicationName(application)).join(', ');
  const others = card.applications - card.guests.length;
  return [
    card.cluster,
    words(card.label),
    colouring && value != null && quantity(value, colouring.unit),
    card.components
      ? `${count(card.components, 'component')} of ${names}${others ? ` and ${number(others)} more` : ''}`
      : 'no components',
  ]
    .filter(Boolean)
    .join(' · ');
}

/**
 * A cluster by its name, the number of its applications, and its reserved CPU as a bar.
 * @param {Shown} props
 */
export function ClusterCell(props) {
  const { card, colouring, supposition } = props;
  const { look, style, value } = lookOf(props);
  const only = card.applications === 1 && applicationName(card.guests[0].application);
  const load = card.applications ? only || count(card.applications, 'app') : 'empty';
  return html`
    <a class="tile cell name ${look} ${card.components ? 'occupied' : ''}" style=${style} data-cluster=${card.cluster} href=${clusterPath(card.cluster)} title=${summaryOf(props, value)}>
      <span class="strong">${card.cluster}</span>
      <span class="detail">
        ${
          card.down
            ? html`<${Status} state="${number(card.down)} down" tone="bad" plain />`
            : supposition || card.state !== 'Ready'
              ? html`<${State} ...${props} />`
              : card.degraded
                ? html`<${Status} state="${number(card.degraded)} degraded" tone="warning" plain />`
                : html`<span>${load}</span>`
        }
        ${value != null && html`<span>${quantity(value, colouring?.unit ?? '')}</span>`}
      </span>
      ${card.components > 0 && html`<i style=${{ width: `${Math.round(100 * card.reserved.cpu)}%` }} />`}
    </a>`;
}

/**
 * An empty cluster of a large federation, or a site of a fleet.
 * @param {Shown} props
 */
export function ClusterDot(props) {
  const { look, style, value } = lookOf(props);
  const summary = summaryOf(props, value);
  return html`<a class="dot ${look}" style=${style} data-cluster=${props.card.cluster} href=${clusterPath(props.card.cluster)} title=${summary} aria-label=${summary} />`;
}
