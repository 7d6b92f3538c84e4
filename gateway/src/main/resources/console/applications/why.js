// Why a component runs where it does, and why not elsewhere.
import { setParameters, useParameter, whyPath } from '../lib/address.js';
import { percent, reasonAfter } from '../lib/format.js';
import { html } from '../lib/html.js';
import { ofApplication, useResource } from '../lib/resource.js';
import { Sentence } from '../parts/code.js';
import { Ignored } from '../parts/ignored.js';
import { Card, Empty, Loaded, Notice, Tabs } from '../parts/layout.js';
import { ClusterLink } from '../parts/links.js';

const SHOWN = 8;
/** How many clusters of one reason are shown with a sentence of their own. */
const DETAILED = 3;

/** @param {{detail: Api.ApplicationDetail, component?: string}} props */
export function Why({ detail: { status, components }, component = components[0]?.component }) {
  if (!component)
    return html`<div class="card"><${Empty} icon="component" title="The application has no components" /></div>`;
  const items = components.map(({ component: name }) => ({
    name,
    href: whyPath(status.application, name),
    current: name === component,
  }));
  return html`
    <${Tabs} label="Components" kind="segments" items=${items} />
    <${Reasons} key=${component} application=${status.application} component=${component} />`;
}

/** @param {{application: string, component: string}} props */
function Reasons({ application, component }) {
  /** @type {Api.AppExplanation | undefined} */
  const explanation = useResource(`/applications/${application}/explanation`, ofApplication(application)).data;
  const explained = explanation?.components.find((one) => one.component === component);
  return html`
    <${Ignored} sentences=${explanation?.ignored} />
    <${Loaded} resource=${useResource(`/applications/${application}/components/${component}/ranking`)}>
      ${(/** @type {Api.Ranking} */ ranking) => html`
        <section class="card verdict stack tight">
          <${ranking.sites != null || explained?.slots?.length ? SpreadVerdict : Verdict} component=${component} ranking=${ranking} explained=${explained} />
          <${WhyNot} ranking=${ranking} />
        </section>
        <${Scores} ranking=${ranking} />
        <${RuledOut} ranking=${ranking} />`}
    <//>`;
}

/** @typedef {{component: string, ranking: Api.Ranking, explained?: Api.ComponentExplanation}} Explained */

/** @param {Explained} props */
function Verdict({ component, ranking: { cluster }, explained }) {
  const [first, ...further] = explained?.why ?? [];
  return html`
    <h2>${cluster ? html`${component} runs on <${ClusterLink} name=${cluster} />` : `${component} has no cluster`}</h2>
    ${first && html`<p class="lead"><span class="muted">At the decision: </span><${Sentence} text=${reasonAfter(first, `${component} -> ${cluster}`)} /></p>`}
    <${Further} sentences=${further} open=${!cluster} />`;
}

/** @param {Explained} props */
function SpreadVerdict({ component, ranking: { sites }, explained }) {
  const { slots = [], why = [] } = explained ?? {};
  return html`
    <h2>${sites != null ? 'Sites' : 'Clusters'} of ${component}</h2>
    ${why.map((text) => html`<p><${Sentence} text=${text} /></p>`)}
    ${slots.map(
      ({ slot, cluster, why: [first = '', ...further] }) => html`
        <p class="lead">
          <strong>${cluster ? html`<${ClusterLink} name=${cluster} />` : `Slot ${slot}`}: </strong>
          <${Sentence} text=${reasonAfter(first, `${component} -> ${cluster}`)} />
        </p>
        <${Further} sentences=${further} />`,
    )}`;
}

/** @param {{sentences: string[], open?: boolean}} props */
const Further = ({ sentences, open }) =>
  sentences.length > 0 &&
  html`
    <details open=${open}>
      <summary>More of what was known then</summary>
      ${sentences.map((text) => html`<p class="muted"><${Sentence} text=${text} /></p>`)}
    </details>`;

/** @type {(ranking: Api.Ranking, name: string) => boolean} */
const runsIn = ({ cluster, clusters = [] }, name) => name === cluster || clusters.includes(name);

/** @param {{ranking: Api.Ranking}} props */
function WhyNot({ ranking }) {
  const asked = useParameter('not');
  const others = [...ranking.candidates, ...ranking.rejected].filter(({ cluster }) => !runsIn(ranking, cluster));
  const answer = others.find(({ cluster }) => cluster === asked);
  if (!others.length) return null;
  return html`
    <label class="row why-not"><strong>Why not</strong>
      <select value=${answer ? asked : ''} onChange=${(/** @type {InputOf} */ event) => setParameters({ not: event.currentTarget.value || null })}>
        <option value="">another cluster?</option>
        ${others
          .map(({ cluster }) => cluster)
          .sort()
          .map((cluster) => html`<option value=${cluster}>${cluster}</option>`)}
      </select>
    </label>
    <div role="status">${answer && html`<${Notice}><${Sentence} text=${answer.why} /><//>`}</div>`;
}

/** @param {{ranking: Api.Ranking}} props */
function Scores({ ranking }) {
  const { candidates, algorithm, gainNeeded } = ranking;
  const asked = useParameter('not');
  if (!candidates.length) return null;
  const shown = candidates.filter(
    (one, index) => index < SHOWN || runsIn(ranking, one.cluster) || one.cluster === asked,
  );
  const best = Math.max(...candidates.map(({ total }) => total)) || 1;
  const weighted = (/** @type {Api.RankedCluster} */ { terms }) => terms.filter(({ weight }) => weight > 0);
  const legend = weighted(candidates[0]).map(
    ({ objective, weight }, index) =>
      html`<span class="swatch series-${index % 6}">${objective} ${percent(weight)}</span>`,
  );
  const note = `Scored now by ${algorithm}; longer is better. A move needs a gain of ${percent(gainNeeded / 100)}.`;
  return html`
    <${Card} title="Clusters that fit" note=${note} aside=${html`<div class="row small">${legend}</div>`}>
      <ol class="list">
        ${shown.map(
          (one) => html`
            <li class="score">
              <div class="row"><strong><${ClusterLink} name=${one.cluster} /></strong>${runsIn(ranking, one.cluster) && html`<span class="status pill busy here">runs here</span>`}</div>
              <div class="bar" aria-hidden="true">
                ${weighted(one).map(({ points }, index) => html`<span class="series-${index % 6}" style=${{ width: `${(100 * points) / best}%` }} />`)}
              </div>
              <strong>${one.total.toFixed(2)}</strong>
              <p class="muted small">${weighted(one)
                .map(
                  ({ objective, value, points }) =>
                    `${objective} ${value}${legend.length > 1 ? ` (${points.toFixed(2)})` : ''}`,
                )
                .join(' · ')}</p>
            </li>`,
        )}
      </ol>
      ${shown.length < candidates.length && html`<footer class="muted">${candidates.length - shown.length} more fit. “Why not” shows any of them.</footer>`}
    <//>`;
}

/** @param {{ranking: Api.Ranking}} props */
function RuledOut({ ranking: { ruledOut, rejected } }) {
  if (!ruledOut.length) return null;
  const sentences = new Map(rejected.map(({ cluster, why }) => [cluster, why]));
  return html`
    <${Card} title="Clusters that are ruled out">
      <ol class="list">${ruledOut.map((group) => html`<${Reason} key=${group.code} group=${group} sentences=${sentences} />`)}</ol>
    <//>`;
}

/**
 * The clusters that are ruled out for one reason. The first few are shown, and the others fold.
 * @param {{group: Api.Ranking['ruledOut'][number], sentences: Map<string, string>}} props
 */
function Reason({ group: { text, clusters, detailed }, sentences }) {
  const link = (/** @type {string} */ cluster) => html`<${ClusterLink} name=${cluster} />`;
  const list = (/** @type {string[]} */ some) =>
    detailed
      ? html`<dl class="details">${some.map((cluster) => html`<dt>${link(cluster)}</dt><dd class="muted"><${Sentence} text=${sentences.get(cluster) ?? ''} /></dd>`)}</dl>`
      : html`<p class="names">${some.map(link)}</p>`;
  const shown = detailed ? DETAILED : SHOWN;
  return html`
    <li class="ruled-out">
      <strong>${text}</strong>
      <div class="stack tight">
        ${list(clusters.slice(0, shown))}
        ${clusters.length > shown && html`<details><summary>${clusters.length - shown} more</summary>${list(clusters.slice(shown))}</details>`}
      </div>
    </li>`;
}
