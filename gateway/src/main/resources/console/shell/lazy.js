import { useEffect, useState } from 'preact/hooks';
import { RequestError } from '../lib/api.js';
import { html } from '../lib/html.js';
import { Loaded } from '../parts/layout.js';

/**
 * Returns a page whose modules are fetched when the page is first shown, which keeps the first page light.
 * @param {() => Promise<Function>} load
 */
export function lazy(load) {
  /** @type {import('../lib/resource.js').Resource<Function>} */
  let page = {};
  return (/** @type {object} */ props) => {
    const [, show] = useState(page);
    useEffect(() => {
      load()
        .then(
          (data) => ({ data }),
          () => ({ error: new RequestError(0, 'This page could not be fetched from the gateway. Reload it.') }),
        )
        .then((loaded) => {
          page = loaded;
          show(loaded);
        });
    }, []);
    return html`<${Loaded} resource=${page}>${(/** @type {Function} */ Page) => html`<${Page} ...${props} />`}<//>`;
  };
}
