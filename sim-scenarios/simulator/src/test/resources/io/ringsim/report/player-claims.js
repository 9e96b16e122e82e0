(() => {
  const failures = [];
  const check = (name, value, expected) => {
    const [is, should] = [value, expected].map(each => JSON.stringify(each));
    if (is !== should) failures.push(`${name}: expected ${should} but was ${is}`);
  };
  const { duration, list, size, timestamp } = $format;
  check('sizes have three digits', [0, 1023, 1536, 2 ** 30 * 12.34, 2 ** 40 * 512].map(size), ['0 B', '1023 B', '1.5 KiB', '12.3 GiB', '512 TiB']);
  check('durations match Amounts.duration', [0, .3, 250, 12500, 65000, 933438, 3600000, 7361774, 183600000, 39621442, 176035420].map(duration),
    ['0s', '300us', '250ms', '12.5s', '1m5s', '15m33s', '1h', '2h2m41s', '2d3h', '11h0m21s', '2d0h53m55s']);
  check('timestamps match Amounts.timestamp', [0, 250, 12500, 60000, 933438, 3600000, 11525250, 39621442, 176035420].map(timestamp),
    ['0s', '0.25s', '12.5s', '1m', '15m33.438s', '1h', '3h12m5.25s', '11h0m21.442s', '2d0h53m55.42s']);
  check('a long list of names becomes a count', [list(['a']), list(['a', 'b', 'c']), list(['a', 'b', 'c', 'd', 'e'])], ['a', 'a, b and c', '5 nodes']);

  check('a shortened label keeps its names and numbers',
    ['decommission n11', 'cassandra-1 → cassandra-12', 'move database-east', 'crash n1, n2, n3 and n4', 'move n1'].map(text => $lanes.fitted(text, 14, shown => shown.length)),
    ['decommiss… n11', 'cas…1 → cas…12', 'move data…east', '…n2, n3 and n4', 'move n1']);

  const curve = [10, 0, 20, 100, 40, 100];
  check('a curve is interpolated linearly', [0, 15, 20, 30, 99].map(t => $run.interpolate(curve, t)), [0, 50, 100, 100, 100]);

  const token = at => btoa(String.fromCharCode(at, 0, 0));
  check('a sample is never shown before its time', [4, 5, 9, 10].map(t => $run.sampleAt([5, 1, 10, 2], t)), [[], [5, 1], [5, 1], [10, 2]]);
  check('a time has a unit or is in seconds', ['20', '1.001', '1m20s', '250ms', '', '-1', '20 s', '1e3'].map($address.parseTime), [20000, 1001, 80000, 250, null, null, null, null]);
  const node = (id, rack, at, first = true) => ({ id, rack, first, tokens: token(at), hue: 0, load: [0, 1], owns: [0, .5] });
  const { hues } = JSON.parse(document.getElementById('run').textContent);
  const raw = {
    end: 10000000, places: [['dc1', 'r1'], ['dc1', 'r2']], hues, involved: ['d'], downtimes: [], faults: [],
    nodes: [node('a', 0, 0), node('b', 0, 64), node('c', 1, 128), node('d', 1, 192, false)],
    states: [[1000, 'd', 'JOINING'], [5000, 'd', 'NORMAL']], pending: [[1000, 'd', token(128) + token(192)], [5000, 'd', '']],
    sessions: [], bounds: [], disks: [], beliefs: [[2200, 'a', 'b c', 1], [3300, 'a', 'b c', 0]],
    operations: [{ name: 'bootstrap', node: 'd', start: 1000, end: 5000, outcome: 'completed', reason: '' }],
    milestones: [0, 1000, 5000].map(t => ({ t })),
  };
  const run = $run.readRun(raw);
  check('ranges are pending as long as the record says', [0, 1500, 5000].map(t => $run.ringAt(run, t).pending), [[], [[128 << 16, 192 << 16, 3]], []]);
  const moving = $run.readRun({ ...raw, states: [[1000, 'b', 'MOVING'], [2000, 'b', 'NORMAL', token(32)]] });
  check('a moved node has new tokens', [0, 1500, 2500].map(t => $run.ringAt(moving, t).entries[1][0] >> 16), [64, 64, 32]);
  const attempts = [[1000, 2000, 0, 'failed'], [3000, 4000, 40, 'complete']].map(([start, end, reused, state], attempt) => (
    { op: 0, from: 'a', to: 'd', start, end, bytes: 100, reused, attempt, state, curve: [start, reused, end, attempt ? 100 : 40] }));
  const resumed = $run.readRun({ ...raw, sessions: attempts });
  check('a successor takes over the progress and the total of its predecessor',
    [1500, 3500].map(t => $run.operationSessions(resumed, t).map(s => [$run.progress(s, t), s.bytes])), [[[20, 100]], [[70, 100]]]);
  const repair = { from: 'a', to: 'b', start: 0, end: 1001, reused: 0, returned: .25, curve: [0, 0, 1000, 100] };
  check('each end of a two-way session receives its own part', [[null, 'a'], [null, 'b'], ['b', null], ['a', 'c']].map(way => $run.movedBetween(repair, ...way, 1000)), [25, 75, 25, 0]);
  check('sessions are sorted by number, and those without a name come last', $run.byName(['', 'op1-s10', 'op1-s2'].map(id => ({ id }))).map(s => s.id), ['op1-s2', 'op1-s10', '']);
  const open = { ...run, end: 1000, sessions: [repair], gossip: [] };
  check('an open session is still streaming at the edge of the chart', $series.ringCharts(open, { hues: [] })[0].series[0].values.slice(0, 2), [100, 100]);
  const view = { run, side: 500 };
  const places = run.nodes.map((_, i) => $layout.positionOf(run, i, $layout.geometryOf(view)));
  check('a click selects the node at that point', places.map(place => $layout.nodeAt(view, ...place)), [0, 1, 2, 3]);
  check('a node is marked down only between the DOWN and UP changes', [500, 2500, 4000].map(t => $run.markedDownBy(run, 'c', t)), [[], ['a'], []]);

  const cells = { ...run, nodes: run.nodes.map(node => ({ ...node, place: ['dc1', node.id < 'c' ? 'r1' : 'r2'] })) };
  check('the nodes of a rack can be targeted together', $live.groupsOf(cells), [['all of r1', ['a', 'b']], ['all of r2', ['c', 'd']]]);

  const paint = $colours.pagePaint('light', run);
  const clients = [{ millis: 5000, intervals: [[5000, 10, { timeout: 5 }, [1000, 1000, 1000, 9000]]] }];
  check('idle clients have no latency and a rate of zero', $series.clientCharts({ ...run, clients }, clients[0], paint).map(chart => chart.series[0].values),
    [[null, 9, 9, null], [0, 2, 2, 0], [0, 1, 1, 0]]);
  const declared = [{ millis: 5000, intervals: [[5000, 10, {}, []]] }];
  check('declared traffic has no latency chart', $series.clientCharts({ ...run, clients: declared }, declared[0], paint).map(chart => chart.title), ['Throughput']);
  const loaded = $series.clientCharts({ ...run, clients, bounds: [{ series: 0, values: [2], periods: [5000, 7000] }, { series: -1, values: [1], periods: [0, 9000] }] }, clients[0], paint);
  check('a bound on these requests is a line over its period', loaded[0].series.slice(4).map(one => one.values), [[null, 2, 2, null, null, null]]);
  const disks = $disks.readDisks({ end: 10, bounds: [{ ofDiskSpace: true, unit: 'percent', values: [90], periods: [0, 99] }], disks: Array.from({ length: 20 }, (_, i) => [`n${i}`, 0, 200, [i + 1, 2, 4, 0, 0]]) });
  const firstValues = selected => $disks.diskChart(disks, selected, run, paint).series.map(one => one.values[0]);
  check('a large ring has a band, its fullest disks and the bound', firstValues(''), [10, 3.5, 13, 12.5, 12, 11.5, 11, 10.5, 90]);
  check('the parts of a disk are stacked', firstValues('n1'), [4, 4, 4, 2, 1, 90]);
  const large = { ...run, many: true, nodes: Array.from({ length: 1000 }, (_, i) => node(`n${i + 1}`, 0, 0)), utilization: { edges: [0, 1], nodes: { n1000: [[90]] } } };
  check('one busy node in a thousand is on the heat map', $series.heatMap(large, 0, paint).rows.at(-1).names[0], 'n1000');
  const hinted = { ...run, backlogs: { edges: [0, 5000, 9000], nodes: { a: [[], [0, 70]] } } };
  check('only a backlog that a node had has a chart', $series.backlogCharts(hinted, '', paint).map(chart => [chart.title, chart.series[0].values]), [['Pending hints', [0, 70, 70]]]);

  const axis = $axis.axisOf(run);
  check('a long idle period is collapsed', axis.spans.filter(span => span.folded).map(span => span.to), [10000000]);
  check('axis.t inverts axis.x', [0, 3000, 9000000].map(t => Math.round(axis.t(axis.x(t)))), [0, 3000, 9000000]);
  return failures;
})()
