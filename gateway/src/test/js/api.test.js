import assert from 'node:assert/strict';
import { test } from 'node:test';
import { api } from '../../main/resources/console/lib/api.js';
import { may } from '../../main/resources/console/lib/session.js';

/** Returns the headers that a request with these options sends. */
async function headersOf(context, options) {
  const fetch = context.mock.method(globalThis, 'fetch', async () => Response.json({}));
  await api('/applications', { method: 'POST', ...options });
  return Object.fromEntries(fetch.mock.calls[0].arguments[1].headers);
}

test('a change names the generation that it replaces, also the generation 0', async (context) => {
  assert.equal((await headersOf(context, { generation: 0 }))['if-match'], '"0"');
});

test('a new application is sent on the condition that it does not exist', async (context) => {
  assert.equal((await headersOf(context, { generation: null }))['if-none-match'], '*');
});

test('a refusal carries the status, the detail and the findings', async (context) => {
  const problem = { detail: 'The tier is not known.', findings: [{ line: 3 }] };
  context.mock.method(globalThis, 'fetch', async () => Response.json(problem, { status: 422 }));
  await assert.rejects(api('/applications'), { status: 422, message: problem.detail, findings: problem.findings });
});

test('a gateway that does not answer has the status 0', async (context) => {
  context.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError('Failed to fetch')));
  await assert.rejects(api('/overview'), { status: 0 });
});

test('the right to change one namespace gives no other right', () => {
  const team = { rights: { operate: false, change: { names: ['shop'] } } };
  const needs = [{ namespace: 'shop' }, 'publish', { namespace: 'bank' }, 'operate'];
  assert.deepEqual(
    needs.map((need) => may(team, need)),
    [true, true, false, false],
  );
});
