import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applicationPath, withQuery } from '../../main/resources/console/lib/address.js';

test('a parameter is replaced, repeated or removed, and the others stay', () => {
  assert.equal(withQuery('/moves?since=1h&q=a&after=x', { q: ['b', 'c'], after: null }), '/moves?since=1h&q=b&q=c');
});

test('text in a parameter or a name cannot add parameters or leave the path', () => {
  assert.equal(withQuery('/applications', { q: 'a&do=delete#x' }), '/applications?q=a%26do%3Ddelete%23x');
  assert.equal(applicationPath('shop/web?do=delete'), '/applications/shop/web%3Fdo%3Ddelete');
});
