/** Formats numbers, times and names for display. */
export const clamp = (x, low, high) => Math.min(high, Math.max(low, x));
export const sum = (all, value) => all.reduce((total, one) => total + value(one), 0);

const MARKUP = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
export const escape = text => String(text).replace(/[&<>"]/g, c => MARKUP[c]);

/** Joins up to four node names. For more nodes, returns their count. */
export function list(names) {
  if (names.length > 4) return `${names.length} nodes`;
  return names.length < 3 ? names.join(' and ') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

export function size(bytes) {
  if (bytes < 1024) return `${Math.round(bytes)} B`;
  const power = Math.min(5, Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1024 ** power;
  return `${value >= 99.95 ? Math.round(value) : value.toFixed(value >= 9.995 ? 1 : 2)} ${'KMGTP'[power - 1]}iB`;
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

/** Capitalizes the first letter, unless the text starts with a node name. */
export const capitalized = text => /^\S*[\d:]/.test(text) ? text : text && text[0].toUpperCase() + text.slice(1);

export const sentence = text => text && !/[.!?]$/.test(text) ? `${text}.` : text;
