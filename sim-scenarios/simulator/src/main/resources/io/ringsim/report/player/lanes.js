import { clamp, duration, escape, size, sum, timestamp } from './format.js';
import { pairOf, progress } from './run.js';

/** Draws faults, operations and streams on a shared time axis, as SVG. */

export const FONT = '12.5px system-ui, -apple-system, "Segoe UI", Roboto, "DejaVu Sans", sans-serif';
const ruler = document.createElement('canvas').getContext('2d');

/** Returns the rendered width of a text, in pixels. */
export function widthOf(text, font = FONT) {
  ruler.font = font;
  return ruler.measureText(text).width;
}
const widthOfBold = text => widthOf(text, `600 ${FONT}`);

const ROW = 20;
const BAR = 26;
const THIN = 5;
const PAIRS_SHOWN = 30;
const OPERATION_ROWS = 4;
export const STEPS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14400, 28800, 86400, 172800, 604800, 2592000, 31536000];

/** Returns the lanes for the given page width, with the offset (left) and the width (span) of the plot area. */
export function lanesOf(run, axis, paint, width) {
  const narrow = width < 720;
  const names = [...run.operations.map(o => `${o.name} ${o.node}`), ...run.sessions.map(pairOf)];
  const left = narrow ? 0 : Math.ceil(clamp([...new Set(names)].reduce((most, text) => Math.max(most, widthOf(text)), 0) + 12, 128, width / 4));
  const lanes = { run, axis, paint, width, narrow, left, span: width - left - 2, y: 20, out: [] };
  lanes.x = t => lanes.left + axis.x(t) * lanes.span;
  const bands = placeFaults(lanes);
  addOperations(lanes);
  addSessions(lanes);
  const behind = [...ticks(lanes), ...folds(lanes), ...bands.map(band => shade(band, lanes))];
  const html = `<svg width="${width}" height="${lanes.y}" role="img" aria-label="Operations, streams and faults over time; the timeline lists the same events">`
    + `<defs>${patterns(paint)}</defs>${behind.join('')}${lanes.out.join('')}${bands.map(band => nameOf(band, paint)).join('')}</svg>`;
  return { html, left, span: lanes.span };
}

function patterns(paint) {
  return `<pattern id="fold" width="8" height="8" patternUnits="userSpaceOnUse"><path d="M0 6L4 2L8 6" fill="none" stroke="${paint.rule}"/></pattern>`;
}

/** Adds a lane's label to the left of the lane, or above it on a narrow page. */
function name(lanes, text, height) {
  if (!text) return;
  if (lanes.narrow) {
    lanes.out.push(`<text class="soft" x="0" y="${lanes.y + 11}">${escape(text)}</text>`);
    lanes.y += 16;
  } else {
    lanes.out.push(`<text x="${lanes.left - 10}" y="${lanes.y + height / 2 + 4}" text-anchor="end">${escape(fitted(text, lanes.left - 12))}</text>`);
  }
}

/** A word, and the end that tells it from similar words: its last part, as in db-east, or its number. */
const STEM_AND_END = /^(.*?)((?<=[-._:])[^-._:]+|\d*)$/;

/** Shortens a text to the given width. The longest stems lose letters first, so that names and numbers remain: decommis… n11. */
export function fitted(text, room, measure = widthOf) {
  const words = text.split(' ').map(word => STEM_AND_END.exec(word) ?? [word, word, '']).map(([, stem, end]) => ({ stem, end, kept: stem.length }));
  let shown = text;
  while (measure(shown) > room) {
    const longest = words.reduce((a, b) => b.kept > a.kept ? b : a);
    if (longest.kept <= 3) break;
    longest.kept--;
    shown = words.map(({ stem, end, kept }) => (kept < stem.length - 1 ? `${stem.slice(0, kept)}…` : stem) + end).join(' ');
  }
  while (shown.length > 2 && measure(shown) > room) shown = `…${shown.slice(2)}`;
  return shown;
}

/** Places a label inside its bar, after it or before it, wherever it fits first. Otherwise shows only the status symbol. */
function inside(text, x, w, y, bad, next, freeFrom = x) {
  const need = (bad ? widthOfBold : widthOf)(text);
  const sign = /^[✔✖]/.exec(text)?.[0] ?? '';
  const put = (what, at) => `<text class="halo${bad ? ' faulty' : ''}" x="${at}" y="${y}">${escape(what)}</text>`;
  if (need + 4 < w) return put(text, x + Math.min(6, (w - need) / 2));
  if (x + w + need + 6 < next) return put(text, x + w + 5);
  if (x - need - 10 > freeFrom) return put(text, x - need - 5);
  return sign && w > 16 ? put(sign, x + 4) : '';
}

/* ---- faults: as many rows as needed to keep the labels apart ---- */

/** A fault that finds no room in this many rows has its label only as a tooltip. */
const FAULT_ROWS = 30;

function placeFaults(lanes) {
  const { run, left, width } = lanes;
  if (!run.faults.length) return [];
  name(lanes, 'Faults', 18);
  const rows = [];
  const bands = run.faults.map(fault => {
    const x = lanes.x(fault.start);
    const w = Math.max(2, lanes.x(fault.end) - x);
    const text = fitted(fault.label, Math.min(420, Math.max(width - x, x - left) - 14), widthOfBold);
    const need = widthOfBold(text) + 14;
    const start = x + need > width ? x - need : x; // put the label before the bar if it does not fit after it
    let row = rows.findIndex(taken => taken < start);
    if (row < 0) row = Math.min(FAULT_ROWS, rows.length);
    rows[row] = Math.max(x + w, start + need);
    return { x, w, start, text: row < FAULT_ROWS ? text : '', fault, row };
  });
  for (const band of bands) band.y = lanes.y + band.row * ROW;
  bands.top = lanes.y;
  lanes.y += rows.length * ROW + 6;
  return bands.map(band => ({ ...band, top: bands.top }));
}

const shade = (band, lanes) => `<rect x="${band.x}" y="${band.top}" width="${band.w}" height="${lanes.y - band.top}" fill="${lanes.paint.fault}" opacity=".05"/>`;

const nameOf = (band, paint) => `<g class="bar" data-t="${band.fault.start}"><title>${escape(`${band.fault.label}: ${band.fault.detail}`)}</title>`
  + `<rect x="${band.x}" y="${band.y}" width="${band.w}" height="17" fill="${paint.fault}" opacity=".22"/>`
  + `<rect x="${band.x}" y="${band.y}" width="2.5" height="17" fill="${paint.fault}"/>`
  + `<text class="faulty halo" x="${band.start + 7}" y="${band.y + 13}">${escape(band.text)}</text></g>`;

/* ---- operations: one row per node or, for many nodes, as few rows as keep them apart ---- */

function operationRows({ movers, operations }) {
  if (movers.length <= OPERATION_ROWS) return movers.map(id => operations.filter(operation => operation.node === id));
  const rows = [];
  for (const operation of operations) {
    const free = rows.find(row => row.at(-1).end <= operation.start);
    if (free) free.push(operation); else rows.push([operation]);
  }
  return rows;
}

function addOperations(lanes) {
  const { run, paint } = lanes;
  const isPacked = run.movers.length > OPERATION_ROWS;
  for (const [row, own] of operationRows(run).entries()) {
    if (!isPacked) name(lanes, own.length > 1 || run.many ? own[0].node : `${own[0].name} ${own[0].node}`, 24);
    else if (!row) name(lanes, `${run.operations.length} operations`, 24);
    own.forEach((o, k) => {
      const x = lanes.x(o.start);
      const w = Math.max(3, lanes.x(o.end) - x);
      const open = !o.outcome || o.outcome === 'unfinished';
      const good = o.outcome === 'completed' || open;
      const about = `${o.name} ${o.node}: ${o.outcome || 'in progress'} after ${duration(o.end - o.start)}${o.reason ? `. ${o.reason}` : ''}`;
      const label = isPacked ? `${good ? '' : '✖ '}${o.node}` : open ? `${o.name} in progress` : `${good ? '✔' : '✖'} ${o.name} ${o.outcome}`;
      const next = own[k + 1] ? lanes.x(own[k + 1].start) : lanes.width;
      lanes.out.push(`<g class="bar" data-t="${o.start}"><title>${escape(about)}</title>`
        + `<rect x="${x}" y="${lanes.y}" width="${w}" height="24" rx="4" fill="${paint.link}" fill-opacity=".12" stroke="${good ? paint.link : paint.fault}"${good ? '' : ' stroke-dasharray="5 3"'}/>`
        + `${inside(label, x, w, lanes.y + 16, !good, next, k ? x : lanes.left)}</g>`);
    });
    lanes.y += 30;
  }
}

/* ---- streams: one row per pair of nodes, filled as bytes arrive ---- */

function addSessions(lanes) {
  const { run } = lanes;
  const total = new Map();
  for (const session of run.sessions) total.set(pairOf(session), (total.get(pairOf(session)) ?? 0) + session.bytes);
  const thin = total.size > 7;
  const pairs = [...total.keys()];
  if (thin) {
    const first = pair => run.sessions.find(session => pairOf(session) === pair).start;
    pairs.sort((a, b) => total.get(b) - total.get(a)).splice(PAIRS_SHOWN);
    pairs.sort((a, b) => Math.round((first(a) - first(b)) / 1000));
    name(lanes, total.size > PAIRS_SHOWN ? `${PAIRS_SHOWN} of ${total.size} streams` : `${total.size} streams`, 24);
  }
  for (const pair of pairs) {
    if (!thin) name(lanes, pair, BAR);
    const own = run.sessions.filter(session => pairOf(session) === pair);
    own.forEach((session, k) => addSession(lanes, session, own[k + 1], thin));
    lanes.y += thin ? THIN + 2 : BAR + 6;
  }
  if (thin) lanes.y += 8;
}

function addSession(lanes, s, next, thin) {
  const { run, paint, y } = lanes;
  const height = thin ? THIN : BAR;
  const foot = y + height;
  const x = lanes.x(s.start);
  const w = Math.max(3, lanes.x(s.end) - x);
  const colour = paint.hue(run, run.index.get(s.from));
  const points = [];
  for (let k = 0; k < s.curve.length; k += 2) {
    const share = clamp(s.curve[k + 1] / (s.bytes || 1), 0, 1);
    points.push(`${lanes.x(s.curve[k]).toFixed(1)},${(foot - height * share).toFixed(1)}`);
  }
  const isFailed = s.state === 'failed';
  const reached = s.bytes ? `${size(progress(s, s.end))} of ${size(s.bytes)}` : 'no data';
  const label = s.state === 'complete' ? size(s.bytes) : `${isFailed ? '✖ ' : ''}${reached}`;
  const about = `${s.id} ${pairOf(s)} ${s.outcome}`;
  lanes.out.push(`<g class="bar" data-session="${s.place}"><title>${escape(about)}</title>`
    + `<rect x="${x}" y="${y}" width="${w}" height="${height}" fill="${colour}" opacity=".25"/>`
    + `<polygon points="${x},${foot} ${points.join(' ')} ${x + w},${foot}" fill="${colour}"/>`
    + `${thin ? '' : inside(label, x, w, y + 17, isFailed, next ? lanes.x(next.start) : lanes.width)}</g>`);
}

/* ---- the time axis ---- */

function ticks({ run, axis, left, span, x, y }) {
  const shown = sum(axis.spans.filter(s => !s.folded), s => s.to - s.from);
  const step = 1000 * (STEPS.find(s => shown / (1000 * s) <= span / 90) ?? STEPS.at(-1));
  const marks = [];
  let free = -99;
  for (let t = 0; t <= run.end; t += step) {
    const place = axis.spans.find(s => t <= s.to) ?? axis.spans.at(-1);
    if (place.folded) {
      t = Math.max(t, Math.floor(place.to / step) * step);
      continue;
    }
    const text = timestamp(t);
    const half = widthOf(text) / 2;
    const at = clamp(x(t), left + half, left + span - half);
    if (at - half < free + 8) continue;
    free = at + half;
    marks.push(`<line class="grid" x1="${x(t)}" x2="${x(t)}" y1="18" y2="${y}"/><text class="soft" x="${at}" y="12" text-anchor="middle">${text}</text>`);
  }
  return marks;
}

function folds({ axis, left, span, y, narrow, out }) {
  const middle = (y + 18) / 2;
  return axis.spans.filter(s => s.folded).map(s => {
    const x = left + s.x * span;
    const w = s.width * span;
    const text = `${duration(s.to - s.from > 3e5 ? Math.round((s.to - s.from) / 6e4) * 6e4 : s.to - s.from)} idle`;
    if (!narrow && w > 20 && y > widthOf(text) + 18) {
      out.push(`<text class="soft halo" transform="translate(${x + w / 2 + 4} ${middle}) rotate(-90)" text-anchor="middle">${text}</text>`);
    }
    return `<rect x="${x}" y="18" width="${w}" height="${y - 18}" fill="url(#fold)"><title>${text}</title></rect>`;
  });
}
