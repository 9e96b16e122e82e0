package io.ringsim.file;

import io.ringsim.input.Problems;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.MessageArrives;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.Links;
import io.ringsim.scenario.fault.MessageFault;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A fault that the key {@code every_message} tries at each message. */
public enum MessageTrial {
    LOSS,
    DELAY,
    DUPLICATE,
    KILL_SENDER,
    KILL_RECEIVER,
    CRASH_SENDER,
    CRASH_RECEIVER;

    public static final String KEY = "every_message";

    /** The name of the step that a trial adds. */
    public static final String STEP = "trial";

    /** The delay of a message, and the time for which a node stays down. */
    private static final Duration DURATION = Duration.ofSeconds(5);

    /** Reads the key, and returns an empty list if it is absent. */
    static List<MessageTrial> read(Keys root, Problems problems) {
        var value = root.value(KEY).orElse(null);
        if (value == null) {
            return List.of();
        }
        if (value instanceof Yaml.Scalar word && word.text().equals("all")) {
            return List.of(values());
        }
        var parser = KeyType.choiceParser("fault of " + KEY, List.of(values()), MessageTrial::toString);
        var items = value instanceof Yaml.Sequence list ? list.items().stream() : Stream.of(value);
        return items.flatMap(item -> Keys.read(item, KEY, parser, problems).stream())
                .distinct()
                .toList();
    }

    /** Returns the step that injects this fault at one message of the scenario. */
    public Step stepAt(MessageArrives message, Scenario scenario) {
        return switch (this) {
            case LOSS -> onMessage(MessageFault.Kind.LOSS, message, Duration.ZERO);
            case DELAY -> onMessage(MessageFault.Kind.DELAY, message, DURATION);
            case DUPLICATE -> onMessage(MessageFault.Kind.DUPLICATE, message, Duration.ZERO);
            case KILL_SENDER, KILL_RECEIVER -> onNode(Crash.Kind.KILL, message, scenario);
            case CRASH_SENDER, CRASH_RECEIVER -> onNode(Crash.Kind.CRASH, message, scenario);
        };
    }

    private static Step onMessage(MessageFault.Kind kind, MessageArrives message, Duration delay) {
        var link = Links.fromTo(message.from(), message.to());
        var fault =
                new MessageFault(kind, link, Optional.of(message.selector()), /* rate= */ 1, delay, Optional.empty());
        return named(new Step.At(Duration.ZERO), fault);
    }

    private Step onNode(Crash.Kind kind, MessageArrives message, Scenario scenario) {
        var node = this == KILL_SENDER || this == CRASH_SENDER ? message.from() : message.to();
        var crash = new Crash(kind, scenario.processes().nodesSharingProcess(node), Optional.of(DURATION));
        return named(new Step.When(message), crash);
    }

    private static Step named(Step.Start start, Step.Action fault) {
        return new Step(start, fault, Optional.empty(), Optional.of(STEP), /* ifPresent= */ false);
    }

    /** Returns when the step of this trial has met its message, given the times at which the step started and ended. */
    public Duration timeOfMessage(Duration started, Duration ended) {
        return switch (this) {
            case LOSS, DUPLICATE -> ended;
            case DELAY -> ended.minus(DURATION);
            case KILL_SENDER, KILL_RECEIVER, CRASH_SENDER, CRASH_RECEIVER -> started;
        };
    }

    /** Returns whether the warnings of this trial's run say that its fault has met no message. */
    public boolean hasMissed(List<Warning> warnings) {
        return warnings.stream()
                .anyMatch(warning -> warning.kind() == WarningKind.UNMATCHED_FAULT
                        && warning.subject().equals(toString()));
    }

    /** Returns the fault of a variant, or empty if the variant is no trial. */
    public static Optional<MessageTrial> of(Map<String, String> variant) {
        return Stream.of(values())
                .filter(fault ->
                        Variant.isMessageTrial(variant) && fault.toString().equals(variant.get(Variant.FAULT)))
                .findFirst();
    }

    /** Returns the name in scenario files, such as {@code kill-sender}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
