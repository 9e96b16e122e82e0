// Adds a button to a uPlot chart that saves it as SVG. uPlot draws on a canvas, so one redraw is recorded.
window.addSvgButton = (() => {
  const SEGMENTS = {
    moveTo: (x, y) => `M${round(x)} ${round(y)}`,
    lineTo: (x, y) => `L${round(x)} ${round(y)}`,
    rect: (x, y, width, height) => `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${round(-width)}z`,
    arc: (x, y, r) => `M${round(x - r)} ${round(y)}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`, // only circles are drawn
  };
  const round = value => Math.round(value * 10) / 10;
  const escape = value => String(value).replace(/[&<>"]/g, c => `&#${c.charCodeAt(0)};`);
  const tag = (name, attributes, content = '') =>
    `<${name}${Object.entries(attributes).map(([key, value]) => value ? ` ${key}="${escape(value)}"` : '').join('')}>${content}</${name}>\n`;

  /** Redraws the chart, and returns what it drew as SVG elements. */
  async function record(plot) {
    const { ctx } = plot;
    const Path = window.Path2D;
    let svg = '', d = '', clips = 0;
    const depths = [0];
    const outline = path => (path?.d ?? d).replace(/^L/, 'M'); // a canvas path may start with a line
    const draw = (name, attributes, content) => {
      const transform = ctx.getTransform();
      svg += tag(name, { ...attributes, opacity: ctx.globalAlpha < 1 && String(ctx.globalAlpha), transform: !transform.isIdentity && transform }, content);
    };
    const calls = {
      beginPath() { d = ''; },
      fill: path => draw('path', { d: outline(path), fill: ctx.fillStyle }),
      fillRect: (...box) => draw('path', { d: SEGMENTS.rect(...box), fill: ctx.fillStyle }),
      stroke: path => draw('path', { d: outline(path), fill: 'none', stroke: ctx.strokeStyle, 'stroke-width': ctx.lineWidth, 'stroke-dasharray': ctx.getLineDash().join() }),
      fillText: (text, x, y) => draw('text', {
        x: round(x), y: round(y), dy: { top: '.8em', middle: '.35em', bottom: '-.2em' }[ctx.textBaseline], fill: ctx.fillStyle,
        'text-anchor': { center: 'middle', right: 'end' }[ctx.textAlign], style: `font: ${ctx.font}`,
      }, escape(text)),
      clip(path) {
        svg += tag('clipPath', { id: `clip${++clips}` }, tag('path', { d: outline(path) })) + `<g clip-path="url(#clip${clips})">`;
        depths[depths.length - 1]++;
      },
      save() { depths.push(0); },
      restore() { svg += '</g>'.repeat(depths.pop()); },
    };
    window.Path2D = class extends Path {
      constructor(other) { super(other); this.d = other?.d ?? ''; }
    };
    for (const [name, segment] of Object.entries(SEGMENTS)) {
      calls[name] = (...args) => { d += segment(...args); };
      window.Path2D.prototype[name] = function (...args) { this.d += segment(...args); Path.prototype[name].apply(this, args); };
    }
    for (const [name, call] of Object.entries(calls)) {
      ctx[name] = (...args) => { call(...args); CanvasRenderingContext2D.prototype[name].apply(ctx, args); };
    }
    try {
      plot.redraw(true);
      await new Promise(resolve => setTimeout(resolve)); // uPlot draws in a microtask
    } finally {
      window.Path2D = Path;
      Object.keys(calls).forEach(name => delete ctx[name]);
    }
    return svg;
  }

  async function save(plot, title) {
    const { color, backgroundColor } = getComputedStyle(document.body);
    const drawing = tag('g', { transform: `translate(0 26) scale(${1 / uPlot.pxRatio})` }, await record(plot));
    let legend = '', x = 12, y = plot.height + 42;
    plot.series.forEach((series, index) => {
      if (!index || !series.show || !series.label.trim()) return;
      const width = 36 + 7 * series.label.length;
      if (x > 12 && x + width > plot.width) [x, y] = [12, y + 18];
      legend += tag('path', { d: `M${x} ${y - 4}h18`, stroke: series.stroke(plot, index), 'stroke-width': 3, 'stroke-dasharray': series.dash?.join() });
      legend += tag('text', { x: x + 24, y }, escape(series.label));
      x += width;
    });
    const svg = tag('svg', { xmlns: 'http://www.w3.org/2000/svg', width: plot.width, height: y + 12, viewBox: `0 0 ${plot.width} ${y + 12}`, fill: color, style: 'font: 12px system-ui, sans-serif' },
      tag('rect', { width: '100%', height: '100%', fill: backgroundColor }) + tag('text', { x: 12, y: 20, style: 'font-size: 14px; font-weight: 600' }, escape(title)) + drawing + legend);
    const download = `${title.replace(/\W+/g, '-').replace(/-$/, '').toLowerCase()}.svg`;
    Object.assign(document.createElement('a'), { href: `data:image/svg+xml,${encodeURIComponent(svg)}`, download }).click();
  }

  return (heading, plot, title) => heading.append(Object.assign(document.createElement('button'), {
    type: 'button', className: 'save-svg', textContent: 'SVG', title: 'Save this chart as an SVG file', onclick: () => save(plot, title),
    style: 'float: right; min-height: 0; height: auto; padding: 0 .4rem; border: 1px solid var(--rule); border-radius: 4px; background: none; color: var(--soft); font: 12px/1.5 system-ui, sans-serif; cursor: pointer',
  }));
})();
