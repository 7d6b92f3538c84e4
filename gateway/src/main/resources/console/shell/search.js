import { useEffect, useState } from 'preact/hooks';
import { applicationPath, clusterPath, componentPath, go, withQuery } from '../lib/address.js';
import { applicationName } from '../lib/format.js';
import { html } from '../lib/html.js';
import { useAnswer } from '../lib/resource.js';
import { Dialog } from '../parts/dialog.js';
import { Icon } from '../parts/icon.js';
import { Empty, Problem } from '../parts/layout.js';
import { SECTIONS } from './routes.js';

const SHOWN = 10;

/** The search of the top bar, which the key `/` opens. */
export function Search() {
  const [open, setOpen] = useState(false);
  useEffect(() => {
    /** @param {KeyboardEvent} event */
    const press = (event) => {
      const typing = event.target instanceof Element && event.target.closest('input, textarea, select, dialog');
      if (event.key !== '/' || typing || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      setOpen(true);
    };
    addEventListener('keydown', press);
    return () => removeEventListener('keydown', press);
  }, []);
  return html`
    <button type="button" class="search" aria-label="Search" aria-keyshortcuts="/" onClick=${() => setOpen(true)}>
      <${Icon} name="search" /><span>Search</span><kbd aria-hidden="true">/</kbd>
    </button>
    ${open && html`<${SearchDialog} onClose=${() => setOpen(false)} />`}`;
}

/** @param {Api.SearchHit} hit */
function resultOf({ kind, name, application = name }) {
  if (kind === 'cluster') return { icon: kind, name, note: 'Cluster', path: clusterPath(name) };
  const owner = applicationName(application);
  if (kind === 'component')
    return { icon: kind, name, note: `Component of ${owner}`, path: componentPath(application, name) };
  return { icon: kind, name: owner, note: 'Application', path: applicationPath(application) };
}

/** @param {{onClose: () => void}} props */
function SearchDialog({ onClose }) {
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  const [entered, setEntered] = useState(false);
  const q = text.trim().toLowerCase();
  const { data, error, current } = useAnswer(q ? { path: withQuery('/search', { q }) } : null);
  const pages = SECTIONS.filter(({ name }) => name.toLowerCase().startsWith(q));
  /** @type {{icon: string, name: string, note: string, path: string}[]} */
  const results = [
    ...(data?.items ?? []).slice(0, SHOWN).map(resultOf),
    ...pages.map((page) => ({ ...page, note: 'Page' })),
  ];
  /** @param {string} path */
  const visit = (path) => {
    onClose();
    go(path);
  };
  // Enter may be pressed before the results of the text have arrived.
  useEffect(() => {
    if (!entered || (q && !current)) return;
    setEntered(false);
    if (results[chosen]) visit(results[chosen].path);
  });
  /** @param {KeyboardEvent} event */
  const press = (event) => {
    const step = { ArrowDown: 1, ArrowUp: results.length - 1 }[event.key];
    if (event.key === 'Enter') setEntered(true);
    else if (step && results.length) setChosen((chosen + step) % results.length);
    else return;
    event.preventDefault();
  };
  /** @param {InputOf} event */
  const type = (event) => {
    setText(event.currentTarget.value);
    setChosen(0);
  };
  return html`
    <${Dialog} title="Search" kind="palette" onClose=${onClose}>
      <input autofocus role="combobox" aria-label="Search" aria-expanded="true" aria-controls="results" maxlength="200"
        aria-activedescendant=${results[chosen] && `result-${chosen}`} placeholder="Applications, components, clusters"
        autocomplete="off" value=${text} onInput=${type} onKeyDown=${press} />
      <ul id="results" role="listbox" aria-label="Results">
        ${results.map(
          ({ icon, name, note, path }, index) => html`
            <li id="result-${index}" role="option" aria-selected=${index === chosen} onClick=${() => visit(path)}>
              <${Icon} name=${icon} /><strong class="grow">${name}</strong><span class="muted small">${note}</span>
            </li>`,
        )}
      </ul>
      ${error && html`<div class="padded"><${Problem} error=${error} /></div>`}
      ${current && !error && !results.length && html`<${Empty} title="Nothing is named “${text}”" />`}
    <//>`;
}
