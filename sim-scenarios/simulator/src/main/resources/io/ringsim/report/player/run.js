import { sum } from './format.js';

/** Indexes the JSON of a run for the views. Play.java describes it. */
export function readRun(raw) {
  const nodes = raw.nodes.map(node => ({ ...node, at: positions(node.tokens), place: raw.places[node.rack] }));
  const index = new Map(nodes.map((node, i) => [node.id, i]));
  const movers = [...new Set(raw.operations.map(operation => operation.node))].filter(id => index.has(id));
  const sessions = raw.sessions.map((session, place) => ({ ...session, place })).filter(({ from, to }) => index.has(from) && index.has(to));
  const involved = new Set(raw.involved.filter(id => index.has(id)));
  return {
    ...raw, nodes, index, sessions, movers, involved: [...involved], isUninvolved: id => !involved.has(id), many: nodes.length > 12,
    states: raw.states.map(([t, id, state, tokens]) => [t, id, state, tokens && positions(tokens)]),
  };
}

/** Decodes token positions from Base64: three bytes per token, for 16 million positions on the circle. */
function positions(tokens) {
  const raw = atob(tokens);
  const byte = i => raw.charCodeAt(i);
  return Array.from({ length: raw.length / 3 }, (_, i) => byte(3 * i) << 16 | byte(3 * i + 1) << 8 | byte(3 * i + 2));
}

/** Returns the last [time, value] at or before the given time, from an array of alternating times and values. */
export function sampleAt(series, t) {
  let k = series.length - 2;
  while (k >= 0 && series[k] > t) k -= 2;
  return k < 0 ? [] : series.slice(k, k + 2);
}

/** Linearly interpolates a curve, which is an array of alternating times and values. */
export function interpolate(curve, t) {
  if (t <= curve[0]) return curve[1];
  let low = 0;
  let high = curve.length / 2 - 1;
  if (t >= curve[2 * high]) return curve[2 * high + 1];
  while (high - low > 1) {
    const middle = low + high >> 1;
    if (curve[2 * middle] <= t) low = middle; else high = middle;
  }
  const from = curve[2 * low];
  const share = (t - from) / (curve[2 * high] - from || 1);
  return curve[2 * low + 1] + (curve[2 * high + 1] - curve[2 * low + 1]) * share;
}

/** Returns how much of a session is done, with the bytes that it has reused. */
export const progress = (session, t) => t < session.start ? 0 : interpolate(session.curve, t);
export const moved = (session, t) => Math.max(0, interpolate(session.curve, t) - session.reused);
/** Returns the bytes that a session has moved from one node to another. Either may be null, for any node. */
export function movedBetween(session, from, to, t) {
  const isWay = (sender, receiver) => (from ?? sender) === sender && (to ?? receiver) === receiver;
  const share = (isWay(session.from, session.to) ? 1 - session.returned : 0) + (isWay(session.to, session.from) ? session.returned : 0);
  return share && share * moved(session, t);
}

export const pairOf = session => `${session.from} ${session.returned ? '↔' : '→'} ${session.to}`;

/** Sorts sessions by their names, as the tables do. The open sessions of a live run have no name yet, and come last. */
export const byName = sessions => sessions.toSorted((a, b) => !a.id - !b.id || a.id.localeCompare(b.id, 'en', { numeric: true }));

export const movedInAll = (run, t) => sum(run.sessions, session => moved(session, t));
export const running = (run, t) => run.sessions.filter(session => session.start <= t && t < session.end);
export const activeFaults = (run, t) => run.faults.filter(fault => fault.start <= t && t < fault.end);
export const isDown = (run, id, t) => run.downtimes.some(([node, start, end]) => node === id && start <= t && t < end);
export const isCut = fault => fault.impact === 'partition' || fault.impact === 'hold';

export const downAt = (run, t) => new Set(run.downtimes.filter(([, start, end]) => start <= t && t < end).map(([id]) => id));

/** Returns the bytes that the open sessions have moved from one node to another in the second before the given time. */
export const rateOf = (sessions, from, to, t) => sum(sessions.filter(s => t < s.end), s => Math.max(0, movedBetween(s, from, to, t) - movedBetween(s, from, to, t - 1000)));

/** Returns the running nodes that have marked the given node DOWN at the given time. */
export function markedDownBy(run, id, t) {
  run.liveness ??= livenessByNode(run);
  const found = new Set();
  for (const [at, nodeId, isDown] of run.liveness.get(id) ?? []) {
    if (at > t) break;
    if (isDown) found.add(nodeId); else found.delete(nodeId);
  }
  return [...found].filter(nodeId => !isDown(run, nodeId, t));
}

/** Indexes the UP and DOWN changes by the node that they refer to. */
function livenessByNode(run) {
  const liveness = new Map();
  for (const [at, nodeId, peers, isDown] of run.beliefs) {
    for (const peer of peers.split(' ')) {
      if (!liveness.has(peer)) liveness.set(peer, []);
      liveness.get(peer).push([at, nodeId, isDown]);
    }
  }
  return liveness;
}

/** Returns the recorded states, tokens and pending ranges at the given time. The last result is cached. */
export function ringAt(run, t) {
  const [changes, pendingChanges] = [run.states, run.pending].map(all => all.filter(([at]) => at <= t));
  const key = `${changes.length} ${pendingChanges.length}`;
  if (run.ring?.key === key) return run.ring;
  const states = run.nodes.map(node => node.first ? 'NORMAL' : 'ABSENT');
  const tokens = run.nodes.map(node => node.at);
  for (const [, id, state, moved] of changes.filter(([, id]) => run.index.has(id))) {
    states[run.index.get(id)] = state;
    if (moved) tokens[run.index.get(id)] = moved;
  }
  const entries = tokens.flatMap((own, i) => isMember(states[i]) ? own.map(at => [at, i]) : []).sort((a, b) => a[0] - b[0]);
  const pending = [...new Map(pendingChanges.map(([, id, bounds]) => [run.index.get(id), bounds]))]
    .flatMap(([i, bounds]) => positions(bounds).flatMap((from, k, all) => k % 2 ? [] : [[from, all[k + 1], i]]));
  return run.ring = { key, states, entries, pending };
}

const MEMBERS = ['NORMAL', 'LEAVING', 'MOVING', 'DRAINING', 'DRAINED'];
export const isMember = state => MEMBERS.includes(state);
export const isGone = state => state === 'ABSENT' || state === 'LEFT';

/** Returns all sessions of the operations that are streaming at the given time. */
export function operationSessions(run, t) {
  const active = running(run, t);
  const operations = new Set(active.map(session => session.op).filter(op => op >= 0));
  return operations.size ? latestAttempts(run.sessions.filter(session => operations.has(session.op) || active.includes(session)), t) : active;
}

/** Returns the sessions that count at a time. A successor takes the place of its predecessors once it is prepared. */
function latestAttempts(sessions, t) {
  const successors = sessions.filter(s => s.attempt && s.bytes && s.start <= t);
  const isReplaced = s => s.state === 'failed' && successors.some(next => next.from === s.from && next.to === s.to && next.attempt > s.attempt && next.start >= s.end);
  return sessions.filter(s => (!s.attempt || s.start <= t) && !isReplaced(s));
}

/** Returns whether an interval has streaming or client requests. For a run that has neither, returns whether an operation is running. */
export function isBusy(run, from, to) {
  const clients = run.clients?.[0];
  const all = movedInAll(run, run.end);
  if (!all && !clients) return run.operations.some(operation => operation.start < to && from < operation.end);
  return movedInAll(run, to) - movedInAll(run, from) > all / 100 || !!clients && clients.intervals.some(([start]) => start < to && from < start + clients.millis);
}
