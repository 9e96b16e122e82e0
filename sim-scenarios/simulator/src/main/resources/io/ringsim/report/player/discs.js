import { clamp, sum } from './format.js';
import { markedDownBy, isDown, isGone, activeFaults, moved } from './run.js';
import { onCircle, positionOf, layoutOf } from './layout.js';
import { circle, drawBadge, drawCross, write } from './shapes.js';

/** Draws a node as a disc that shows its state. The disc fills while the node joins, and empties while it leaves. */

const STATES = { JOINING: 'joining', LEAVING: 'leaving', MOVING: 'moving', DRAINED: 'drained', LEFT: 'left' };

export function drawNode(pen, view, ring, node, i, g) {
  const { run, t, side, paint, chosen } = view;
  const [x, y] = positionOf(run, i, g);
  const hasRoom = !run.many || g.disc * 2.9 / node.id.length >= 7;
  const isActive = !run.isUninvolved(node.id) && (isDown(run, node.id, t) || run.operations.some(o => o.node === node.id && o.start <= t && t <= o.end));
  const isMarked = isActive || chosen?.node === node.id;
  const r = isMarked ? Math.max(5, g.disc) : g.disc;
  const state = ring.states[i];
  const gone = isGone(state);
  const dead = isDown(run, node.id, t);
  const isWithChosen = session => [session.from, session.to].includes(node.id) && [session.from, session.to].includes(chosen.node);
  pen.globalAlpha = chosen?.node !== undefined && chosen.node !== node.id && !run.sessions.some(isWithChosen) ? .45 : 1;
  circle(pen, x, y, r);
  pen.fillStyle = paint.panel;
  pen.fill();
  const level = gone ? 0 : levelOf(run, node, state, t);
  if (level) drawLevel(pen, x, y, r, level, paint.hue(run, i), dead);
  circle(pen, x, y, r);
  pen.lineWidth = run.many && !isMarked ? 1 : 2;
  pen.setLineDash(gone || state === 'JOINING' ? [4, 4] : []);
  const plain = run.many && !isMarked;
  pen.strokeStyle = dead ? paint.fault : gone ? paint.rule : plain ? paint.hue(run, i) : paint.ink;
  if (r > 3 || dead) pen.stroke();
  pen.setLineDash([]);
  if (dead && !hasRoom) drawCross(pen, x, y, r, paint.fault);
  if (!hasRoom && isMarked) drawCallout(pen, view, i, g, dead ? paint.fault : paint.ink);
  if (hasRoom) {
    const impairment = activeFaults(run, t).find(fault => fault.badge && fault.a.includes(node.id));
    const observers = dead || gone || run.many ? [] : markedDownBy(run, node.id, t);
    const word = dead ? 'down' : impairment ? impairment.badge : observers.length ? 'marked down' : STATES[state];
    const full = !dead && level > .7;
    const ink = full ? paint.onHue(run, i) : gone ? paint.soft : dead ? paint.fault : paint.ink;
    const under = full ? '' : paint.panel;
    const fits = run.many ? r * 2.5 / Math.max(3, node.id.length) : r * 2.9 / node.id.length;
    write(pen, node.id, x, y, clamp(Math.min(side / 28, fits), 7, 17), 700, ink, under);
    const rim = y > g.c ? -r * .95 : r * .95; // the rack label is on the opposite side
    if (word && !run.many) drawBadge(pen, word, x, y + rim, clamp(side / 44, 9, 12), dead || impairment || observers.length ? paint.fault : paint.ink, paint.panel);
  }
  pen.globalAlpha = 1;
}

/** Returns the share of its data that a joining node has received, or that a leaving node has yet to send. */
function levelOf(run, node, state, t) {
  if (state !== 'JOINING' && state !== 'LEAVING') return 1;
  const latest = run.operations.findLastIndex(o => o.node === node.id && o.start <= t);
  const own = run.sessions.filter(session => session.op === latest);
  const first = own.filter(session => !session.attempt);
  const reused = sum(first, session => session.start <= t ? session.reused : 0);
  const done = clamp((reused + sum(own, session => moved(session, t))) / (sum(first, session => session.bytes) || 1), 0, 1);
  return state === 'JOINING' ? done : 1 - done;
}

/** Writes a name beside a disc that is too small for it, unless another name is there. The table of nodes has all names. */
function drawCallout(pen, { run, paint }, i, g, colour) {
  const { id } = run.nodes[i];
  const angle = layoutOf(run).angles[i];
  const [x, y] = onCircle(g, g.orbit - g.disc - 20 - id.length * 3 * Math.abs(Math.cos(angle)), angle);
  if (g.labels.some(([a, b]) => Math.abs(a - x) < id.length * 9 && Math.abs(b - y) < 14)) return;
  g.labels.push([x, y]);
  write(pen, id, x, y, 12, 700, colour, paint.panel);
}

/** Fills a disc from the bottom up to the given level, from 0 to 1. */
function drawLevel(pen, x, y, r, level, colour, dead) {
  const edge = Math.asin(1 - 2 * level);
  const alpha = pen.globalAlpha;
  pen.beginPath();
  pen.arc(x, y, r, edge, Math.PI - edge);
  pen.closePath();
  pen.fillStyle = colour;
  pen.globalAlpha = dead ? alpha * .2 : alpha;
  pen.fill();
  pen.globalAlpha = alpha;
}
