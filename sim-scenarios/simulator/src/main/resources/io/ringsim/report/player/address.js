/** Reads and writes the part of the address after the #, which names the moment and the selection. */

/** @type {Record<string, number>} */
const MILLIS = { d: 864e5, h: 36e5, m: 6e4, s: 1000, ms: 1 };
/** Browsers limit the changes of the address, so after this many in ten seconds, it changes only twice a second. */
const BURST = 20;
/** @type {number[]} */
let writtenAt = [];
let nextHash = '';
/** The address that the page has last written or followed. Any other is the user's, and must not be replaced. */
let ownHash = location.hash;
let timer = 0;

/**
 * Parses a number of seconds, or a time such as 1m20s. Returns milliseconds, or NaN.
 * @param {string} text
 */
export function parseTime(text) {
  if (/^\d+(\.\d+)?$/.test(text)) return Math.round(Number(text) * 1000);
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ms|[dhms])/g)];
  const isWhole = parts.length > 0 && parts.map(([part]) => part).join('') === text;
  return isWhole ? Math.round(parts.reduce((total, [, amount, unit]) => total + Number(amount) * MILLIS[unit], 0)) : NaN;
}

/**
 * Calls the listener when the user clicks a link, edits the address or moves in the history, and cancels a delayed write.
 * Unlike hashchange, popstate comes before the next frame, and also for a link to the current address.
 * @param {() => void} listener
 */
export function onNavigation(listener) {
  addEventListener('popstate', () => {
    clearTimeout(timer);
    timer = 0;
    ownHash = location.hash;
    listener();
  });
}

export const addressValues = () => new URLSearchParams(location.hash.includes('=') ? location.hash.slice(1) : '');

/**
 * Passes each value of the address to the reader of its key. Returns a note on the values that no reader has accepted.
 * @param {Record<string, (value: string) => unknown>} readers in the order in which they must run
 */
export function readAddress(readers) {
  const values = addressValues();
  const accepted = Object.keys(readers).filter(key => values.has(key) && readers[key](values.get(key) ?? ''));
  const ignored = [...values].filter(([key]) => !accepted.includes(key)).map(([key, value]) => `${key}=${value}`);
  return ignored.length ? `Ignored in the address, because it is not valid for this run: ${ignored.join(', ')}` : '';
}

/**
 * Replaces the address, without an entry in the history.
 * @param {Record<string, string | number | undefined>} values those that are undefined are left out
 */
export function writeAddress(values) {
  const pairs = Object.entries(values).flatMap(([key, value]) => value === undefined ? [] : [[key, String(value)]]);
  const flush = () => {
    timer = 0;
    if (location.hash !== ownHash) return;
    writtenAt = [...writtenAt.filter(at => at > performance.now() - 10000), performance.now()];
    history.replaceState(null, '', nextHash);
    ownHash = location.hash;
  };
  nextHash = `#${new URLSearchParams(pairs)}`;
  if (timer || nextHash === (location.hash || '#') || location.protocol === 'about:') return;
  if (writtenAt.length < BURST) flush(); else timer = setTimeout(flush, 500);
}
