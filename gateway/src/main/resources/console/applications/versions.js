import { RollbackButton } from '../changes/application.js';
import { here, useParameter, withQuery } from '../lib/address.js';
import { versionName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { never, ofApplication, useResource } from '../lib/resource.js';
import { Code, Diff } from '../parts/code.js';
import { Card, Empty, Loaded, Tabs } from '../parts/layout.js';
import { Time } from '../parts/links.js';

/**
 * The kept versions of an application, and what the selected one changed.
 * @param {{status: Api.AppStatus}} props
 */
export function Versions({ status }) {
  const { application } = status;
  const asked = useParameter('version');
  /** @param {{items: Api.Version[]}} page */
  const show = ({ items }) => {
    if (!items.length) return html`<div class="card"><${Empty} icon="events" title="No version is kept" /></div>`;
    const selected = items.find(({ generation }) => String(generation) === asked) ?? items[0];
    const earlier = items.find(({ generation, deleted }) => generation < selected.generation && !deleted);
    return html`
      <div class="versions">
        <${Card} title="Kept versions">
          <ol>
            ${items.map(
              ({ generation, at, author, deleted }) => html`
                <li>
                  <a class="version-entry" href=${here({ version: generation })} aria-current=${generation === selected.generation ? 'true' : null}>
                    <span class="row spread">
                      <strong>${at ? html`${deleted && 'Deleted '}<${Time} at=${at} />` : deleted ? 'Deleted' : 'Time not recorded'}</strong>
                      ${generation === status.generation && html`<span class="status pill good here">in force</span>`}
                    </span>
                    <span class="muted small">${author && `by ${author} · `}generation ${generation}</span>
                  </a>
                </li>`,
            )}
          </ol>
        <//>
        <${Content} key=${selected.generation} status=${status} version=${selected} earlier=${earlier} />
      </div>`;
  };
  return html`<${Loaded} resource=${useResource(`/applications/${application}/versions`, ofApplication(application))}>${show}<//>`;
}

/** @param {{status: Api.AppStatus, version: Api.Version, earlier?: Api.Version}} props */
function Content({ status: { application, generation: inForce }, version, earlier }) {
  const { generation, deleted } = version;
  const whole = useParameter('view') === 'whole' || !earlier;
  if (deleted)
    return html`<div class="card"><${Empty} icon="close" title="The application was deleted">Select an earlier version to bring it back.<//></div>`;
  const views = [
    { name: 'Changes', href: here({ view: null }), current: !whole },
    { name: 'Whole', href: here({ view: 'whole' }), current: whole },
  ];
  const path = whole
    ? withQuery(`/applications/${application}/spec`, { generation })
    : withQuery(`/applications/${application}/diff`, { from: earlier.generation, to: generation });
  const actions = html`
    <div class="row">
      ${earlier && html`<${Tabs} label="Views of the version" kind="segments" items=${views} />`}
      ${generation !== inForce && html`<${RollbackButton} application=${application} version=${version} />`}
    </div>`;
  return html`
    <${Card} title="The ${versionName(version)}" note="Values of Secrets are masked." aside=${actions}>
      <div class="body"><${Text} key=${path} path=${path} /></div>
    <//>`;
}

/** @param {{path: string}} props */
function Text({ path }) {
  /** @param {string | {diff: string}} reply */
  const show = (reply) => {
    if (typeof reply === 'string') return html`<${Code} label="The application as YAML">${reply}<//>`;
    return reply.diff
      ? html`<${Diff} diff=${reply.diff} />`
      : html`<${Empty} icon="good" title="The versions are the same" />`;
  };
  return html`<${Loaded} resource=${useResource(path, never)}>${show}<//>`;
}
