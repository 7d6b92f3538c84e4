import { count } from '../lib/format.js';

export const NEEDS_A_DAY = 'A monthly figure needs a day of history.';

/**
 * Returns the rate per month of a line, if it rests on enough history to be shown.
 * @param {Api.SavingsLine} line
 */
export const soundRate = ({ perMonth }) => (perMonth?.rough ? undefined : perMonth);

/** @param {Api.MonthlyRate} rate */
export const basisOf = ({ countedSeconds }) => `from ${count(Math.round(countedSeconds / 86400), 'day')} of history`;
