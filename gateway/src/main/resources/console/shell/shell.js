import { useEffect, useErrorBoundary, useRef } from 'preact/hooks';
import { here, useAddress } from '../lib/address.js';
import { html } from '../lib/html.js';
import { theme, toggleTheme } from '../lib/preferences.js';
import { mustSignIn, session, sessionError } from '../lib/session.js';
import { useStore } from '../lib/store.js';
import { Icon, Logo } from '../parts/icon.js';
import { Loaded, Notice } from '../parts/layout.js';
import { Freshness, StaleBanner } from './freshness.js';
import { lazy } from './lazy.js';
import { Account, LoginOutagePage, NoRightsPage, SignInPage, SignInPrompt } from './login.js';
import { pageAt, SECTIONS } from './routes.js';
import { Search } from './search.js';
import { Toast } from './toast.js';

const WhatIfPanel = lazy(async () => (await import('../whatif/panel.js')).WhatIfPanel);

/** The frame around every page. When a login expires, the page stays behind the prompt with what was typed into it. */
export function Shell() {
  const { pathname, searchParams } = useAddress();
  const user = useStore(session);
  const error = useStore(sessionError);
  const admitted = useRef(false);
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  admitted.current ||= !!user && !mustSignIn(user);
  if (!user && error?.status === 503) return html`<${LoginOutagePage} error=${error} />`;
  if (!user) return html`<main class="alone"><${Loaded} resource=${{ error }} /></main>`;
  if (!admitted.current) return html`<${SignInPage} />`;
  if (user.whyNoRights) return html`<${NoRightsPage} why=${user.whyNoRights} />`;
  const supposing = searchParams.has('if');
  return html`
    <div class="shell ${supposing ? 'supposing' : ''}">
      <button type="button" class="skip" onClick=${() => main.current?.focus()}>Skip to the content</button>
      <${Navigation} pathname=${pathname} version=${user.version} />
      <${TopBar} supposing=${supposing} />
      <main ref=${main} tabindex="-1"><${StaleBanner} />${user.example && html`<p class="example"><strong>Example</strong> ${user.example}</p>`}<${Page} path=${pathname} /></main>
      ${supposing && html`<${WhatIfPanel} />`}
      <${SignInPrompt} />
      <${Toast} />
    </div>`;
}

/** @param {{path: string}} props */
function Page({ path }) {
  const [error, reset] = useErrorBoundary((thrown) => console.error(thrown));
  useEffect(reset, [path]);
  if (!error) return pageAt(path);
  return html`<${Notice} tone="bad"><strong>This page cannot be shown.</strong> Reload it. ${String(error)}<//>`;
}

/** @param {{pathname: string, version: string}} props */
const Navigation = ({ pathname, version }) => html`
  <nav class="sections" aria-label="Sections">
    <a class="brand" href="/" aria-label="QONNECT"><${Logo} /><span>QONNECT</span></a>
    ${SECTIONS.map(({ path, name, icon }) => {
      const current = path === `/${pathname.split('/')[1]}`;
      return html`<a href=${path} title=${name} aria-current=${current ? 'page' : null}><${Icon} name=${icon} /><span>${name}</span></a>`;
    })}
    <p class="version"><a href="/api/v1/openapi.yaml">API</a> · ${version}</p>
  </nav>`;

/** @param {{supposing: boolean}} props */
function TopBar({ supposing }) {
  const other = useStore(theme) === 'dark' ? 'light' : 'dark';
  return html`
    <header class="top">
      <${Logo} />
      <${Search} />
      <span class="grow" />
      <${Freshness} />
      <a class="button ${supposing ? 'pressed' : ''}" href=${here({ if: supposing ? null : '' })}><${Icon} name="whatif" />What if</a>
      <button type="button" class="quiet" aria-label="Use the ${other} theme" onClick=${toggleTheme}><${Icon} name=${other} /></button>
      <${Account} />
    </header>`;
}
