import { clamp, count, list, size, sum } from './format.js';
import { downAt, isCut, isMember, activeFaults, progress, running, operationSessions, ringAt, sampleAt } from './run.js';
import { TAU, geometryOf, onCircle, layoutOf, angleBetween } from './layout.js';
import { write, writeAlong } from './shapes.js';
import { drawCut, drawStream, fillsMiddle, separates, pathsOf } from './streams.js';
import { drawNode } from './discs.js';

/** Draws the ring at one point in time. A view is { run, t, side, paint, chosen }. */

const SPACE = 1 << 24;

/** Adds the ring segment between two token positions to the current path. */
function band(pen, g, low, high, from, to) {
  const a = from / SPACE * TAU - TAU / 4;
  const b = to / SPACE * TAU - TAU / 4 + (to <= from ? TAU : 0);
  pen.moveTo(...onCircle(g, high, a));
  pen.arc(g.c, g.c, high, a, b);
  pen.arc(g.c, g.c, low, b, a, true);
  pen.closePath();
}

/** Draws the cacheable layer: racks, token ownership, pending ranges and, in a large ring, the uninvolved nodes. */
export function drawBackground(pen, view, ring) {
  const g = { ...geometryOf(view), labels: [] };
  drawRacks(pen, view, g);
  drawOwners(pen, view, ring, g);
  drawPending(pen, view, ring, g);
  view.run.nodes.forEach((node, i) => { if (isStatic(view.run, node)) drawNode(pen, view, ring, node, i, g); });
}

const isStatic = (run, node) => run.many && run.isUninvolved(node.id);

export const backgroundKey = ({ run, t, side, paint, chosen }, ring) =>
  [ring.key, [...downAt(run, t)].join(), side, paint.theme, chosen?.node, t >= run.end].join('|');

/** Draws a wedge for each rack, and an outline around the racks of each datacenter. Their names run outside the nodes. */
function drawRacks(pen, { run, side, paint }, g) {
  const { wedges, datacenters } = layoutOf(run);
  if (wedges.length < 2) return;
  const height = clamp(side / 38, 9.5, 12.5);
  const far = g.radius * .81;
  const sector = (from, to, margin) => {
    pen.beginPath();
    pen.arc(g.c, g.c, g.radius * .86 + margin, from, to);
    pen.arc(g.c, g.c, g.orbit - Math.max(g.disc, 6) - 4 - margin, to, from, true);
    pen.closePath();
  };
  const label = (text, from, to) => writeAlong(pen, text, onCircle(g, far, (from + to) / 2), (from + to) / 2, height, 600, paint.soft);
  datacenters.forEach((name, k) => {
    const own = wedges.filter(wedge => wedge.datacenter === k);
    const nameOf = wedge => run.places[wedge.rack].slice(datacenters.length > 1 ? 0 : 1).join(' ');
    const fit = own.every(wedge => nameOf(wedge).length * height * .62 < (wedge.to - wedge.from) * far);
    for (const wedge of own) {
      sector(wedge.from, wedge.to, 0);
      pen.fillStyle = paint.faint;
      pen.fill();
      if (fit) label(nameOf(wedge), wedge.from, wedge.to);
    }
    if (!fit) label(own.length > 1 ? `${name}, ${own.length} racks` : name, own[0].from, own.at(-1).to);
    if (datacenters.length < 2) return;
    sector(own[0].from - .02, own.at(-1).to + .02, 2);
    pen.lineWidth = 1.5;
    pen.strokeStyle = paint.soft;
    pen.stroke();
  });
}

function drawOwners(pen, view, ring, g) {
  const { run, paint, chosen } = view;
  const down = downAt(run, view.t);
  const own = run.nodes.map(() => []);
  ring.entries.forEach(([at, i], k) => own[i].push([ring.entries.at(k - 1)[0], at]));
  const step = SPACE / (TAU * g.radius);
  const plain = i => run.isUninvolved(run.nodes[i].id);
  const order = run.nodes.map((_, i) => i).sort((a, b) => plain(b) - plain(a));
  for (const i of order) {
    pen.beginPath();
    for (const [from, at] of own[i]) {
      if (from === at && ring.entries.length > 1) continue; // two tokens at one position, and not the whole circle
      const length = (at - from + SPACE) % SPACE / step;
      const least = run.many && !plain(i) && length < 1.6 ? at - 1.6 * step : from;
      band(pen, g, g.inner, g.radius, length > 3 ? from + .7 * step : least, at);
    }
    const dimmed = chosen?.node !== undefined ? chosen.node !== run.nodes[i].id : run.many && plain(i) && run.involved.length > 0;
    pen.globalAlpha = down.has(run.nodes[i].id) ? .28 : dimmed && !run.many ? .3 : 1;
    pen.fillStyle = dimmed && run.many ? paint.rule : paint.hue(run, i);
    pen.fill();
  }
  pen.globalAlpha = 1;
}

function drawPending(pen, { run, paint }, ring, g) {
  const least = 2 * SPACE / (TAU * g.radius);
  for (const i of new Set(ring.pending.map(range => range[2]))) {
    pen.beginPath();
    for (const [from, to, receiver] of ring.pending) {
      if (receiver !== i) continue;
      const start = to >= from && ring.entries.length > 1 && to - from < least ? to - least : from;
      band(pen, g, g.radius + 4, g.radius + (run.many ? 10 : 11), start, to);
    }
    pen.fillStyle = paint.hue(run, i);
    pen.fill();
  }
}

/** Draws the animated layer: streams, node loads and faults. */
export function drawForeground(pen, view, ring) {
  const { run, t, side, paint } = view;
  const g = { ...geometryOf(view), labels: [] };
  const far = stream => Math.abs(angleBetween(run, run.index.get(stream.from), run.index.get(stream.to)));
  const streams = running(run, t).sort((a, b) => far(a) - far(b));
  const paths = pathsOf(view, streams, g);
  const cuts = activeFaults(run, t).filter(isCut);
  const width = run.many || streams.length > 8 ? 2.5 : clamp(side / 60, 5, 9);
  streams.forEach((stream, k) => drawStream(pen, view, stream, paths[k], width, streams.length <= 60 && !cuts.some(cut => separates(cut, stream))));
  run.nodes.forEach((node, i) => { if (!isStatic(run, node)) drawNode(pen, view, ring, node, i, g); });
  for (const cut of cuts) drawCut(pen, view, cut, streams, paths, g);
  if (run.nodes.length && (!run.many || !streams.length) && !cuts.some(fillsMiddle)) drawMiddle(pen, view, ring, streams, g);
}

function drawMiddle(pen, { run, t, side, paint }, ring, streams, g) {
  const members = ring.states.filter(isMember).length;
  const stored = sum(run.nodes, node => isMember(ring.states[run.index.get(node.id)]) ? sampleAt(node.load, t)[1] ?? 0 : 0);
  const all = operationSessions(run, t);
  const [large, small] = streams.length
    ? [size(sum(all, stream => progress(stream, t))), `of ${size(sum(all, stream => stream.bytes))}`]
    : [count(members, 'node'), size(stored)];
  const under = streams.length ? paint.panel : '';
  write(pen, large, g.c, g.c - side / 50, clamp(side / 23, 14, 22), 650, paint.ink, under);
  write(pen, small, g.c, g.c + side / 32, clamp(side / 38, 11, 14), 400, paint.soft, under);
}

/** Returns the one-line legend of the ring. */
export function legendOf(run, t) {
  const receivers = [...new Set(ringAt(run, t).pending.map(range => run.nodes[range[2]].id))];
  if (receivers.length) return `Ring: token ownership. Outer marks: pending ranges of ${list(receivers)}.`;
  return `Ring: token ownership. ${run.isColouredByRack ? 'Nodes: coloured by rack.' : 'Discs: nodes.'}`;
}
