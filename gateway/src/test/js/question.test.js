import assert from 'node:assert/strict';
import { test } from 'node:test';
import { questionOf, readClause, writeClause } from '../../main/resources/console/whatif/question.js';

test('a clause comes back from the address as it was written', () => {
  for (const text of ['lost:edge-1', 'times:edge-1:cost.node:2', 'weights:shop/web:cost=1,energy=3']) {
    assert.equal(writeClause(readClause(text)), text);
  }
});

test('a question leaves out the clauses that are still being filled in', () => {
  const question = questionOf(['lost:edge-1', 'drained', 'times:edge-2:cost.node'].map(readClause));
  assert.deepEqual([question.lost, question.drained, question.values], [['edge-1'], [], []]);
  assert.equal(questionOf([readClause('lost')]), null);
});
