// Formats values for people, in the words of the command line.

const SIGNIFICANT = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });
const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const TIME = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit', second: '2-digit' });
const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });

/** @param {number} value */
export const number = (value) => (Math.abs(value) >= 1000 ? WHOLE : SIGNIFICANT).format(value || 0).replace('-', '−');

/** @param {number} share */
export const percent = (share) => `${number(Math.round(share * 1000) / 10)} %`;

/** @type {(amount: number, one: string, several?: string) => string} */
export const count = (amount, one, several = `${one}s`) => `${WHOLE.format(amount)} ${amount === 1 ? one : several}`;

/**
 * Counts components, or copies if a slot of a spread component is among them.
 * @param {{slot?: string}[]} places
 */
export const countPlaces = (places) =>
  places.some(({ slot }) => slot) ? count(places.length, 'copy', 'copies') : count(places.length, 'component');

/** @param {number} seconds */
export function span(seconds) {
  if (seconds < 10) return `${Math.max(0, Math.round(seconds * 10) / 10)} s`;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} d`;
}

/**
 * Returns the time of day, with the date unless it is today.
 * @param {string | number} at
 */
export function moment(at) {
  const date = new Date(at);
  const today = date.toDateString() === new Date().toDateString();
  return today ? TIME.format(date) : `${DAY.format(date)} ${TIME.format(date).slice(0, 5)}`;
}

/**
 * Names a version by when it was published. Its generation is a position in a topic, and does not count versions.
 * @param {{generation: number, at?: string}} version
 */
export const versionName = ({ generation, at }) => `version of ${at ? moment(at) : `generation ${generation}`}`;

/**
 * Returns a moment without its seconds.
 * @param {string | number} at
 */
export const minute = (at) => moment(at).replace(/(:\d\d):\d\d$/, '$1');

/**
 * Returns `shop` for `shop/shop`, and other keys as they are.
 * @param {string} key
 */
export function applicationName(key) {
  const [namespace, name] = key.split('/');
  return namespace === name ? name : key;
}

/** @type {Record<string, [number, string][]>} */
const MULTIPLES = {
  B: [
    [2 ** 40, 'TiB'],
    [2 ** 30, 'GiB'],
    [2 ** 20, 'MiB'],
  ],
  'bit/s': [
    [1e9, 'Gbit/s'],
    [1e6, 'Mbit/s'],
    [1e3, 'kbit/s'],
  ],
  m: [[1000, 'cores']],
  Wh: [
    [1e6, 'MWh'],
    [1e3, 'kWh'],
    [1, 'Wh'],
    [1e-3, 'mWh'],
    [1e-6, 'µWh'],
  ],
  g: [
    [1e6, 't'],
    [1e3, 'kg'],
    [1, 'g'],
    [1e-3, 'mg'],
    [1e-6, 'µg'],
  ],
};

/** @type {(value: number, unit: string) => string} */
export function quantity(value, unit) {
  const multiples = Object.hasOwn(MULTIPLES, unit) ? MULTIPLES[unit] : [];
  const [factor, name] = multiples.find(([least]) => Math.abs(value) >= least) ?? [1, unitName(unit)];
  return `${number(value / factor)} ${name}`.trim();
}

/** @param {string} unit */
export const unitName = (unit) => unit.replace('gCO2eq', 'g');

/** @type {Record<string, string>} */
const METRICS = {
  'cost.node': 'Price per node',
  'power.node': 'Power per node',
  'power.idle': 'Idle power',
  'power.core': 'Power per core',
  'power.memory': 'Power per GiB',
  'power.gpu': 'Power per GPU',
  'power.pue': 'PUE',
  'carbon.intensity': 'Carbon',
  'energy.price': 'Electricity',
  'exchange.rate': 'Exchange rate',
  'network.bandwidth': 'Bandwidth',
  'network.latency': 'Latency',
  'cpu.allocatable': 'CPU',
  'memory.allocatable': 'Memory',
  'storage.allocatable': 'Storage',
};

/** The metrics that every cluster shows. */
export const MAIN_METRICS = ['cost.node', 'power.node', 'carbon.intensity'];

/** @param {string} id */
export const metricName = (id) => (Object.hasOwn(METRICS, id) ? METRICS[id] : id);

/**
 * Returns `Failing over` for `FailingOver`.
 * @param {string} code
 */
export const words = (code) => upperFirst(code.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`));

/** @param {string} text */
const upperFirst = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** English words that open sentences, and the objectives. Any other word may be a name that a user chose. */
const OPENERS = new Set(
  `a after all an another both each every it its neither no nobody none nothing one only several some somebody that the their
  there these they this those with without container pod generation wave halted carbon cost energy latency performance`.split(
    /\s+/,
  ),
);

/**
 * Begins a sentence of the gateway with a capital if its first word is plain English. Names such as `berlin` look like
 * words, so an unknown word stays as it is, and so does a known one that acts as a name, as in `no is lost`.
 * @param {string} text
 */
export function capital(text) {
  const [first, second] = text.split(' ');
  const named = /^(is|has|was)$/.test(second) && !/^(it|nobody|none|nothing|one|somebody|that|there|this)$/.test(first);
  return OPENERS.has(first) && !named ? upperFirst(text) : text;
}

/**
 * Returns a reason without a start that the page shows in its own way, such as `web -> edge-1: `.
 * @param {string} why
 * @param {string} start
 */
export function reasonAfter(why, start) {
  return why.startsWith(`${start}: `) ? capital(why.slice(start.length + 2)) : why;
}

/** @type {Record<string, string>} */
const CAUSES = {
  WishChanged: 'Application changed',
  BetterOffer: 'A better cluster',
  ConstraintBroken: 'A limit was broken',
  ServiceLevel: 'Service level missed',
  Deadline: 'A copy did not start',
  CopyReported: 'A copy failed',
  Unknown: 'Earlier move',
};

/** @param {string} cause the code for the cause of a decision */
export const causeName = (cause) => CAUSES[cause] ?? words(cause);
