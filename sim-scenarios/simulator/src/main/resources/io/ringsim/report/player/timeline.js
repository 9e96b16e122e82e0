import { capitalized, duration, list, sentence, size, sum } from './format.js';
import { failedSession, isCut, isGone, moved, stateOf } from './run.js';
import { faultTexts } from './faults.js';

/** Summarizes a run as a timeline of about a dozen milestones. */

const BEGINS = {
  bootstrap: o => `${o.node} starts to bootstrap`,
  resume: o => `${o.node} resumes its operation`,
  decommission: o => `${o.node} starts to decommission`,
  replace: o => o.dead ? `${o.node} starts to replace dead node ${o.dead}` : `${o.node} rejoins with an empty disk`,
  remove: o => `Removal of dead node ${o.node} starts`,
  move: o => `${o.node} starts to move to new tokens`,
  rebuild: o => `${o.node} starts to rebuild`,
  cleanup: o => `${o.node} starts a cleanup`,
  drain: o => `${o.node} starts to drain`,
  flush: o => `${o.node} starts to flush`,
  assassinate: o => `Assassination of ${o.node} starts`,
  repair: o => `${o.node} starts a repair`,
  restart: o => `${o.node} shuts down for a restart`,
};
const EXPLANATIONS = {
  bootstrap: 'Its ranges become pending before streaming starts.',
  resume: 'The node streams only the missing ranges.',
  remove: 'The remaining replicas stream its ranges to the new owners.',
};
const ENDS = {
  bootstrap: o => `${o.node} has joined`,
  resume: o => `${o.node} has joined`,
  decommission: o => `${o.node} has left`,
  replace: o => `${o.node} has joined`,
  remove: o => `${o.node} has been removed`,
  move: o => `${o.node} has moved`,
  rebuild: o => `${o.node} has finished rebuilding`,
  cleanup: o => `${o.node} has finished its cleanup`,
  drain: o => `${o.node} is drained`,
  flush: o => `${o.node} has flushed`,
  assassinate: o => `${o.node} has been assassinated`,
  repair: o => `${o.node} has finished its repair`,
  restart: o => `${o.node} has restarted`,
};
/** The end of each stream session is listed only if the run has at most this many sessions. */
const MAX_SESSION_ENDS = 5;

/** A milestone with a lower weight is minor, and may be merged into an adjacent milestone. */
const MINOR = 6.5;

/** The order of milestones within one millisecond, which puts causes before their effects. */
const CAUSE = { ring: 0, completed: 1, fault: 2, failed: 3, begun: 4, instantaneous: 5 };

const NOUNS = { remove: 'removal', replace: 'replacement', resume: 'resumed operation', assassinate: 'assassination' };
const OUTCOMES = { refused: 'is rejected', incomplete: 'leaves data missing', failed: 'fails' };

/** Returns the milestones in time order. A minor milestone is merged with another in the same second. */
export function milestonesOf(run) {
  const entries = [];
  const add = (t, weight, title, text = '', more = {}) => entries.push({ t, weight, title, text: sentence(text), cause: CAUSE.begun, ...more });
  const first = run.nodes.filter(node => node.first).length;
  const shared = first === 1 ? 'The ring has one node' : `The ring has ${first.toLocaleString('en')} nodes`;
  add(0, 9, first ? shared : 'The ring is forming', run.description, { cause: CAUSE.ring });
  addArrivals(run, add);
  run.operations.forEach((operation, i) => addOperation(run, operation, i, add));
  run.sessions.forEach((session, i) => addSession(run, session, i, add));
  for (const fault of groupFaults(run.faults)) addFault(run, fault, add);
  addClientFailures(run, add);
  addViolations(run, add);
  for (const [t, name, detail] of run.unmet ?? []) {
    if (!run.operations.some(operation => isFailureOf(operation, t, name))) add(t, 9.4, `Expectation failed: ${name}`, detail, { fault: true, failure: true });
  }
  addEnd(run, add);
  return merged(entries.sort((a, b) => a.t - b.t || !!a.last - !!b.last || a.cause - b.cause || b.weight - a.weight));
}

/** Adds a milestone for each period in which client requests failed, at the end of the period's first interval. */
function addClientFailures(run, add) {
  const { millis, intervals = [] } = run.clients?.[0] ?? {};
  const periods = [];
  for (const [start, succeeded, errors, , unchecked] of intervals) {
    const failed = sum(Object.values(errors), count => count);
    if (!failed) continue;
    if (periods.at(-1)?.end !== start) periods.push({ start, failed: 0, all: 0, errors: {} });
    const last = periods.at(-1);
    Object.assign(last, { end: start + millis, failed: last.failed + failed, all: last.all + failed + succeeded + unchecked, unchecked: last.unchecked || unchecked, errors: { ...last.errors, ...errors } });
  }
  for (const { start, end, failed, all, unchecked, errors } of periods) {
    const title = `${unchecked ? 'At least ' : ''}${failed.toLocaleString('en')} of ${all.toLocaleString('en')} client requests ${failed > 1 ? 'fail' : 'fails'}`;
    add(Math.min(start + millis, run.end), MINOR, title, `Between ${duration(start)} and ${duration(Math.min(end, run.end))}: ${Object.keys(errors).join(', ')}`, { fault: true });
  }
}

/** Adds one milestone per violated invariant, at its first violation. */
function addViolations(run, add) {
  const all = run.violations.filter(([t, , , , nodes]) => !run.operations.some(operation => isFailureOf(operation, t, nodes)));
  for (const name of new Set(all.map(([, invariant]) => invariant))) {
    const [[t, , detail, headline], ...others] = all.filter(([, invariant]) => invariant === name);
    const title = capitalized(headline) + (run.checks.expected.includes(name) ? ', as expected' : '');
    const further = others.length ? ` Further violations: ${others.length}` : '';
    add(t, 9.5, title, `${sentence(detail)} Invariant violated: “${name}”.${further}`.trim(), { fault: true, failure: true });
  }
}

/** Returns whether a failed check only restates that the operation did not complete. */
const isFailureOf = (o, t, nodes) => Math.abs(o.end - t) < 1100 && o.outcome !== 'completed' && nodes.includes(o.node);

/** Adds the nodes that joined without a recorded operation. A host sees the nodes of other hosts join in this way. */
function addArrivals(run, add) {
  const arrivals = new Map();
  for (const node of run.nodes) {
    if (node.first || run.operations.some(operation => operation.node === node.id)) continue;
    const joined = run.states.find(([, nodeId, state]) => nodeId === node.id && state === 'NORMAL');
    if (!joined) continue;
    const second = Math.floor(joined[0] / 1000);
    arrivals.set(second, [...arrivals.get(second) ?? [], [joined[0], node.id]]);
  }
  for (const group of arrivals.values()) {
    const ids = group.map(([, id]) => id);
    add(group[0][0], 7, `${list(ids)} ${ids.length > 1 ? 'have joined' : 'has joined'}`);
  }
}

function addOperation(run, o, place, add) {
  const good = o.outcome === 'completed';
  const isShort = o.end - o.start < 1100 && !good;
  if (!isShort) add(o.start, 6.5, (BEGINS[o.name] ?? (() => `${o.name} ${o.node} starts`))(o), EXPLANATIONS[o.name]);
  const own = run.sessions.filter(session => session.op === place);
  if (own.length) {
    const sources = [...new Set(own.map(session => session.from))];
    const targets = [...new Set(own.map(session => session.to))];
    const bytes = size(sum(own, session => session.bytes));
    const isMutual = sources.some(id => targets.includes(id));
    const title = isMutual
      ? `${list(targets)} ${targets.length > 1 ? 'receive' : 'receives'} ${bytes} from other replicas`
      : `${list(sources)} ${sources.length > 1 ? 'stream' : 'streams'} ${bytes} to ${list(targets)}`;
    const first = Math.min(...own.map(session => session.start));
    const begun = Math.max(...own.map(session => session.start).filter(start => start < first + 1000));
    add(begun, 4, title, '', { session: own[0].place });
  }
  if (!o.outcome || o.outcome === 'unfinished') return;
  const cause = o.end <= o.start ? CAUSE.instantaneous : good ? CAUSE.completed : CAUSE.failed;
  if (good) add(o.end, 8, (ENDS[o.name] ?? (() => `${o.name} ${o.node} has completed`))(o), o.reason, { cause });
  else add(o.end, 9, `${o.node}’s ${NOUNS[o.name] ?? o.name} ${OUTCOMES[o.outcome] ?? o.outcome}`, capitalized(o.reason), { fault: true, failure: true, cause, session: failedSession(run, own)?.place });
}

function addSession(run, s, i, add) {
  if (s.failure) {
    add(s.end, 3, `The stream from ${s.from} to ${s.to} fails`, `${size(moved(s, s.end))} of ${size(s.bytes)} had arrived in complete files`, { fault: true, session: i });
  } else if (run.sessions.length <= MAX_SESSION_ENDS && s.end < run.end) {
    add(s.end, 2, `${s.from} has streamed all ${size(s.bytes)} to ${s.to}`, '', { session: i });
  }
  for (const [t, from, kind] of s.talk) {
    if (kind !== 'Retry') continue;
    add(t, 6, `${from} detects a corrupt file`, `${from} asks ${from === s.to ? s.from : s.to} to resend the file`, { session: i });
  }
}

/** Merges identical simultaneous faults on several nodes into one fault. */
export function groupFaults(faults) {
  const groups = new Map();
  for (const fault of faults) {
    const key = fault.b.length || fault.all || fault.moot ? fault : `${fault.kind} ${fault.start} ${fault.end}`;
    const known = groups.get(key);
    groups.set(key, known ? { ...known, a: [...known.a, ...fault.a] } : fault);
  }
  return [...groups.values()];
}

function addFault(run, fault, add) {
  if (fault.moot) return add(fault.start, MINOR, `The ${fault.kind} fault has no effect`, fault.moot, { cause: CAUSE.fault });
  const areGone = ids => ids.length && ids.every(id => isGone(stateOf(run, run.nodes[run.index.get(id)], fault.end)));
  const isBack = fault.end < run.end && (isCut(fault) || !areGone(fault.a));
  const [begins, means, ends] = faultTexts(fault, isBack ? duration(fault.end - fault.start) : '');
  const isHit = session => fault.b.length
    ? [...fault.a, ...fault.b].includes(session.from) && [...fault.a, ...fault.b].includes(session.to)
    : fault.a.includes(session.from) || fault.a.includes(session.to);
  const hit = run.sessions.findIndex(session => session.start <= fault.start && fault.start < session.end + 1 && isHit(session));
  add(fault.start, 7, begins, means || '', { fault: true, cause: CAUSE.fault, session: hit < 0 ? undefined : hit });
  if (fault.impact === 'stopped') addFailureDetection(run, fault, add);
  if (fault.end > fault.start && isBack) {
    const weight = run.live ? MINOR : isCut(fault) ? 6 : 5.5; // a user who healed the fault expects a separate entry
    add(fault.end, weight, ends, hit >= 0 && fault.impact === 'partition' ? 'Streaming resumes at the next TCP retransmission' : '');
  }
}

/** Adds the milestone at which the failure detectors have marked a crashed node DOWN. */
function addFailureDetection(run, fault, add) {
  const convictions = run.beliefs.filter(([t, , peers, isDown]) =>
    isDown && t >= fault.start && t < fault.end && peers.split(' ').some(peer => fault.a.includes(peer)));
  if (!convictions.length) return;
  const last = convictions.at(-1)[0];
  add(last, 5, `The other nodes mark ${list(fault.a)} down`, `Failure detection took ${duration(last - fault.start)}`);
}

function addEnd(run, add) {
  if (run.live) return;
  const { held, all, expected } = run.checks;
  const title = run.plan ? `Verdict: ${run.plan.verdict}` : run.outcome === 'passed' ? `${expected.length ? `${expected.length} failed as expected, ` : ''}${all} checks passed`
    : run.outcome === 'failed' ? all > held ? `${all - held} of ${all} checks failed` : 'The run failed' : 'The run ends without a verdict';
  add(run.end, 10, title, capitalized(run.plan ? run.plan.reasons[0] ?? '' : run.reason), { fault: run.outcome !== 'passed', last: true });
}

function merged(entries) {
  const milestones = [];
  for (const next of entries) {
    const last = milestones.at(-1);
    const bothMatter = last && Math.min(last.weight, next.weight) >= MINOR;
    if (!last || next.t - last.t > 1100 || bothMatter) {
      milestones.push({ ...next, also: [] });
      continue;
    }
    const [first, second] = next.weight > last.weight ? [next, last] : [last, next];
    milestones[milestones.length - 1] = {
      ...first,
      fault: first.weight > 9.9 ? first.fault : last.fault || next.fault,
      session: first.session ?? (first.fault && !second.fault ? undefined : second.session),
      also: [...last.also, sentence(second.title), second.text].filter(Boolean),
    };
  }
  const whole = title => title.replace(/ ([KMGTP]iB|B)\b/g, '\u00a0$1');
  return milestones.map(milestone => ({ ...milestone, title: whole(milestone.title), text: [...new Set([milestone.text, ...milestone.also])].filter(Boolean).join(' ') }));
}
