import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  applicationName,
  capital,
  count,
  metricName,
  number,
  quantity,
  span,
} from '../../main/resources/console/lib/format.js';

test('a number has three significant digits, and a whole number loses none', () => {
  assert.deepEqual([0.54628, 16.44, 12_345.6, -0.047, -0].map(number), ['0.546', '16.4', '12,346', '−0.047', '0']);
});

test('a quantity takes the largest multiple that leaves at least one', () => {
  assert.equal(quantity(2_500, 'g'), '2.5 kg');
  assert.equal(quantity(-1_500_000, 'Wh'), '−1.5 MWh');
  assert.equal(quantity(3 * 2 ** 30, 'B'), '3 GiB');
  assert.equal(quantity(0, 'g'), '0 g');
});

test('a unit or metric that a user named is not looked up among the properties of objects', () => {
  assert.equal(quantity(2, 'constructor'), '2 constructor');
  assert.equal(metricName('toString'), 'toString');
});

test('a span changes its unit at two of the next', () => {
  assert.deepEqual([-1, 2.44, 119, 120, 7199, 7200, 172_800].map(span), [
    '0 s',
    '2.4 s',
    '119 s',
    '2 min',
    '119 min',
    '2 h',
    '2 d',
  ]);
});

test('a count agrees with its noun', () => {
  assert.deepEqual(
    [count(1, 'pod'), count(1000, 'pod'), count(0, 'copy', 'copies')],
    ['1 pod', '1,000 pods', '0 copies'],
  );
});

test('an application is named with its namespace only if the two differ', () => {
  assert.deepEqual(['shop/shop', 'retail/shop'].map(applicationName), ['shop', 'retail/shop']);
});

test('a sentence that begins with a name keeps the name as it is', () => {
  const texts = ['no cluster fits', 'dc-hamburg is lost', 'shop/web waits', 'fog1 is full'];
  assert.deepEqual(texts.map(capital), ['No cluster fits', ...texts.slice(1)]);
});

test('a name that looks like a word keeps its small letter', () => {
  const texts = [
    'berlin is lost',
    'till fits nowhere',
    'no is lost',
    'a has no room',
    'it-milan is full',
    'berlin',
    '',
  ];
  assert.deepEqual(texts.map(capital), texts);
});

test('a sentence that begins with plain English gets a capital', () => {
  const texts = ['it is replaced', 'cost decides: 1 EUR/h', 'its agent is silent', 'a copy failed'];
  assert.deepEqual(texts.map(capital), [
    'It is replaced',
    'Cost decides: 1 EUR/h',
    'Its agent is silent',
    'A copy failed',
  ]);
});
