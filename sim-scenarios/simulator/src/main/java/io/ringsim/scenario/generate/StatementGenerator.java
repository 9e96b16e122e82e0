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
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final double NO_STATEMENTS_PROBABILITY = 0.6;
    private static final double CONCURRENT_CHANGE_PROBABILITY = 0.25;

    /** The period divided by this number is the smallest value of the maximum gap between two schema changes. */
    private static final int CHANGE_GAP_DIVISOR = 16;

    /** The period divided by this number is the maximum gap between two requests. */
    private static final int REQUEST_GAP_DIVISOR = 6;
    /** The number of statements whose coordinator is in some {@link NodeStage} of an operation. */
    private static final int TARGETED_STATEMENT_COUNT = 2;

    private static final int KEY_COUNT = 20;
    private static final int ROWS_MAX = 10;

    private final List<RingSpec.Node> members;

    /** The members that neither die nor leave. They coordinate the CREATE statements, which are retried. */
    private final List<RingSpec.Node> stableMembers;

    /** All tables that the statements use. */
    private final List<TableId> tables;

    /** The table that is never dropped or truncated. */
    private final TableId permanentTable;

    /** A table that may be dropped or truncated, in an existing keyspace. */
    private final TableId droppableTable;

    /** The table that is created and dropped together with its keyspace. */
    private final TableId tableWithOwnKeyspace = new TableId("random", "random3");

    private final Randomness random;
    private final Scenario scenario;
    private final List<Step> steps = new ArrayList<>();

    StatementGenerator(Scenario scenario, Randomness random) {
        var keyspace = scenario.keyspaces().get(0).name();
        this.members = scenario.ring().nodes();
        this.stableMembers = members.stream()
                .filter(member -> !OperationGenerator.leavesOrCrashes(scenario, member.node()))
                .toList();
        this.permanentTable = new TableId(keyspace, "random1");
        this.droppableTable = new TableId(keyspace, "random2");
        this.tables = List.of(permanentTable, droppableTable, tableWithOwnKeyspace);
        this.random = random;
        this.scenario = scenario;
    }

    /**
     * Generates the steps. If the scenario also allows bootstraps, decommissions and repairs, some runs get no
     * statements.
     */
    List<Step> generate(RandomSteps settings) {
        boolean hasOtherKinds = settings.operations()
                .containsAll(List.of(OperationKind.BOOTSTRAP, OperationKind.DECOMMISSION, OperationKind.REPAIR));
        if (hasOtherKinds && random.withProbability(NO_STATEMENTS_PROBABILITY)) {
            return steps;
        }

        var span = Collections.max(List.of(settings.span(), Duration.ofSeconds(1)));
        var changeGapMax = FaultChoices.duration(span.dividedBy(CHANGE_GAP_DIVISOR), span, random);
        var requestGapMax = span.dividedBy(REQUEST_GAP_DIVISOR);
        tables.forEach(table -> addStatement(settings.from(), CqlStep.Kind.CREATE, table));
        for (var at = pickTimeAfter(settings.from(), changeGapMax);
                at.compareTo(settings.until()) < 0;
                at = pickTimeAfter(at, changeGapMax)) {
            addSchemaChanges(at, random.pick(tables), requestGapMax);
        }

        for (var at = settings.from(); at.compareTo(settings.until()) < 0; at = pickTimeAfter(at, requestGapMax)) {
            addStatement(at, random.pick(REQUESTS), random.pick(tables));
        }
        for (int i = 0; i < TARGETED_STATEMENT_COUNT; i++) {
            NodeStage.pickVisit(scenario.timeline(), scenario.model().tuning().operations(), random)
                    .ifPresent(this::addTargetedStatement);
        }
        return steps;
    }

    private void addTargetedStatement(NodeStage.Visit visit) {
        var kind = random.pick(List.of(CqlStep.Kind.values()));
        int rowCount = kind.changesRows() ? 1 : 0;
        var statement =
                new CqlStep(kind, droppableTable, /* ownsKeyspace= */ false, visit.node(), /* first= */ 0, rowCount);
        steps.add(new Step(new Step.At(visit.at()), statement));
    }

    /** Adds one schema change, or two concurrent ones. A dropped table is created again. */
    private void addSchemaChanges(Duration at, TableId table, Duration requestGapMax) {
        int changeCount = random.withProbability(CONCURRENT_CHANGE_PROBABILITY) ? 2 : 1;
        for (int i = 0; i < changeCount; i++) {
            var kind = random.pick(table.equals(permanentTable) ? ALTERATIONS : CHANGES);
            addStatement(at, kind, table);
            if (kind == CqlStep.Kind.DROP) {
                addStatement(pickTimeAfter(at, requestGapMax), CqlStep.Kind.CREATE, table);
            }
        }
    }

    private Duration pickTimeAfter(Duration time, Duration gapMax) {
        return RandomChoices.pickTime(time, time.plus(gapMax), random);
    }

    private void addStatement(Duration at, CqlStep.Kind kind, TableId table) {
        boolean isCreate = kind == CqlStep.Kind.CREATE;
        boolean ownsKeyspace = table.equals(tableWithOwnKeyspace);
        var coordinator = random.pick(isCreate && !stableMembers.isEmpty() ? stableMembers : members);
        int firstKey = kind.changesRows() ? random.nextInt(KEY_COUNT) : 0;
        int rowCount = kind.changesRows() ? 1 + random.nextInt(ROWS_MAX) : 0;
        var statement = new CqlStep(kind, table, ownsKeyspace, coordinator.node(), firstKey, rowCount);
        steps.add(new Step(new Step.At(at), statement, isCreate ? Optional.of(RETRY_DELAY) : Optional.empty()));
    }
}
