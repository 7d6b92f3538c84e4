import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clausesOf, questionOf, readClause, writeClause } from '../../main/resources/console/whatif/question.js';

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

test('the question of a piece of advice survives the address', () => {
  const placements = [
    { application: 'shop/web', components: ['ui', 'api'], tiers: ['any'] },
    { application: 'shop/web', components: [], noAffinity: true },
    { application: 'shop/web', noConstraint: 'network.latency' },
  ];
  const asked = questionOf(
    clausesOf({ uncordoned: ['north'], placements })
      .map(writeClause)
      .map(readClause),
  );
  assert.deepEqual(asked.placements, placements);
  assert.deepEqual(asked.uncordoned, ['north']);
});
