import { escape, list } from './format.js';
import { isDown, activeFaults, ringAt } from './run.js';
import { requestViews } from './request.js';
import { fill, put } from './page.js';

/** The live page: receives snapshots from the server that runs the simulation, and sends it the user's commands. */

const $l = id => document.getElementById(id);

const STATE_LABELS = { ready: 'Ready', running: 'Running', paused: 'Paused', ending: 'Ending' };
const BUTTON_LABELS = { ready: 'Start', running: 'Pause', paused: 'Resume', ending: 'Pause', ended: 'Start' };
const IDLE = 'No operation is running. Add a step, or end the run.';
const HINTS = { ready: 'Press Start, or send a request.', ending: 'Running to the end of the scenario at full speed.' };
const WAITING = 'A step waits until another step brings its node or state.';

/** Returns the nodes that have not left the ring. */
const presentNodes = run => run.nodes.filter((_, i) => ringAt(run, run.end).states[i] !== 'LEFT');

/** Makes the node that the ring highlights the target of the buttons. */
export function showTarget(id) {
  const option = [...$l('live-target').options].find(each => each.value === id);
  if (option && !option.selected) option.selected = true;
}

/** Returns the groups of nodes that can be the target of a fault: racks and datacenters. */
export function groupsOf(run) {
  const groups = new Map();
  const several = new Set(run.places.map(([datacenter]) => datacenter)).size > 1;
  const nodes = presentNodes(run);
  for (const node of nodes) {
    const [datacenter, rack] = node.place;
    const names = [`all of ${several ? `${datacenter} ` : ''}${rack}`, ...several ? [`all of ${datacenter}`] : []];
    for (const name of names) groups.set(name, [...groups.get(name) ?? [], node.id]);
  }
  return [...groups].filter(([, ids]) => ids.length > 1 && ids.length < nodes.length);
}

/** Returns the reason why the fault cannot be applied to these nodes, or an empty string if it can. */
export function rejectionReason(run, fault, nodes, others) {
  const down = nodes.filter(id => isDown(run, id, run.end));
  const are = nodes.length > 1 ? 'are' : 'is';
  if (fault !== 'heal' && !nodes.length) return 'The selected node has left the ring. Choose another target.';
  if (fault === 'remove' && nodes.length > 1) return 'Choose a single node as the target.';
  if (fault === 'crash' && down.length === nodes.length) return `${list(nodes)} ${are} already down.`;
  if (fault === 'restart' && !down.length) return `${list(nodes)} ${are} running.`;
  if (fault === 'cut' && others.length && others.every(id => nodes.includes(id))) return 'Choose different nodes for the other side of the partition.';
  const heals = activeFaults(run, run.end).some(each => each.impact !== 'stopped');
  return fault === 'heal' && !heals ? 'There is no fault to heal. Use Start node for a crashed node.' : '';
}

const quoted = JSON.stringify;

/** The timeline step that each button adds for the selected nodes. */
const STEPS = {
  remove: (run, [id]) => `do: ${isDown(run, id, run.end) ? 'remove' : 'decommission'}, node: ${quoted(id)}`,
  crash: (run, nodes) => `fault: crash, node: ${quoted(nodes.filter(id => !isDown(run, id, run.end)))}`,
  restart: (run, nodes) => `do: start, node: ${quoted(nodes.filter(id => isDown(run, id, run.end)))}`,
  slow: (run, nodes) => `fault: slow-disk, node: ${quoted(nodes)}, factor: 100`,
  cut: (run, nodes, others) => `fault: partition, between: ${quoted([nodes, (others.length ? others : presentNodes(run).map(node => node.id)).filter(id => !nodes.includes(id))])}`,
  heal: () => 'fault: heal',
};

/** Subscribes to the server and displays each new snapshot. The page argument is { run, show, chosenNode, choose, toEnd, isInPast }. */
export function live(first, page) {
  let now = first;
  let status = '';
  let unanswered = 0;
  let progress = '';
  let busySeconds = 0;
  let lastAdded = 0;
  let queue = Promise.resolve();
  const requests = first.pace && requestViews(page.run);
  let isDisconnected = false;
  const isBusy = () => unanswered > 0 || now.pace === 'ending';
  let isError = false;
  const showStatus = (text, isNote = false) => {
    if (text !== status) isError = !!text && !isNote;
    status = text;
    const isWaiting = now.playground?.waiting.length && now.pace !== 'ending';
    const hint = now.pace === 'ended' ? now.reason || 'The run has ended.' : isWaiting ? WAITING : HINTS[now.pace] ?? (now.idle ? IDLE : '');
    put($l('live-status'), status || (isBusy() && progress) || (unanswered ? 'Simulating…' : hint));
    $l('live-status').classList.toggle('error', isError);
  };
  /** Polls the progress of a slow command. The server sends no snapshot until the simulation has caught up. */
  const pollProgress = async () => {
    busySeconds = isBusy() ? busySeconds + 1 : 0;
    const text = busySeconds ? await fetch('progress').then(response => response.text()).catch(() => '') : '';
    progress = text && `${text}… (busy for ${busySeconds}s)`;
    showStatus(status);
  };
  const showHeader = (word, kind) => {
    document.querySelector('header').className = `panel ${kind}`;
    put(document.querySelector('header h1'), word);
  };
  const post = async command => {
    page.toEnd();
    try {
      const response = await fetch(`do?${command}`, { method: 'POST', headers: { 'X-Ringsim': '1' } });
      if (!response.ok) showStatus(await response.text());
    } catch {
      onDisconnect();
    }
  };
  /** Sends commands one at a time, so that they keep the order of the clicks. */
  const send = command => {
    unanswered++;
    showStatus('');
    queue = queue.then(() => post(command)).then(() => { unanswered--; showStatus(status); });
  };
  const add = step => {
    if (page.isInPast()) {
      page.toEnd();
      return showStatus('The page showed the past, which a step cannot change. It shows the present now; click again to add the step.', true);
    }
    requests.showStreams();
    send(`add=${encodeURIComponent(step)}`);
  };
  const onDisconnect = () => {
    isDisconnected = true;
    showHeader('Disconnected', 'undecided');
    showStatus('The server has stopped. This page reconnects when the server is restarted on the same port.');
  };
  const render = state => {
    now = state;
    if (state.pace === 'ended') showHeader(state.outcome[0].toUpperCase() + state.outcome.slice(1), state.tone);
    else showHeader(STATE_LABELS[state.pace] ?? 'Running', 'running');
    if (!state.pace) return;
    put($l('live-go'), BUTTON_LABELS[state.pace]);
    const speed = String(state.speed);
    if (![...$l('live-speed').options].some(option => option.value === speed)) $l('live-speed').add(new Option(`${speed}× real time`, speed));
    if ($l('live-speed').value !== speed) $l('live-speed').value = speed;
    const run = page.run();
    const option = ([name, ids]) => `<option value="${escape(ids.join(' '))}">${escape(name)}</option>`;
    const nodes = presentNodes(run).map(node => option([node.id, [node.id]])).join('');
    const targets = nodes + groupsOf(run).map(option).join('');
    setOptions($l('live-coordinator'), nodes);
    setOptions($l('live-rack'), state.playground.racks.map((rack, k) => option([rack.join(' '), [k]])).join(''));
    for (const button of $l('live-bar').querySelectorAll('button:not(#live-again, #live-undo, #live-redo, #live-drop)')) button.disabled = state.pace.startsWith('end');
    renderSteps(state.playground);
    $l('live-report').hidden = state.pace !== 'ended';
    requests.draw();
    setOptions($l('live-from'), `<option value="">all other nodes</option>${targets}`);
    if (setOptions($l('live-target'), targets)) page.choose([]);
    showTarget(page.chosenNode());
  };
  const renderSteps = ({ steps, waiting, undo, redo }) => {
    const rows = [...steps.map(step => [step, step.slice(1, -1)]), ...waiting.map(step => [step, `(waiting) ${step}`])];
    fill($l('live-steps'), rows.map(([step, text]) => `<option value="${escape(step)}">${escape(text)}</option>`).reverse().join(''));
    $l('live-drop').disabled = !rows.length;
    for (const [button, action] of [[$l('live-undo'), undo], [$l('live-redo'), redo]]) {
      button.disabled = !action;
      button.title = action && `${button.textContent} ${action}`;
    }
  };
  /** Keeps the selection if it is still offered. Otherwise says so, and returns true. */
  const setOptions = (select, options) => {
    const old = select.selectedOptions[0]?.text;
    if (!fill(select, options) || !old) return false;
    const index = [...select.options].findIndex(option => option.text === old);
    select.selectedIndex = Math.max(0, index);
    if (index < 0) showStatus(`${old} is no longer in the ring, so ${select.selectedOptions[0]?.text} is selected instead.`, true);
    return index < 0;
  };
  const nodesOf = select => select.value.split(' ').filter(Boolean);
  const inject = fault => {
    const [nodes, others] = [$l('live-target'), $l('live-from')].map(nodesOf);
    const rejection = rejectionReason(page.run(), fault, nodes, others);
    if (rejection) showStatus(rejection);
    else add(STEPS[fault](page.run(), nodes, others));
  };
  $l('live-bar').hidden = !first.pace;
  $l('live-go').onclick = () => send(now.pace === 'running' ? 'pause' : 'go');
  document.body.classList.toggle('playground', !!first.pace);
  const field = name => quoted($l(`live-${name}`).value);
  const request = () => `node: ${field('coordinator')}, key: ${field('key')}, consistency: ${field('level')}`;
  $l('live-read').onclick = () => add(`do: read, ${request()}`);
  $l('live-write').onclick = () => add(`do: write, ${request()}, value: ${field('value')}`);
  $l('live-add').onclick = () => {
    const [datacenter, rack] = now.playground.racks[$l('live-rack').value];
    // The server suggests a new name only after it has added the previous node.
    lastAdded = Math.max(+now.playground.next.slice(1), unanswered ? lastAdded + 1 : 0);
    add(`do: bootstrap, node: n${lastAdded}, dc: ${quoted(datacenter)}, rack: ${quoted(rack)}`);
  };
  $l('live-other').onsubmit = event => {
    event.preventDefault();
    add($l('live-keys').value);
  };
  $l('live-save').download = `${first.name}.yaml`;
  $l('live-again').onclick = () => { page.choose([]); send('restart'); };
  $l('live-undo').onclick = () => send('undo');
  $l('live-redo').onclick = () => send('redo');
  $l('live-drop').onclick = event => {
    // The second click of a double click would remove the step that the list selects next.
    if (event.detail < 2) send(`remove=${encodeURIComponent($l('live-steps').value)}`);
  };
  $l('live-steps').onkeydown = event => event.stopPropagation(); // its options take the focus, and Space must not start the run
  $l('live-step').onclick = () => send('step');
  $l('live-end').onclick = () => send('end');
  $l('live-speed').onchange = () => send(`speed=${$l('live-speed').value}`);
  $l('live-target').onchange = () => page.choose(nodesOf($l('live-target')));
  for (const fault of Object.keys(STEPS)) $l(`live-${fault}`).onclick = () => inject(fault);
  const source = new EventSource('play');
  source.onmessage = event => {
    const state = JSON.parse(event.data);
    if (state.name !== first.name) {
      source.close();
      location.reload(); // the server now serves another run
      return;
    }
    page.show(state);
    render(state);
    showStatus(isDisconnected ? '' : status);
    isDisconnected = false;
  };
  source.onerror = onDisconnect;
  if (first.pace) setInterval(pollProgress, 1000);
  render(first);
  showStatus('');
}
