import { useState } from 'preact/hooks';
import { here, withQuery } from '../lib/address.js';
import { html } from '../lib/html.js';
import { canSignIn, mustSignIn, refusedToken, session, signIn, signOut } from '../lib/session.js';
import { Store, useStore } from '../lib/store.js';
import { Dialog } from '../parts/dialog.js';
import { Icon, Logo } from '../parts/icon.js';
import { Problem, useTitle } from '../parts/layout.js';
import { Toast, toast } from './toast.js';

const asked = new Store(false);

export const askToSignIn = () => asked.set(true);

/** @param {{title: string, heading?: string, children: Children}} props */
function LoginCard({ title, heading = title, children }) {
  useTitle(title);
  return html`
    <main class="alone">
      <div class="card sign-in"><${Logo} /><h1>${heading}</h1>${children}</div>
      <${Toast} />
    </main>`;
}

export const SignInPage = () => html`<${LoginCard} title="Sign in" heading="Sign in to QONNECT"><${SignInForm} /><//>`;

/** @param {{why: string}} props */
export const NoRightsPage = ({ why }) => html`
  <${LoginCard} title="You have no rights">
    <p>You are signed in. Ask an operator for rights, and pass this on:</p>
    <p class="muted claims">${why}</p>
    <a class="button primary" href=${providerLogin()}>Sign in again</a>
    <button type="button" onClick=${leave}>Sign out</button>
  <//>`;

/**
 * Offers a new login while the present one cannot be checked, because a provider may fail for one user only.
 * @param {{error: import('../lib/api.js').RequestError}} props
 */
export const LoginOutagePage = ({ error }) => html`
  <${LoginCard} title="Your login cannot be checked">
    <${Problem} error=${error} />
    <p class="muted">This page keeps trying.</p>
    <button type="button" onClick=${leave}>Sign in again</button>
  <//>`;

const providerLogin = () => withQuery('/auth/login', { next: here({}) });

const leave = () => signOut().catch((error) => toast.set(error.message));

/** Asks for a login above the page: when the user wants one, when it has expired, or when a token was refused. */
export function SignInPrompt() {
  const expired = mustSignIn(useStore(session));
  const wanted = useStore(asked);
  const refused = useStore(refusedToken);
  if (!expired && !wanted && !refused) return null;
  return html`
    <${Dialog} kind="narrow" title=${expired ? 'Your login has expired' : 'Sign in'} onClose=${expired ? null : dismiss}>
      <div class="body"><${SignInForm} /></div>
    <//>`;
}

function dismiss() {
  asked.set(false);
  refusedToken.set(null);
}

function SignInForm() {
  const { login, refusal } = useStore(session) ?? {};
  const refused = useStore(refusedToken);
  const [token, setToken] = useState('');
  if (login === 'oidc') {
    return html`
      ${refusal && html`<p>${refusal}</p>`}
      <p class="muted">Your identity provider signs you in and brings you back to this page.</p>
      <a class="button primary" href=${providerLogin()}>Sign in</a>`;
  }
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    signIn(token.trim()).then(dismiss, (error) => refusedToken.set(error));
  };
  const help =
    login === 'token'
      ? html`Changes need the token in the address that <code>qonnect up</code> printed.`
      : html`Use a token of the Kubernetes that runs the gateway, such as one from <code>kubectl create token</code>.`;
  return html`
    <form class="stack" onSubmit=${submit}>
      <p class="muted">${help}</p>
      <label class="field">Token
        <input type="password" required autofocus autocomplete="off" value=${token}
          onInput=${(/** @type {InputOf} */ event) => setToken(event.currentTarget.value)} />
      </label>
      ${refused && html`<${Problem} error=${refused} />`}
      <button class="primary">Sign in</button>
    </form>`;
}

export function Account() {
  const user = useStore(session);
  if (!user) return null;
  if (canSignIn(user)) return html`<button type="button" onClick=${askToSignIn}>Sign in</button>`;
  if (user.login === 'none')
    return html`<span class="account muted"><${Icon} name="lock" /><span>Read-only</span></span>`;
  return html`
    <button type="button" class="avatar" popovertarget="account" aria-label="Account of ${user.user}">
      ${[...(user.user ?? '?')][0].toUpperCase()}
    </button>
    <div id="account" class="card menu" popover="auto">
      <p><span class="muted small">Signed in as</span><br /><strong>${user.user}</strong></p>
      <button type="button" onClick=${leave}>Sign out</button>
    </div>`;
}
