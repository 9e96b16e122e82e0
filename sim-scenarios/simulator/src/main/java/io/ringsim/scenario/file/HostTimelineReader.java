package io.ringsim.scenario.file;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.HostStep;
import io.ringsim.scenario.HostStep.Control;
import io.ringsim.scenario.HostStep.Statement;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads, validates and writes the timeline of a scenario that has {@code hosts:}. */
final class HostTimelineReader {
    private record Entry(Duration at, Step step, SourceSpan place) {}

    private record Mistake(String what, String remedy) {}

    private final HostsSpec hosts;
    private final Problems problems;

    // The state of the hosts after the steps that have been validated so far.
    private final SortedSet<Integer> started = new TreeSet<>();
    private final SortedSet<Integer> running = new TreeSet<>();
    private final SortedSet<Integer> wiped = new TreeSet<>();
    private final SortedSet<Integer> removed = new TreeSet<>();

    HostTimelineReader(HostsSpec hosts, Problems problems) {
        this.hosts = hosts;
        this.problems = problems;
    }

    /** Returns the key schema of each kind of step. */
    static Stream<MappingSchema> shapes() {
        var controls = Stream.of(Control.Kind.values()).map(kind -> {
            var step = shape(kind.verb(), kind.word());
            step = kind == Control.Kind.REPAIR ? step : step.requiredKey("host", "nodes");
            return kind.hasLength() ? step.requiredKey("for", "time") : step;
        });
        var statements = Stream.of(Statement.Kind.values()).map(kind -> {
            var step = shape("do", kind.word()).requiredKey("table", "word").requiredKey("via", "word");
            if (kind.changesRows()) {
                return step.requiredKey("rows", "count").optionalKey("first", "count");
            }
            return kind.changesTable() ? step.optionalKey("retry", "time") : step;
        });
        var restarts = Stream.of(
                        shape("do", "restart").requiredKey("host", "nodes"),
                        shape("do", TimelineReader.ROLLING_RESTART).optionalKey("host", "nodes"))
                .map(step -> step.optionalKey("down", "time"));
        return Stream.concat(Stream.concat(controls, restarts), statements);
    }

    private static MappingSchema shape(String verb, String name) {
        return MappingSchema.EMPTY
                .requiredKey(verb, "{ \"const\": \"" + name + "\" }")
                .and(StepSequence.KEYS)
                .where(MappingSchema.exactlyOne("at", "after", "with"));
    }

    List<Step> read(Keys root) {
        var written = root.list("timeline");
        var items = written.stream()
                .flatMap(item -> Keys.of(item, "timeline", problems).stream())
                .toList();
        var sequence = new StepSequence(items, problems);
        for (var item : items) {
            if (item.peek("when").isPresent()) {
                item.error(
                        "when",
                        "conditions are not available in a scenario with hosts",
                        "use at: 10s or after: previous");
            } else {
                sequence.add(item, Optional.empty(), actions(StepSequence.actionKeys(item)));
            }
        }
        var steps = sequence.finish();
        if (sequence.isValid() && items.size() == written.size()) { // otherwise errors could follow from a missing step
            var order = new StepOrder(steps);
            validate(
                    root,
                    order.inDependencyOrder().stream()
                            .map(i ->
                                    new Entry(order.earliestStart(i).orElseThrow(), steps.get(i), sequence.placeOf(i)))
                            .toList());
        }
        return steps;
    }

    /** Expands a restart into a stop, which drains the hosts, and a start. */
    private Optional<StepSequence.Actions> restart(Keys written, String name) {
        boolean isRolling = name.equals(TimelineReader.ROLLING_RESTART);
        var keys = isRolling && !written.has("host") ? written.with("host", "all") : written;
        var down = keys.read("down", Units::time).orElse(OperatorAction.DrainAndRestart.DEFAULT_DOWNTIME);
        var targets = control(Control.Kind.STOP, keys).map(stop -> ((Control) stop).hosts());
        keys.finish();
        return targets.map(all -> {
            var batches = new ArrayList<List<Step.Action>>();
            var gaps = new TreeMap<Integer, Duration>();
            List<List<Integer>> turns =
                    isRolling ? all.stream().map(host -> List.of(host)).toList() : List.of(all);
            for (var turn : turns) {
                batches.add(List.of(new Control(Control.Kind.STOP, turn, Duration.ZERO)));
                gaps.put(batches.size(), down);
                batches.add(List.of(new Control(Control.Kind.START, turn, Duration.ZERO)));
            }
            return new StepSequence.Actions(batches, name, Optional.empty(), false, gaps);
        });
    }

    private Optional<StepSequence.Actions> actions(Keys keys) {
        var verbs = keys.present(List.of("do", "fault"));
        if (verbs.size() != 1) {
            problems.error(keys.place(), "a step needs exactly one action", "use either do: or fault:");
            return Optional.empty();
        }
        var verb = verbs.get(0);
        if (keys.peek("do").orElse(null) instanceof Yaml.Scalar word
                && word.text().matches("(rolling-)?restart")) {
            return restart(keys, word.text());
        }
        var kind = keys.read(verb, name -> named(name, kinds(verb), "hosts have no " + verb + ": " + name));
        if (kind.isEmpty()) {
            return Optional.empty();
        }
        var action = kind.get() instanceof Control.Kind control
                ? control(control, keys)
                : statement((Statement.Kind) kind.get(), keys);
        var retry = kind.get() instanceof Statement.Kind statement && statement.changesTable()
                ? keys.read("retry", HostsReader::positive)
                : Optional.<Duration>empty();
        keys.finish();
        return action.map(known -> new StepSequence.Actions(List.of(List.of(known)), known.name(), retry, false));
    }

    private static Map<String, Enum<?>> kinds(String verb) {
        var kinds = new LinkedHashMap<String, Enum<?>>();
        Stream.of(Control.Kind.values())
                .filter(kind -> kind.verb().equals(verb))
                .forEach(kind -> kinds.put(kind.word(), kind));
        if (verb.equals("do")) {
            Stream.of(Statement.Kind.values()).forEach(kind -> kinds.put(kind.word(), kind));
        }
        return kinds;
    }

    private static <T> T named(String name, Map<String, T> known, String otherwise) {
        var found = known.get(name);
        if (found == null) {
            throw new MalformedText(otherwise, Suggestion.remedy(name, known.keySet()));
        }
        return found;
    }

    private Optional<HostStep> control(Control.Kind kind, Keys keys) {
        if (kind == Control.Kind.REPAIR) {
            return Optional.of(new Control(kind, List.of(), Duration.ZERO));
        }
        var names = new LinkedHashMap<String, Integer>();
        hosts.numbers().forEach(host -> names.put(HostsSpec.name(host), host));
        var items = keys.list("host");
        if (items.isEmpty()) {
            keys.error("host", "the step names no host", "use host: host1, or host: [host1, host2]");
        }
        boolean isAll = keys.peek("host").orElse(null) instanceof Yaml.Scalar word
                && word.text().equals("all");
        var targets =
                isAll
                        ? List.copyOf(hosts.numbers())
                        : items.stream()
                                .flatMap(item -> Keys.read(
                                        item, "host", name -> named(name, names, "there is no host " + name), problems)
                                        .stream())
                                .toList();
        var length = kind.hasLength() && keys.require("for", "use for: 30s")
                ? keys.read("for", HostsReader::positive)
                : Optional.of(Duration.ZERO);
        return length.filter(any -> isAll || (!targets.isEmpty() && targets.size() == items.size()))
                .map(time -> new Control(kind, targets, time));
    }

    private Optional<HostStep> statement(Statement.Kind kind, Keys keys) {
        var nodes = new LinkedHashMap<String, NodeId>();
        for (int host : hosts.numbers()) {
            nodes.put(HostsSpec.name(host), HostsSpec.node(host, 1));
            hosts.nodesOf(host).forEach(node -> nodes.put(node.value(), node));
        }
        keys.require("table", "use table: t");
        keys.require("via", "use via: host1");
        var table = keys.read("table", HostTimelineReader::table);
        var via = keys.read("via", name -> named(name, nodes, "there is no host or node " + name));
        var rows = kind.changesRows() && keys.require("rows", "use rows: 100")
                ? keys.read("rows", HostsReader.between(1, HostsReader.ROWS_MAX))
                : Optional.of(0);
        int first = kind.changesRows()
                ? keys.read("first", HostsReader.between(0, HostsReader.ROWS_MAX))
                        .orElse(0)
                : 0;
        return table.flatMap(name -> via.flatMap(node -> rows.map(all -> new Statement(kind, name, node, first, all))));
    }

    private static String table(String name) {
        if (!name.matches("([a-z][a-z0-9_]{0,31}\\.)?[a-z][a-z0-9_]{0,31}")
                || name.startsWith(HostsSpec.KEYSPACE + ".")) {
            throw new MalformedText(
                    "'" + name + "' is not a valid table name",
                    "use up to 32 lower-case letters, digits and '_', without the keyspace " + HostsSpec.KEYSPACE);
        }
        return name;
    }

    private void validate(Keys root, List<Entry> entries) {
        var created = new TreeSet<String>();
        for (var entry : entries) {
            if (entry.step().action() instanceof Statement statement && statement.kind() == Statement.Kind.CREATE) {
                created.add(statement.table());
            }
        }
        for (var entry :
                entries.stream().sorted(Comparator.comparing(Entry::at)).toList()) {
            var mistake = entry.step().action() instanceof Statement statement
                    ? mistake(statement, created)
                    : apply((Control) entry.step().action());
            mistake.ifPresent(found -> problems.error(entry.place(), found.what(), found.remedy()));
        }
        if (hosts.random().isEmpty() && started.isEmpty()) {
            root.error("timeline", "no host is started", "use { at: 0s, do: start, host: [host1, host2, host3] }");
        } else if (hosts.random().isEmpty() && hosts.clients().isPresent() && created.isEmpty()) {
            root.error("timeline", "the clients have no table", "use { at: 30s, do: create, table: t, via: host1 }");
        }
    }

    private Optional<Mistake> mistake(Statement statement, SortedSet<String> created) {
        int host = HostsSpec.hostOf(statement.via());
        if (!created.contains(statement.table())) {
            return Optional.of(new Mistake(
                    "no step creates the table " + statement.table(), "use do: create, table: " + statement.table()));
        }
        var keyspace = Statement.keyspaceOf(statement.table()) + ".";
        if (created.stream().filter(table -> table.startsWith(keyspace)).count() > 1) {
            return Optional.of(new Mistake(
                    statement.table() + " is not the only table of its keyspace", "use one keyspace for each table"));
        }
        return hosts.random().isEmpty() && !running.contains(host) ? notRunning(host) : Optional.empty();
    }

    /** Applies a step to the state of the hosts, or returns why it can have no effect. */
    private Optional<Mistake> apply(Control control) {
        if (hosts.random().isPresent()) {
            return Optional.of(new Mistake(
                    "with hosts.random, the timeline may contain only CQL statements",
                    "use the scenario.lock.yaml of a run, which lists the generated steps, and edit it"));
        }
        if (control.kind() == Control.Kind.PARTITION && new TreeSet<>(control.hosts()).size() == hosts.count()) {
            return Optional.of(new Mistake("no host is on the other side", "use the hosts of one side only"));
        }
        for (int host : control.hosts()) {
            var mistake = mistake(control.kind(), host);
            if (mistake.isPresent()) {
                return mistake;
            }
            switch (control.kind()) {
                case START, REPLACE -> {
                    started.add(host);
                    running.add(host);
                }
                case STOP, CRASH, KILL -> running.remove(host);
                case LOSE_DISK -> {
                    running.remove(host);
                    wiped.add(host);
                }
                case REMOVE, DECOMMISSION -> removed.add(host);
                case CLEANUP, REPAIR, PAUSE, PARTITION, CORRUPT_TRANSFER -> {}
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> mistake(Control.Kind kind, int host) {
        var name = HostsSpec.name(host);
        boolean needsStopped =
                kind == Control.Kind.START || kind == Control.Kind.REPLACE || kind == Control.Kind.REMOVE;
        if (needsStopped && running.contains(host)) {
            return Optional.of(new Mistake(name + " is running at that time", "use stop, kill or crash first"));
        }
        return switch (kind) {
            case START, REPAIR, PARTITION, CORRUPT_TRANSFER -> Optional.empty();
            case STOP, CRASH, KILL, PAUSE, CLEANUP -> running.contains(host) ? Optional.empty() : notRunning(host);
            case LOSE_DISK -> isMember(host) ? Optional.empty() : notMember(name);
            case REPLACE ->
                wiped.contains(host) && isMember(host)
                        ? Optional.empty()
                        : Optional.of(new Mistake(name + " is no member that lost its disk", "use do: start"));
            case DECOMMISSION ->
                running.contains(host) ? isMember(host) ? tooFewWithout(name) : notMember(name) : notRunning(host);
            case REMOVE -> isMember(host) ? tooFewWithout(name) : notMember(name);
        };
    }

    private boolean isMember(int host) {
        return started.contains(host) && !removed.contains(host);
    }

    private Optional<Mistake> tooFewWithout(String name) {
        return started.size() - removed.size() > HostsSpec.REPLICATION_FACTOR
                ? Optional.empty()
                : Optional.of(new Mistake(
                        "without " + name + ", the ring has fewer hosts than replicas",
                        "use do: start to add another host first"));
    }

    private static Optional<Mistake> notMember(String name) {
        return Optional.of(
                new Mistake(name + " is not in the ring at that time", "use a host that was started and not removed"));
    }

    private static Optional<Mistake> notRunning(int host) {
        return Optional.of(new Mistake(HostsSpec.name(host) + " is not running at that time", "use do: start first"));
    }

    /** Writes the keys of a step, except its time. */
    static void write(HostStep action, Optional<Duration> retry, InlineYaml yaml) {
        if (action instanceof Control control) {
            yaml.put(control.kind().verb(), control.name());
            var names = control.hosts().stream().map(HostsSpec::name).toList();
            if (!names.isEmpty()) {
                yaml.put("host", names.size() == 1 ? names.get(0) : YamlText.list(2, names));
            }
            if (control.kind().hasLength()) {
                yaml.put("for", Units.formatDuration(control.length()));
            }
        } else if (action instanceof Statement statement) {
            yaml.put("do", statement.name())
                    .text("table", statement.table())
                    .put("via", statement.via().value());
            if (statement.kind().changesRows()) {
                yaml.put("rows", Integer.toString(statement.rows())).put("first", Integer.toString(statement.first()));
            }
        }
        retry.ifPresent(after -> yaml.put("retry", Units.formatDuration(after)));
    }
}
