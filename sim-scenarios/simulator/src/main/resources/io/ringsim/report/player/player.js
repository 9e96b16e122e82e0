import { clamp, duration, escape, size, sum, timestamp } from './format.js';
import { failedSession, isGone, movedInAll, moved, readRun, operationSessions } from './run.js';
import { ringAt } from './placement.js';
import { pagePaint } from './colours.js';
import { milestonesOf } from './timeline.js';
import { axisOf } from './axis.js';
import { drawBackground, drawForeground, backgroundKey, legendOf } from './ring.js';
import { nodeAt } from './layout.js';
import { drawCharts, showCharts } from './charts.js';
import { lanesOf } from './lanes.js';
import { sequenceDiagramOf } from './sequence.js';
import { drawTables, fillTables } from './tables.js';
import { pictureOf } from './picture.js';
import { live, updateOwnership } from './live.js';
import { fill, put } from './page.js';

/** The player: keeps all views at the same point in time, and handles playback and navigation. */

const $ = id => document.getElementById(id);
const canvas = $('ring');
const pen = canvas.getContext('2d');

/** A full playback takes about PLAYS_FOR seconds, and slows down for MILESTONE_MS at each milestone. */
const PLAYS_FOR = 34;
const MILESTONE_MS = 1500;

let raw = JSON.parse($('run').textContent);
let run, milestones, axis, paint, lanes;
let side = 0;
let scale = 1;
let background = { key: '' };
let chosen = null;
let now = 0;
let playing = false;
let current = -1;
let scrolled = -1;
let lastFrame = 0;
let slowUntil = 0;
let filledAt = 0;
let areTablesVisible = false;
let messages = [];
let reached = -2;

/* ---- drawing ---- */

/** Parses the run, and fills the timeline and the list of stream sessions. */
function read() {
  run = readRun(raw);
  if (run.live) updateOwnership(run);
  milestones = milestonesOf(run);
  axis = axisOf(run, milestones);
  fill($('timeline'), milestones.map((milestone, k) => `<li${milestone.fault ? ' class="fault"' : ''}><button type="button" data-milestone="${k}">`
    + `<span>${duration(milestone.t)}</span><span>${escape(milestone.title)}</span></button></li>`).join(''));
  $('timeline').style.setProperty('--time', `${Math.max(...milestones.map(milestone => duration(milestone.t).length)) * .6 + .4}em`);
  const pairs = run.sessions.map((s, i) => `<option value="s${i}">${escape(`${s.from} → ${s.to}, ${duration(s.start)}`)}</option>`);
  const nodes = run.involved.filter(id => run.sessions.some(s => s.from === id || s.to === id));
  fill($('choice'), pairs.join('') + nodes.map(id => `<option value="n${escape(id)}">all of ${escape(id)}</option>`).join(''));
  $('choice').hidden = !run.sessions.length;
  $('player').classList.toggle('quiet', !run.live && !$('choice').length);
  if (run.live) put($('moved'), size(movedInAll(run, run.end)));
}

/** Redraws everything that depends on the page size or the theme. */
function layOut() {
  const width = Math.floor(canvas.clientWidth);
  if (width) {
    side = width;
    scale = Math.min(2, devicePixelRatio || 1);
    const pixels = Math.round(side * scale);
    if (canvas.width !== pixels) canvas.width = canvas.height = pixels;
  }
  background = { key: '' };
  drawTables(run, paint, $('matrix'), $('nodes-now'));
  drawCharts(run, paint, go);
  lanes = lanesOf(run, axis, paint, Math.max(200, $('lanes').clientWidth));
  $('chart').innerHTML = lanes.html;
  $('scrub').style.marginLeft = lanes.left ? `${lanes.left - 8}px` : 0;
  $('scrub').style.width = lanes.left ? `${lanes.span + 16}px` : '100%';
  drawMessages();
  show(now);
}

function drawMessages() {
  const box = $('messages');
  if (fill(box, sequenceDiagramOf(run, chosen, paint, Math.max(240, box.clientWidth - 2)))) {
    messages = [...box.querySelectorAll('.row')].map(row => [+row.dataset.t, row]);
    reached = -2;
  }
  const choice = chosen?.node !== undefined ? `n${chosen.node}` : `s${chosen?.session ?? 0}`;
  if ($('choice').value !== choice) $('choice').value = choice;
}

function drawRing() {
  if (side < 80) return;
  const ring = ringAt(run, now);
  // A selected node fades the others, which would be the whole ring if the node is not in it.
  const view = { run, t: now, side, paint, chosen: isGone(ring.states[run.index.get(chosen?.node)]) ? null : chosen };
  const key = backgroundKey(view, ring);
  if (background.key !== key) {
    const image = new OffscreenCanvas(canvas.width, canvas.height);
    const below = image.getContext('2d');
    below.scale(scale, scale);
    drawBackground(below, view, ring);
    background = { key, image };
  }
  pen.setTransform(1, 0, 0, 1, 0, 0);
  pen.clearRect(0, 0, canvas.width, canvas.height);
  pen.drawImage(background.image, 0, 0);
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  drawForeground(pen, view, ring);
}

/** Updates all views to the given time. */
function show(t, moving = false) {
  now = clamp(t, 0, run.end);
  drawRing();
  const x = axis.x(now);
  const place = lanes.left + x * lanes.span;
  $('head').style.transform = `translateX(${place - 1}px)`;
  $('future').style.transform = `translateX(${place}px)`;
  const time = timestamp(playing ? now - now % 1000 : now); // milliseconds would flicker during playback
  put($('clock'), time);
  put($('short-time'), time);
  $('scrub').value = x * 10000;
  const k = Math.max(0, milestones.findLastIndex(milestone => milestone.t <= now + .5));
  const valueText = `${time}, ${milestones[k].title}`;
  if ($('scrub').ariaValueText !== valueText) $('scrub').ariaValueText = valueText;
  put($('amount'), amount());
  if (k !== current) showMilestone(k);
  followMessages();
  if (!moving || performance.now() - filledAt > 200) {
    filledAt = performance.now();
    if (!moving || areTablesVisible) fillTables(run, now, paint, $('matrix'), $('nodes-now'));
    showCharts(now);
  }
}

function amount() {
  const streams = operationSessions(run, now);
  if (streams.length) {
    return `${size(sum(streams, s => moved(s, now)))} of ${size(sum(streams, s => s.bytes))}`;
  }
  return movedInAll(run, now) ? `${size(movedInAll(run, now))} streamed` : '';
}

/** Displays a milestone's caption, and selects the stream session that the milestone refers to. */
function showMilestone(k) {
  current = k;
  const milestone = milestones[k];
  $('live').setAttribute('aria-live', playing ? 'off' : 'polite');
  put($('caption'), milestone.title);
  put($('short-title'), milestone.title);
  $('caption').classList.toggle('fault', !!milestone.fault);
  put($('detail'), milestone.text);
  put($('legend'), legendOf(run, now));
  canvas.setAttribute('aria-label', `The ring at ${timestamp(now)}: ${milestone.title}`);
  [...$('timeline').children].forEach((item, i) => {
    item.classList.toggle('future', i > k);
    if (i === k) item.firstChild.setAttribute('aria-current', 'step'); else item.firstChild.removeAttribute('aria-current');
  });
  if (k !== scrolled) {
    scrolled = k;
    const box = $('timeline').parentNode;
    box.scrollTop = $('timeline').children[k].offsetTop - box.clientHeight / 2;
  }
  const about = milestones.findLast((other, i) => i <= k && other.session !== undefined)?.session;
  if (about !== undefined && chosen?.node === undefined && !chosen?.fixed && chosen?.session !== about) {
    chosen = { session: about };
    drawMessages();
  }
}

function followMessages() {
  const last = messages.findLastIndex(([at]) => at <= now + .5);
  if (last === reached) return;
  reached = last;
  messages.forEach(([, row], k) => row.classList.toggle('future', k > last));
  if (last < 0 || $('messages').matches(':hover')) return;
  $('messages').scrollTop = 34 + 31 * last - $('messages').clientHeight * .6;
}

/* ---- playback and navigation ---- */

function frame(time) {
  if (!playing) return;
  const passed = Math.min(100, time - lastFrame) / 1000;
  lastFrame = time;
  const speed = +$('speed').value;
  const before = now;
  let next = axis.t(Math.min(1, axis.x(now) + passed * speed * (time < slowUntil ? .12 : 1) / PLAYS_FOR));
  const met = milestones.find(milestone => milestone.t > before + .5 && milestone.t <= next);
  if (met) {
    next = met.t;
    slowUntil = time + MILESTONE_MS / speed;
  }
  show(next, true);
  if (now >= run.end) play(false); else requestAnimationFrame(frame);
}

function play(on) {
  if (on && now >= run.end) show(0);
  playing = on;
  $('play').textContent = on ? '❚❚ Pause' : run.live ? '▶ Replay' : '▶ Play';
  lastFrame = performance.now();
  slowUntil = on ? lastFrame + 600 : 0;
  if (on) requestAnimationFrame(frame); else show(now);
}

/** Pauses, seeks to the given time and stores the time in the URL. */
function go(t) {
  play(false);
  show(t);
  if (run.live || location.protocol === 'about:') return;
  const theme = new URLSearchParams(location.hash.slice(1)).get('theme');
  history.replaceState(null, '', `#at=${(now / 1000).toFixed(1)}${theme ? `&theme=${theme}` : ''}`);
}

function stepBy(direction) {
  const k = milestones.findLastIndex(milestone => milestone.t <= now + .5);
  const isWithin = direction < 0 && now > milestones[k].t + .5;
  go(milestones[clamp(isWithin ? k : k + direction, 0, milestones.length - 1)].t);
}

const nudge = by => go(axis.t(clamp(axis.x(now) + by, 0, 1)));

function choose(next) {
  chosen = next;
  drawMessages();
  show(now);
}

const KEYS = {
  ArrowLeft: () => stepBy(-1),
  ArrowRight: () => stepBy(1),
  ',': () => nudge(-.004),
  '.': () => nudge(.004),
  Home: () => go(0),
  End: () => go(run.end),
  ' ': () => run.pace ? $('live-go').click() : play(!playing),
};

function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('select, input:not([type=range])')) return;
  const act = KEYS[event.key];
  if (!act || event.key === ' ' && event.target.matches('button, a, summary')) return;
  event.preventDefault();
  act();
}

function onLanes(event) {
  const stream = event.target.closest('[data-session]');
  if (stream) choose({ session: +stream.dataset.session, fixed: true });
  const seek = at => go(axis.t(clamp((at.clientX - $('lanes').getBoundingClientRect().left - lanes.left) / lanes.span, 0, 1)));
  seek(event);
  const move = at => seek(at);
  const stop = () => {
    removeEventListener('pointermove', move);
    removeEventListener('pointerup', stop);
    removeEventListener('pointercancel', stop);
  };
  addEventListener('pointermove', move);
  addEventListener('pointerup', stop);
  addEventListener('pointercancel', stop);
}

function onMatrix(event) {
  const cell = event.target.closest('td[data-from]');
  const place = cell ? run.sessions.findLastIndex(s => s.from === cell.dataset.from && s.to === cell.dataset.to && s.start <= now) : -1;
  if (place < 0) return;
  choose({ session: place, fixed: true });
  $('messages').parentNode.scrollIntoView({ block: 'nearest' });
}

function onRing(event) {
  const box = canvas.getBoundingClientRect();
  const i = nodeAt({ run, side }, event.clientX - box.left, event.clientY - box.top);
  choose(i >= 0 && chosen?.node !== run.nodes[i].id ? { node: run.nodes[i].id } : null);
  if (i >= 0 && run.live) $('live-target').value = run.nodes[i].id;
}

/** Downloads the ring at the current time as an SVG image. */
function savePicture() {
  const link = document.createElement('a');
  link.download = `${run.name}-${timestamp(now)}.svg`;
  link.href = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(pictureOf(run, milestones, [now]))}`;
  link.click();
}

function applyTheme(theme) {
  document.documentElement.dataset.theme = theme;
  paint = pagePaint(theme);
  $('theme').textContent = theme === 'dark' ? 'Light' : 'Dark';
}

function listen() {
  $('theme').onclick = () => { applyTheme(paint.theme === 'dark' ? 'light' : 'dark'); layOut(); };
  $('picture').onclick = savePicture;
  $('play').onclick = () => play(!playing);
  $('back').onclick = () => stepBy(-1);
  $('next').onclick = () => stepBy(1);
  $('scrub').oninput = () => go(axis.t($('scrub').value / 10000));
  $('choice').onchange = () => {
    const choice = $('choice').value;
    choose(choice[0] === 'n' ? { node: choice.slice(1) } : { session: +choice.slice(1), fixed: true });
  };
  $('timeline').onclick = event => { const button = event.target.closest('[data-milestone]'); if (button) go(milestones[button.dataset.milestone].t); };
  $('messages').onclick = event => { const row = event.target.closest('.row'); if (row) go(+row.dataset.t); };
  $('matrix').onclick = onMatrix;
  $('lanes').onpointerdown = onLanes;
  canvas.onclick = onRing;
  addEventListener('keydown', onKey);
  new IntersectionObserver(changes => { areTablesVisible = changes.at(-1).isIntersecting; }).observe($('matrix').closest('.more'));
  let width = document.body.clientWidth;
  new ResizeObserver(() => {
    if (document.body.clientWidth !== width || Math.floor(canvas.clientWidth) !== side) {
      width = document.body.clientWidth;
      layOut();
    }
  }).observe(document.body);
}

/** Applies a new snapshot of a live run. A view that was at the end of the run follows the new end. */
function onUpdate(next) {
  const follows = now >= run.end;
  raw = next;
  read();
  current = -1;
  layOut();
  if (follows) show(run.end);
  put($('length'), duration(run.end));
}

/** The operations of the player that the live controls use. */
const LIVE = {
  run: () => run,
  show: onUpdate,
  choose: ids => choose(ids.length === 1 ? { node: ids[0] } : null),
  toEnd: () => { if (now < run.end) go(run.end); },
};

/** Collapses the detail sections. For printing, expands them and switches to the light theme. */
function collapseDetails() {
  const parts = [...document.querySelectorAll('details')];
  for (const part of parts) part.open = location.hash === `#${part.id}`;
  let closed = [];
  let theme = '';
  const switchTheme = next => { applyTheme(next); layOut(); };
  addEventListener('beforeprint', () => {
    closed = parts.filter(part => !part.open);
    for (const part of closed) part.open = true;
    theme = paint.theme;
    switchTheme('light');
  });
  addEventListener('afterprint', () => {
    for (const part of closed) part.open = false;
    switchTheme(theme);
  });
}

/** Opens on the failure, even if the verdict has the same time, and on the stream session that failed. */
function showFailure() {
  show(run.failedAt);
  const k = milestones.findIndex(milestone => milestone.failure && Math.abs(milestone.t - now) < 1);
  const session = failedSession(run, run.sessions.filter(s => s.op === run.sessions.findLast(other => other.failure && other.end <= now + 1)?.op));
  if (k >= 0) showMilestone(k);
  current = milestones.findLastIndex(milestone => milestone.t <= now + .5);
  if (session) choose({ session: session.place });
}

function start() {
  collapseDetails();
  const params = new URLSearchParams(location.hash.slice(1));
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  $('player').hidden = false;
  if ($('clients')) $('client-charts').parentNode.after($('clients')); // the table is outside the player, to be readable without JavaScript
  document.documentElement.classList.add('plays');
  read();
  applyTheme(params.get('theme') ?? (isDark ? 'dark' : 'light'));
  listen();
  layOut();
  play(false);
  if (raw.live) {
    show(run.end);
    live(raw, LIVE);
  }
  else if (params.has('at')) show(+params.get('at') * 1000);
  else if (raw.outcome !== 'passed' || raw.checks.expected.length) showFailure();
  else if (params.has('verdict')) show(run.end);
  else if (!matchMedia('(prefers-reduced-motion: reduce)').matches) setTimeout(() => { if (!now && !playing) play(true); }, 900);
}
start();
