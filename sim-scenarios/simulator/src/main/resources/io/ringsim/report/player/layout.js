import { clamp } from './format.js';

/** Computes the geometry of the ring and the position of each node. */

export const TAU = 2 * Math.PI;

/** Returns the angle of each node. The nodes of a rack are adjacent, and racks are separated by gaps, and datacenters by wider gaps. */
export function layoutOf(run) {
  if (run.layout) return run.layout;
  const datacenters = [...new Set(run.nodes.map(node => node.place[0]))];
  const datacenterOf = i => datacenters.indexOf(run.nodes[i].place[0]);
  const order = run.nodes.map((_, i) => i).sort((a, b) => datacenterOf(a) - datacenterOf(b) || run.nodes[a].rack - run.nodes[b].rack || a - b);
  const groups = new Set(run.nodes.map(node => node.rack)).size;
  const gap = groups > 1 ? run.nodes.length * Math.min(.012, .1 / groups) : 0;
  const divide = datacenters.length > 1 ? run.nodes.length * Math.min(.055, .2 / datacenters.length) : 0;
  const slots = run.nodes.length + gap * groups + divide * datacenters.length;
  const angle = slot => slot / slots * TAU - TAU / 4;
  const angles = [];
  const wedges = [];
  let at = 0;
  for (const i of order) {
    const rack = run.nodes[i].rack;
    if (wedges.at(-1)?.rack !== rack) {
      const datacenter = datacenterOf(i);
      at += (gap + (wedges.at(-1)?.datacenter === datacenter ? 0 : divide)) / (wedges.length ? 1 : 2);
      wedges.push({ rack, datacenter, from: angle(at) });
    }
    angles[i] = angle(at + .5);
    at += 1;
    wedges.at(-1).to = angle(at);
  }
  return run.layout = { angles, wedges, slots, datacenters };
}

export function geometryOf({ run, side }) {
  const radius = side / 2 - (run.many ? 14 : 16);
  const orbit = radius * (run.many ? .69 : .61);
  const room = orbit * Math.sin(Math.PI / Math.max(2, layoutOf(run).slots)) * (run.many ? .95 : .74);
  return { c: side / 2, radius, inner: radius * .9, orbit, disc: clamp(room, 1.2, radius * (run.many ? .08 : .135)) };
}

export const onCircle = (g, far, angle) => [g.c + far * Math.cos(angle), g.c + far * Math.sin(angle)];
export const positionOf = (run, i, g) => onCircle(g, g.orbit, layoutOf(run).angles[i]);

/** Returns the index of the node drawn at the given point, or -1 if there is none. */
export function nodeAt(view, x, y) {
  const g = geometryOf(view);
  const far = view.run.nodes.map((_, i) => Math.hypot(x - positionOf(view.run, i, g)[0], y - positionOf(view.run, i, g)[1]));
  const nearest = far.indexOf(Math.min(...far));
  return far[nearest] < Math.max(g.disc, 12) ? nearest : -1;
}

/** Returns the signed angle from one node to another, along the shorter arc. */
export function angleBetween(run, a, b) {
  const { angles } = layoutOf(run);
  return ((angles[b] - angles[a]) % TAU + 1.5 * TAU) % TAU - TAU / 2;
}
