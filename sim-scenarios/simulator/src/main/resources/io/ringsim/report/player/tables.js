import { clamp, escape, list, size, sum, timestamp } from './format.js';
import { byName, downAt, markedDownBy, isGone, movedBetween, pairOf, rateOf, ringAt, sampleAt } from './run.js';
import { sessionsOf } from './sequence.js';
import { fill, put } from './page.js';

/** The tables of bytes streamed between nodes and of node states, at the displayed time, and the table of a session's files. */

const ROWS = 100;
const COLUMNS = 30;
const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const STATES = { ABSENT: 'not started', NORMAL: 'normal', LEFT: 'left the ring' };

export function drawTables(run, paint, matrix, nodes) {
  drawMatrix(run, matrix);
  drawNodes(run, paint, nodes);
}

function drawMatrix(run, table) {
  const senders = new Set(run.sessions.flatMap(s => s.returned ? [s.from, s.to] : [s.from]));
  const receivers = new Set(run.sessions.flatMap(s => s.returned ? [s.from, s.to] : [s.to]));
  const all = run.nodes.map(node => node.id);
  const rows = all.filter(id => senders.has(id)).slice(0, ROWS);
  const columns = all.filter(id => receivers.has(id)).slice(0, COLUMNS);
  const more = senders.size > rows.length || receivers.size > columns.length ? `; ${rows.length} of ${senders.size} senders and ${columns.length} of ${receivers.size} receivers, see streams.csv for all` : '';
  const cell = (from, to) => from === to ? '<td class="self"></td>' : `<td data-from="${escape(from)}" data-to="${escape(to)}"></td>`;
  run.peak = Math.max(1, ...rows.flatMap(from => columns.map(to => between(run, from, to, run.end))));
  run.unit = clamp(Math.floor(Math.log2(run.peak) / 10), 0, 5);
  fill(table, `<caption>Data streamed between nodes, without repeats, ${UNITS[run.unit]}${more}</caption>`
    + `<thead><tr><th scope="col">from \\ to</th>${columns.map(id => `<th scope="col">${escape(id)}</th>`).join('')}</tr></thead>`
    + `<tbody>${rows.map(from => `<tr><th scope="row">${escape(from)}</th>${columns.map(to => cell(from, to)).join('')}</tr>`).join('')}</tbody>`);
  table.parentNode.hidden = !rows.length;
}

const between = (run, from, to, t) => sum(run.sessions, s => movedBetween(s, from, to, t));

function drawNodes(run, paint, table) {
  const shown = run.many ? [...new Set([...run.involved, ...run.index.keys()])].map(id => run.nodes[run.index.get(id)]) : run.nodes;
  const several = new Set(run.places.map(([datacenter]) => datacenter)).size > 1;
  const rows = shown.map(node => {
    const i = run.index.get(node.id);
    return `<tr data-node="${i}"><th scope="row"><span class="dot" style="background:${paint.hue(run, i)}"></span>${escape(node.id)}</th>`
      + `<td>${escape(several ? node.place.join(' ') : node.place[1])}</td><td class="state"></td><td class="r load"></td><td class="soft load-time"></td><td class="r received"></td><td class="r sends"></td><td class="r receives"></td><td class="r share"></td><td class="soft share-time"></td><td class="bar-cell"><div class="meter"><i style="background:${paint.hue(run, i)}"></i></div></td></tr>`;
  });
  fill(table, '<caption></caption>'
    + '<thead><tr><th scope="col">Node</th><th scope="col">Rack</th><th scope="col">State</th><th scope="col" class="r">Load</th><th scope="col">as of</th><th scope="col" class="r received" title="The streamed data that has arrived so far. A repeated file counts once.">Net received</th><th scope="col" class="r sends">Sending</th><th scope="col" class="r receives">Receiving</th><th scope="col" class="r">Owns</th><th scope="col">as of</th><td class="bar-cell"></td></tr></thead>'
    + `<tbody>${rows.join('')}</tbody>`);
  run.largest = shown.flatMap(node => node.owns.filter((_, k) => k % 2)).reduce((most, share) => Math.max(most, share), 1e-9);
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
  const dead = [...downAt(run, t)];
  put(nodes.caption, `All nodes (${run.nodes.length.toLocaleString('en')})${run.nodes.length > 30 ? ', scroll for more' : ''}${dead.length ? `; down: ${list(dead)}` : ''}`
    + (run.beliefsOmitted ? '. Too many UP and DOWN marks to show; see events.ndjson' : ''));
  for (const row of nodes.querySelectorAll('tr[data-node]')) {
    const node = run.nodes[row.dataset.node];
    const down = dead.includes(node.id);
    const state = row.querySelector('.state');
    const observers = down ? [] : markedDownBy(run, node.id, t);
    const word = STATES[states[row.dataset.node]] ?? states[row.dataset.node].toLowerCase();
    put(state, down ? 'down' : observers.length && !isGone(states[row.dataset.node]) ? `${word}, marked down by ${list(observers)}` : word);
    state.classList.toggle('no', down);
    const [[loadTime, load], [shareTime, share]] = [node.load, node.owns].map(series => isGone(states[row.dataset.node]) ? [] : sampleAt(series, t));
    const own = run.isUninvolved(node.id) ? [] : sessionsOf(run, { node: node.id });
    const [sends, receives, received] = [rateOf(own, node.id, null, t), rateOf(own, null, node.id, t), sum(own, s => movedBetween(s, null, node.id, t))];
    const texts = [load >= 0 && size(load), load >= 0 && timestamp(loadTime), received && size(received), sends >= 1 && `${size(sends)}/s`,
      receives >= 1 && `${size(receives)}/s`, share && `${(share * 100).toFixed(1)}%`, share && timestamp(shareTime)];
    texts.forEach((text, k) => put(row.cells[3 + k], text || ''));
    row.querySelector('i').style.width = `${(share ?? 0) / run.largest * 100}%`;
  }
}

const tableOf = (caption, heads, rows) => `<caption>${escape(caption)}</caption><thead><tr>${heads.map(head => `<th scope="col">${head}</th>`).join('')}</tr></thead><tbody>${rows.join('')}</tbody>`;
const rowOf = (isBad, cells, head = '') => `<tr${isBad ? ' class="no"' : ''}>${head}${cells.map(cell => `<td>${escape(cell)}</td>`).join('')}</tr>`;

/** Lists the files of the selected session, or the sessions of the selected node. */
export function drawSession(run, chosen, heading, table) {
  const own = sessionsOf(run, chosen);
  table.closest('section').hidden = !own.length;
  if (chosen?.node !== undefined) {
    put(heading, `The sessions of ${chosen.node}`);
    const button = s => `<th scope="row"><button type="button" data-session="${s.place}">${escape(s.id || 'Show')}</button></th>`;
    fill(table, tableOf('Select a session to list its files.', ['Session', 'From', 'To', 'Size', 'Outcome'], byName(own).map(s => rowOf(s.state === 'failed', [s.from, s.to, size(s.bytes), s.outcome], button(s)))));
  } else if (own.length) {
    const [s] = own;
    put(heading, `Session ${s.id && `${s.id}, `}${pairOf(s)}, ${s.outcome}`);
    const rows = s.files.map(([sender, name, sequence, sstable, bytes, attempts, outcome, faults]) => rowOf(attempts > 1 || faults, [name, sequence, sstable, sender, size(bytes), attempts, outcome, faults]));
    fill(table, tableOf(s.filesNote, rows.length ? ['Table', 'File', 'SSTable', 'From', 'Size', 'Attempts', 'Outcome', 'Fault'] : [], rows));
  }
}
