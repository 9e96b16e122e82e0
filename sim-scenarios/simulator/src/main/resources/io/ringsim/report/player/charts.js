import { duration, escape, list, timestamp } from './format.js';
import { faultLabel } from './faults.js';
import { groupFaults } from './timeline.js';
import { LINES_MAX, RESOURCES, backlogCharts, clientCharts, heatMap, peakOf, resourceChart, metricCharts, ringCharts } from './series.js';
import { diskChart, readDisks } from './disks.js';
import { Plot } from './plot.js';
import { fill, put } from './page.js';

/** The panels of charts, which share one time range and one cursor. */

const $ = id => document.getElementById(id);
const ZOOM_MIN_MS = 1000;

/** The plots by the id of their container. */
export const plots = new Map();
let zoomed = null;

const view = {
  range: () => zoomed ?? [0, Math.max(ZOOM_MIN_MS, view.run.end)],
  zoom(range) {
    zoomed = range && [range[0], Math.max(range[1], range[0] + ZOOM_MIN_MS)];
    for (const plot of [...plots.values()].flat()) plot.update();
    offerRanges();
  },
};

/** Sets the options of a list, keeps the selection if it is still offered, and returns the selected value. */
function offer(select, options) {
  const { value } = select;
  fill(select, options.map(([key, text]) => `<option value="${escape(key)}">${escape(text)}</option>`).join(''));
  if (options.some(([key]) => String(key) === value)) select.value = value;
  select.hidden = options.length < 2;
  select.onchange = redraw;
  return select.value;
}

/** Offers the steps as ranges to zoom to, which also works with a keyboard or a touch screen. */
function offerRanges() {
  const { steps, end } = view.run;
  const around = (from, to, margin = Math.max(10000, (to - from) / 10)) => [Math.max(0, from - margin), Math.min(end, to + margin)];
  const ranges = [[null, 'Whole run'], ...steps.map(([label, from, to]) => [around(from, to), `${label}, ${duration(from)}`])];
  if (zoomed) ranges.push([zoomed, zoomed.map(t => timestamp(t - t % 100)).join(' to ')]);
  for (const select of document.querySelectorAll('.zoom')) {
    offer(select, ranges.map(([range, text]) => [JSON.stringify(range), text]));
    select.value = JSON.stringify(zoomed);
    select.onchange = () => view.zoom(JSON.parse(select.value));
  }
}

/** Draws the charts of a panel. Plots are reused if only their values change, as they do many times a second in a live run. */
function drawPanel(id, charts, shared = view) {
  const box = $(id);
  box.parentNode.hidden = !charts.length;
  const halves = charts.filter(chart => !chart.wide);
  if (halves.length % 2) halves.at(-1).wide = true;
  const shape = chart => escape([box.clientWidth, view.paint.theme, ...chart.series.map(one => one.label), chart.log]);
  const html = charts.map(chart => `<figure${chart.wide ? ' class="whole"' : ''} data-shape="${shape(chart)}"><figcaption><b>${escape(chart.title)}</b> ${escape(chart.note ?? '')}</figcaption></figure>`);
  if (fill(box, html.join(''))) {
    plots.get(id)?.forEach(old => old.plot.destroy());
    plots.set(id, charts.map((chart, k) => new Plot(box.children[k], chart, shared)));
  } else {
    plots.get(id).forEach((plot, k) => plot.update(charts[k]));
  }
}

/** The same view, up to the end of the compactions that follow the run. */
const answerView = Object.assign(Object.create(view), { range: () => zoomed ?? [0, Math.max(ZOOM_MIN_MS, view.run.diskSpace.x.at(-1))] });

/** Draws disk space and latency above the player if the scenario has a bound on them, or else disk space below it. */
function drawAnswer() {
  const { run, paint } = view;
  const disks = run.diskSpace ??= readDisks(run);
  const leads = run.bounds.some(bound => bound.ofDiskSpace || bound.column.startsWith('clients.'));
  const next = $('node-charts').parentNode;
  if (!leads && next.previousSibling !== $('answer')) next.before($('answer'));
  $('answer').classList.toggle('metrics', !leads);
  const selected = offer($('split'), [['', 'All nodes'], ...disks.nodes.map(({ id }) => [id, `Parts of ${id}`])]);
  const ofClients = leads ? clientCharts(run, run.clients[0], paint) : [];
  const [latency, errors] = ['Latency', 'Errors'].map(title => ofClients.find(chart => chart.title === title));
  const charts = [disks.nodes.length && diskChart(disks, selected, run.end, paint), latency && { ...latency, wide: false, height: 250 }, errors];
  put($('answer').querySelector('h2'), latency ? 'Disk space and latency' : 'Disk space');
  drawPanel('answer-charts', charts.filter(Boolean), answerView);
}

function redraw() {
  const { run, paint } = view;
  drawAnswer();
  const name = offer($('requests'), run.clients.map(series => [series.name, series.name]));
  drawPanel('client-charts', clientCharts(run, run.clients.find(series => series.name === name), paint));
  const isReplaced = run.plan?.replacesUtilization;
  const used = run.nodes.length && !isReplaced ? [...RESOURCES.keys()].filter(k => peakOf(run, k)) : [];
  const isLarge = run.nodes.length > LINES_MAX && used.length > 0;
  const node = offer($('plotted-node'), isLarge ? [...new Set([...run.involved, ...run.index.keys()])].map(id => [id, `Node ${id}`]) : []);
  const mapped = offer($('mapped'), isLarge ? [...used].sort((a, b) => peakOf(run, b) - peakOf(run, a)).map(k => [k, `Heat map: ${RESOURCES[k]}`]) : []);
  drawPanel('node-charts', [...isLarge ? [heatMap(run, +mapped, paint)] : [], ...used.map(k => resourceChart(run, k, node, paint)), ...run.nodes.length ? backlogCharts(run, node, paint) : [], ...metricCharts(run, paint), ...ringCharts(run, paint)]);
  const unused = RESOURCES.filter((_, k) => !used.includes(k));
  put($('unused'), isReplaced ? 'The utilization under client traffic is at the top of the page.' : !used.length ? 'No utilization of 1% or more was recorded.' : unused.length ? `${list(unused)} stayed below 1% on every node.` : '');
  offerRanges();
  showCharts(view.now ?? 0);
}

/** Draws all charts of a run. A click on a chart calls seek with the time. */
export function drawCharts(run, paint, seek) {
  const faults = groupFaults(run.faults).filter(fault => !fault.moot).map(fault => ({ ...fault, label: faultLabel(fault), isFault: true }));
  Object.assign(view, { run, paint, seek, bands: [...faults, ...run.operations.map(o => ({ ...o, label: `${o.name} ${o.node}` }))] });
  if (zoomed?.[0] > run.end) zoomed = null; // a live run was restarted
  redraw();
}

export function showCharts(t) {
  view.now = t;
  for (const plot of [...plots.values()].flat()) plot.show(t);
}
