import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  groupsOf,
  hasRegions,
  levelOf,
  presentValues,
  sizesOf,
} from '../../main/resources/console/overview/map-layout.js';

const cluster = (name, fields) => ({
  cluster: name,
  tier: 'fog',
  state: 'Ready',
  components: 1,
  down: 0,
  degraded: 0,
  values: {},
  ...fields,
});
const many = (length, prefix, fields) => Array.from({ length }, (_, index) => cluster(`${prefix}-${index}`, fields));
const names = (groups) =>
  groups.map(({ name, clusters }) => `${name}: ${clusters.map((one) => one.cluster).join(' ')}`);

test('regions are in the order of their names, and clusters without one come last', () => {
  const clusters = [
    cluster('x'),
    cluster('n-10', { region: 'north' }),
    cluster('n-2', { region: 'north' }),
    cluster('e', { region: 'east' }),
  ];
  assert.deepEqual(names(groupsOf(clusters, 'region')), ['east: e', 'north: n-2 n-10', ': x']);
  assert.equal(groupsOf([cluster('a', { region: 'a', components: 0 }), ...clusters], 'region').at(-1).name, 'a');
  assert.ok(hasRegions(clusters));
  assert.ok(!hasRegions(clusters.slice(0, 3)));
});

test('harm comes first, and a cordon is none', () => {
  const clusters = [
    cluster('a', { tier: 'cloud', state: 'Cordoned' }),
    cluster('b', { degraded: 9 }),
    cluster('c', { tier: 'edge' }),
    cluster('d', { tier: 'edge', state: 'NotReady', down: 1 }),
  ];
  assert.deepEqual(names(groupsOf(clusters, 'tier')), ['edge: d c', 'fog: b', 'cloud: a']);
});

test('a large map names every busy or lost cluster, and shrinks the empty ones', () => {
  const clusters = [
    ...many(60, 'busy'),
    ...many(30, 'empty', { components: 0, state: 'Cordoned' }),
    cluster('dead', { components: 0, state: 'NotReady' }),
    cluster('hurt', { down: 2 }),
  ];
  const sizes = sizesOf(clusters, new Set(['busy-1']), new Set(['empty-1']));
  assert.deepEqual(
    ['busy-0', 'busy-1', 'empty-0', 'empty-1', 'dead', 'hurt'].map((name) => sizes.get(name)),
    ['cell', 'tile', 'dot', 'cell', 'cell', 'tile'],
  );
});

test('when many clusters fail, the worst get the few tiles', () => {
  const sizes = sizesOf([...many(50, 'lost', { down: 1 }), cluster('worst', { down: 70 })], new Set(), new Set());
  assert.equal([...sizes.values()].filter((size) => size === 'tile').length, 9);
  assert.equal(sizes.get('worst'), 'tile');
});

test('prices in another currency get no colour', () => {
  const priced = (name, value, unit) => cluster(name, { values: { 'cost.node': { value, unit } } });
  const { unit, values } = presentValues(
    [priced('a', 900, 'JPY/h'), priced('b', 0, 'EUR/h'), priced('c', 2, 'EUR/h'), cluster('d')],
    'cost.node',
  );
  assert.deepEqual([unit, ...values], ['EUR/h', ['b', 0], ['c', 2]]);
  assert.deepEqual([levelOf(0, [-1, 3]), levelOf(2, [2, 2])], [25, 50]);
});

test('the sites of a fleet are dots, also when they are offline, unless something singles them out', () => {
  const edge = { tier: 'edge' };
  const clusters = [
    ...many(500, 'shop', edge),
    cluster('offline', { ...edge, state: 'NotReady' }),
    cluster('crashing', { ...edge, degraded: 1 }),
    cluster('busy', { ...edge, components: 5 }),
    cluster('backend', { tier: 'cloud' }),
  ];
  const sizes = sizesOf(clusters, new Set(clusters.map((one) => one.cluster)), new Set(['shop-1']));
  assert.deepEqual(
    ['shop-0', 'shop-1', 'offline', 'crashing', 'busy', 'backend'].map((name) => sizes.get(name)),
    ['dot', 'cell', 'dot', 'tile', 'tile', 'tile'],
  );
});
