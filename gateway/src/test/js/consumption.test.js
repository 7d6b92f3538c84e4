import assert from 'node:assert/strict';
import { test } from 'node:test';
import { savingText } from '../../main/resources/console/parts/consumption.js';

test('a loss is never a negative saving', () => {
  assert.equal(savingText(-0.047, 'EUR'), '0.047 EUR more');
  assert.equal(savingText(2940, 'g'), '2.94 kg saved');
  assert.equal(savingText(-0, 'Wh'), 'no change');
});
