package io.ringsim.experiment;

import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.check.expectation.RequestSelector;
import io.ringsim.file.Experiment;
import io.ringsim.file.MessageTrial;
import io.ringsim.file.StepText;
import io.ringsim.file.Variant;
import io.ringsim.history.RunListener;
import io.ringsim.input.BadInputException;
import io.ringsim.intercept.ArrivingMessage;
import io.ringsim.intercept.Verb;
import io.ringsim.metric.MetricTable;
import io.ringsim.network.MessageFilter;
import io.ringsim.network.WireMessage;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.MessageArrives;
import io.ringsim.scenario.fault.CorruptFile;
import io.ringsim.scenario.fault.FilePart;
import io.ringsim.scenario.fault.MessageSelector;
import io.ringsim.setup.Shortcut;
import io.ringsim.streaming.StreamMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Expands the key {@code every_message}: runs a scenario to list its stream messages, and adds a variant for each trial. */
public final class EveryMessage implements RunListener, MessageFilter {
    private record Content(NodeId from, NodeId to, FilePart file) {}

    private final List<ArrivingMessage> arrivals = new ArrayList<>();
    private final List<MessageArrives> targets = new ArrayList<>();

    /** The message that has started the latest transfer of each file. */
    private final Map<Content, StreamMessage.File> headers = new HashMap<>();

    private EveryMessage() {}

    /**
     * Returns the experiment with each variant followed by its trials. Blocks while it runs each variant once.
     *
     * @param file the name of the scenario file, for errors
     * @throws BadInputException if the key is used with several seeds or with random steps, or nothing is streamed
     */
    public static Experiment expand(String file, Experiment experiment, ScenarioRunner runner) {
        if (experiment.everyMessage().isEmpty()) {
            return experiment;
        }
        if (experiment.seedRange().count() > 1) {
            throw BadInputException.in(
                    file, MessageTrial.KEY + " needs one seed, because each seed has other messages", "use --seed N");
        }
        var variants = new ArrayList<Variant>();
        for (var written : experiment.variants()) {
            var scenario = written.scenario();
            var base = new Variant(scenario, written.values(), append(written.settings(), MessageTrial.KEY + "=[]"));
            variants.add(expectingRecovery(base));
            for (var message :
                    listMessages(file, scenario, experiment.seedRange().first(), runner)) {
                experiment
                        .everyMessage()
                        .forEach(trial -> variantOf(base, message, trial).ifPresent(variants::add));
            }
        }
        return new Experiment(variants, experiment.seeds(), List.of());
    }

    /**
     * Returns the run as written. If its only faults are damaged files, its sessions must recover by retrying them,
     * because the {@code retry} that the trials need would hide a session that does not. The scenario's own bound on
     * failed sessions replaces these expectations.
     */
    private static Variant expectingRecovery(Variant base) {
        var scenario = base.scenario();
        var faults = scenario.timeline().stream()
                .map(Step::action)
                .filter(Fault.class::isInstance)
                .toList();
        boolean onlyDamagesFiles = !faults.isEmpty() && faults.stream().allMatch(CorruptFile.class::isInstance);
        boolean hasRetry =
                scenario.timeline().stream().anyMatch(step -> step.retry().isPresent());
        boolean hasOwnBound = scenario.expect().stream()
                .anyMatch(expectation -> expectation instanceof MetricThreshold threshold
                        && threshold.metric().equals(MetricTable.FAILED_SESSIONS));
        if (!onlyDamagesFiles || !hasRetry || hasOwnBound) {
            return base;
        }
        var withoutFailure = withBound(base, MetricTable.FAILED_SESSIONS, Optional.empty(), Optional.of("0"));
        return withBound(withoutFailure, MetricTable.FILE_RETRIES, Optional.of("1"), Optional.empty());
    }

    private static Variant withBound(Variant base, String metric, Optional<String> min, Optional<String> max) {
        var wholeRun = new RequestSelector(new TreeMap<>());
        var bound = new MetricThreshold(metric, min, max, wholeRun, Optional.empty(), Optional.empty());
        var limit = min.map(value -> "min: " + value).orElseGet(() -> "max: " + max.orElseThrow());
        return new Variant(
                base.scenario().withExpect(append(base.scenario().expect(), bound)),
                base.values(),
                append(base.settings(), "expect.+={ metric: " + metric + ", " + limit + " }"));
    }

    private static List<MessageArrives> listMessages(String file, Scenario scenario, long seed, ScenarioRunner runner) {
        if (scenario.faults().isPresent() || scenario.operations().isPresent()) {
            throw BadInputException.in(
                    file, MessageTrial.KEY + " cannot be used with random steps", "remove faults and operations");
        }
        var recorder = new EveryMessage();
        var run = runner.run(scenario.withModel(scenario.model().without(Shortcut.BUNDLE_FILES)), seed, recorder);
        if (recorder.targets.isEmpty() && run.reason().isEmpty()) {
            throw BadInputException.in(
                    file,
                    MessageTrial.KEY + " has found no stream message",
                    "add a step that streams, such as a bootstrap");
        }
        return recorder.targets;
    }

    /** Returns empty if the ring does not support the fault on this type of message. */
    private static Optional<Variant> variantOf(Variant base, MessageArrives message, MessageTrial trial) {
        var scenario = base.scenario();
        Step step = trial.stepAt(message, scenario);
        if (((Fault) step.action()).unmetNeed(scenario.membership()).isPresent()) {
            return Optional.empty();
        }
        var values = new LinkedHashMap<>(base.values());
        values.put(Variant.MESSAGE, message.subject());
        values.put(Variant.FAULT, trial.toString());
        return Optional.of(new Variant(
                scenario.withTimeline(append(scenario.timeline(), step)),
                values,
                append(base.settings(), "timeline.+=" + new StepText(scenario.ring()).format(step))));
    }

    private static <T> List<T> append(List<T> list, T last) {
        var longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }

    @Override
    public void onRing(RingInspector ring) {
        ring.network().filter(this);
    }

    @Override
    public Effect effectOn(NodeId from, NodeId to, WireMessage wire) {
        if (!(wire instanceof StreamMessage)) {
            return Effect.PASS;
        }
        var message = new ArrivingMessage(from, to, wire);
        var content = new Content(
                from,
                to,
                new FilePart(message.table(), message.file().stream().boxed().findAny(), Optional.empty()));
        if (wire instanceof StreamMessage.File header) {
            headers.put(content, header);
        }
        if (!(wire instanceof StreamMessage.Chunk chunk)) {
            addTarget(message, content.file());
        } else if (isFirstOrLast(chunk, content)) {
            addTarget(message, new FilePart(message.table(), content.file().file(), Optional.of(chunk.offset())));
        }
        arrivals.add(message);
        return Effect.PASS;
    }

    private boolean isFirstOrLast(StreamMessage.Chunk chunk, Content content) {
        var file = headers.get(content);
        return file != null
                && (chunk.offset() == file.offset()
                        || chunk.offset() + chunk.length() == file.header().bytes());
    }

    /** Adds the selector of exactly this message, which skips the earlier ones that it also matches. */
    private void addTarget(ArrivingMessage message, FilePart part) {
        var verb = Verb.of(message.wire()).orElseThrow();
        var first = new MessageSelector(verb, part, /* skip= */ 0, Optional.of(1));
        long earlierCount = arrivals.stream()
                .filter(earlier -> earlier.sender().equals(message.sender())
                        && earlier.receiver().equals(message.receiver()))
                .filter(earlier -> first.matches(earlier.wire()))
                .count();
        var selector = new MessageSelector(verb, part, Math.toIntExact(earlierCount), first.next());
        targets.add(new MessageArrives(selector, List.of(message.sender()), List.of(message.receiver())));
    }
}
