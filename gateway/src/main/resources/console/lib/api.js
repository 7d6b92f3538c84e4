// Requests to the gateway.
import { Store } from './store.js';

/**
 * A text body is sent as YAML. The generation is the one that must be in force; null = the application must be new.
 * @typedef {{method?: string, body?: unknown, generation?: number | null}} Options
 */

export const API = '/api/v1';
const TIMEOUT_MILLIS = 30_000;

/** The time at which the API last asked for a login. */
export const loginAsked = new Store(0);

/** A request that failed. The status is 0 if the gateway did not answer. */
export class RequestError extends Error {
  /**
   * @param {number} status
   * @param {string} message
   * @param {Api.InputFinding[]} findings
   */
  constructor(status, message, findings = []) {
    super(message);
    this.status = status;
    this.findings = findings;
  }
}

/**
 * Sends a request, and returns the JSON or the text of the reply.
 * @param {string} url
 * @param {Options} options
 * @returns {Promise<any>}
 */
export async function send(url, { method = 'GET', body, generation } = {}) {
  const headers = new Headers({ 'X-Qonnect-Request': '1' });
  const isText = typeof body === 'string';
  if (body !== undefined) headers.set('Content-Type', isText ? 'application/yaml' : 'application/json');
  if (generation === null) headers.set('If-None-Match', '*');
  else if (generation !== undefined) headers.set('If-Match', `"${generation}"`);
  let reply;
  let content;
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
    reply = await fetch(url, {
      method,
      headers,
      signal,
      cache: 'no-store',
      body: isText ? body : JSON.stringify(body),
    });
    content = await (reply.headers.get('Content-Type')?.includes('json') ? reply.json() : reply.text());
  } catch {
    throw new RequestError(0, 'The gateway does not answer.');
  }
  if (reply.ok) return content;
  if (reply.status === 401 && url.startsWith(API)) loginAsked.set(Date.now());
  const message = content.detail ?? content.title ?? `The gateway answered with status ${reply.status}.`;
  throw new RequestError(reply.status, message, content.findings);
}

/** @type {(path: string, options?: Options) => Promise<any>} */
export const api = (path, options) => send(API + path, options);
