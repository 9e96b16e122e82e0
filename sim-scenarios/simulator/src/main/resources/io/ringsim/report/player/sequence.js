import { count, escape, timestamp } from './format.js';
import { fitted, widthOf } from './lanes.js';

/** Draws the messages of one stream session, or of all sessions of a node, as a sequence diagram. */

const ROW = 31;
const LINE = 16;
const ROWS_SHOWN = 400;
const NAME = '700 14px system-ui, sans-serif';
const bold = text => widthOf(text, '600 12.5px system-ui, sans-serif');

/** Returns the selected sessions: a single session, or all sessions of a node. */
export const sessionsOf = (run, chosen) => chosen?.node !== undefined
  ? run.sessions.filter(session => session.from === chosen.node || session.to === chosen.node)
  : run.sessions.filter(session => session.place === chosen?.session);

/** Returns the rows of some sessions of one node. With several peers, each message names its own. A note appears once. */
function rowsOf(own, node, hasPeers) {
  const rows = own.flatMap(session => session.talk.map(([t, from, text, style]) => {
    const peer = session.from === node ? session.to : session.from;
    return { t, style, isOut: from === node, text: hasPeers && from ? `${from === node ? 'to' : 'from'} ${peer}: ${text}` : text };
  }));
  return [...new Map(rows.map((row, k) => [row.style === 'note' ? `${row.t} ${row.text}` : k, row])).values()].sort((a, b) => a.t - b.t);
}

/** Returns the diagram as HTML for a panel of the given width. */
export function sequenceDiagramOf(run, chosen, paint, width) {
  const own = sessionsOf(run, chosen);
  if (!own.length) return `<p class="soft">Nothing was streamed${chosen?.node !== undefined ? ` to or from ${escape(chosen.node)}` : ''}.</p>`;
  const node = chosen.node ?? own[0].from;
  const peers = [...new Set(own.map(session => session.from === node ? session.to : session.from))];
  const rows = rowsOf(own, node, peers.length > 1);
  const omitted = rows.length - ROWS_SHOWN;
  if (omitted > 0) rows.splice(ROWS_SHOWN / 2, omitted, { t: rows[ROWS_SHOWN / 2].t, style: 'note', text: `${count(omitted, 'row')} omitted; see events.ndjson` });
  const times = Math.max(40, ...rows.map(row => widthOf(timestamp(row.t)))) + 12;
  const [left, right] = [times + 8, width - 16];
  let bottom = 4;
  let last = '';
  const drawn = rows.map(row => {
    const y = bottom;
    const lines = wrapped(row.text, right - left - 20);
    const height = ROW + (lines.length - 1) * LINE;
    const time = timestamp(row.t);
    const stamp = time === last ? '' : `<text class="soft" x="${times - 10}" y="${y + 18}" text-anchor="end">${time}</text>`;
    const shape = row.style === 'note' ? `<rect x="${left - 5}" y="${y + 1}" width="${right - left + 10}" height="${height - 5}" rx="4" fill="${paint.panel}" stroke="${paint.fault}"/>`
      : arrow(row, row.isOut ? [left + 3, right - 4] : [right - 3, left + 4], y + height - 7, paint);
    const words = lines.map((line, i) => `<text${['note', 'retry', 'lost'].includes(row.style) ? ' class="faulty"' : ''} x="${(left + right) / 2}" y="${y + 18 + i * LINE}" text-anchor="middle">${escape(line)} </text>`);
    [bottom, last] = [y + height, time];
    return `<g class="row" data-t="${row.t}" data-y="${y}"><rect class="hit" x="0" y="${y}" width="${times - 4}" height="${height}" fill="transparent"/>${stamp}${shape}${words.join('')}</g>`;
  });
  const ends = [[node, left], [peers.length > 1 ? `${peers.length} peers` : peers[0], right]].map(([id, x]) => {
    const i = run.index.get(id);
    return { id, x, colour: i === undefined ? paint.soft : paint.hue(run, i), ink: i === undefined ? paint.panel : paint.onHue(run, i) };
  });
  const lifelines = ends.map(({ x, colour }) => `<line x1="${x}" x2="${x}" y1="0" y2="${bottom + 6}" stroke="${colour}" stroke-width="4"/>`);
  const spoken = rows.slice(0, 60).map(row => `${timestamp(row.t)} ${row.style === 'note' ? '' : `${ends[row.isOut ? 0 : 1].id}: `}${row.text}`).join('; ');
  return (peers.length > 1 ? `<p class="soft">Peers: ${escape(peers.join(', '))}</p>` : '')
    + `<svg class="heads" width="${width}" height="30" aria-hidden="true">${ends.map(end => head(end, width)).join('')}</svg>`
    + `<svg width="${width}" height="${bottom + 6}" role="img" aria-label="${escape(spoken)}"><defs>${tip(paint)}</defs>${lifelines.join('')}${drawn.join('')}</svg>`;
}

/** Draws a message. A lost one is dashed, and ends in a cross before it reaches its receiver. */
function arrow(row, [from, to], y, paint) {
  if (row.style !== 'lost') return `<line x1="${from}" x2="${to}" y1="${y}" y2="${y}" stroke="${paint.ink}" stroke-width="${row.style === 'file' ? 2.5 : 1.2}" marker-end="url(#tip)"/>`;
  const end = from + (to - from) * .85;
  return `<g class="lost" stroke="${paint.fault}" stroke-width="2"><line x1="${from}" x2="${end}" y1="${y}" y2="${y}" stroke-dasharray="5 4"/><path d="M${end - 4} ${y - 4}l8 8m0 -8l-8 8"/></g>`;
}

const tip = paint => `<marker id="tip" viewBox="0 0 8 8" refX="7" refY="4" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto-start-reverse"><path d="M0 0L8 4L0 8z" fill="${paint.ink}"/></marker>`;

function head({ id, x, colour, ink }, width) {
  const name = fitted(id, width / 2 - 24, text => widthOf(text, NAME));
  const half = Math.max(24, widthOf(name, NAME) / 2 + 8);
  const middle = Math.min(Math.max(x, half), width - half);
  return `<rect x="${middle - half}" y="2" width="${2 * half}" height="25" rx="6" fill="${colour}"/>`
    + `<text x="${middle}" y="19" text-anchor="middle" style="fill:${ink};font-weight:700;font-size:14px">${escape(name)}</text>`;
}

/** Wraps a text to the given width. */
function wrapped(text, room) {
  const lines = [];
  for (const word of text.split(/ (?![KMGTP]iB)/)) {
    if (lines.length && bold(`${lines.at(-1)} ${word}`) <= room) lines[lines.length - 1] += ` ${word}`;
    else lines.push(fitted(word, room, bold));
  }
  return lines;
}
