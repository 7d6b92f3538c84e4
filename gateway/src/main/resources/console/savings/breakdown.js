import { count, number, quantity, words } from '../lib/format.js';
import { html } from '../lib/html.js';
import { savingText } from '../parts/consumption.js';
import { Card, Notice } from '../parts/layout.js';
import { NONE } from '../parts/links.js';
import { Table } from '../parts/table.js';
import { basisOf, NEEDS_A_DAY, soundRate } from './rate.js';

/** @typedef {import('../parts/consumption.js').Measure} Measure */
/** @typedef {{name: string, note?: string, text: (measure: Measure) => string | undefined}} Row */

/** @param {Api.SavingsLine} line */
const forcedCauses = ({ movesByCause }) =>
  Object.entries(movesByCause).filter(([cause]) => cause !== 'Gain' && cause !== 'UNKNOWN');

/** @param {Api.SavingsLine} line */
const forcedMoves = (line) => forcedCauses(line).reduce((sum, [, moves]) => sum + moves, 0);

/** @type {(amounts: Api.Consumption | undefined, measure: Measure) => string | undefined} */
function savedText(amounts, { unit, of }) {
  const amount = of(amounts);
  return amount == null ? undefined : savingText(amount, unit);
}

/**
 * Returns the saving against the best fixed cluster as text, or nothing if it is not known.
 * @param {Pick<Api.SavingsLine, 'bestFixed'>} line
 * @param {Measure} measure
 */
function againstBestFixed({ bestFixed }, measure) {
  const text = savedText(bestFixed.saved, measure);
  const quantityName = { Wh: 'energy', g: 'carbon' }[measure.unit] ?? 'money';
  const bound = (measure.of(bestFixed.saved) ?? 0) < 0 ? 'at most' : 'at least';
  return text && (bestFixed.atLeast.includes(quantityName) ? `${bound} ${text}` : text);
}

/** @type {(name: string, amounts: Api.Consumption | undefined, note?: string) => Row} */
const row = (name, amounts, note) => ({ name, note, text: (measure) => savedText(amounts, measure) });

/** @type {(first: string, measures: Measure[]) => import('../parts/table.js').Columns<Row>} */
const columnsOf = (first, measures) => [
  [first, ({ name, note }) => html`${name}${note && html`<p class="small muted">${note}</p>`}`],
  ...measures.map(amountColumn),
];

/** @type {(measure: Measure) => import('../parts/table.js').Columns<Row>[number]} */
const amountColumn = (measure) => [measure.name, ({ text }) => text(measure) ?? NONE, 'number'];

/** @type {(names?: string[]) => string} */
const list = (names = []) => names.join(', ');

/**
 * Shows where the saving comes from, and the rates per month.
 * @param {{total: Api.SavingsLine, measures: Measure[], notes: Api.UsageNotes}} props
 */
export function Breakdown({ total, measures, notes }) {
  const { savedBy, movesByCause, bestFixed } = total;
  const perMonth = soundRate(total);
  /** @type {(part: string, name: string, note: string) => Row[]} */
  const ifAny = (part, name, note) =>
    measures.some(({ of }) => of(savedBy[part])) ? [row(name, savedBy[part], note)] : [];
  const causes = forcedCauses(total).map(([cause, moves]) => `${words(cause)} ${moves}`);
  const best = Object.entries(bestFixed.clusters).map(([what, clusters]) => `${list(clusters)} for ${what}`);
  /** @type {Row[]} */
  const parts = [
    row('Against the first cluster', total.saved),
    row('By moves for gain', savedBy.gain, `${count(movesByCause.Gain ?? 0, 'move')} in this time`),
    row(
      'By forced moves',
      savedBy.forced,
      [`${count(forcedMoves(total), 'move')} in this time`, ...causes].join(' · '),
    ),
    ...ifAny('waiting', 'By waiting', 'Jobs with a deadline, against the forecast for a start at once.'),
    ...ifAny('unclassified', 'By moves of unknown cause', 'An earlier release did not record it.'),
    ...ifAny(
      'attributed',
      'Of that, only attributed',
      `The price and idle power of nodes that stay. Left behind and not elastic: ${list(notes.leftInelastic) || 'none'}.`,
    ),
    ...ifAny(
      'ifNodesGo',
      'Of that, only if nodes go',
      `The price and idle power of nodes that an autoscaler may remove. Left behind and elastic: ${list(notes.leftElastic) || 'none'}.`,
    ),
    {
      name: 'Against the best fixed cluster',
      note: best.join('; '),
      text: (measure) => againstBestFixed(total, measure),
    },
  ];
  const rates = perMonth && [
    row('Against the first cluster', perMonth.saved),
    row('By moves for gain', perMonth.savedByGain),
    row('By forced moves', perMonth.savedByForcedMoves),
    ...(measures.some(({ of }) => of(perMonth.savedByWaiting)) ? [row('By waiting', perMonth.savedByWaiting)] : []),
    {
      name: 'Against the best fixed cluster',
      text: (/** @type {Measure} */ measure) =>
        againstBestFixed({ bestFixed: { ...bestFixed, saved: perMonth.savedAgainstBestFixed } }, measure),
    },
  ];
  return html`
    <${Card} title="Where the saving comes from" note=${!rates && NEEDS_A_DAY}>
      <${Table} columns=${columnsOf('In this time', measures)} rows=${parts} />
    <//>
    ${rates && html`<${Card} title="Per month" note="Projected ${basisOf(perMonth)}."><${Table} columns=${columnsOf('At this rate', measures)} rows=${rates} /><//>`}`;
}

/** @param {Api.TrafficUse} traffic */
function trafficText({ gigabytes, money = {} }) {
  const price = Object.entries(money).map(([currency, amount]) => quantity(amount, currency));
  return `${number(gigabytes)} GB${price.length ? ` for ${list(price)}` : ''}`;
}

/**
 * Says what the sums include, rest on and leave out.
 * @param {{total: Api.SavingsLine, unknown: Api.SavingsReport['unknown'], notes: Api.UsageNotes}} props
 */
export function Caveats({ total: { traffic, baselineTraffic, bestFixed }, unknown, notes }) {
  /** @type {(clusters: Record<string, string[]> | undefined, sentence: (what: string, names: string) => string) => string[]} */
  const each = (clusters, sentence) =>
    Object.entries(clusters ?? {}).map(([what, names]) => sentence(what, list(names)));
  const sentences = [
    traffic.gigabytes + baselineTraffic.gigabytes > 0 &&
      `The money includes traffic between clusters: ${trafficText(traffic)}; without moves ${trafficText(baselineTraffic)}.`,
    ...each(
      notes.estimated,
      (what, names) => `The sum of ${what} rests on estimated values of these clusters: ${names}.`,
    ),
    ...each(
      notes.stale,
      (what, names) => `The sum of ${what} uses the last known values of these clusters, which were stale: ${names}.`,
    ),
    ...each(
      unknown,
      (what, names) => `The sum of ${what} leaves out the times in which these clusters had no value: ${names}.`,
    ),
    bestFixed.atLeast.length > 0 &&
      'With this many applications and clusters, the history lists only the best few clusters of each period. The saving against the best fixed cluster is a lower bound.',
    notes.passedOver &&
      `Passed over as the best fixed cluster, since closed or without a value for a time: ${list(notes.passedOver)}.`,
    notes.fixedIncomplete &&
      `Not compared with a fixed cluster, at least in part: ${list(notes.fixedIncomplete)}. No cluster had a value all the time, or an earlier release wrote the totals.`,
    notes.spread &&
      'Spread components are not compared with a fixed cluster, and count there as they ran. Sites never move, so they save nothing.',
    notes.fixedEstimated &&
      `The best fixed cluster was chosen among estimated values of ${list(notes.fixedEstimated)}.`,
  ].filter(Boolean);
  return sentences.length > 0 && html`<${Notice}>${sentences.map((sentence) => html`<p>${sentence}</p>`)}<//>`;
}
