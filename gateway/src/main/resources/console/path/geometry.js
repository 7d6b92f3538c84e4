// The arithmetic of the path chart: scales, ticks, outlines and the places of labels. Times are Unix seconds.

/** @typedef {(value: number) => number} Scale */
/** @typedef {[time: number, value: number | null]} Point */

const TIME_STEPS = [60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, 86_400, 172_800];

/** @param {string} time */
export const seconds = (time) => Math.floor(Date.parse(time) / 1000);

/** @type {(domain: number[], range: number[]) => Scale} */
export const scale =
  ([low, high], [start, end]) =>
  (value) =>
    Math.round(10 * (start + ((value - low) / (high - low || 1)) * (end - start))) / 10;

/**
 * Returns round values that enclose the given ones. The axis starts at zero unless that would flatten the lines.
 * @param {number[]} values at least one
 */
export function valueTicks(values, wanted = 5) {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  const flat = least === most;
  const low = flat || least < most / 2 ? Math.min(0, least) : least;
  const high = flat ? Math.max(0, most) : most;
  const rough = (high - low || 1) / wanted;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 2.5, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.floor(low / step);
  const length = Math.max(2, Math.ceil(high / step) - first + 1);
  return Array.from({ length }, (_, index) => Number(((first + index) * step).toPrecision(12)));
}

/**
 * Returns at most `most` round times of the browser's time zone.
 * @type {(from: number, until: number, most: number) => number[]}
 */
export function timeTicks(from, until, most) {
  const step = TIME_STEPS.find((one) => (until - from) / one <= most) ?? 604_800;
  const ticks = [];
  const date = new Date(from * 1000);
  // The steps are taken on the wall clock, so that a tick stays at midnight when daylight saving time begins.
  for (date.setHours(0, 0, 0, 0); date.getTime() <= until * 1000;) {
    const time = date.getTime() / 1000;
    if (time >= from) ticks.push(time);
    date.setSeconds(step);
  }
  return ticks;
}

/**
 * Returns the corners of a line whose values each hold until the next. A change is drawn as a slope around its time,
 * at most `slope` seconds wide, because the eye cannot follow lines through each other's vertical steps. A value
 * that is not known leaves a gap.
 * @type {(points: Point[], end: number, slope: number) => Point[]}
 */
export function corners(points, end, slope) {
  const runs = points.filter(([time, value], index) => !index || (value !== points[index - 1][1] && time < end));
  // The first and the last value are cut short by the period, which must not steepen their slopes.
  const length = (/** @type {number} */ index) =>
    index && runs[index + 1] ? runs[index + 1][0] - runs[index][0] : slope;
  /** @param {number} index the run after the change */
  const half = (index) =>
    runs[index]?.[1] == null || runs[index - 1]?.[1] == null
      ? 0
      : Math.min(slope, length(index), length(index - 1)) / 2;
  const line = runs.flatMap(([time, value], index) => [
    /** @type {Point} */ ([index ? time + half(index) : time - slope, value]),
    /** @type {Point} */ ([runs[index + 1] ? runs[index + 1][0] - half(index + 1) : end + slope, value]),
  ]);
  return runs.length ? cut(line, runs[0][0], end) : [];
}

/**
 * Returns the part of a line between two times.
 * @type {(line: Point[], from: number, until: number) => Point[]}
 */
export function cut(line, from, until) {
  /** @type {(time: number) => Point} */
  const at = (time) => {
    const next = line.findIndex(([one]) => one > time);
    if (next < 1) return [time, next < 0 ? (line.at(-1)?.[1] ?? null) : null];
    const [[start, first], [end, second]] = [line[next - 1], line[next]];
    return [time, first == null || second == null ? null : first + ((second - first) * (time - start)) / (end - start)];
  };
  return from > until ? [] : [at(from), ...line.filter(([time]) => time > from && time < until), at(until)];
}

/** @type {(line: Point[], x: Scale, y: Scale) => string} */
export const outline = (line, x, y) =>
  line
    .map(([time, value], index) =>
      value == null ? '' : `${line[index - 1]?.[1] == null ? 'M' : 'L'}${x(time)} ${y(value)}`,
    )
    .join('');

/**
 * Moves labels apart until each has its room, and keeps their order and their bounds.
 * @type {(wanted: number[], room: number, top: number, bottom: number) => number[]}
 */
export function spread(wanted, room, top, bottom) {
  const order = wanted.map((_, index) => index).sort((a, b) => wanted[a] - wanted[b]);
  const places = [...wanted];
  let limit = top;
  for (const index of order) {
    places[index] = Math.max(places[index], limit);
    limit = places[index] + room;
  }
  limit = bottom;
  for (const index of order.reverse()) {
    places[index] = Math.min(places[index], limit);
    limit = places[index] - room;
  }
  return places;
}

/**
 * Returns the first time that is worth drawing: the one from which some cluster has a value.
 * @param {Pick<Api.ComponentPath, 'times' | 'lines' | 'now'>} path
 */
export const firstKnown = ({ times, lines, now }) =>
  times.find((_, index) => lines.some(({ values }) => values[index] != null)) ?? now;

/** @param {Api.SampledValues} values */
export const known = (values) => values.filter((value) => value != null);

/** @param {Pick<Api.ComponentPath, 'lines'>} path */
export const varies = ({ lines }) => lines.some(({ values }) => new Set(known(values)).size > 1);
