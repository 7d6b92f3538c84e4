import assert from 'node:assert/strict';
import { test } from 'node:test';
import { colourOf } from '../../main/resources/console/parts/cluster-colour.js';
import { outagesOf } from '../../main/resources/console/parts/outages.js';
import {
  corners,
  cut,
  firstKnown,
  outline,
  spread,
  timeTicks,
  valueTicks,
} from '../../main/resources/console/path/geometry.js';

import { withoutDetails } from '../../main/resources/console/path/words.js';

test('only the brackets at the end of a reason are left out', () => {
  assert.equal(withoutDetails('Cost (weight 2) decides (a against b).'), 'Cost (weight 2) decides.');
  assert.equal(withoutDetails('It (alone) fits.'), 'It (alone) fits.');
});

const same = (value) => value;

test('the axis of values is round, encloses negative prices, and does not flatten close values', () => {
  assert.deepEqual(valueTicks([30, 480]), [0, 100, 200, 300, 400, 500]);
  assert.deepEqual(valueTicks([-0.03, 0.2]), [-0.05, 0, 0.05, 0.1, 0.15, 0.2]);
  assert.deepEqual(valueTicks([101, 109]), [100, 102, 104, 106, 108, 110]);
  for (const value of [0, 7, -7]) {
    const ticks = valueTicks([value]);
    assert.ok(ticks[0] <= value && value <= ticks.at(-1) && ticks.length > 1);
  }
});

test('the ticks of days stay at midnight when the clocks are put back', () => {
  process.env.TZ = 'Europe/Berlin';
  const from = Date.parse('2026-10-22T12:00Z') / 1000;
  const hours = (span, most) => timeTicks(from, from + span, most).map((time) => new Date(time * 1000).getHours());
  assert.deepEqual(hours(7 * 86_400, 8), [0, 0, 0, 0, 0, 0, 0]);
  assert.deepEqual(hours(86_400, 4), [18, 0, 6, 12]);
  assert.ok(hours(7 * 86_400, 200).length < 200);
});

test('a value that is not known leaves a gap in its line', () => {
  const points = [
    [0, 5],
    [10, 7],
    [20, null],
    [30, 0],
  ];
  assert.equal(outline(corners(points, 40, 4), same, same), 'M0 5L8 5L12 7L20 7M30 0L40 0');
});

test('a stay lies on the line of its cluster, also where it begins on a slope', () => {
  const line = corners(
    [
      [0, 4],
      [5, 4],
      [10, 8],
    ],
    40,
    4,
  );
  assert.deepEqual(cut(line, 10, 40), [
    [10, 6],
    [12, 8],
    [40, 8],
  ]);
  assert.deepEqual(cut(line, 20, 10), []);
});

test('labels of lines that end together keep their order, their room and their bounds', () => {
  assert.deepEqual(spread([99, 10, 100, 98], 15, 20, 100), [85, 20, 100, 70]);
});

test('a chart begins where its values do', () => {
  assert.equal(firstKnown({ times: [1, 2, 3], now: 3, lines: [{ values: [null, 0, 4] }] }), 2);
});

test('an outage lasts from the silence until a later stay serves', () => {
  const lost = { cluster: 'a', served: '1', until: '2', lost: true };
  const ends = (...stays) => outagesOf(stays).map(({ cluster, from, until }) => `${cluster} ${from}-${until ?? ''}`);
  assert.deepEqual(ends({ cluster: 'a', until: '2' }, { cluster: 'b', served: '2' }), []);
  assert.deepEqual(ends(lost), ['a 2-']);
  assert.deepEqual(ends(lost, { cluster: 'b', from: '3', served: '4' }), ['a 2-4']);
  assert.deepEqual(ends(lost, { cluster: 'b', until: '4', lost: true }, { cluster: 'c', served: '5' }), ['a 2-5']);
  assert.deepEqual(ends(lost, { cluster: 'b', served: '3', until: '4', lost: true }), ['a 2-3', 'b 4-']);
});

test('twelve clusters share no colour, and one that has left is grey', () => {
  const names = [...'abcdefghijkl'];
  assert.equal(new Set(names.map((name) => colourOf(names, name))).size, 12);
  assert.equal(colourOf(names, 'gone'), 'neutral');
});
