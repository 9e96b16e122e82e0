import { clamp } from './format.js';
import { TAU } from './layout.js';

/** Draws text and basic shapes on a canvas 2D context or an SvgPen. */

const FONT = 'system-ui, -apple-system, "Segoe UI", Roboto, "DejaVu Sans", sans-serif';

export function write(pen, text, x, y, height, weight, fill, under) {
  pen.font = `${weight} ${height}px ${FONT}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  if (under) {
    pen.lineJoin = 'round';
    pen.lineWidth = 4;
    pen.strokeStyle = under;
    pen.strokeText(text, x, y);
  }
  pen.fillStyle = fill;
  pen.fillText(text, x, y);
}

/** Writes a text tangent to a circle, at the point with the given angle, and never upside down. */
export function writeAlong(pen, text, [x, y], angle, ...style) {
  const turn = angle + (Math.sin(angle) > 0 ? -TAU : TAU) / 4;
  pen.save();
  pen.transform(Math.cos(turn), Math.sin(turn), -Math.sin(turn), Math.cos(turn), x, y);
  write(pen, text, 0, 0, ...style);
  pen.restore();
}

export function stroke(pen, path, from, to, width, colour, alpha = 1) {
  pen.beginPath();
  for (let k = 0; k <= 36; k++) {
    const place = path(from + (to - from) * k / 36);
    if (k) pen.lineTo(...place); else pen.moveTo(...place);
  }
  pen.lineWidth = width;
  pen.strokeStyle = colour;
  pen.globalAlpha = alpha;
  pen.lineCap = 'round';
  pen.stroke();
  pen.globalAlpha = 1;
}

export function circle(pen, x, y, r) {
  pen.beginPath();
  pen.arc(x, y, r, 0, TAU);
}

/** Draws a status badge on the rim of a node's disc. */
export function drawBadge(pen, word, x, y, height, colour, page) {
  const half = word.length * height * .29;
  const round = height * .72;
  pen.beginPath();
  pen.arc(x - half, y, round, TAU / 4, 3 * TAU / 4);
  pen.arc(x + half, y, round, -TAU / 4, TAU / 4);
  pen.closePath();
  pen.fillStyle = page;
  pen.fill();
  pen.lineWidth = 1.5;
  pen.strokeStyle = colour;
  pen.stroke();
  write(pen, word, x, y, height, 600, colour);
}

export function drawCross(pen, x, y, r, colour) {
  const d = r * .62;
  pen.lineWidth = clamp(r / 6, 1.5, 4);
  pen.strokeStyle = colour;
  pen.beginPath();
  pen.moveTo(x - d, y - d);
  pen.lineTo(x + d, y + d);
  pen.moveTo(x + d, y - d);
  pen.lineTo(x - d, y + d);
  pen.stroke();
}
