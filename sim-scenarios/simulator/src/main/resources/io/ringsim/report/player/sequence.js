import { escape, list, size, timestamp } from './format.js';
import { fitted, widthOf } from './lanes.js';
import { faultNote } from './faults.js';

/** Draws the messages of one stream session, or of all sessions of a node, as a sequence diagram. */

const ROW = 31;
const LINE = 16;
const TIMES = 104;
const MAX_LIFELINES = 5;
const ROWS_SHOWN = 400;
const NAME = '700 14px system-ui, sans-serif';
const bold = text => widthOf(text, '600 12.5px system-ui, sans-serif');

const LABELS = {
  File: (count, bytes) => `${count > 1 ? `${count} files` : 'File'}, ${size(bytes)}`,
  Received: count => count > 1 ? `${count} received` : 'Received',
  Retry: () => 'Retry: file is corrupt',
  SessionFailed: () => 'Session failed',
};
const labelOf = (kind, count, bytes, text) => LABELS[kind]?.(count, bytes, text) ?? (text ? `${kind}: ${text}` : kind);

/** Returns the selected sessions: a single session, or all sessions of a node. */
export const sessionsOf = (run, chosen) => chosen?.node !== undefined
  ? run.sessions.filter(session => session.from === chosen.node || session.to === chosen.node)
  : run.sessions.slice(chosen?.session ?? 0, (chosen?.session ?? 0) + 1);

function rowsOf(run, own, lifelines) {
  const rows = own.flatMap(session => session.talk.map(([t, from, kind, count, bytes, text]) => ({
    t, from, to: from === session.from ? session.to : session.from, kind, words: labelOf(kind, count, bytes, text), text,
  })));
  const isShown = group => group.some(id => lifelines.includes(id));
  const isHit = fault => fault.b.length ? isShown(fault.a) && isShown(fault.b) : isShown(fault.a);
  const meets = (fault, session) => fault.start <= session.end && fault.end >= session.start;
  for (const fault of run.faults.filter(isHit)) {
    if (!own.some(session => meets(fault, session))) continue;
    rows.push({ t: fault.start, note: faultNote(fault) });
  }
  for (const session of own) if (session.failure) rows.push({ t: session.end, note: session.failure }); // added after the faults, which may have caused it
  return rows
    .filter(row => row.note || lifelines.includes(row.from) && lifelines.includes(row.to))
    .sort((a, b) => a.t - b.t || !!b.note - !!a.note);
}

/** Returns the diagram as HTML for a panel of the given width. */
export function sequenceDiagramOf(run, chosen, paint, width) {
  const own = sessionsOf(run, chosen);
  if (!own.length) return `<p class="soft">Nothing was streamed${chosen?.node !== undefined ? ` to or from ${escape(chosen.node)}` : ''}.</p>`;
  const participants = [...new Set([...(chosen?.node !== undefined ? [chosen.node] : []), ...own.flatMap(session => [session.from, session.to])])];
  const lifelines = participants.slice(0, MAX_LIFELINES).sort((a, b) => run.index.get(a) - run.index.get(b));
  const rows = rowsOf(run, own, lifelines);
  const omitted = rows.length - ROWS_SHOWN;
  if (omitted > 0) rows.splice(ROWS_SHOWN / 2, omitted, { t: rows[ROWS_SHOWN / 2].t, note: `${omitted} rows omitted; see events.ndjson` });
  const x = id => TIMES + 34 + (width - TIMES - 76) * lifelines.indexOf(id) / Math.max(1, lifelines.length - 1);
  const [left, right] = [x(lifelines[0]) - 30, x(lifelines.at(-1)) + 30];
  let bottom = 4;
  for (const row of rows) {
    row.lines = row.note ? wrapped(row.note, right - left - 16) : [row.words];
    row.y = bottom;
    bottom += ROW + (row.lines.length - 1) * LINE;
  }
  const height = bottom + 6;
  const lines = lifelines.map(id => `<line x1="${x(id)}" x2="${x(id)}" y1="0" y2="${height}" stroke="${paint.hue(run, run.index.get(id))}" stroke-width="4"/>`);
  let last = '';
  const drawn = rows.map((row, k) => {
    const { y } = row;
    const time = timestamp(row.t);
    const stamp = time === last ? '' : `<text class="soft" x="${TIMES - 10}" y="${y + 20}" text-anchor="end">${time}</text>`;
    last = time;
    const body = row.note ? note(row, y, left, right, paint) : arrow(row, y, x(row.from), x(row.to), paint);
    return `<g class="row" data-t="${row.t}" data-k="${k}"><rect class="hit" x="0" y="${y}" width="${TIMES - 4}" height="${ROW}" fill="transparent"/>${stamp}${body}</g>`;
  });
  const more = participants.length > lifelines.length ? `<p class="soft">Showing ${escape(list(lifelines))}; ${participants.length - lifelines.length} more omitted.</p>` : '';
  return `<svg class="heads" width="${width}" height="30" aria-hidden="true">${lifelines.map(id => head(run, id, x(id), paint)).join('')}</svg>`
    + `<svg width="${width}" height="${height}" role="img" aria-label="${escape(textOf(rows))}"><defs>${tip(paint)}</defs>${lines.join('')}${drawn.join('')}</svg>${more}`;
}

const tip = paint => `<marker id="tip" viewBox="0 0 8 8" refX="7" refY="4" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto-start-reverse"><path d="M0 0L8 4L0 8z" fill="${paint.ink}"/></marker>`;

/** Returns a text version of the diagram for screen readers. */
const textOf = rows => rows.slice(0, 60).map(row => `${timestamp(row.t)} ${row.note ?? `${row.from} to ${row.to}: ${row.words}`}`).join('; ');

function head(run, id, x, paint) {
  const wide = Math.max(48, widthOf(id, NAME) + 16);
  const i = run.index.get(id);
  return `<rect x="${x - wide / 2}" y="2" width="${wide}" height="25" rx="6" fill="${paint.hue(run, i)}"/>`
    + `<text x="${x}" y="19" text-anchor="middle" style="fill:${paint.onHue(run, i)};font-weight:700;font-size:14px">${escape(id)}</text>`;
}

function note(row, y, from, to, paint) {
  return `<title>${escape(row.note)}</title><rect x="${from}" y="${y + 3}" width="${to - from}" height="${ROW - 6 + (row.lines.length - 1) * LINE}" rx="4" fill="${paint.panel}" stroke="${paint.fault}"/>`
    + row.lines.map((line, i) => `<text class="faulty" x="${(from + to) / 2}" y="${y + 20 + i * LINE}" text-anchor="middle">${escape(line)}</text>`).join('');
}

/** Wraps a text to the given width. */
function wrapped(text, room) {
  const lines = [];
  for (const word of text.split(' ')) {
    if (lines.length && bold(`${lines.at(-1)} ${word}`) <= room) lines[lines.length - 1] += ` ${word}`;
    else lines.push(fitted(word, room, bold));
  }
  return lines;
}

function arrow(row, y, from, to, paint) {
  const direction = Math.sign(to - from);
  const room = Math.abs(to - from) - 16;
  const isFault = row.kind === 'Retry' || row.kind === 'SessionFailed';
  const words = widthOf(row.words) > room && row.text ? row.text : row.words;
  return `<title>${escape(row.words)}</title><line x1="${from + direction * 3}" x2="${to - direction * 4}" y1="${y + 23}" y2="${y + 23}" stroke="${paint.ink}" stroke-width="${row.kind === 'File' ? 2.5 : 1.2}" marker-end="url(#tip)"/>`
    + `<text class="halo${isFault ? ' faulty' : ''}" x="${(from + to) / 2}" y="${y + 17}" text-anchor="middle">${escape(fitted(words, room, isFault ? bold : widthOf))}</text>`;
}
