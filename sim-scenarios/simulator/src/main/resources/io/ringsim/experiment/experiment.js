// Plots the metrics of a results page. The input is ResultsPage.Plots.
(() => {
  'use strict';
  const { keys, metrics, shown, variants } = JSON.parse(document.getElementById('data').textContent);
  const root = document.getElementById('plots');
  const SEED = -1;
  const HEIGHT = 270;
  const COLOURS = 6;
  const LOG_RATIO = 20; // on a linear axis, the lowest value would be within 5% of zero
  const DASHES = [[], [7, 4], [2, 3]];
  const FONT = '12px system-ui, sans-serif';
  // For each unit, the larger units of an axis and their sizes.
  const UNITS = {
    seconds: [['s', 1], ['min', 60], ['h', 3600]],
    milliseconds: [['ms', 1], ['s', 1000]],
    bytes: ['B', 'KiB', 'MiB', 'GiB', 'TiB'].map((name, power) => [name, 1024 ** power]),
    percent: [['%', 1]],
    per_second: [['per second', 1]],
  };

  // One key is on the axis, one has a line for each value, and every other key is fixed at one value.
  const view = {
    axis: keys.length ? 0 : SEED,
    line: 1,
    fixed: keys.map(key => key.values[0]),
    metrics: [...Array(shown).keys()],
  };
  let charts = [];

  const css = name => getComputedStyle(root).getPropertyValue('--' + name).trim();
  const colour = line => css('line-' + (line % COLOURS));
  const round = value => String(Number(value.toPrecision(5)));

  function add(parent, tag, properties = {}) {
    return parent.appendChild(Object.assign(document.createElement(tag), properties));
  }

  /** Returns the view as the parameters of the address. */
  function describeView() {
    const fixed = keys.map((key, k) => key.values.indexOf(view.fixed[k])).join('.');
    return String(new URLSearchParams({ axis: view.axis, line: view.line ?? '', fixed, plots: view.metrics.join('.') }));
  }

  function addSelect(parent, id, label, options, selected, choose) {
    const select = add(add(parent, 'label', { textContent: label }), 'select', { id });
    options.forEach(([value, textContent]) => add(select, 'option', { textContent, selected: value === selected }));
    select.onchange = () => {
      choose(options[select.selectedIndex][0]);
      render();
      history.replaceState(null, '', '#' + describeView());
      document.getElementById(id).focus();
    };
  }

  function addControls() {
    const bar = add(root, 'div', { className: 'controls' });
    const all = keys.map((key, index) => [index, key.name]);
    const others = all.filter(([index]) => index !== view.axis);
    if (!others.some(([index]) => index === view.line)) view.line = others[0]?.[0];
    if (all.length) addSelect(bar, 'axis', 'Horizontal axis', [...all, [SEED, 'seed']], view.axis, key => (view.axis = key));
    if (others.length > 1) addSelect(bar, 'line', 'One colour for each', others, view.line, key => (view.line = key));
    for (const [index, name] of others.filter(([key]) => key !== view.line)) {
      const values = keys[index].values.map(value => [value, value]);
      addSelect(bar, 'key-' + index, name, values, view.fixed[index], value => (view.fixed[index] = value));
    }
    const more = metrics.map((metric, index) => [index, metric.name + (metric.unit === 'percent' ? ' (%)' : '')]).filter(([index]) => !view.metrics.includes(index));
    addSelect(bar, 'metric', 'Add a plot', [[null, 'Choose a metric'], ...more], null, index => view.metrics.unshift(index));
  }

  /** Returns the labels of the horizontal axis and their positions. Values that grow by a factor, or crowd at the left, get a log scale. */
  function horizontalAxis() {
    if (view.axis === SEED) {
      const labels = [...new Set(variants.flatMap(variant => variant.runs.map(run => run.seed)))];
      return { name: 'seed', labels, positions: labels.map(seed => Number(BigInt(seed) - BigInt(labels[0]))) };
    }
    const { name, values, numbers } = keys[view.axis];
    if (!numbers.length) return { name, labels: values, positions: [...values.keys()], isCategorical: true };
    const sorted = [...numbers].sort((a, b) => a - b);
    const isCrowded = sorted.at(-1) >= LOG_RATIO * sorted[(sorted.length - 1) >> 1];
    const isLog = sorted[0] > 0 && sorted.length > 2 && (isCrowded || sorted.slice(1).every((value, i) => value >= 1.9 * sorted[i]));
    return { name: name + (isLog ? ' (log scale)' : ''), labels: values, positions: isLog ? numbers.map(Math.log) : numbers, isJoined: true };
  }

  /** Returns the vertical axis for the values. A log scale counts powers of ten, and has an extra one at the bottom for zero. */
  function verticalAxis(unit, values, highest) {
    const lowest = Math.min(...values.filter(value => value > 0));
    const isLog = Math.max(...values) >= LOG_RATIO * lowest;
    const units = UNITS[unit] ?? [['', 1]];
    const [unitName, size] = units.findLast(([, one]) => (isLog ? lowest >= one : highest >= 3 * one)) ?? units[0];
    if (!isLog) return { unitName, size, position: value => Math.max(0, value / size), range: [0, (highest / size) * 1.08 || 1], label: round };
    const hasZero = values.includes(0);
    const [bottom, top] = [Math.floor(Math.log10(lowest / size)) - hasZero, Math.log10(highest / size) + 0.15];
    return {
      unitName, size, isLog, range: [bottom, top],
      position: value => Math.max(bottom, Math.log10(Math.max(0, value / size))),
      splits: Array.from({ length: Math.floor(top) - bottom + 1 }, (_, k) => bottom + k),
      label: power => (hasZero && power === bottom ? '0' : round(10 ** power)),
    };
  }

  const lineOf = variant => keys[view.line]?.values.indexOf(variant.values[view.line]) ?? 0;
  const isVisible = variant => variant.values.every((value, key) => key === view.axis || key === view.line || value === view.fixed[key]);

  function pointsOf(metric, axis) {
    const position = new Map(axis.labels.map((label, index) => [label, axis.positions[index]]));
    const lines = keys[view.line]?.values.length ?? 1;
    // The points of one category lie side by side. Joined points do not, because equal values would give different curves.
    const spread = axis.isCategorical ? 0.4 : 0;
    return variants.flatMap(variant => {
      const mean = variant.means[metric];
      if (!mean || !isVisible(variant)) return [];
      const line = lineOf(variant);
      const { baseline, bounds } = mean;
      if (view.axis === SEED) {
        return variant.runs.filter(run => run.seed in mean.values).map(run => ({
          x: position.get(run.seed), y: mean.values[run.seed], margin: 0, line, baseline, bounds, passed: run.outcome === 'passed',
          label: [...variant.values, 'seed ' + run.seed].join(', '), outcome: run.outcome, link: run.link ?? variant.link,
        }));
      }
      const shift = ((line - (lines - 1) / 2) * spread) / lines;
      return {
        x: position.get(variant.values[view.axis]) + shift, y: mean.mean, margin: mean.ci95 ?? 0, line, baseline, bounds, passed: variant.passed,
        label: variant.values.join(', '), text: mean.text, outcome: variant.outcomes, link: variant.link,
      };
    }).sort((a, b) => a.x - b.x);
  }

  /** Returns the positions of the labels that have room. */
  function ticks(chart, axis) {
    let free = -Infinity;
    const step = view.axis === SEED && axis.labels.length > 30 ? 10 ** Math.floor(Math.log10(axis.labels.length / 3)) : 0;
    return [...axis.positions].sort((a, b) => a - b).filter(position => {
      const label = axis.labels[axis.positions.indexOf(position)];
      const half = axis.isCategorical ? 14 : label.length * 3.5 + 5;
      const centre = chart.valToPos(position, 'x');
      if (centre - half < free || (step && label % step)) return false;
      free = centre + half;
      return true;
    });
  }

  /** Breaks the name of a category into at most three lines. */
  function wrap(label, pixels) {
    const width = Math.max(4, Math.floor(pixels / 7));
    const lines = label.match(new RegExp(`.{1,${width}}(?:[ /-]|$)|.{1,${width}}`, 'g')) ?? [];
    return (lines.length > 3 ? [lines[0], '…', lines.at(-1)] : lines).join('\n');
  }

  function drawMarks(chart, points, bands, vertical) {
    const { ctx, bbox } = chart;
    const pixel = uPlot.pxRatio;
    const top = value => chart.valToPos(Math.min(vertical.position(value), chart.scales.y.max), 'y', true);
    const segment = (x1, y1, x2, y2) => { ctx.moveTo(x1, y1); ctx.lineTo(x2, y2); };
    ctx.save();
    ctx.setLineDash([]);
    ctx.lineWidth = 1.5 * pixel;
    for (const { mean, ci95 = 0, line } of bands) {
      ctx.fillStyle = colour(line);
      ctx.globalAlpha = 0.18;
      ctx.fillRect(bbox.left, top(mean + ci95), bbox.width, top(mean - ci95) - top(mean + ci95));
      ctx.globalAlpha = 1;
      ctx.fillRect(bbox.left, top(mean), bbox.width, pixel);
    }
    // A bound of all points spans the plot. One of a single scenario is a short dash, and the baseline a square.
    for (const { x, bounds, baseline } of points) {
      const centre = chart.valToPos(x, 'x', true);
      ctx.fillStyle = css('bad');
      for (const bound of bounds) {
        const isCommon = points.at(0).bounds.includes(bound) && (view.axis === SEED || points.every(other => other.bounds.includes(bound)));
        ctx.fillRect(isCommon ? bbox.left : centre - 14 * pixel, top(bound), isCommon ? bbox.width : 28 * pixel, 1.5 * pixel);
      }
      ctx.fillStyle = css('soft');
      if (baseline != null) ctx.fillRect(centre - 4 * pixel, top(baseline) - 4 * pixel, 8 * pixel, 8 * pixel);
    }
    const dot = (points.length > 200 ? 1.5 : 3.5) * pixel;
    const arm = 5 * pixel;
    for (const [k, point] of points.entries()) {
      const [x, y] = [chart.valToPos(point.x, 'x', true), top(point.y)];
      // A point is larger than the later points that cover it, so equal values appear as concentric circles.
      const covering = points.slice(k + 1, k + COLOURS).filter(other => other.x === point.x && Math.abs(top(other.y) - y) < dot / 2);
      const radius = dot * (1 + 0.6 * covering.length);
      ctx.strokeStyle = ctx.fillStyle = colour(point.line);
      ctx.beginPath();
      ctx.arc(x, y, radius, 0, 2 * Math.PI);
      ctx.fill();
      if (point.margin) {
        const ends = [top(point.y - point.margin), top(point.y + point.margin)];
        ctx.beginPath();
        segment(x, ends[0], x, ends[1]);
        ends.forEach(end => segment(x - arm, end, x + arm, end));
        ctx.stroke();
      }
      if (!point.passed) {
        ctx.strokeStyle = css('bad');
        ctx.beginPath();
        ctx.arc(x, y, radius + 4 * pixel, 0, 2 * Math.PI);
        ctx.stroke();
      }
    }
    ctx.restore();
  }

  function plot(figure, metric, axis) {
    const { name, unit, description } = metrics[metric];
    const points = pointsOf(metric, axis);
    const bands = variants.filter(variant => view.axis === SEED && isVisible(variant) && variant.means[metric])
      .map(variant => ({ ...variant.means[metric], line: lineOf(variant) }));
    const references = [...new Set(points.flatMap(point => [...point.bounds, point.baseline ?? point.y]))];
    const highest = Math.max(0, ...references, ...points.map(point => point.y + point.margin), ...bands.map(band => band.mean + (band.ci95 ?? 0)));
    const vertical = verticalAxis(unit, [...points.map(point => point.y), ...references], highest);
    const { unitName, size, position } = vertical;
    const notes = [unitName, vertical.isLog && 'log scale'].filter(Boolean).join(', ');
    const title = description.replace(/^[a-z](?=[a-z]* )/, first => first.toUpperCase()) + (notes && ` (${notes})`);
    const heading = add(figure, 'h3', { textContent: title, title: name });
    if (!points.length) {
      const textContent = bands.length
        ? `Mean: ${bands.map(band => band.text).join('; ')}. To plot each seed, run the sweep again with --metric ${name}.`
        : 'No run of these variants has this metric.';
      add(figure, 'p', { textContent });
      return [];
    }
    const lines = [...new Set(points.map(point => point.line))];
    const tables = lines.map(line => points.filter(point => point.line === line))
      .map(own => [own.map(point => point.x), own.map(point => position(point.y))]);
    const [first, last] = [Math.min(...axis.positions), Math.max(...axis.positions)];
    const padding = axis.isCategorical ? 0.5 : (last - first) * 0.08 || 1;
    const room = (figure.clientWidth - 70) / axis.labels.length;
    const labels = axis.labels.map(label => (axis.isCategorical ? wrap(label, room) : label));
    const rule = { stroke: css('rule'), width: 1 };
    const style = { stroke: css('soft'), font: FONT, labelFont: FONT, grid: rule, ticks: rule };
    const chart = new uPlot({
      width: figure.clientWidth,
      height: HEIGHT,
      legend: { show: false },
      cursor: { x: false, y: false, points: { show: false }, drag: { x: false, y: false } },
      scales: { x: { time: false, range: () => [first - padding, last + padding] }, y: { range: vertical.range } },
      axes: [
        {
          ...style,
          label: axis.name,
          size: 14 + 18 * Math.max(...labels.map(label => label.split('\n').length)),
          splits: self => ticks(self, axis),
          values: (self, splits) => splits.map(position => labels[axis.positions.indexOf(position)]),
        },
        { ...style, size: 64, splits: vertical.splits, values: (self, splits) => splits.map(vertical.label) },
      ],
      series: [{}, ...lines.map(line => ({
        label: keys[view.line] ? `${keys[view.line].name} ${keys[view.line].values[line]}` : ' ',
        stroke: colour(line), width: axis.isJoined ? 2 : 0, dash: DASHES[Math.floor(line / COLOURS) % DASHES.length], points: { show: false },
      }))],
      hooks: { draw: [self => drawMarks(self, points, bands, vertical)] },
    }, uPlot.join(tables), figure);
    addSvgButton(heading, chart, title);
    const caption = add(figure, 'figcaption');
    chart.over.onpointermove = chart.over.onpointerdown = ({ offsetX, offsetY }) => {
      const distance = point => Math.hypot(chart.valToPos(point.x, 'x') - offsetX, chart.valToPos(position(point.y), 'y') - offsetY);
      const near = points.reduce((best, point) => (distance(point) < distance(best) ? point : best));
      const equal = points.filter(point => point !== near && point.x === near.x && point.y === near.y);
      caption.textContent = `${near.label}${equal.map(point => ` (equal: ${point.label})`).join('')}: ${near.text ?? round(near.y / size) + ' ' + unitName}, `;
      const link = add(caption, 'a', { href: near.link, textContent: near.outcome });
      chart.over.onclick = click => click.pointerType === 'touch' || link.click();
    };
    return chart;
  }

  function addLegend() {
    const legend = add(root, 'p', { className: 'lines' });
    keys[view.line]?.values.forEach((value, line) => {
      const style = ['solid', 'dashed', 'dotted'][Math.floor(line / COLOURS) % DASHES.length];
      add(legend, 'span', { textContent: `${keys[view.line].name} ${value}`, style: `--mark: 3px ${style} ${colour(line)}` });
    });
    const marks = view.axis === SEED
      ? 'Each point is one run. The line is the mean, and the band its 95% confidence interval.'
      : 'Each point is the mean of a variant. With two or more seeds, the bar is its 95% confidence interval.';
    const failures = variants.every(variant => variant.passed) ? '' : ' A red ring marks failed, regressed or undecided runs.';
    add(root, 'p', { className: 'note', textContent: marks + failures + ' A red line is a bound, and a grey square the baseline. Concentric circles are equal values. Click a point to open its runs.' });
  }

  function render() {
    const scrolled = scrollY;
    charts.forEach(chart => chart.destroy());
    root.replaceChildren();
    addControls();
    addLegend();
    const axis = horizontalAxis();
    const grid = add(root, 'div', { className: 'plots' });
    const cells = view.metrics.map(() => add(grid, 'figure'));
    charts = view.metrics.flatMap((metric, index) => plot(cells[index], metric, axis));
    queueMicrotask(() => scrollTo(scrollX, scrolled)); // uPlot sizes its charts in a microtask
  }

  // On a narrow page, each cell is a line with the heading of its column.
  for (const table of document.querySelectorAll('table')) {
    table.classList.add('stacks');
    for (const cell of table.querySelectorAll('td')) cell.dataset.label = table.tHead.rows[0].cells[cell.cellIndex].textContent;
  }

  /** Opens the variant or restores the plots that the address names. */
  function followAddress() {
    document.getElementById(location.hash.slice(1))?.setAttribute('open', '');
    const values = new URLSearchParams(location.hash.includes('=') ? location.hash.slice(1) : history.state ?? '');
    const readers = {
      axis: ([key]) => (key === SEED || key in keys) && (view.axis = key) < Infinity,
      line: ([key]) => !keys.length || (key in keys && (view.line = key) >= 0),
      fixed: chosen => keys.every((key, k) => chosen[k] in key.values) && (view.fixed = keys.map((key, k) => key.values[chosen[k]])),
      plots: chosen => chosen.every(metric => metric in metrics) && (view.metrics = chosen),
    };
    const ignored = [...values].filter(([key, text]) => !(Object.hasOwn(readers, key) && readers[key](text.split('.').map(Number))));
    render();
    // The address of a variant has no view, so the history entry keeps it for Back and for a reload.
    history.replaceState(describeView(), '');
    if (ignored.length) root.prepend(add(root, 'p', { className: 'warned', textContent: `Ignored in the address, because it is not valid here: ${ignored.map(pair => pair.join('=')).join(', ')}` }));
  }

  addEventListener('hashchange', followAddress);
  addEventListener('resize', () => charts.some(chart => chart.width !== chart.root.parentNode.clientWidth) && render());
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', render);
  followAddress();
})();
