import { useLayoutEffect, useRef } from 'preact/hooks';
import { html } from '../lib/html.js';
import { Icon } from './icon.js';

/**
 * A modal dialog. The browser keeps the focus inside. Without `onClose`, the user cannot close it.
 * @param {{title: string, kind?: string, onClose?: () => void, children: Children}} props
 */
export function Dialog({ title, kind = '', onClose, children }) {
  const element = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    // The browser would focus the button that closes the dialog.
    if (!dialog?.querySelector('[autofocus]')) dialog?.focus();
    return () => dialog?.close();
  }, []);
  /** @param {Event} event */
  const cancel = (event) => {
    if (event.target !== element.current) return;
    event.preventDefault();
    onClose?.();
  };
  return html`
    <dialog ref=${element} class=${kind} tabindex="-1" aria-label=${title} onCancel=${cancel}>
      <header><h2>${title}</h2>${onClose && html`<${CloseButton} onClick=${onClose} />`}</header>
      ${children}
    </dialog>`;
}

/** @param {{label?: string, onClick: () => void}} props */
export const CloseButton = ({ label = 'Close', onClick }) =>
  html`<button type="button" class="quiet" aria-label=${label} onClick=${onClick}><${Icon} name="close" /></button>`;
