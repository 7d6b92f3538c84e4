import { applicationPath, clusterPath, here, useParameter, withQuery } from '../lib/address.js';
import { count } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Code, Sentence } from '../parts/code.js';
import { Icon } from '../parts/icon.js';
import { Loaded, Notice, PageHead } from '../parts/layout.js';
import { Age, ApplicationLink, ClusterLink } from '../parts/links.js';
import { Pager } from '../parts/table.js';
import { WhatIfAnswer } from '../whatif/answer.js';
import { clausesOf, writeClause } from '../whatif/question.js';
import { NoAdvice } from './card.js';
import { adviceId, Emblem, Stake } from './parts.js';

const PAGE_SIZE = 20;

export function AdvicePage() {
  const query = {
    limit: PAGE_SIZE,
    namespace: useParameter('namespace') || null,
    after: useParameter('after') || null,
  };
  const resource = useResource(withQuery('/advice', query), never);
  return html`
    <${PageHead} title="Advice" lead="What would save the most, and what one lost cluster would take down. Planned by the lead’s own rules." />
    <${Loaded} resource=${resource}>${(/** @type {Api.AdvicePage} */ page) => html`<${Content} page=${page} />`}<//>`;
}

/** @param {{page: Api.AdvicePage}} props */
function Content({ page }) {
  const open = useParameter('open');
  if (!page.items.length) return html`<div class="card"><${NoAdvice} page=${page} /></div>`;
  return html`
    ${page.remarks.length > 0 && html`<${Notice}>${page.remarks.join(' ')}<//>`}
    <section class="card" aria-label="Advice">
      <ul class="list advice-list">
        ${page.items.map((advice) => html`<${Entry} key=${adviceId(advice)} advice=${advice} open=${open === adviceId(advice)} />`)}
      </ul>
      <${Pager} page=${page} />
    </section>
    <p class="muted small">From ${count(page.examined, 'what-if question')}. The oldest answer was computed <${Age} at=${page.oldest} />.</p>`;
}

/** @param {{advice: Api.Advice, open: boolean}} props */
const Entry = ({ advice, open }) => html`
  <li>
    <details open=${open}>
      <summary class="advice-head">
        <${Emblem} advice=${advice} />
        <span class="grow"><strong>${advice.title}</strong><span class="muted">${advice.detail}</span></span>
        <${Stake} advice=${advice} />
      </summary>
      <div class="advice-body">
        <${Steps} advice=${advice} />
        <div class="stack"><${WhatIfAnswer} answer=${advice.preview} /></div>
      </div>
    </details>
  </li>`;

/**
 * Returns the name and the address of the dialog that makes the change, if the console has one.
 * @param {Api.Advice} advice
 */
function dialogOf({ kind, cluster, applications, commands }) {
  if (kind === 'Uncordon' && cluster) return ['Uncordon…', withQuery(clusterPath(cluster), { do: 'uncordon' })];
  if (applications.length > 1 || !commands.length || kind === 'ClusterLoss') return [];
  const [name, dialog] = kind === 'IdleWeight' ? ['Change weights…', 'weights'] : ['Edit the application…', 'edit'];
  return [name, withQuery(applicationPath(applications[0]), { do: dialog })];
}

/** @param {{advice: Api.Advice}} props */
function Steps({ advice }) {
  const { change, commands, question, cluster, applications, examinedAt } = advice;
  const [action, path] = dialogOf(advice);
  return html`
    <div class="stack">
      <div class="stack tight">
        <h2>What to do</h2>
        <p><${Sentence} text=${change} /></p>
        ${commands.length > 0 && html`<${Code} label="Commands">${commands.join('\n')}<//>`}
      </div>
      <p class="row">
        ${path && html`<a class="button" href=${path}>${action}</a>`}
        ${question && html`<a class="button" href=${here({ if: clausesOf(question).map(writeClause) })}><${Icon} name="whatif" />Ask again now</a>`}
      </p>
      <p class="row small">
        <span class="muted">Concerns</span>
        ${cluster && html`<${ClusterLink} name=${cluster} />`}
        ${applications.map((application) => html`<${ApplicationLink} application=${application} />`)}
      </p>
      <p class="muted small">Computed <${Age} at=${examinedAt} />.</p>
    </div>`;
}
