package io.ringsim.scenario.generate;

import io.ringsim.data.TableId;
import io.ringsim.operation.OperationKind;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates schema changes, and requests to the rows of the changed tables, through random members. */
public final class StatementGenerator {
    /** The name of these steps in {@code operations.mix}. */
    public static final String KIND = "schema";

    private static final List<CqlStep.Kind> ALTERATIONS =
            List.of(CqlStep.Kind.ALTER, CqlStep.Kind.ALTER, CqlStep.Kind.CREATE_INDEX, CqlStep.Kind.DROP_INDEX);
    private static final List<CqlStep.Kind> CHANGES = Stream.concat(
                    ALTERATIONS.stream(), Stream.of(CqlStep.Kind.DROP, CqlStep.Kind.DROP, CqlStep.Kind.TRUNCATE))
            .toList();
    private static final List<CqlStep.Kind> REQUESTS =
            List.of(CqlStep.Kind.WRITE, CqlStep.Kind.WRITE, CqlStep.Kind.DELETE, CqlStep.Kind.READ);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final double UNCHANGED_PROBABILITY = 0.6;
    private static final double CONCURRENT_CHANGE_PROBABILITY = 0.25;

    /** The period of the steps, divided by these, bounds the intervals between two schema changes or two requests. */
    private static final int CHANGES_MAX = 16;

    private static final int REQUESTS_MIN = 6;
    /** The number of statements that go through a node whose state changes. */
    private static final int AIMED_STATEMENTS = 2;

    private static final int KEYS = 20;
    private static final int ROWS_MAX = 10;

    private final List<RingSpec.Node> members;

    /** The members that neither die nor leave, so that a repeated statement succeeds in the end. */
    private final List<RingSpec.Node> stableMembers;

    /** The first table is never dropped or truncated, and the last one is created and dropped with its keyspace. */
    private final List<TableId> tables;

    private final Randomness random;
    private final Scenario scenario;
    private final List<Step> steps = new ArrayList<>();

    StatementGenerator(Scenario scenario, Randomness random) {
        var keyspace = scenario.keyspaces().get(0).name();
        this.members = scenario.ring().nodes();
        this.stableMembers = members.stream()
                .filter(member -> !OperationGenerator.leavesOrCrashes(scenario, member.node()))
                .toList();
        this.tables = List.of(
                new TableId(keyspace, "random1"), new TableId(keyspace, "random2"), new TableId("random", "random3"));
        this.random = random;
        this.scenario = scenario;
    }

    /** Generates the steps. Some of the runs that have other kinds of operation get none. */
    List<Step> generate(RandomSteps settings) {
        boolean hasOtherKinds = settings.operations()
                .containsAll(List.of(OperationKind.BOOTSTRAP, OperationKind.DECOMMISSION, OperationKind.REPAIR));
        if (hasOtherKinds && random.withProbability(UNCHANGED_PROBABILITY)) {
            return steps;
        }

        var span = Collections.max(List.of(settings.span(), Duration.ofSeconds(1)));
        var changeGapMax = FaultChoices.duration(span.dividedBy(CHANGES_MAX), span, random);
        var requestGapMax = span.dividedBy(REQUESTS_MIN);
        tables.forEach(table -> add(settings.from(), CqlStep.Kind.CREATE, table));
        for (var at = pickTimeAfter(settings.from(), changeGapMax);
                at.compareTo(settings.until()) < 0;
                at = pickTimeAfter(at, changeGapMax)) {
            addSchemaChanges(at, random.pick(tables), requestGapMax);
        }

        for (var at = settings.from(); at.compareTo(settings.until()) < 0; at = pickTimeAfter(at, requestGapMax)) {
            add(at, random.pick(REQUESTS), random.pick(tables));
        }
        for (int i = 0; i < AIMED_STATEMENTS; i++) {
            NodeStage.pick(scenario.timeline(), scenario.model().tuning().operations(), random)
                    .ifPresent(this::addAimedStatement);
        }
        return steps;
    }

    private void addAimedStatement(NodeStage.Visit visit) {
        var kind = random.pick(List.of(CqlStep.Kind.values()));
        int rows = kind.changesRows() ? 1 : 0;
        steps.add(new Step(new Step.At(visit.at()), new CqlStep(kind, tables.get(1), false, visit.node(), 0, rows)));
    }

    /** Adds one schema change, or two concurrent ones. A dropped table is created again. */
    private void addSchemaChanges(Duration at, TableId table, Duration requestGapMax) {
        for (int concurrent = random.withProbability(CONCURRENT_CHANGE_PROBABILITY) ? 2 : 1;
                concurrent > 0;
                concurrent--) {
            var kind = random.pick(table.equals(tables.get(0)) ? ALTERATIONS : CHANGES);
            add(at, kind, table);
            if (kind == CqlStep.Kind.DROP) {
                add(pickTimeAfter(at, requestGapMax), CqlStep.Kind.CREATE, table);
            }
        }
    }

    private Duration pickTimeAfter(Duration time, Duration gapMax) {
        return RandomChoices.between(time, time.plus(gapMax), random);
    }

    private void add(Duration at, CqlStep.Kind kind, TableId table) {
        boolean isCreate = kind == CqlStep.Kind.CREATE;
        boolean ownsKeyspace = table.equals(tables.get(tables.size() - 1));
        var coordinator = random.pick(isCreate && !stableMembers.isEmpty() ? stableMembers : members);
        int firstKey = kind.changesRows() ? random.nextInt(KEYS) : 0;
        int rows = kind.changesRows() ? 1 + random.nextInt(ROWS_MAX) : 0;
        var statement = new CqlStep(kind, table, ownsKeyspace, coordinator.node(), firstKey, rows);
        steps.add(new Step(new Step.At(at), statement, isCreate ? Optional.of(RETRY) : Optional.empty()));
    }
}
