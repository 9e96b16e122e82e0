import { clamp, duration, escape, size, sum, timestamp } from './format.js';
import { byName, isGone, movedBetween, movedInAll, pairOf, progress, readRun, ringAt, operationSessions } from './run.js';
import { addressValues, onNavigation, parseTime, readAddress, writeAddress } from './address.js';
import { pagePaint } from './colours.js';
import { axisOf } from './axis.js';
import { drawBackground, drawForeground, backgroundKey, legendOf } from './ring.js';
import { nodeAt } from './layout.js';
import { chartReaders, chartSelection, drawCharts, showCharts } from './charts.js';
import { lanesOf } from './lanes.js';
import { sequenceDiagramOf } from './sequence.js';
import { drawSession, drawTables, fillTables } from './tables.js';
import { pictureOf } from './picture.js';
import { live, showTarget } from './live.js';
import { fill, isInView, put, reveal } from './page.js';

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
/** What the user has selected: { node }, { session } or null. */
let chosen = null;
let chosenTheme;
let now = 0;
let playing = false;
/** The index of the displayed milestone. Several can have the same time. */
let current = -1;
let scrolled = -1;
let lastFrame = 0;
let slowUntil = 0;
let filledAt = 0;
let areTablesVisible = false;
let messages = [];
let reached = -2;
/** Whether the user's last input has scrolled the page with a key. */
let isPaging = false;
let drawnSelection = '';

const isBad = milestone => milestone.tone === 'fault' || milestone.tone === 'failure';
const milestoneAt = t => Math.max(0, milestones.findLastIndex(milestone => milestone.t <= t));
/** Returns the milestone of an address that names no event: the selected session's own at that time, or else the last. */
function defaultMilestoneAt(t) {
  const own = milestones.findLastIndex(milestone => milestone.t === t && milestone.session === chosen?.session);
  return own < 0 ? milestoneAt(t) : own;
}
const nameOf = session => session.id || `s${session.place + 1}`;
/** Returns the user's selection, or else the last session that the timeline has mentioned. */
const selection = () => chosen ?? { session: milestones.findLast((other, i) => i <= current && other.session >= 0)?.session ?? 0 };

/* ---- drawing ---- */

/** Parses the run, and fills the timeline and the list of stream sessions. */
function read() {
  run = readRun(raw);
  milestones = run.milestones;
  axis = axisOf(run);
  fill($('timeline'), milestones.map((milestone, k) => `<li${isBad(milestone) ? ' class="fault"' : ''}><button type="button" data-milestone="${k}">`
    + `<span>${timestamp(milestone.t)}</span><span>${escape(milestone.title)}</span></button></li>`).join(''));
  $('timeline').style.setProperty('--time', `${Math.max(...milestones.map(milestone => timestamp(milestone.t).length)) * .6 + .4}em`);
  const pairs = byName(run.sessions).map(s => `<option value="s${s.place}">${escape(`${s.id} ${pairOf(s)}, ${duration(s.start)}`)}</option>`);
  const nodes = run.involved.filter(id => run.sessions.some(s => s.from === id || s.to === id));
  fill($('choice'), pairs.join('') + nodes.map(id => `<option value="n${escape(id)}">all of ${escape(id)}</option>`).join(''));
  $('choice').hidden = !run.sessions.length;
  $('player').classList.toggle('quiet', !run.live && !$('choice').length);
  if (run.live) put($('moved'), size(movedInAll(run, run.end) + sum(run.sessions, s => s.discarded)));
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
  drawCharts(run, paint, go, remember);
  lanes = lanesOf(run, axis, paint, Math.max(200, $('lanes').clientWidth));
  $('chart').innerHTML = lanes.html;
  $('scrub').style.marginLeft = lanes.left ? `${lanes.left - 8}px` : 0;
  $('scrub').style.width = lanes.left ? `${lanes.span + 16}px` : '100%';
  drawnSelection = '';
  show(now, current);
}

function drawMessages() {
  const box = $('messages');
  const shown = selection();
  if (drawnSelection === JSON.stringify(shown)) return;
  drawnSelection = JSON.stringify(shown);
  drawSession(run, shown, $('session-title'), $('files'));
  if (fill(box, sequenceDiagramOf(run, shown, paint, Math.max(240, box.clientWidth - 2)))) {
    messages = [...box.querySelectorAll('.row')].map(row => [+row.dataset.t, row]);
    reached = -2;
  }
  const choice = shown.node !== undefined ? `n${shown.node}` : `s${shown.session}`;
  if ($('choice').value !== choice) $('choice').value = choice;
}

function drawRing() {
  if (run.live) showTarget(chosen?.node);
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

/** Updates all views to the given time. Shows the given milestone if it has that time, and otherwise the last one until then. */
function show(t, milestone = -1, moving = false) {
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
  const k = milestones[milestone]?.t === now ? milestone : milestoneAt(now);
  const valueText = `${time}, ${milestones[k].title}`;
  if ($('scrub').ariaValueText !== valueText) $('scrub').ariaValueText = valueText;
  put($('amount'), amount());
  put($('legend'), legendOf(run, now));
  if (k !== current) showMilestone(k);
  showCaption();
  drawMessages();
  followMessages();
  if (!moving || performance.now() - filledAt > 200) {
    filledAt = performance.now();
    if (!moving || areTablesVisible) fillTables(run, now, paint, $('matrix'), $('nodes-now'));
    showCharts(now);
    if (moving) remember();
  }
}

function amount() {
  const streams = operationSessions(run, now);
  if (streams.length) {
    return `${size(sum(streams, s => progress(s, now)))} of ${size(sum(streams, s => s.bytes))}`;
  }
  const discarded = sum(run.sessions.filter(s => s.end <= now), s => s.discarded);
  return movedInAll(run, now) + discarded ? `${size(movedInAll(run, now) + discarded)} streamed${discarded ? `, ${size(discarded)} of it discarded` : ''}` : '';
}

/** Displays the current milestone, or the completion of the selected session if the timeline has no entry at that time. */
function showCaption() {
  const completed = run.sessions.find(s => s.place === chosen?.session && s.state === 'complete' && s.end === now);
  const shown = completed && milestones[current].t < now
    ? { title: `The stream from ${completed.from} to ${completed.to} completes`, text: '' } : milestones[current];
  put($('caption'), shown.title);
  put($('short-title'), shown.title);
  $('caption').classList.toggle('fault', isBad(shown));
  put($('detail'), shown.text);
}

/** Marks a milestone in the timeline. */
function showMilestone(k) {
  current = k;
  const milestone = milestones[k];
  $('live').setAttribute('aria-live', playing ? 'off' : 'polite');
  canvas.setAttribute('aria-label', `The ring at ${timestamp(now)}: ${milestone.title}`);
  [...$('timeline').children].forEach((item, i) => {
    item.classList.toggle('future', i > k);
    if (i === k) item.firstChild.setAttribute('aria-current', 'step'); else item.firstChild.removeAttribute('aria-current');
  });
  if (k !== scrolled && !(playing && $('timeline').matches(':hover'))) { // an entry must not move away from under a click
    scrolled = k;
    const box = $('timeline').parentNode;
    box.scrollTop = $('timeline').children[k].offsetTop - box.clientHeight / 2;
  }
}

function followMessages() {
  const last = messages.findLastIndex(([at]) => at <= now);
  if (last === reached) return;
  reached = last;
  messages.forEach(([, row], k) => row.classList.toggle('future', k > last));
  if (!$('messages').matches(':hover')) scrollToMessage();
}

function scrollToMessage() {
  if (reached >= 0) $('messages').scrollTop = 34 + +messages[reached][1].dataset.y - $('messages').clientHeight * .6;
}

/* ---- playback and navigation ---- */

function frame(time) {
  if (!playing) return;
  const passed = Math.min(100, time - lastFrame) / 1000;
  lastFrame = time;
  const speed = +$('speed').value;
  const before = now;
  let next = axis.t(Math.min(1, axis.x(now) + passed * speed * (time < slowUntil ? .12 : 1) / PLAYS_FOR));
  const met = milestones.find(milestone => milestone.t > before && milestone.t <= next);
  if (met) {
    next = met.t;
    slowUntil = time + MILESTONE_MS / speed;
  }
  show(next, -1, true);
  if (now >= run.end) toggle(); else requestAnimationFrame(frame);
}

function play(on) {
  if (on && now >= run.end) show(0);
  playing = on;
  $('play').textContent = on ? '❚❚ Pause' : run.live ? '▶ Replay' : '▶ Play';
  lastFrame = performance.now();
  slowUntil = on ? lastFrame + 600 : 0;
  if (on) requestAnimationFrame(frame); else show(Math.floor(now), current);
}

function toggle() {
  play(!playing);
  remember();
}

/** Writes the moment and the selection to the address. A live page that follows the present names no moment. */
function remember() {
  const earlier = milestones.filter((milestone, k) => k <= current && milestone.t === now).length;
  const session = run.sessions.find(s => s.place === chosen?.session);
  writeAddress({
    at: run.live && now >= run.end ? undefined : Math.floor(now) / 1000, event: current !== defaultMilestoneAt(now) ? earlier : undefined,
    session: session && nameOf(session), node: chosen?.node, ...chartSelection(), theme: chosenTheme,
  });
}

/** Opens the section that the address names, and returns whether there is one. */
function openSection() {
  const section = document.getElementById(location.hash.slice(1));
  if (section?.matches('details')) section.open = true;
  return !!section;
}

/** Follows a link, an edited address, or Back or Forward. Pauses, because playback would replace the address. */
function navigate() {
  play(false);
  if (openSection()) return;
  followAddress();
  revealAddress();
  if (chosenTheme && !addressValues().has('theme')) remember();
}

/** Scrolls to what the address names. On a narrow page, the messages of a session are far below the ring. */
function revealAddress() {
  const values = addressValues();
  if (!$('note').hidden) reveal($('note'));
  if (['at', 'node', 'session'].some(key => values.has(key))) reveal(canvas.parentNode);
  if (chosen?.session !== undefined) $('messages').scrollIntoView({ block: 'nearest' });
}

/** Shows what the address names. Without a moment, that is the failure, the present of a live run, or the start. */
function followAddress() {
  const looks = () => JSON.stringify([chartSelection(), chosenTheme]);
  const before = looks();
  let k = run.live || location.hash === '#verdict' ? milestones.length - 1 : run.opensAt ?? 0;
  let t = run.live ? run.end : milestones[k].t;
  chosen = null;
  const note = readAddress({
    at: text => parseTime(text) <= run.end && ([t, k] = [parseTime(text), -1]),
    event: text => {
      const index = milestones.findIndex(milestone => milestone.t === t) + Number(text) - 1;
      return milestones[index]?.t === t && (k = index) >= 0;
    },
    session: name => run.sessions.some(s => nameOf(s) === name && (chosen = { session: s.place })),
    node: id => run.index.has(id) && (chosen = { node: id }),
    theme: theme => ['light', 'dark'].includes(theme) && (chosenTheme = theme),
    ...chartReaders(),
  });
  put($('note'), note);
  $('note').hidden = !note;
  if (looks() !== before) {
    applyTheme();
    layOut();
  }
  play(false);
  show(t, k < 0 ? defaultMilestoneAt(t) : k);
  scrollToMessage();
}

/** Pauses, and seeks to the given time, and to the given milestone of that time. */
function go(t, milestone = -1) {
  play(false);
  show(Math.round(t), milestone);
  remember();
}

const goToMilestone = k => go(milestones[k].t, k);

function stepBy(direction) {
  if (direction > 0 && current === milestones.length - 1) return go(run.end);
  const isWithin = direction < 0 && now > milestones[current].t;
  goToMilestone(Math.max(0, isWithin ? current : current + direction));
}

const nudge = by => go(axis.t(clamp(axis.x(now) + by, 0, 1)));

function choose(next) {
  chosen = next;
  show(now, current);
  remember();
}

const KEYS = {
  ArrowLeft: () => stepBy(-1),
  ArrowRight: () => stepBy(1),
  ',': () => nudge(-.004),
  '.': () => nudge(.004),
  Home: () => goToMilestone(0),
  End: () => go(run.end),
  ' ': () => run.pace ? $('live-go').click() : toggle(),
};

/** These keys scroll the page while neither the ring nor the controls are in view, and then also past the player. */
const SCROLL_KEYS = [' ', 'Home', 'End'];

function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('select, textarea, input:not([type=range])')) return;
  const act = KEYS[event.key];
  if (!act || event.key === ' ' && event.target.matches('button, a, summary')) return;
  isPaging = SCROLL_KEYS.includes(event.key) && (isPaging || ![canvas, $('play').closest('.time')].some(isInView));
  if (isPaging) return;
  event.preventDefault();
  act();
}

function onLanes(event) {
  const stream = event.target.closest('[data-session]');
  if (stream) choose({ session: +stream.dataset.session });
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
  const session = cell && run.sessions.findLast(s => movedBetween(s, cell.dataset.from, cell.dataset.to, now));
  if (!session) return;
  choose({ session: session.place });
  $('messages').parentNode.scrollIntoView({ block: 'nearest' });
}

function onRing(event) {
  const box = canvas.getBoundingClientRect();
  const i = nodeAt({ run, side }, event.clientX - box.left, event.clientY - box.top);
  choose(i >= 0 && chosen?.node !== run.nodes[i].id ? { node: run.nodes[i].id } : null);
}

/** Downloads the ring at the current time as an SVG image. */
function savePicture() {
  const link = document.createElement('a');
  link.download = `${run.name}-${timestamp(now)}.svg`;
  link.href = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(pictureOf(run, [now]))}`;
  link.click();
}

function applyTheme(theme = chosenTheme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) {
  document.documentElement.dataset.theme = theme;
  paint = pagePaint(theme, run);
  $('theme').textContent = theme === 'dark' ? 'Light' : 'Dark';
}

function listen() {
  $('theme').onclick = () => { applyTheme(chosenTheme = paint.theme === 'dark' ? 'light' : 'dark'); layOut(); remember(); };
  $('picture').onclick = savePicture;
  $('play').onclick = toggle;
  $('back').onclick = () => stepBy(-1);
  $('next').onclick = () => stepBy(1);
  $('scrub').oninput = () => go(axis.t($('scrub').value / 10000));
  $('choice').onchange = () => {
    const choice = $('choice').value;
    choose(choice[0] === 'n' ? { node: choice.slice(1) } : { session: +choice.slice(1) });
  };
  $('timeline').onclick = event => { const button = event.target.closest('[data-milestone]'); if (button) goToMilestone(+button.dataset.milestone); };
  $('messages').onclick = event => { const row = event.target.closest('.row'); if (row) go(+row.dataset.t); };
  $('files').onclick = event => { if (event.target.dataset.session) choose({ session: +event.target.dataset.session }); };
  $('matrix').onclick = onMatrix;
  $('lanes').onpointerdown = onLanes;
  canvas.onclick = onRing;
  addEventListener('keydown', onKey);
  for (const type of ['pointerdown', 'wheel', 'popstate']) addEventListener(type, () => { isPaging = false; });
  onNavigation(navigate);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { if (!chosenTheme) { applyTheme(); layOut(); } });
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
  chosenNode: () => chosen?.node,
  choose: ids => choose(ids.length === 1 ? { node: ids[0] } : null),
  toEnd: () => { if (now < run.end) go(run.end); },
  isInPast: () => now < run.end,
};

/** Collapses the detail sections. For printing, expands them and switches to the light theme. */
function collapseDetails() {
  const parts = [...document.querySelectorAll('details')];
  for (const part of parts) part.open = false;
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

function start() {
  collapseDetails();
  $('player').hidden = false;
  if ($('clients')) $('client-charts').parentNode.after($('clients')); // the table is outside the player, to be readable without JavaScript
  document.documentElement.classList.add('plays');
  read();
  listen();
  applyTheme();
  layOut();
  openSection();
  followAddress();
  // After a reload or Back, the browser restores the place that the user had scrolled to.
  if (!['reload', 'back_forward'].includes(performance.getEntriesByType('navigation')[0]?.type)) revealAddress();
  const playsByItself = !location.hash && run.opensAt === undefined && !matchMedia('(prefers-reduced-motion: reduce)').matches;
  if (raw.live) live(raw, LIVE);
  else if (playsByItself) setTimeout(() => { if (!location.hash && !playing) play(true); }, 900);
}

start();
