(() => {
  const failures = [];
  const check = (name, value, expected) => {
    const [is, should] = [value, expected].map(each => JSON.stringify(each));
    if (is !== should) failures.push(`${name}: expected ${should} but was ${is}`);
  };
  const { capitalized, duration, list, size, timestamp } = $format;
  check('sizes have three digits', [0, 1023, 1536, 2 ** 30 * 12.34, 2 ** 40 * 512].map(size), ['0 B', '1023 B', '1.50 KiB', '12.3 GiB', '512 TiB']);
  check('durations match Amounts.duration', [0, .3, 250, 12500, 65000, 933438, 3600000, 7361774, 183600000, 39621442, 176035420].map(duration),
    ['0s', '300us', '250ms', '12.5s', '1m5s', '15m33s', '1h', '2h2m41s', '2d3h', '11h0m21s', '2d0h53m55s']);
  check('timestamps match Amounts.timestamp', [0, 250, 12500, 60000, 933438, 3600000, 11525250, 39621442, 176035420].map(timestamp),
    ['0s', '0.25s', '12.5s', '1m', '15m33.438s', '1h', '3h12m5.25s', '11h0m21.442s', '2d0h53m55.42s']);
  check('a long list of names becomes a count', [list(['a']), list(['a', 'b', 'c']), list(['a', 'b', 'c', 'd', 'e'])], ['a', 'a, b and c', '5 nodes']);

  check('a node name is not capitalized', ['n4 is down', '', 'no room'].map(capitalized), ['n4 is down', '', 'No room']);

  check('a shortened label keeps its names and numbers',
    ['decommission n11', 'cassandra-1 → cassandra-12', 'move database-east', 'crash n1, n2, n3 and n4', 'move n1'].map(text => $lanes.fitted(text, 14, shown => shown.length)),
    ['decommiss… n11', 'cas…1 → cas…12', 'move data…east', '…n2, n3 and n4', 'move n1']);

  const curve = [10, 0, 20, 100, 40, 100];
  check('a curve is interpolated linearly', [0, 15, 20, 30, 99].map(t => $run.interpolate(curve, t)), [0, 50, 100, 100, 100]);

  const token = at => btoa(String.fromCharCode(at, 0, 0));
  const node = (id, rack, at, first = true) => ({ id, rack, first, tokens: token(at), load: [1, 1], owns: [.5, .5] });
  const run = $run.readRun({
    end: 10000000, outcome: 'passed', reason: '', description: '', checks: { held: 1, all: 1, expected: [] },
    replication: { simple: 0, factors: { dc1: 2 } }, places: [['dc1', 'r1'], ['dc1', 'r2']],
    nodes: [node('a', 0, 0), node('b', 0, 64), node('c', 1, 128), node('d', 1, 192, false)],
    states: [[1000, 'd', 'JOINING'], [5000, 'd', 'NORMAL']], sessions: [], violations: [], bounds: [], disks: [], beliefs: [[2200, 'a', 'b c', 1], [3300, 'a', 'b c', 0]],
    operations: [{ name: 'bootstrap', node: 'd', dead: '', start: 1000, end: 5000, outcome: 'completed', reason: '' }],
    faults: [{ kind: 'partition', impact: 'partition', nodes: 'a b -> c', detail: '', start: 2000, end: 3000 }],
  });
  const first = $placement.ringAt(run, 0);
  check('replicas are in different racks', first.entries.map((_, k) => $placement.replicas(run, { entries: first.entries, racks: new Map([['dc1', new Set(['r1', 'r2'])]]) }, k)), [[0, 2], [1, 2], [2, 0]]);
  check('a joining node has pending ranges', [...new Set($placement.ringAt(run, 1500).pending.map(range => range[2]))], [3]);
  check('a joined node has no pending ranges', $placement.ringAt(run, 5000).pending, []);
  check('ownership includes replicas', $placement.sharesIn(run, first), [.75, .25, 1, 0]);
  const moving = $run.readRun({ ...run, nodes: run.nodes.map(({ at, ...each }) => each), faults: [], states: [[1000, 'b', 'MOVING'], [2000, 'b', 'NORMAL', token(32)]] });
  check('a moved node has new tokens', [0, 1500, 2500].map(t => $placement.ringAt(moving, t).entries[1][0] >> 16), [64, 64, 32]);
  check('a partition has two sides', [run.faults[0].a, run.faults[0].b], [['a', 'b'], ['c']]);

  check('a fault has texts for its start, effect and end', $faults.faultTexts({ kind: 'crash', a: ['n1'], b: [], detail: 'n1' }, '5s'), ['n1 crashes', 'Restarted after 5s', 'n1 restarts']);
  check('an unknown fault has a label', $faults.faultLabel({ kind: 'solar-flare', a: [], detail: 'n1' }), 'solar flare n1');

  const view = { run, side: 500 };
  const places = run.nodes.map((_, i) => $layout.positionOf(run, i, $layout.geometryOf(view)));
  check('a click selects the node at that point', places.map(place => $layout.nodeAt(view, ...place)), [0, 1, 2, 3]);
  check('a node is marked down only between the DOWN and UP changes', [500, 2500, 4000].map(t => $run.markedDownBy(run, 'c', t)), [[], ['a'], []]);

  const milestones = $timeline.milestonesOf(run);
  check('the timeline starts with the ring and ends with the verdict', [milestones[0].title, milestones.at(-1).title], ['The ring has 3 nodes', '1 checks passed']);
  const instantaneous = $timeline.milestonesOf($run.readRun({ ...run, nodes: run.nodes.map(({ at, ...each }) => each), states: [], faults: [], operations: [{ ...run.operations[0], end: 1000 }] }));
  check('the cause comes first, also within a millisecond', instantaneous.slice(1, 3).map(milestone => milestone.title), ['d starts to bootstrap', 'd has joined']);
  const cells = { ...run, nodes: run.nodes.map(node => ({ ...node, place: ['dc1', node.id < 'c' ? 'r1' : 'r2'] })) };
  check('the nodes of a rack can be targeted together', $live.groupsOf(cells), [['all of r1', ['a', 'b']], ['all of r2', ['c', 'd']]]);

  const titles = more => $timeline.milestonesOf($run.readRun({ ...run, operations: [], beliefs: [], states: [[2500, 'a', 'LEFT']], ...more })).map(milestone => milestone.title);
  check('a partition heals although a node has left', titles({ faults: [{ ...run.faults[0], end: 9000 }] })[2], 'a and b are reconnected to c');
  check('a fault on a removed node has no effect', titles({ faults: [{ kind: 'slow-disk', impact: 'disk', nodes: 'a', detail: 'a', start: 5000, end: 9000 }] })[1], 'The slow-disk fault has no effect');
  const streams = ['d', 'b'].map(from => ({ from, to: 'c', start: 0, end: 2500, failure: 'failed' }));
  check('the session with a faulty peer explains a failure', $run.failedSession(run, streams).from, 'b');

  const paint = $colours.pagePaint('light');
  const clients = [{ millis: 5000, intervals: [[5000, 10, { timeout: 5 }, [1000, 1000, 1000, 9000]]] }];
  check('idle clients have no latency and a rate of zero', $series.clientCharts({ ...run, clients }, clients[0], paint).map(chart => chart.series[0].values),
    [[null, 9, 9, null], [0, 2, 2, 0], [0, 1, 1, 0]]);
  const declared = [{ millis: 5000, intervals: [[5000, 10, {}, []]] }];
  check('declared traffic has no latency chart', $series.clientCharts({ ...run, clients: declared }, declared[0], paint).map(chart => chart.title), ['Throughput']);
  const loaded = $series.clientCharts({ ...run, clients, bounds: [{ column: 'clients.p99_ms', values: [2] }, { column: 'clients.error_rate_percent', values: [1] }] }, clients[0], paint);
  check('a bound on the latency is a line', loaded[0].series.slice(4).map(one => one.values), [[2, 2, 2, 2]]);
  const disks = $disks.readDisks({ end: 10, bounds: [{ ofDiskSpace: true, column: 'disk_used.peak_percent', values: [90] }], disks: Array.from({ length: 20 }, (_, i) => [`n${i}`, 0, 200, [i + 1, 2, 4, 0, 0]]) });
  const firstValues = selected => $disks.diskChart(disks, selected, 10, paint).series.map(one => one.values[0]);
  check('a large ring has a band, its fullest disks and the bound', firstValues(''), [10, 3.5, 13, 12.5, 12, 11.5, 11, 10.5, 90]);
  check('the parts of a disk are stacked', firstValues('n1'), [4, 4, 4, 2, 1, 90]);
  const large = { ...run, many: true, nodes: Array.from({ length: 1000 }, (_, i) => node(`n${i + 1}`, 0, 0)), utilization: { edges: [0, 1], nodes: { n1000: [[90]] } } };
  check('one busy node in a thousand is on the heat map', $series.heatMap(large, 0, paint).rows.at(-1).names[0], 'n1000');
  const hinted = { ...run, backlogs: { edges: [0, 5000, 9000], nodes: { a: [[], [0, 70]] } } };
  check('only a backlog that a node had has a chart', $series.backlogCharts(hinted, '', paint).map(chart => [chart.title, chart.series[0].values]), [['Pending hints', [0, 70, 70]]]);

  const axis = $axis.axisOf(run, milestones);
  check('a long idle period is collapsed', axis.spans.filter(span => span.folded).map(span => span.to), [10000000]);
  check('axis.t inverts axis.x', [0, 3000, 9000000].map(t => Math.round(axis.t(axis.x(t)))), [0, 3000, 9000000]);
  return failures;
})()
