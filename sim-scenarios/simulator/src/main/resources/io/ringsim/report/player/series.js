import { duration, size, sum } from './format.js';
import { withBounds } from './disks.js';
import { movedInAll } from './run.js';

/** Computes what each chart shows. A chart has times (x) and series; a value holds from its time until the next time. */

export const RESOURCES = ['CPU', 'Disk busy', 'Network in', 'Network out'];

/** Up to this many nodes have a colour, and so a line, of their own. */
export const LINES_MAX = 9;
const HEAT_ROWS = 125;

const rate = value => `${Number(value.toPrecision(3)).toLocaleString('en', { maximumFractionDigits: 5 })}/s`;
const percent = value => `${value}%`;

/** Returns the charts of latency, throughput and errors for one selection of the requests, which a run without clients lacks. Declared traffic has no latency. */
export function clientCharts(run, selection, paint) {
  if (!selection) return [];
  const { millis, intervals, until } = selection;
  // Requests are counted at the end of an interval. The curves of a live run stop there, so the legend keeps the last values.
  const isAwaitingCount = run.live && run.pace !== 'ended' && run.end - until <= millis;
  const end = isAwaitingCount ? until : run.end;
  const byTime = new Map([[0, null]]);
  intervals.forEach(([start, succeeded, errors, latencies, unchecked], k) => {
    const seconds = Math.max(1000, Math.min(millis, end - start)) / 1000; // the run can end within an interval
    const interval = { succeeded, errors, latencies, unchecked, seconds };
    byTime.set(start, interval);
    if (isAwaitingCount && k === intervals.length - 1) byTime.set(end, interval);
    else if (intervals[k + 1]?.[0] !== start + millis) byTime.set(start + millis - 1, interval).set(start + millis, null);
  });
  const x = [...byTime.keys()];
  const rates = count => [...byTime.values()].map(one => one ? count(one) / one.seconds : 0);
  const latency = (label, colour, k, more) => ({ label, colour, values: [...byTime.values()].map(one => one?.latencies.length ? Math.max(1, one.latencies[k]) / 1000 : null), ...more });
  const failed = one => sum(Object.values(one.errors), count => count);
  const kinds = [...new Set(run.clients[0].intervals.flatMap(([, , errors]) => Object.keys(errors)))].sort();
  const [blue, orange, green, pink, , , violet] = paint.hues;
  const bounds = run.bounds.filter(bound => !bound.ofDiskSpace);
  const drawn = bounds.filter(bound => run.clients[bound.series] === selection);
  const others = bounds.filter(bound => !drawn.includes(bound)).map(bound => `; for other requests: ${bound.title}`);
  const unchecked = intervals.some(([, , , , count]) => count) ? [{ label: 'not checked', colour: paint.soft, values: rates(one => one.unchecked), filled: true }] : [];
  const errorColours = [paint.fault, violet, orange, pink, blue, paint.soft];
  return [
    { title: 'Latency', note: `${selection.name}, per ${duration(millis)}, failed requests included${others.join('')}`, x, format: duration, log: true, height: 220, wide: true,
      series: !intervals.some(([, , , latencies]) => latencies.length) ? [] : [latency('max', paint.soft, 3, { width: 1 }), latency('p99', violet, 2, { width: 3 }), latency('p95', orange, 1, { width: 1 }), latency('p50', blue, 0)] },
    { title: 'Throughput', roomy: true, note: unchecked.length ? 'requests that were not checked may have failed' : kinds.length ? 'completed requests' : 'no error was counted', x, format: rate, wide: !kinds.length,
      series: [{ label: 'succeeded', colour: green, values: rates(one => one.succeeded), filled: true }, { label: 'failed', colour: paint.fault, values: rates(failed), filled: true }, ...unchecked] },
    { title: 'Errors', x, format: rate,
      series: kinds.map((label, k) => ({ label, colour: errorColours[k % errorColours.length], values: rates(one => one.errors[label] ?? 0), filled: true })) },
  ].filter(chart => chart.series.length).map(chart => chart.log ? withBounds(chart, drawn, paint) : chart);
}

/** Returns one metric of a node at each edge of a grid. */
function valuesOf({ edges, nodes }, id, metric) {
  return edges.map((_, k) => nodes[id]?.[metric][Math.min(k, edges.length - 2)] ?? 0);
}

/** Returns the highest value of some series at each time, with the label of the series that has it. */
function busiest(all) {
  const top = all[0].values.map((_, k) => all.reduce((best, one) => one.values[k] > best.values[k] ? one : best));
  return { values: top.map((one, k) => one.values[k]), names: top.map(one => one.label) };
}

const nodeSeries = (run, grid, metric, paint) => run.nodes.map((node, i) => ({ label: node.id, colour: paint.hue(run, i), values: valuesOf(grid, node.id, metric), width: 1.5 }));

/** Returns the highest utilization of a resource on any node. */
export const peakOf = (run, resource) => Object.values(run.utilization.nodes).reduce((peak, node) => Math.max(peak, ...node[resource]), 0);

/** Returns a line for each node or, in a large ring, for the busiest, the median and one selected node. */
function nodeLines(run, grid, metric, selected, paint) {
  const x = grid.edges;
  const all = nodeSeries(run, grid, metric, paint);
  const series = all.length <= LINES_MAX ? all : [
    { label: 'busiest', colour: paint.ink, width: 1, ...busiest(all) },
    { label: 'median', colour: paint.soft, width: 1, filled: true, values: x.map((_, k) => all.map(one => one.values[k]).sort((a, b) => a - b)[all.length >> 1]) },
    ...all.filter(one => one.label === selected).map(one => ({ ...one, width: 2.5 })),
  ];
  return { x, series };
}

export const resourceChart = (run, resource, selected, paint) => ({ title: RESOURCES[resource], format: percent, least: 10, ...nodeLines(run, run.utilization, resource, selected, paint) });

/** Returns a chart for each kind of backlog that any node had. */
export function backlogCharts(run, selected, paint) {
  const kinds = [
    { title: 'Compaction backlog', note: 'bytes to rewrite, the peak of each interval', format: size, binary: true },
    { title: 'Pending hints', note: 'by the node that stores them, the peak of each interval', format: count => count.toLocaleString('en', { notation: 'compact', maximumSignificantDigits: 3 }), least: 4 },
  ];
  return kinds.flatMap((chart, k) => Object.values(run.backlogs.nodes).some(node => node[k].length) ? [{ ...chart, ...nodeLines(run, run.backlogs, k, selected, paint) }] : []);
}

/** Returns a chart for each time series of the table of metrics that has no other chart. */
export function metricCharts(run, paint) {
  const number = value => Number(value.toPrecision(3)).toLocaleString('en', { maximumFractionDigits: 6 });
  const formats = { seconds: value => duration(value * 1000), milliseconds: duration, bytes: size, percent: value => `${number(value)}%`, per_second: rate };
  return run.metrics.map(({ title, unit, millis, values }) => {
    const kind = unit.toLowerCase().replace('-', '_');
    return {
      title, note: `per ${duration(millis)}`, x: [...values.map((_, k) => k * millis), run.end], format: formats[kind] ?? number, binary: kind === 'bytes',
      least: kind === 'count' ? 4 : undefined, series: [{ label: 'value', colour: paint.hues[0], values: [...values, values.at(-1)], filled: true }],
    };
  });
}

/** Returns a heat map of all nodes. Nodes that have to share a row are represented by the busiest of them. */
export function heatMap(run, resource, paint) {
  const all = nodeSeries(run, run.utilization, resource, paint);
  const each = Math.ceil(all.length / HEAT_ROWS);
  const rows = Array.from({ length: Math.ceil(all.length / each) }, (_, k) => ({ label: all[k * each].label, ...busiest(all.slice(k * each, (k + 1) * each)) }));
  const top = busiest(all);
  const peak = Math.max(1, ...top.values);
  return {
    title: `${RESOURCES[resource]} of all ${all.length.toLocaleString('en')} nodes`,
    note: `full colour is ${Math.min(100, peak)}%${peak >= 100 ? ', red is saturated' : ''}${each > 1 ? `; a row shows the busiest of ${each} nodes` : ''}`,
    x: run.utilization.edges, format: percent, wide: true, height: Math.min(375, rows.length * 13) + 48, rows, peak: Math.min(100, peak),
    series: [{ label: 'node', colour: paint.hues[0], ...top }],
  };
}

/** Returns the charts of streaming and gossip. Streams advance in chunks, so their rate is a mean over at least 10 s. */
export function ringCharts(run, paint) {
  const charts = [];
  if (run.sessions.length) {
    const first = run.sessions[0].start;
    const last = run.sessions.reduce((most, session) => Math.max(most, session.end), first);
    const step = 10000 * Math.max(1, Math.ceil((last - first) / 300 / 10000));
    const x = [...new Set([0, ...Array.from({ length: Math.floor(last / step) - Math.floor(first / step) + 2 }, (_, k) => (Math.floor(first / step) + k) * step), run.end])].sort((a, b) => a - b);
    const mean = (from, to) => (movedInAll(run, to) - movedInAll(run, from)) / (to - from || 1) * 1000;
    const meanAtEnd = last > run.end ? mean(x.findLast(t => t < run.end) ?? 0, run.end) : 0; // an open session has not stopped
    const values = x.map(t => t >= run.end ? meanAtEnd : mean(t, Math.min(t + step, run.end)));
    charts.push({ title: 'Streaming', note: `mean per ${duration(step)}`, x, format: bytes => `${size(bytes)}/s`, binary: true, series: [{ label: 'all sessions', colour: paint.hues[0], values, filled: true }] });
  }
  if (run.gossip.some(([, stale]) => stale)) {
    const points = new Map([[0, 0], ...run.gossip, [run.end, run.gossip.at(-1)[1]]]);
    charts.push({ title: 'Gossip', x: [...points.keys()], format: String, least: 4, series: [{ label: 'nodes with a stale view', colour: paint.hues[6], values: [...points.values()], filled: true }] });
  }
  return charts;
}
