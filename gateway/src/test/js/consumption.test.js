import assert from 'node:assert/strict';
import { test } from 'node:test';
import { beside, savingText } from '../../main/resources/console/parts/consumption.js';

test('a loss is never a negative saving', () => {
  assert.equal(savingText(-0.047, 'EUR'), '0.047 EUR more');
  assert.equal(savingText(2940, 'g'), '2.94 kg saved');
  assert.equal(savingText(-0, 'Wh'), 'no change');
});

test('two amounts that round alike are told apart by their difference', () => {
  assert.equal(beside(4.135, 4.143, 'EUR'), '0.008 EUR saved');
  assert.equal(beside(2, 4.143, 'EUR'), 'instead of 4.14 EUR');
});
