import { clamp, escape, list, size, sum } from './format.js';
import { downAt, load, markedDownBy, isDown, isGone, moved, traffic } from './run.js';
import { ringAt, sharesIn } from './placement.js';
import { fill, put } from './page.js';

/** The tables of bytes streamed between nodes and of node states, at the displayed time. */

const ROWS = 100;
const COLUMNS = 30;
const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const STATES = { ABSENT: 'not started', NORMAL: 'normal', LEFT: 'left the ring' };

export function drawTables(run, paint, matrix, nodes) {
  drawMatrix(run, matrix);
  drawNodes(run, paint, nodes);
}

function drawMatrix(run, table) {
  const senders = new Set(run.sessions.map(session => session.from));
  const receivers = new Set(run.sessions.map(session => session.to));
  const all = run.nodes.map(node => node.id);
  const rows = all.filter(id => senders.has(id)).slice(0, ROWS);
  const columns = all.filter(id => receivers.has(id)).slice(0, COLUMNS);
  const more = senders.size > rows.length || receivers.size > columns.length ? `; ${rows.length} of ${senders.size} senders and ${columns.length} of ${receivers.size} receivers, see streams.csv for all` : '';
  const cell = (from, to) => from === to ? '<td class="self"></td>' : `<td data-from="${escape(from)}" data-to="${escape(to)}"></td>`;
  run.peak = Math.max(1, ...rows.flatMap(from => columns.map(to => between(run, from, to, run.end))));
  run.unit = clamp(Math.floor(Math.log2(run.peak) / 10), 0, 5);
  fill(table, `<caption>Data streamed between nodes, ${UNITS[run.unit]}${more}</caption>`
    + `<thead><tr><th scope="col">from \\ to</th>${columns.map(id => `<th scope="col">${escape(id)}</th>`).join('')}</tr></thead>`
    + `<tbody>${rows.map(from => `<tr><th scope="row">${escape(from)}</th>${columns.map(to => cell(from, to)).join('')}</tr>`).join('')}</tbody>`);
  table.parentNode.hidden = !rows.length;
}

const between = (run, from, to, t) => sum(run.sessions.filter(s => s.from === from && s.to === to), s => moved(s, t));

function drawNodes(run, paint, table) {
  const shown = run.many ? [...run.nodes].sort((a, b) => run.isUninvolved(a.id) - run.isUninvolved(b.id)) : run.nodes;
  const several = new Set(run.places.map(([datacenter]) => datacenter)).size > 1;
  const rows = shown.map(node => {
    const i = run.index.get(node.id);
    return `<tr data-node="${i}"><th scope="row"><span class="dot" style="background:${paint.hue(run, i)}"></span>${escape(node.id)}</th>`
      + `<td>${escape(several ? node.place.join(' ') : node.place[1])}</td><td class="state"></td><td class="r load"></td><td class="r sends"></td><td class="r receives"></td><td class="r share"></td><td class="bar-cell"><div class="meter"><i style="background:${paint.hue(run, i)}"></i></div></td></tr>`;
  });
  fill(table, '<caption></caption>'
    + '<thead><tr><th scope="col">Node</th><th scope="col">Rack</th><th scope="col">State</th><th scope="col" class="r">Load</th><th scope="col" class="r">Sending</th><th scope="col" class="r">Receiving</th><th scope="col" colspan="2" class="wider">Owns</th></tr></thead>'
    + `<tbody>${rows.join('')}</tbody>`);
  run.largest = Math.max(1e-9, ...shown.flatMap(node => node.owns));
}

/** Returns each node's effective ownership. It is stored for the initial and the final ring, and computed for the rings in between. */
function sharesAt(run, t) {
  const ring = ringAt(run, t);
  const known = [0, run.end].findIndex(at => ringAt(run, at) === ring);
  return known < 0 && sharesIn(run, ring) || run.nodes.map(node => node.owns[Math.max(0, known)]);
}

/** Updates both tables to the given time. */
export function fillTables(run, t, paint, matrix, nodes) {
  for (const cell of matrix.querySelectorAll('td[data-from]')) {
    const { from, to } = cell.dataset;
    const bytes = between(run, from, to, t);
    const value = bytes / 1024 ** run.unit;
    const text = bytes ? value.toFixed(run.unit && value < 99.95 ? 1 : 0) : '';
    const depth = Math.round(20 + 60 * bytes / run.peak);
    const shown = `${text} ${depth} ${paint.theme}`;
    if (cell.dataset.shown === shown) continue;
    cell.dataset.shown = shown;
    fill(cell, text ? '<button type="button"></button>' : '');
    if (text) {
      put(cell.firstChild, text);
      cell.firstChild.setAttribute('aria-label', `${from} to ${to}: ${size(bytes)}; show the messages`);
    }
    cell.style.background = bytes ? `color-mix(in srgb, ${paint.hue(run, run.index.get(from))} ${depth}%, ${paint.panel})` : '';
  }
  const { states } = ringAt(run, t);
  const shares = sharesAt(run, t);
  const largest = shares.reduce((most, share) => Math.max(most, share), run.largest);
  const dead = [...downAt(run, t)];
  put(nodes.caption, `All nodes (${run.nodes.length.toLocaleString('en')})${run.nodes.length > 30 ? ', scroll for more' : ''}${dead.length ? `; down: ${list(dead)}` : ''}`
    + (run.beliefsOmitted ? '. Too many UP and DOWN marks to show; see events.ndjson' : ''));
  for (const row of nodes.querySelectorAll('tr[data-node]')) {
    const node = run.nodes[row.dataset.node];
    const down = isDown(run, node.id, t);
    const state = row.querySelector('.state');
    const observers = down ? [] : markedDownBy(run, node.id, t);
    const word = STATES[states[row.dataset.node]] ?? states[row.dataset.node].toLowerCase();
    put(state, down ? 'down' : observers.length && !isGone(states[row.dataset.node]) ? `${word}, marked down by ${list(observers)}` : word);
    state.classList.toggle('no', down);
    put(row.querySelector('.load'), isGone(states[row.dataset.node]) ? '' : size(load(run, node, t)));
    const { sends, receives } = traffic(run, node.id, t);
    put(row.querySelector('.sends'), sends >= 1 ? `${size(sends)}/s` : '');
    put(row.querySelector('.receives'), receives >= 1 ? `${size(receives)}/s` : '');
    const share = shares[row.dataset.node];
    row.querySelector('i').style.width = `${share / largest * 100}%`;
    put(row.querySelector('.share'), share ? `${(share * 100).toFixed(1)}\u00a0%` : '');
  }
}
