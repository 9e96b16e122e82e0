import { clamp, list, sum } from './format.js';

/** Converts the JSON of a run to the model that all views use, adding derived data. */
export function readRun(raw) {
  const nodes = raw.nodes.map(node => ({ ...node, at: positions(node.tokens), place: raw.places[node.rack] }));
  const index = new Map(nodes.map((node, i) => [node.id, i]));
  const faults = raw.faults.map(fault => describe(raw, nodes, { ...open(raw, fault), ...targetsOf(fault.nodes, index) }));
  const movers = [...new Set(raw.operations.map(operation => operation.node))].filter(id => index.has(id));
  const sessions = raw.sessions.filter(session => index.has(session.from) && index.has(session.to))
    .map(session => raw.live ? open(raw, session) : session)
    .sort((a, b) => second(a) - second(b) || index.get(a.from) - index.get(b.from) || index.get(a.to) - index.get(b.to))
    .map((session, place) => ({ ...session, place }));
  const moving = sessions.flatMap(session => [session.from, session.to]);
  const hit = faults.flatMap(fault => [...fault.a, ...fault.b]);
  const busy = new Set([...movers, ...moving, ...hit].filter(id => index.has(id)));
  const isUninvolved = id => !busy.has(id);
  return {
    ...raw, states: raw.states.map(([t, id, state, tokens]) => [t, id, state, tokens && positions(tokens)]), nodes, index, sessions, faults, beliefs: raw.beliefs ?? [], movers, involved: [...busy], isUninvolved,
    many: nodes.length > 12, rings: new Map(), stages: [],
  };
}

/** Adds the names of a fault's sides if they are whole datacenters, and the reason why the fault has no effect (moot), if any. */
function describe(raw, nodes, fault) {
  const nameOf = ids => {
    const datacenter = nodes.find(node => node.id === ids[0])?.place[0];
    const side = new Set(ids);
    return ids.length > 1 && nodes.every(node => node.place[0] === datacenter ? side.has(node.id) || !node.first : !side.has(node.id)) ? [datacenter] : ids;
  };
  const haveLeft = ids => ids.length && ids.every(id => stateOf(raw, { id }, fault.start - 1) === 'LEFT');
  const left = [fault.a, fault.b].find(haveLeft);
  const moot = left ? `${list(left)} had left the ring` : '';
  return { ...fault, moot, sides: fault.b.length ? { a: nameOf(fault.a), b: nameOf(fault.b) } : {} };
}

/** Sessions are sorted by their start second, because their order within a second is random. */
const second = session => Math.floor(session.start / 1000);

/** Extends an interval that reaches the end of the run, so that it is still active at the end. */
const open = (raw, interval) => interval.end >= raw.end && interval.start < raw.end ? { ...interval, end: raw.end + 1 } : interval;

/** Decodes token positions from Base64: three bytes per token, for 16 million positions on the circle. */
function positions(tokens) {
  const raw = atob(tokens);
  const byte = i => raw.charCodeAt(i);
  return Array.from({ length: raw.length / 3 }, (_, i) => byte(3 * i) << 16 | byte(3 * i + 1) << 8 | byte(3 * i + 2));
}

/** Parses a fault's targets, such as "n4 | n1 n2 -> n7", into the first group (a) and all other nodes (b). */
function targetsOf(nodes, index) {
  const [a, ...others] = nodes.split(/ (?:\||->) /).map(group => group.split(' ').filter(id => index.has(id)).sort((x, y) => index.get(x) - index.get(y)));
  return { a, b: others.flat(), all: nodes === '*' };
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

export const moved = (session, t) => interpolate(session.curve, t);
export const movedInAll = (run, t) => sum(run.sessions, session => moved(session, t));
export const running = (run, t) => run.sessions.filter(session => session.start <= t && t < session.end);
export const activeFaults = (run, t) => run.faults.filter(fault => !fault.moot && fault.start <= t && t < fault.end);
export const isDown = (run, id, t) => downAt(run, t).has(id);
export const isCut = fault => fault.impact === 'partition' || fault.impact === 'hold';

/** Returns the nodes that are down at the given time. The last result is cached, because all views query the same time. */
export function downAt(run, t) {
  if (run.down?.t !== t) {
    const crashes = activeFaults(run, t).filter(fault => fault.impact === 'stopped' || fault.impact === 'down');
    const stopped = run.operations.filter(o => o.name === 'restart' && o.start <= t && t <= o.end && stateOf(run, { id: o.node }, t) === 'DRAINED');
    run.down = { t, nodes: new Set([...crashes.flatMap(fault => fault.a), ...stopped.map(o => o.node)]) };
  }
  return run.down.nodes;
}

/** Returns a node's outbound and inbound streaming rates at the given time, in bytes per second. */
export function traffic(run, id, t) {
  const from = Math.max(0, t - 500);
  const to = Math.min(run.end, t + 500);
  const rate = all => sum(all, session => moved(session, to) - moved(session, from)) / (to - from || 1) * 1000;
  const active = running(run, t);
  return { sends: rate(active.filter(s => s.from === id)), receives: rate(active.filter(s => s.to === id)) };
}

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

/** Returns a node's state at the given time, or ABSENT if the node has not been added yet. */
export function stateOf(run, node, t) {
  let state = node.first ? 'NORMAL' : 'ABSENT';
  for (const [at, nodeId, next] of run.states) if (nodeId === node.id && at <= t) state = next;
  return state;
}

/** Returns a node's tokens at the given time or, if isNext is true, the tokens that it is moving to. */
export function tokensOf(run, node, t, isNext = false) {
  let tokens = node.at;
  for (const [at, nodeId, , moved] of run.states) {
    if (nodeId !== node.id || !moved) continue;
    if (at > t && !isNext) break;
    tokens = moved;
    if (at > t) break;
  }
  return tokens;
}
const MEMBERS = ['NORMAL', 'LEAVING', 'MOVING', 'DRAINING', 'DRAINED'];
export const isMember = state => MEMBERS.includes(state);
export const isGone = state => state === 'ABSENT' || state === 'LEFT';

/** Returns a node's load in bytes at the given time, which grows with the data streamed to the node. */
export function load(run, node, t) {
  const incoming = node.incoming ??= run.sessions.filter(session => session.to === node.id);
  const arrived = at => sum(incoming, session => moved(session, at));
  if (run.live) return run.speed ? node.load[0] + arrived(t) : node.load[1];
  const all = node.all ??= arrived(run.end);
  if (!all || node.load[0] === node.load[1]) return t < run.end ? node.load[0] : node.load[1];
  return node.load[0] + (node.load[1] - node.load[0]) * arrived(t) / all;
}


/** Returns all sessions of the operations that are streaming at the given time. */
export function operationSessions(run, t) {
  const active = running(run, t);
  const operations = new Set(active.map(session => session.op).filter(op => op >= 0));
  return operations.size ? run.sessions.filter(session => operations.has(session.op) || active.includes(session)) : active;
}

/** Returns the session that best explains a failure: one whose peer had a fault, else the first that failed. */
export function failedSession(run, sessions) {
  const failed = sessions.filter(session => session.failure).sort((a, b) => a.end - b.end);
  const isHit = s => run.faults.some(f => f.start <= s.end && f.end >= s.start && (f.a.includes(s.from) || f.a.includes(s.to)));
  return failed.find(isHit) ?? failed[0];
}

/** Returns whether an interval has streaming or client requests. For a run that has neither, returns whether an operation is running. */
export function isBusy(run, from, to) {
  const clients = run.clients?.[0];
  const all = movedInAll(run, run.end);
  if (!all && !clients) return run.operations.some(operation => operation.start < to && from < operation.end);
  return movedInAll(run, to) - movedInAll(run, from) > all / 100 || !!clients && clients.intervals.some(([start]) => start < to && from < start + clients.millis);
}
export const within = (run, t) => clamp(t, 0, run.end);
