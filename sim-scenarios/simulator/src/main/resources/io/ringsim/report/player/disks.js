import { duration, size, sum } from './format.js';

/** Computes the chart of disk space: a line for each of the fullest nodes, or the parts of one node's space. */

const PARTS = ['data', 'incoming files', 'temporary copies', 'hints', 'snapshots'];
const FULLEST_MAX = 6;
const totalOf = parts => sum(parts, bytes => bytes);

/** Returns the times, and the nodes with their parts at each time, the fullest first. */
export function readDisks(run) {
  const x = [...new Set([run.end, ...run.disks.map(([, t]) => t)])].sort((a, b) => a - b);
  x.push(1.02 * x.at(-1)); // shows the final use
  const byNode = new Map();
  for (const [id, t, capacity, parts] of run.disks) {
    if (!byNode.has(id)) byNode.set(id, { id, capacity, rows: new Map() });
    byNode.get(id).rows.set(t, parts);
  }
  const nodes = [...byNode.values()];
  const bounds = run.bounds.filter(bound => bound.ofDiskSpace);
  const isNotable = run.disks.some(([, , capacity, parts]) => totalOf(parts) >= capacity / 10);
  const inPercent = nodes.every(node => node.capacity) && (bounds.length ? bounds.some(bound => bound.column.endsWith('percent')) : isNotable);
  for (const node of nodes) {
    let held = [];
    node.unit = inPercent ? node.capacity / 100 : 1;
    node.parts = x.map(t => (held = node.rows.get(t) ?? held));
    node.values = node.parts.map(parts => totalOf(parts) / node.unit || null);
    node.peak = Math.max(...node.values);
  }
  return { x, inPercent, bounds, nodes: nodes.sort((a, b) => b.peak - a.peak) };
}

/** Returns a line for each of the fullest nodes and each node that has a bound, and a band for the others. */
function nodeLines({ x, nodes, bounds }, paint) {
  const hasLine = (node, k) => k < FULLEST_MAX || nodes.length <= paint.hues.length || bounds.some(bound => bound.node === node.id);
  const series = nodes.filter(hasLine).map((node, k) => ({ label: node.id, colour: paint.hues[k % paint.hues.length], values: node.values, width: k ? 1.5 : 3 }));
  const others = nodes.filter((node, k) => !hasLine(node, k));
  if (!others.length) return { series };
  const edge = (label, choose) => ({ label, colour: paint.soft, width: .5, values: x.map((_, k) => others.reduce((best, { values }) => values[k] ? choose(best ?? values[k], values[k]) : best, null)) });
  return { series: [edge(`${others.length.toLocaleString('en')} others, highest`, Math.max), edge('lowest', Math.min), ...series], band: `${paint.soft}33` };
}

/** Returns the parts of a node's space, stacked. The top one comes first, so that the lower ones cover it. */
function stackedParts(node, paint) {
  const series = PARTS.map((label, k) => ({
    label, colour: paint.hues[k], solid: true,
    values: node.parts.map(parts => totalOf(parts.slice(0, k + 1)) / node.unit),
    own: node.parts.map(parts => (parts[k] ?? 0) / node.unit),
  }));
  return { series: series.reverse() };
}

/** Returns the chart of all nodes, or of the selected one. */
export function diskChart(disks, selected, end, paint) {
  const { x, inPercent, nodes } = disks;
  const split = nodes.find(node => node.id === selected);
  const first = split ?? nodes[0];
  const format = inPercent ? value => `${Number(value.toPrecision(3))}%` : size;
  const limits = disks.bounds.filter(bound => !split || !bound.node || bound.node === selected).flatMap(bound => bound.values.map(value => {
    const { capacity, unit } = nodes.find(node => node.id === bound.node) ?? first;
    return boundLine(bound, (bound.column.endsWith('percent') ? value * capacity / 100 : value) / unit, x, paint);
  }));
  const { series, band } = split ? stackedParts(split, paint) : nodeLines(disks, paint);
  const t = x[first.values.indexOf(first.peak)] ?? 0;
  return {
    title: split ? `Disk space of ${split.id}` : 'Disk space per node',
    note: x.at(-1) > 1.1 * end ? `after ${duration(end)}, the compactions that were left` : '',
    x, format, band, binary: !inPercent, height: 250, series: [...series, ...limits],
    mark: { t, value: first.peak, text: `${first.id}: ${format(first.peak)} at ${duration(t - t % (t > 6e5 ? 6e4 : 1000))}` },
  };
}

export const boundLine = (bound, value, x, paint) => ({ label: bound.title, colour: paint.fault, dash: [7, 4], values: x.map(() => value) });
