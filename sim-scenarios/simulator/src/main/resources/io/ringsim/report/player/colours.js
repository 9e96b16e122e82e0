/** A colour-blind-safe palette that starts with Okabe and Ito's colours. Red is reserved for faults. */
const HUES = {
  light: ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#cfcf86', '#8a66ea', '#5a2248', '#264c26'],
  dark: ['#3d9be0', '#f0ad1e', '#1fa583', '#d78ab5', '#9bd8f7', '#f0f0a0', '#8d78f0', '#7b3a80', '#4d7a3a'],
};
const NAMES = ['panel', 'ink', 'soft', 'rule', 'faint', 'fault', 'good', 'page', 'link'];

/** Returns a node's colour index. In a large ring, nodes are coloured by rack, and a few nodes with an operation stand out. */
function hueOf(run, i) {
  const node = run.nodes[i];
  if (run.many) return run.movers.length <= 3 && run.movers.includes(node.id) ? 0 : 1 + node.rack % 8;
  const all = run.nodes.map(n => n.id);
  run.order ??= run.live ? all : [...run.involved, ...all.filter(run.isUninvolved)]; // the set of involved nodes changes during a live run
  return run.order.indexOf(node.id) % 9;
}

const light = hue => {
  const [r, g, b] = [1, 3, 5].map(k => (parseInt(hue.slice(k, k + 2), 16) / 255) ** 2.2);
  return .2126 * r + .7152 * g + .0722 * b > .2;
};
const textColour = hue => light(hue) ? '#10151a' : '#ffffff';

/** Returns the colours of the page in the given theme. */
export function pagePaint(theme) {
  const style = getComputedStyle(document.documentElement);
  const paint = Object.fromEntries(NAMES.map(name => [name, style.getPropertyValue(`--${name}`).trim()]));
  const hue = (run, i) => HUES[theme][hueOf(run, i)];
  return { ...paint, theme, hues: HUES[theme], hue, onHue: (run, i) => textColour(hue(run, i)) };
}

/** Returns colours for an exported SVG, as CSS variables that follow the viewer's colour scheme. */
export function filePaint() {
  const paint = Object.fromEntries(NAMES.map(name => [name, `var(--${name})`]));
  return { ...paint, theme: 'file', hue: (run, i) => `var(--h${hueOf(run, i)})`, onHue: (run, i) => `var(--o${hueOf(run, i)})` };
}

/** Returns the CSS declarations of the node colours in an exported SVG. */
export function fileColours(theme) {
  return HUES[theme].map((hue, i) => `--h${i}:${hue};--o${i}:${textColour(hue)}`).join(';');
}
