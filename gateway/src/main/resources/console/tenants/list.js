import { useParameter, withQuery } from '../lib/address.js';
import { count, number, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { useResource } from '../lib/resource.js';
import { Card, Empty, Loaded, Notice, PageHead } from '../parts/layout.js';
import { ApplicationLink, ClusterLink } from '../parts/links.js';
import { Meter, Status } from '../parts/status.js';
import { Pager, TextFilter } from '../parts/table.js';

const DEFAULT_TENANT = 'default.tenant';
const PAGE_SIZE = 20;
const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'];

/** @param {number} amount */
function bytes(amount) {
  const power = Math.floor(Math.log2(Math.max(1, amount)) / 10);
  return `${number(amount / 1024 ** power)} ${BYTE_UNITS[power]}`;
}

/** @type {[name: string, field: keyof Api.QuotaUsage, text: (amount: number) => string][]} */
const RESOURCES = [
  ['Components', 'components', number],
  ['CPU', 'cpuMillis', (millis) => number(millis / 1000)],
  ['Memory', 'memoryBytes', bytes],
  ['Storage', 'storageBytes', bytes],
];

/** @param {{used?: number, limit?: number, text: (amount: number) => string}} props no use = the default tenant */
function Share({ used, limit, text }) {
  if (used == null) return limit == null ? html`<span class="muted">no limit</span>` : text(limit);
  if (limit == null) return html`${text(used)} <span class="muted">(no limit)</span>`;
  return html`${text(used)} of ${text(limit)}${limit > 0 && html`<${Meter} share=${used / limit} />`}`;
}

/** @param {{names: string[]}} props */
const Names = ({ names }) => html`<span class="chips">${names.map((name) => html`<code>${name}</code>`)}</span>`;

/** @param {{tenant: Api.Tenant}} props */
function Lists({ tenant: { clusters, hosts, kinds, allow = {} } }) {
  const further = Object.entries({ kinds, ...allow }).filter(([, names]) => names.length);
  return html`
    <dl class="facts">
      <div>
        <dt>Clusters</dt>
        <dd class="chips">${clusters.length ? clusters.map((name) => html`<${ClusterLink} name=${name} />`) : 'all'}</dd>
      </div>
      <div><dt>Host names</dt><dd>${hosts.length ? html`<${Names} names=${hosts} />` : 'none'}</dd></div>
      ${further.map(([list, names]) => html`<div><dt>${words(list)}</dt><dd><${Names} names=${names} /></dd></div>`)}
    </dl>`;
}

/** @param {{detail: Api.TenantDetail}} props */
const KeptUses = ({ detail: { kept, keptTotal } }) => html`
  <${Notice}>
    <strong>These applications keep what the tenant does not allow. No other application gets it.</strong>
    ${kept.map(({ application, found }) => html`<p><${ApplicationLink} application=${application} />: ${found}.</p>`)}
    ${keptTotal > kept.length && html`<p class="muted">and ${number(keptTotal - kept.length)} more</p>`}
  <//>`;

/** @param {Api.TenantDetail} detail */
function noteOf({ tenant, applications }) {
  if (tenant.namespace === DEFAULT_TENANT) return 'Each namespace without a tenant of its own has these limits.';
  const origin = tenant.inherited ? 'the limits of the default tenant' : tenant.owner && `managed in ${tenant.owner}`;
  return [count(applications, 'application'), origin].filter(Boolean).join(' · ');
}

/** @param {{detail: Api.TenantDetail}} props */
function TenantCard({ detail }) {
  const { tenant, used } = detail;
  const isDefault = tenant.namespace === DEFAULT_TENANT;
  const above = RESOURCES.some(([, field]) => used[field] > (tenant.quota[field] ?? Number.POSITIVE_INFINITY));
  const states = html`
    <span class="chips">
      ${above && html`<${Status} state="AboveItsQuota" tone="warning" />`}
      ${tenant.quota.enforced && html`<${Status} state="EnforcedInTheClusters" tone="info" />`}
    </span>`;
  return html`
    <${Card} title=${tenant.namespace} note=${noteOf(detail)} aside=${states}>
      <div class="tenant">
        <dl class="facts quota">
          ${RESOURCES.map(
            ([name, field, text]) => html`
              <div>
                <dt>${name}</dt>
                <dd><${Share} used=${isDefault ? undefined : used[field]} limit=${tenant.quota[field]} text=${text} /></dd>
              </div>`,
          )}
        </dl>
        <${Lists} tenant=${tenant} />
        ${!!detail.keptTotal && html`<${KeptUses} detail=${detail} />`}
      </div>
    <//>`;
}

export function TenantList() {
  const q = useParameter('q');
  const given = Object.entries({ q, after: useParameter('after') }).filter(([, value]) => value);
  const resource = useResource(withQuery('/tenants', { ...Object.fromEntries(given), limit: PAGE_SIZE }));
  const empty = q
    ? html`<${Empty} title="No tenant matches"><a href="/tenants">Clear the filter</a><//>`
    : html`<${Empty} icon="tenant" title="No limits">None of your namespaces has a tenant.<//>`;
  return html`
    <${PageHead} title="Tenants" lead="The limits of your namespaces, and the most that their applications can ask for.">
      <${TextFilter} label="Filter by name" />
    <//>
    <${Loaded} resource=${resource}>
      ${(/** @type {Page<Api.TenantDetail>} */ page) => html`
        ${page.items.map((detail) => html`<${TenantCard} key=${detail.tenant.namespace} detail=${detail} />`)}
        ${!page.items.length && html`<div class="card">${empty}</div>`}
        <${Pager} page=${page} />`}
    <//>`;
}
