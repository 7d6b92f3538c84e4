// The chart of a component's path through the prices or emissions of its clusters, with its last and its next move.
import { useState } from 'preact/hooks';
import { applicationPath, here, setParameters, useParameter, withQuery } from '../lib/address.js';
import { html } from '../lib/html.js';
import { never, ofApplication, useResource } from '../lib/resource.js';
import { varies } from '../path/geometry.js';
import { legId, Plot } from '../path/plot.js';
import { Arrival, captionOf, measureName, NextMove, PlannedStart } from '../path/words.js';
import { lazy } from '../shell/lazy.js';
import { useClusterColour } from './cluster-colour.js';
import { Card, Empty, Loaded, Tabs } from './layout.js';
import { ApplicationLink } from './links.js';

const PathTables = lazy(async () => (await import('../path/tables.js')).PathTables);

const PERIODS = { '1h': 'Hour', '24h': '24 hours', '7d': '7 days' };

/**
 * Shows the path of a component, or of one that the user picks from `components`. Without an application, it shows
 * the component that the gateway features, and nothing if no value changes over time.
 * @param {{application?: string, component?: string, components?: string[]}} props
 */
export function PathChart({ application, component, components = [] }) {
  const featured = useResource(application ? null : '/featured-component', never).data;
  const picked = useParameter('path');
  if (!application) {
    return featured?.component && html`<${PathCard} ...${featured} featured />`;
  }
  const shown = components.includes(picked) ? picked : (component ?? components[0]);
  return shown && html`<${PathCard} application=${application} component=${shown} components=${components} />`;
}

/** @param {{application: string, component: string, components?: string[], featured?: boolean}} props */
function PathCard({ application, component, components = [], featured }) {
  const [measure, asked, slot] = [useParameter('measure'), useParameter('period'), useParameter('slot')];
  const since = Object.hasOwn(PERIODS, asked) ? asked : '24h';
  const address = `${applicationPath(application)}/components/${encodeURIComponent(component)}/path`;
  const resource = useResource(
    withQuery(address, { since, measure: measure || null, slot: slot || null }),
    ofApplication(application),
  );
  /** @type {Api.ComponentPath | undefined} */
  const path = resource.data;
  const untouched = !measure && !asked;
  if (featured && untouched && (resource.error ? !path : path && !varies(path))) return null;
  const measures = [...new Set(path ? [...path.measures, path.measure] : [])];
  const slots = Array.from({ length: path?.slots ?? 0 }, (_, index) => String(index + 1));
  const periods = Object.entries(PERIODS).map(([period, name]) => ({
    name,
    href: here({ period }),
    current: period === since,
  }));
  const choices = html`
    <div class="row">
      <${Choice} label="Component whose path is drawn" parameter="path" options=${components} chosen=${component} />
      <${Choice} label="Slot whose path is drawn" parameter="slot" options=${slots} chosen=${path?.slot} nameOf=${(/** @type {string} */ one) => `Slot ${one}`} />
      <${Choice} label="Value of the lines" parameter="measure" options=${measures} chosen=${path?.measure} nameOf=${measureName} />
      <${Tabs} label="Period of the path" kind="segments" items=${periods} />
    </div>`;
  return html`
    <${Card} title="${component}: where it runs, and why" aside=${choices}>
      ${!path && !resource.error ? html`<div class="path awaited"><${Loaded} resource=${resource} /></div>` : html`<${Loaded} resource=${resource}>${(/** @type {Api.ComponentPath} */ data) => html`<${Path} path=${data} featured=${featured} />`}<//>`}
    <//>`;
}

/** @param {{label: string, parameter: string, options: string[], chosen?: string, nameOf?: (option: string) => string}} props */
const Choice = ({ label, parameter, options, chosen, nameOf = String }) =>
  options.length > 1 &&
  html`
    <select aria-label=${label} value=${chosen}
      onChange=${(/** @type {InputOf} */ event) => setParameters({ ...(parameter === 'path' && { slot: null }), [parameter]: event.currentTarget.value })}>
      ${options.map((option) => html`<option value=${option}>${nameOf(option)}</option>`)}
    </select>`;

/** @param {{path: Api.ComponentPath, featured?: boolean}} props */
function Path({ path, featured }) {
  const colour = useClusterColour();
  const [chosen, choose] = useState('');
  const [tables, showTables] = useState(false);
  const latest = path.legs.filter(({ foreseen }) => !foreseen).at(-1);
  const selected = path.legs.find((leg) => legId(leg) === chosen);
  const told = selected ?? latest;
  const before = told && path.legs[path.legs.indexOf(told) - 1];
  const title = told !== latest ? 'Selected' : before ? 'Last move' : latest?.lost ? 'Last place' : 'Now';
  const select = (/** @type {Api.PathLeg} */ leg) => choose(leg === selected ? '' : legId(leg));
  const label = `Chart of the path of ${path.component}. The tables below it have its values and moves.`;
  return html`
    <div class="path ${varies(path) ? '' : 'constant'}">
      ${path.lines.length > 0 && html`<p class="caption muted small">${featured && html`<${ApplicationLink} application=${path.application} /> · `}${captionOf(path)}</p>`}
      ${
        path.lines.length
          ? html`<${Plot} path=${path} label=${label} colour=${colour} selected=${selected} select=${select} />`
          : html`<${Empty} icon="savings" title="No cluster has this value">Declare prices or carbon with <code>qonnect set cluster</code>, or let a source publish them.<//>`
      }
      <dl class="path-moves">
        ${told && html`<${Arrival} title=${title} leg=${told} before=${before} now=${path.now} brief=${!selected} />`}
        ${path.plannedStart ? html`<${PlannedStart} plan=${path.plannedStart} now=${path.now} />` : html`<${NextMove} path=${path} />`}
      </dl>
      <details onToggle=${(/** @type {{currentTarget: HTMLDetailsElement}} */ event) => showTables(event.currentTarget.open)}>
        <summary class="small">Values and moves as tables</summary>
        ${tables && html`<${PathTables} path=${path} />`}
      </details>
    </div>`;
}
