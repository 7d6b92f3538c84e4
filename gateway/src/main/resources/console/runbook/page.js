// The runbook. The gateway sends its entries as styled pieces of text, so nothing here parses markup.
import { runbookPath } from '../findings/targets.js';
import { html } from '../lib/html.js';
import { never, useResource } from '../lib/resource.js';
import { Code } from '../parts/code.js';
import { Card, Empty, Loaded, PageHead } from '../parts/layout.js';
import { Table } from '../parts/table.js';

/** @param {{entry?: string}} props the heading or the anchor of the entry to show; without it, all are listed */
export const RunbookPage = ({ entry }) => html`
  <${Loaded} resource=${useResource('/runbook', never)}>
    ${(/** @type {Page<RunbookArticle>} */ { items }) =>
      entry
        ? html`<${Article} article=${items.find(({ anchor, heading }) => entry === anchor || entry === encodeURIComponent(heading))} />`
        : html`<${Contents} articles=${items} />`}
  <//>`;

/** @param {{articles: RunbookArticle[]}} props */
const Contents = ({ articles }) => html`
  <${PageHead} title="Runbook" parent=${['Findings', '/findings']} lead="What each finding means, and what to do about it." />
  ${[...new Set(articles.map(({ section }) => section))].map(
    (name) => html`
      <${Card} title=${name}>
        <ul class="body contents">
          ${articles
            .filter(({ section }) => section === name)
            .map(({ anchor, heading }) => html`<li><a href=${runbookPath(anchor)}>${heading}</a></li>`)}
        </ul>
      <//>`,
  )}`;

/** @param {{article?: RunbookArticle}} props */
const Article = ({ article }) => html`
  <${PageHead} title=${article?.heading ?? 'Not found'} parent=${['Runbook', '/runbook']} />
  <article class="card padded stack article">
    ${article?.blocks.map((block) => html`<${Block} ...${block} />`) ?? html`<${Empty} title="The runbook has no such entry" />`}
  </article>`;

/** @param {Api.RunbookBlock} props */
function Block({ kind, rows }) {
  const [[first]] = rows;
  if (kind === 'commands') return html`<${Code} label="Commands">${first.spans[0].text}<//>`;
  if (kind === 'list') return html`<ul class="stack tight">${rows.map(([cell]) => html`<li>${text(cell)}</li>`)}</ul>`;
  if (kind !== 'table') return html`<p>${text(first)}</p>`;
  const columns = rows[0].map(({ spans }, index) => [
    spans.map((span) => span.text).join(''),
    (/** @type {Api.RunbookCell[]} */ row) => text(row[index]),
    'wide',
  ]);
  return html`<${Table} columns=${columns} rows=${rows.slice(1)} />`;
}

/** @param {Api.RunbookCell} cell */
const text = ({ spans }) =>
  spans.map(({ style, text: words, target = '' }) => {
    if (style === 'code') return html`<code>${words}</code>`;
    if (style === 'strong') return html`<strong>${words}</strong>`;
    if (style === 'emphasis') return html`<em>${words}</em>`;
    if (style === 'entry') return html`<a href=${runbookPath(target)}>${words}</a>`;
    return style === 'manual' ? html`${words} <span class="muted small">(${target})</span>` : words;
  });
