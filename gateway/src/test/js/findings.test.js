import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  byReason,
  remedyLink,
  runbookPath,
  subjectName,
  subjectPath,
} from '../../main/resources/console/findings/targets.js';
import { outcome, titleOf } from '../../main/resources/console/overview/recent-moves.js';

const component = { kind: 'component', name: 'web', application: 'till/till' };

test('a subject leads to its page', () => {
  assert.equal(subjectName(component), 'till / web');
  assert.match(subjectPath(component), /^\/applications\/till\/till/);
  assert.equal(subjectPath({ kind: 'cluster', name: 'a/../b?' }), '/clusters/a%2F..%2Fb%3F');
  assert.equal(runbookPath('A source is silent'), '/runbook/A%20source%20is%20silent');
});

test('a remedy opens its dialog, and one of a newer gateway has no button', () => {
  assert.deepEqual(remedyLink({ kind: 'uncordon', subject: { kind: 'cluster', name: 'fog-2' } }), {
    label: 'Uncordon fog-2',
    href: '/clusters/fog-2?do=uncordon',
  });
  assert.equal(remedyLink({ kind: 'explain', subject: component }).href, '/applications/till/till/why/web');
  assert.equal(remedyLink({ kind: 'constructor', subject: component }), null);
});

test('victims are grouped by reason, and none is left out', () => {
  const victims = ['no room', 'starts', 'no room'].map((why, index) => ({ why, component: `c${index}` }));
  assert.deepEqual(byReason(victims), [
    { why: 'no room', victims: [victims[0], victims[2]] },
    { why: 'starts', victims: [victims[1]] },
  ]);
});

test('the story of a loss has its victims, and counts from the silence', () => {
  const group = { cause: 'ClusterLost', cluster: 'fog-1', count: 6, served: 6, longestSeconds: 12 };
  const incident = { state: 'Ongoing', cluster: 'fog-2', together: ['fog-1'], downCount: 3, recoveredCount: 6 };
  assert.equal(outcome(group, [incident]), '3 components still down; 6 recovered');
  assert.equal(outcome({ ...group, longestWaitSeconds: 52 }, []), '6 moved; users waited up to 52 s');
  assert.equal(outcome(group, []), '6 moved');
});

test('moves for gain are named by what went where, and other moves by their cause', () => {
  const moves = [{ component: 'web', to: 'fog-1' }];
  assert.equal(titleOf({ cause: 'BetterOffer', count: 3, moves }), 'web to fog-1, and 2 more');
  assert.equal(titleOf({ cause: 'WishChanged', count: 3, moves }), 'Application changed');
  assert.equal(titleOf({ cause: 'ClusterLost', cluster: 'fog-2', count: 1, moves }), 'fog-2 lost');
});
