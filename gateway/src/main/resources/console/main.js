// Starts the console.
import { render } from 'preact';
import { html } from './lib/html.js';
import { followChanges } from './lib/live.js';
import { startSession } from './lib/session.js';
import { Shell } from './shell/shell.js';

render(html`<${Shell} />`, /** @type {HTMLElement} */ (document.getElementById('console')));
followChanges();
startSession();
