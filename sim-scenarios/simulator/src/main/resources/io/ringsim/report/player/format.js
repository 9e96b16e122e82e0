/** Formats numbers, times and names for display. */
export const clamp = (x, low, high) => Math.min(high, Math.max(low, x));
export const sum = (all, value) => all.reduce((total, one) => total + value(one), 0);

const MARKUP = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
export const escape = text => String(text).replace(/[&<>"]/g, c => MARKUP[c]);

/** Returns a number with its noun: 1 node, 1,000 nodes. */
export const count = (number, noun) => `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;

/** Joins up to four node names. For more nodes, returns their count. */
export function list(names) {
  if (names.length > 4) return `${names.length} nodes`;
  return names.length < 3 ? names.join(' and ') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Formats a size as Amounts.bytes does in Java. */
export function size(bytes) {
  let power = 0;
  while (bytes / 1024 ** power >= 1023.5 && power < 6) power++;
  return power ? `${threeDigits(bytes / 1024 ** power)} ${'KMGTPE'[power - 1]}iB` : `${Math.round(bytes)} B`;
}

const decimal = (value, digits) => Math.round(value * 10 ** digits) / 10 ** digits;
const threeDigits = value => decimal(value, value < 9.995 ? 2 : value < 99.95 ? 1 : 0);

/** Formats a time for a summary, as Amounts.duration does in Java: 300us, 250ms, 12.5s, 15m33s, 2d0h53m55s. */
export function duration(ms) {
  const s = Math.floor(ms / 1000);
  const micros = Math.floor(ms * 1000);
  if (!micros) return '0s';
  if (!s) return micros < 1000 ? `${micros}us` : `${threeDigits(micros / 1000)}ms`;
  if (s < 60) return `${threeDigits(Math.floor(ms) / 1000)}s`;
  return timestamp(s * 1000);
}

/** Formats a point in time, to the millisecond, as Amounts.timestamp does in Java: 12.5s, 3m, 3h12m5.25s. */
export function timestamp(ms) {
  const parts = [[Math.floor(ms / 86400000), 'd'], [Math.floor(ms / 3600000) % 24, 'h'], [Math.floor(ms / 60000) % 60, 'm'], [Math.floor(ms) % 60000 / 1000, 's']];
  const isUsed = ([amount]) => amount > 0;
  return parts.slice(parts.findIndex(isUsed), parts.findLastIndex(isUsed) + 1).flat().join('') || '0s';
}
