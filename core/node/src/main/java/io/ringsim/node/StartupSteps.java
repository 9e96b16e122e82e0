package io.ringsim.node;

import io.ringsim.data.Amounts;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Token;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.StartupLog;
import io.ringsim.spi.StartupLog.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the start-up steps that the {@link Node} actor performs, and reports them to its {@link StartupLog}. */
final class StartupSteps {
    private final NodeSettings settings;
    private final Launch launch;
    private final StartupLog log;

    /** The reason why the node does or does not bootstrap; null until a new node receives its request to join. */
    private @Nullable String bootstrapDecision;

    private boolean hasDiscoveredRing;

    StartupSteps(NodeSettings settings, Launch launch) {
        this.settings = settings;
        this.launch = launch;
        this.log = launch.log();
    }

    void onConfigured() {
        log.reportEnd(
                Step.CONFIGURATION,
                settings.emptyView().ring().partitioner().name() + ", "
                        + Amounts.count(settings.keyspaces().size(), "keyspace") + ", datacenter "
                        + settings.location().datacenter() + ", rack "
                        + settings.location().rack());
    }

    /** Reports the saved state before and after this start has updated it. */
    void onMetadataLoaded(NodeRecord stored, NodeRecord current) {
        boolean isFirstStart = stored.generation() == 0;
        log.reportEnd(
                Step.STORAGE_METADATA,
                tokensAtStart(stored) + ", generation " + current.generation()
                        + (isFirstStart ? " (first start)" : " (was " + stored.generation() + ")")
                        + launch.cluster()
                                .map(name -> ", cluster '" + name + "'")
                                .orElse(""));
        if (stored.isMember()) {
            bootstrapDecision = "no bootstrap: " + (isFirstStart ? founderReason() : "the node has joined before");
        }
    }

    private String tokensAtStart(NodeRecord stored) {
        // The tokens of a founder are on its disk before its first start.
        if (!stored.tokens().isEmpty()) {
            return formatTokens(stored.tokens()) + " ("
                    + (stored.generation() == 0 ? launch.tokenOrigin().text() : "stored") + ")";
        } else if (!launch.tokens().isEmpty()) {
            return formatTokens(launch.tokens()) + " (" + launch.tokenOrigin().text() + ")";
        }
        boolean isFromRing = launch.tokenOrigin() == Launch.TokenOrigin.REPLACED
                || launch.tokenOrigin() == Launch.TokenOrigin.ALLOCATED;
        return "no token yet (" + (isFromRing ? launch.tokenOrigin().text() : "chosen by load") + ")";
    }

    private static String formatTokens(List<Token> tokens) {
        return tokens.size() == 1 ? "token " + tokens.get(0) : Amounts.count(tokens.size(), "token");
    }

    private String founderReason() {
        if (!launch.autoBootstrap()) {
            return "AutoBootstrap is false, and the node founds the ring";
        }
        return launch.isSeed()
                ? "AutoBootstrap is true, but the node is a seed and founds the ring"
                : "the node is not a seed, but one of the founders of the ring";
    }

    void startGcInspector() {
        launch.gcInspector().accept(log);
    }

    void onMessagingStarted() {
        log.reportEnd(Step.MESSAGING, launch.transport());
    }

    void onLoadBroadcastStarted() {
        log.reportEnd(
                Step.LOAD_BROADCAST,
                "first in " + Amounts.duration(settings.loadBroadcastDelay()) + ", then every "
                        + Amounts.duration(settings.loadBroadcastPeriod()));
    }

    void onRingDiscovered(RingKnowledge knowledge) {
        hasDiscoveredRing = true;
        log.reportEnd(
                Step.GOSSIP,
                launch.membership() + "; knows "
                        + Amounts.count(knowledge.view().ring().nodes().size(), "member"));
        maybeReportDecision();
    }

    /** Notes the operation by which a new node joins. The operation first waits until the ring is discovered. */
    void onOperationStarted(Request request, NodeRecord record) {
        var resumed = record.stage() == NodeRecord.Stage.IN_PROGRESS ? "; an earlier attempt was interrupted" : "";
        if (request.kind().has(Effect.JOINS)) {
            if (request.kind().has(Effect.SKIPS_STREAMING)) {
                bootstrapDecision = "no bootstrap: " + skippedBootstrapReason();
            } else {
                var rule = request.deadNode().isPresent() ? "the node replaces a dead member" : bootstrapReason();
                bootstrapDecision = "bootstrap: " + rule + resumed;
            }
        }
        if (hasDiscoveredRing) {
            maybeReportDecision();
        }
    }

    private String skippedBootstrapReason() {
        return launch.autoBootstrap() && launch.isSeed()
                ? "AutoBootstrap is true, but the node is a seed"
                : "AutoBootstrap is false";
    }

    private String bootstrapReason() {
        if (!launch.autoBootstrap()) {
            return "AutoBootstrap is false, but the operator requested it";
        }
        return launch.isSeed()
                ? "AutoBootstrap is true, and the node is a seed of a ring that exists already"
                : "AutoBootstrap is true, and the node is not a seed";
    }

    private void maybeReportDecision() {
        if (bootstrapDecision != null) {
            log.reportEnd(Step.BOOTSTRAP_DECISION, bootstrapDecision);
        }
    }

    /**
     * Completes the start-up log if the node has become NORMAL or has left the ring. Must be called before the new mode
     * is published, so that a subscriber that sees the mode finds the log complete.
     */
    void onModeChanged(Mode mode, NodeRecord record, RingKnowledge knowledge) {
        if (mode == Mode.NORMAL) {
            // A preloaded member learns its own status together with the ring, before discovery is signalled.
            onRingDiscovered(knowledge);
            log.reportEnd(Step.JOIN, "NORMAL with " + formatTokens(record.tokens()));
        } else if (mode.hasLeft()) {
            var reason = "the node is " + mode;
            for (var step :
                    List.of(Step.LOAD_BROADCAST, Step.GOSSIP, Step.BOOTSTRAP_DECISION, Step.JOIN, Step.CLIENT_SERVER)) {
                log.reportSkipped(step, reason);
            }
        }
    }
}
