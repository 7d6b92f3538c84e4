import { clusterPath, whyPath } from '../lib/address.js';
import { applicationName, count, MAIN_METRICS, metricName, number, unitName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { Meter, Status, toneOf } from '../parts/status.js';

/** @typedef {{application: string, component: string, cluster: string}} Guest */

const NAMED = 4;

/**
 * A cluster on the map, with the components that it runs.
 * @param {{card: ClusterCard, guests: Guest[], supposition?: string}} props
 */
export function ClusterTile({ card, guests, supposition }) {
  const named = guests.slice(0, NAMED);
  const look = supposition ? 'troubled info' : card.state === 'Ready' ? 'well' : `troubled ${toneOf(card.state)}`;
  const others = card.components - named.length;
  return html`
    <article class="tile ${look}" data-cluster=${card.cluster}>
      <header>
        <a class="name strong" href=${clusterPath(card.cluster)}>${card.cluster}</a>
        <span class="small" title=${card.reason}>${supposition ? html`<${Status} state="If ${supposition}" tone="info" plain />` : html`<${Status} state=${card.state} plain />`}</span>
      </header>
      <dl>${MAIN_METRICS.map((metric) => html`<${Value} metric=${metric} ...${card.values[metric]} />`)}</dl>
      <div class="meters"><${Meter} label="CPU" share=${card.reserved.cpu} /><${Meter} label="Mem" share=${card.reserved.memory} /></div>
      <div class="chips">
        ${named.map(
          ({ application, component }) => html`
            <a class="chip guest" key=${`${application}/${component}`} href=${whyPath(application, component)}
              title="${applicationName(application)}: why here?">${component}</a>`,
        )}
        ${others > 0 && html`<span class="chip">${named.length ? `+${others}` : count(others, 'component')}</span>`}
        ${!card.components && !named.length && html`<span class="muted small idle">No components</span>`}
      </div>
    </article>`;
}

/** @param {{metric: string} & Partial<ClusterCard['values'][string]>} props */
const Value = ({ metric, value, unit = '', state, estimate }) =>
  value != null &&
  html`
    <div title=${metricName(metric)}>
      <dt class="unseen">${metricName(metric)}</dt>
      <dd>${number(value)} <span class="muted">${unitName(unit)}${state === 'Stale' && ', stale'}${estimate && ', estimate'}</span></dd>
    </div>`;
