import { clamp, duration, timestamp } from './format.js';
import { FONT, STEPS, widthOf } from './lanes.js';

/** Draws one chart of series.js with uPlot. */

const POWERS_OF_TWO = Array.from({ length: 50 }, (_, k) => 2 ** k);
const dataOf = chart => [chart.x, ...chart.series.map(one => one.values)];
const indexAt = (chart, t) => Math.max(0, chart.x.findLastIndex(start => start <= t));

export class Plot {
  /** The view is shared by all plots: { paint, bands, range(), zoom(range), seek(t) }. */
  constructor(box, chart, view) {
    Object.assign(this, { box, chart, view, now: 0 });
    this.plot = new uPlot(this.options(), dataOf(chart), box);
    addSvgButton(box.firstChild, this.plot, chart.title);
    const { over } = this.plot;
    this.head = over.appendChild(Object.assign(document.createElement('div'), { className: 'playhead' }));
    let pressedAt = 0;
    over.onpointerdown = event => { pressedAt = event.clientX; };
    over.onpointerup = event => {
      if (Math.abs(event.clientX - pressedAt) < 4) view.seek(this.plot.posToVal(event.clientX - over.getBoundingClientRect().left, 'x'));
    };
    over.ondblclick = () => view.zoom(null);
  }

  options() {
    const { chart, view } = this;
    const axis = { stroke: view.paint.soft, font: FONT, grid: { stroke: view.paint.rule, width: .6 }, ticks: { show: false } };
    return {
      width: this.box.clientWidth,
      height: (chart.height ?? 160) + 18,
      padding: [38, 24, 0, 0],
      scales: { x: { time: false, range: () => view.range() }, y: this.scale() },
      axes: [
        { ...axis, size: 26, space: this.box.clientWidth < 500 ? 60 : 84, incrs: [100, 200, 500, ...STEPS.map(s => s * 1000)], values: (_, times, i, space, step) => times.map(step < 60000 || times.at(-1) > 864e5 && step < 36e5 ? timestamp : duration) },
        { ...axis, size: chart.binary || chart.roomy ? 84 : 58, space: 26, ...this.valueAxis() },
      ],
      series: [{ label: 'at', value: plot => timestamp(Math.round(this.timeOf(plot) / 100) * 100) }, ...chart.series.map(one => ({
        label: one.label, stroke: one.colour, width: one.width ?? 2, dash: one.dash, fill: one.solid ? one.colour : one.filled ? `${one.colour}26` : undefined, points: { show: false },
        paths: chart.rows ? () => null : uPlot.paths.stepped({ align: 1 }),
        value: (plot, _, i) => this.valueText(plot, i - 1, indexAt(this.chart, this.timeOf(plot))),
      }))],
      bands: chart.band ? [{ series: [1, 2], fill: chart.band }] : [],
      cursor: {
        y: !!chart.rows, points: { show: false }, sync: { key: 'run', setSeries: false }, drag: { setScale: false, dist: 4 },
      },
      hooks: {
        drawAxes: [plot => { if (chart.rows) this.drawCells(plot); this.drawBands(plot); }],
        draw: [plot => { if (this.chart.mark) this.drawMark(plot); }],
        setCursor: [plot => plot.setLegend()],
        setSelect: [plot => { if (plot.select.width) view.zoom([0, plot.select.width].map(x => plot.posToVal(plot.select.left + x, 'x'))); }],
      },
    };
  }

  scale() {
    const { rows, log, least } = this.chart;
    if (rows) return { dir: -1, range: () => [0, this.chart.rows.length] };
    if (log) return { distr: 3, range: (_, low, high) => high > 0 ? [low / 1.5, Math.max(high * 1.5, low * 5)] : [1, 10] };
    return { range: (_, low, high) => [0, Math.max(least ?? 0, high * 1.12) || 1] };
  }

  valueAxis() {
    const { rows, log, binary, least, format } = this.chart;
    if (rows) {
      const every = rows.length <= 32 ? 1 : Math.ceil(rows.length / 16);
      return { grid: { show: false }, font: FONT.replace('12.5', '11'), splits: () => [...rows.keys()].filter(k => k % every === 0).map(k => k + .5), values: (_, at) => at.map(k => rows[k - .5].label) };
    }
    const values = (_, ticks) => ticks.map(format);
    if (!log) return { values, ...binary && { incrs: POWERS_OF_TWO }, ...least && { incrs: [1, 2, 5, 10, 25, 50, 100, 250, 500, 1e3, 5e3, 1e4, 5e4, 1e5, 5e5, 1e6, 5e6, 1e7, 1e8, 1e9] } };
    const splits = (_, i, low, high) => Array.from({ length: 12 }, (_, k) => (high / low < 150 ? [1, 2, 5] : [1]).map(m => m * 10 ** k / 1000)).flat().filter(tick => tick >= low && tick <= high);
    return { values, splits, filter: (_, ticks) => ticks };
  }

  timeOf(plot) {
    return plot.cursor.left >= 0 ? plot.posToVal(plot.cursor.left, 'x') : this.now;
  }

  /** Returns the text of the legend. In a heat map, it describes the row under the pointer. */
  valueText(plot, i, k) {
    const { rows, series, format } = this.chart;
    const { values, names, own = values } = rows && plot.over.matches(':hover') && rows[Math.floor(plot.posToVal(plot.cursor.top, 'y'))] || series[i];
    return values[k] == null ? '–' : `${format(own[k])}${names && (rows || values[k]) ? ` (${names[k]})` : ''}`;
  }

  drawCells(plot) {
    const { ctx, bbox } = plot;
    const { rows, x, peak } = this.chart;
    const edges = x.map(t => pixelOf(plot, t));
    const y = row => Math.round(bbox.top + bbox.height * row / rows.length);
    ctx.save();
    rows.forEach(({ values }, row) => values.slice(0, -1).forEach((value, k) => {
      if (!value) return;
      ctx.globalAlpha = Math.min(1, value / peak);
      ctx.fillStyle = value >= 100 ? this.view.paint.fault : this.view.paint.hues[0];
      ctx.fillRect(edges[k], y(row), edges[k + 1] - edges[k], y(row + 1) - y(row) - (rows.length <= 60));
    }));
    ctx.restore();
  }

  /** Labels the highest point. */
  drawMark(plot) {
    const { ctx, bbox } = plot;
    const { t, value, text } = this.chart.mark;
    const [from, to] = this.view.range();
    if (t < from || t > to) return;
    const px = uPlot.pxRatio;
    const x = pixelOf(plot, t);
    ctx.save();
    Object.assign(ctx, { font: `bold ${FONT.replace('12.5', 13 * px)}`, fillStyle: this.view.paint.ink, textAlign: 'left', textBaseline: 'bottom' });
    const leftmost = bbox.left + 3 * px; // the labels of the axis end here
    const width = Math.min(ctx.measureText(text).width, ctx.canvas.width - leftmost);
    const isRight = x > bbox.left + bbox.width / 2;
    this.markLeft = clamp(isRight ? x - 3 * px - width : x + 3 * px, leftmost, ctx.canvas.width - width);
    ctx.fillText(text, this.markLeft, plot.valToPos(value, 'y', true) - px, width);
    ctx.restore();
  }

  /**
   * Shades faults and operations, each in a row. A label starts at its band, and yields to longer bands and their labels.
   * It then moves to the other row if that has room, and otherwise needs zooming in.
   */
  drawBands(plot) {
    const { ctx, bbox } = plot;
    const px = uPlot.pxRatio;
    const [from, to] = this.view.range();
    const bands = this.view.bands.flatMap((all, row) => all.filter(one => one.end >= from && one.start <= to)
      .sort((a, b) => (b.end - b.start) - (a.end - a.start))
      .map(({ label, start, end }) => ({ label, row, x: pixelOf(plot, start), width: Math.max(px, pixelOf(plot, end) - pixelOf(plot, start)) })));
    const taken = [[], []];
    this.labels = [];
    /** Draws a band's bar and label in a row, and returns whether the label has room. Without it, only the band's own row gets the bar. */
    const draw = (band, row) => {
      const { label, x, width } = band;
      const y = bbox.top - (row ? 2 : 20) * px;
      const labelEnd = x + (widthOf(label) + 6) * px;
      const fits = labelEnd <= ctx.canvas.width && !taken[row].some(([left, right]) => left < labelEnd && (right > x + px || left === x));
      if (!fits && row !== band.row) return false;
      taken[row].push([x, Math.max(x + width, fits ? labelEnd : 0)]);
      ctx.fillStyle = colourOf(band);
      ctx.fillRect(x, y, width, 2 * px);
      if (fits) ctx.fillText(label, x, y - px);
      if (fits) this.labels.push(label);
      return fits;
    };
    const colourOf = band => band.row ? this.view.paint.link : this.view.paint.fault;
    ctx.save();
    for (const band of this.chart.rows ? [] : bands) {
      Object.assign(ctx, { fillStyle: colourOf(band), globalAlpha: band.row ? .06 : .09 });
      ctx.fillRect(band.x, bbox.top, band.width, bbox.height);
    }
    Object.assign(ctx, { font: FONT.replace('12.5', 12.5 * px), textAlign: 'left', textBaseline: 'bottom', globalAlpha: 1 });
    const unlabelled = bands.filter(band => !draw(band, band.row));
    for (const band of unlabelled) draw(band, 1 - band.row);
    ctx.restore();
  }

  /** Redraws with new values, or after the time range has changed. */
  update(chart = this.chart) {
    this.chart = chart;
    this.plot.setSelect({ left: 0, width: 0 }, false);
    this.plot.setData(dataOf(chart));
    this.show(this.now);
  }

  /** Moves the playhead. The legend shows the values there, unless the pointer is over a chart. */
  show(t) {
    const [from, to] = this.view.range();
    this.now = t;
    this.head.hidden = t < from || t > to;
    this.head.style.left = `${(t - from) / (to - from) * 100}%`;
    this.plot.setLegend();
  }
}

const pixelOf = (plot, t) => Math.round(clamp(plot.valToPos(t, 'x', true), plot.bbox.left, plot.bbox.left + plot.bbox.width));
