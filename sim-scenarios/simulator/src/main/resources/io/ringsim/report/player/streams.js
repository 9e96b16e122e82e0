import { clamp } from './format.js';
import { progress } from './run.js';
import { TAU, onCircle, positionOf, layoutOf, angleBetween } from './layout.js';
import { circle, stroke } from './shapes.js';

/** Draws stream sessions between nodes, and network partitions. */

/** Returns a stream's path. A few streams circle the centre on separate tracks; many streams are drawn as curves towards the centre. */
function pathOf(view, a, b, g, { track = 0, aside = 0, crowded = false } = {}) {
  const { run } = view;
  const start = positionOf(run, a, g);
  const end = positionOf(run, b, g);
  const from = layoutOf(run).angles[a];
  const far = angleBetween(run, a, b) + aside;
  const low = g.radius * (.435 - .055 * track);
  const bent = (u, k) => {
    const middle = g.c + ((start[k] + end[k]) / 2 - g.c) * .2;
    return (1 - u) ** 2 * start[k] + 2 * u * (1 - u) * middle + u * u * end[k];
  };
  const around = u => onCircle(g, g.orbit - (g.orbit - low) * (1 - (2 * u - 1) ** 4), from + far * u * u * (3 - 2 * u));
  const point = u => run.many || crowded ? [bent(u, 0), bent(u, 1)] : around(u);
  const isNear = (u, [x, y], out) => Math.hypot(point(u)[0] - x, point(u)[1] - y) < out;
  const out = g.disc + (run.many ? 2 : 5);
  let first = 0;
  let last = 1;
  while (first < .45 && isNear(first, start, out)) first += .005;
  while (last > .55 && isNear(last, end, out + 2)) last -= .005;
  return f => point(first + (last - first) * f);
}

/** Returns the paths of the active streams. The result is cached until the set of streams changes. */
export function pathsOf(view, streams, g) {
  const { run, side } = view;
  const key = `${side} ${streams.map(stream => stream.place)}`;
  if (run.paths?.key !== key) run.paths = { key, all: computePaths(view, streams, g) };
  return run.paths.all;
}

/** Moves streams that would overlap to inner tracks, and offsets streams that end at the same node. */
function computePaths(view, streams, g) {
  const { run } = view;
  const { angles } = layoutOf(run);
  const taken = [];
  return streams.map(stream => {
    const a = run.index.get(stream.from);
    const b = run.index.get(stream.to);
    const by = angleBetween(run, a, b);
    const low = Math.min(angles[a], angles[a] + by) + .05;
    const high = Math.max(angles[a], angles[a] + by) - .05;
    const meets = other => [-TAU, 0, TAU].some(k => low < other.high + k && high > other.low + k);
    let track = 0;
    while (!run.many && taken.some(other => other.track === track && meets(other))) track++;
    taken.push({ track, low, high });
    const beside = streams.filter(other => other.to === stream.to && Math.sign(angleBetween(run, run.index.get(other.from), b)) === Math.sign(by));
    const aside = beside.length > 1 ? Math.sign(by) * (beside.indexOf(stream) - (beside.length - 1) / 2) * .15 : 0;
    return pathOf(view, a, b, g, { track, aside, crowded: streams.length > 5 });
  });
}

export const separates = (cut, stream) => cut.a.includes(stream.from) && cut.b.includes(stream.to)
  || cut.a.includes(stream.to) && cut.b.includes(stream.from);

export function drawStream(pen, { run, t, paint }, stream, path, width, flows) {
  const colour = paint.hue(run, run.index.get(stream.from));
  const share = clamp(progress(stream, t) / (stream.bytes || 1), .002, 1);
  stroke(pen, path, 0, 1, width, colour, .25);
  stroke(pen, path, 0, share, width, colour);
  for (let k = 0; flows && k < 7; k++) {
    const at = (k / 7 + share * 14) % 1;
    pen.beginPath();
    pen.arc(...path(at), width * .3, 0, TAU);
    pen.fillStyle = at < share ? paint.panel : colour;
    pen.fill();
  }
}

/** Returns whether a partition isolates one node from many. */
const isFence = cut => Math.min(cut.a.length, cut.b.length) === 1 && cut.a.length + cut.b.length > 3;

/** Returns whether a partition's symbol occupies the centre of the ring. */
export const fillsMiddle = cut => cut.a.length * cut.b.length > 2 && !isFence(cut);

/**
 * Draws a partition as two bars across each blocked path, or only across the affected streams if there are any. Many blocked paths
 * share one pair of bars in the centre, and a node that is isolated from many others gets a dashed circle.
 */
export function drawCut(pen, view, cut, streams, paths, g) {
  const { run, side, paint } = view;
  if (isFence(cut)) drawFence(pen, positionOf(run, run.index.get(cut.a.length === 1 ? cut.a[0] : cut.b[0]), g), g, paint);
  const busy = streams.map((stream, k) => separates(cut, stream) ? paths[k] : null).filter(Boolean);
  // Every node gets a line; a line for every pair would fill the ring.
  const count = cut.a.length && cut.b.length && Math.max(cut.a.length, cut.b.length);
  const pairs = Array.from({ length: count }, (_, k) => [cut.a, cut.b].map(ids => run.index.get(ids[k % ids.length])));
  const idle = busy.length || isFence(cut) ? [] : pairs.map(([a, b]) => pathOf(view, a, b, g, { crowded: fillsMiddle(cut) }));
  pen.setLineDash(count > 40 ? [] : [3, 7]);
  for (const path of idle) stroke(pen, path, 0, 1, run.many ? 1 : 2, paint.fault, Math.min(1, 30 / count));
  pen.setLineDash([]);
  const d = clamp(side / 42, 8, 12);
  if (!busy.length && fillsMiddle(cut)) drawBars(pen, f => [g.c + 100 * (f - .5), g.c], 2.5 * d, paint);
  else for (const path of [...busy, ...idle]) drawBars(pen, path, d, paint);
}

function drawFence(pen, [x, y], g, paint) {
  pen.setLineDash([9, 5]);
  circle(pen, x, y, g.disc * 1.32 + 2);
  pen.lineWidth = 3.5;
  pen.strokeStyle = paint.fault;
  pen.stroke();
  pen.setLineDash([]);
}

function drawBars(pen, path, d, paint) {
  const [x, y] = path(.5);
  const [px, py] = path(.47);
  const long = Math.hypot(x - px, y - py) || 1;
  const along = [(x - px) / long, (y - py) / long];
  const place = (far, aside) => [x + along[0] * far - along[1] * aside, y + along[1] * far + along[0] * aside];
  pen.beginPath();
  pen.moveTo(...place(-5, -d));
  for (const [far, aside] of [[-5, d], [5, d], [5, -d]]) pen.lineTo(...place(far, aside));
  pen.closePath();
  pen.fillStyle = paint.panel;
  pen.fill();
  pen.lineWidth = 3.5;
  pen.lineCap = 'butt';
  pen.strokeStyle = paint.fault;
  pen.beginPath();
  for (const far of [-5, 5]) {
    pen.moveTo(...place(far, -d));
    pen.lineTo(...place(far, d));
  }
  pen.stroke();
}
