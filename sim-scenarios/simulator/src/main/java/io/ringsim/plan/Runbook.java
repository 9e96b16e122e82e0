package io.ringsim.plan;

import static io.ringsim.runtime.commandline.ShellWord.quote;

import io.ringsim.balance.Topology;
import io.ringsim.cql.type.CqlName;
import io.ringsim.data.Amounts;
import io.ringsim.history.Limit;
import io.ringsim.host.setting.Profile;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.nodetool.ImportedNode;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.ClearSnapshot;
import io.ringsim.operation.CompactTables;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Drain;
import io.ringsim.operation.FlushMemtables;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.Join;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Move;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.StreamRanges;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.report.Markup;
import io.ringsim.report.PlanSummary.Instruction;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The instructions that carry out a change on a Cassandra cluster of the profile's version. */
public final class Runbook {
    private static final String UNTIL_COMMAND_RETURNS = "the command returns";

    private static final Optional<String> SYSTEM_AUTH = Optional.of("system_auth");
    private static final long MIB = 1 << 20;
    private static final long MIN_RAISED_MIB_PER_SECOND = 100;
    /** An operation index that precedes the index of every operation. */
    private static final int BEFORE_FIRST_OPERATION = -1;

    private final Forecast forecast;
    private final LoadedRing ring;
    private final Profile profile;
    private final boolean isV06;
    /** The prefix of each nodetool command, with a trailing space. Cassandra 0.6 requires the host. */
    private final String nodetool;

    private final String statusCommand;
    private final List<Instruction> instructions = new ArrayList<>();

    private Runbook(Forecast forecast, LoadedRing ring) {
        this.forecast = forecast;
        this.ring = ring;
        this.profile = forecast.change().scenario().profile();
        this.isV06 = profile == Profile.V0_6;
        this.nodetool = isV06 ? "nodetool -h localhost " : "nodetool ";
        this.statusCommand = nodetool + (isV06 ? "ring" : "status");
    }

    /**
     * Returns the instructions in order. If the change does not work, returns the instructions of its remedy, or an empty
     * list if it has no remedy.
     */
    public static List<Instruction> of(Forecast forecast, LoadedRing ring) {
        return forecast.verdict().mayWork()
                ? new Runbook(forecast, ring).buildInstructions()
                : forecast.remedy().map(remedy -> of(remedy, ring)).orElse(List.of());
    }

    private List<Instruction> buildInstructions() {
        addPreparations();
        var joiners = ring.joiningNodes();
        joiners.forEach(this::addJoinerPreparation);
        addSteps();
        addFollowUps();
        joiners.stream().filter(forecast.likely()::isStuckJoining).forEach(this::addRepeatedJoin);
        return instructions;
    }

    /** Adds what becomes of a node that is joining today, unless its join is a step of the plan. */
    private void addJoinerPreparation(NodeId node) {
        var likely = forecast.likely();
        if (likely.isReplacement(node) || likely.isStuckJoining(node)) {
            var stop = isV06 ? "# stop the process" : "sudo systemctl stop cassandra";
            addInstruction(
                    node,
                    statusCommand + " on the other nodes no longer lists " + node,
                    List.of("# abandon the join of this node", stop, "# empty its data and commit log directories"));
        } else if (forecast.plans().stream().noneMatch(plan -> plan.node().equals(node))) {
            addInstruction(
                    node,
                    untilNormal(node),
                    List.of("# this node is joining, and the plan assumes that its join continues", statusCommand));
        }
    }

    private void addRepeatedJoin(NodeId node) {
        addInstruction(
                node,
                statusCommand + " shows that " + node + " has joined",
                List.of(
                        "# if the node is still needed: once no member is down, plan its join, and start it again",
                        isV06 ? "bin/cassandra" : "sudo systemctl start cassandra"));
    }

    private void addSteps() {
        var plans = forecast.plans();
        for (int i = 0; i < plans.size(); i++) {
            Plan plan = plans.get(i);
            boolean isCoveredByNextStatement = i + 1 < plans.size() && sharesAlterStatement(plan, plans.get(i + 1));
            if (!isCoveredByNextStatement) {
                plan.facts().step().ifPresent(step -> addStep(plan, step.action()));
            }
        }
    }

    /** Returns whether two steps alter one keyspace in different datacenters. One statement sets all factors. */
    private static boolean sharesAlterStatement(Plan plan, Plan next) {
        var alter = plan.operation().request(Alter.class);
        if (alter.isEmpty() || !altersKeyspace(next, alter.get().keyspace())) {
            return false;
        }
        var nextDatacenter = next.operation().request(Alter.class).flatMap(Alter::datacenter);
        return !alter.get().datacenter().equals(nextDatacenter);
    }

    private void addFollowUps() {
        Topology after = forecast.after();
        for (String datacenter : after.ring().datacenters()) {
            if (forecast.before().nodesIn(datacenter).isEmpty()) {
                addDatacenterActivation(datacenter);
            }
        }
        if (!isV06 && removesDatacenterWithDeadNodes()) {
            addInstruction(
                    liveNode(after),
                    "every role can log in",
                    List.of(
                            "# if system_auth had ranges only on the dead nodes, recreate the lost roles and permissions"));
        }
        if (!forecast.likely().nodesWithoutData().isEmpty()) {
            instructions.add(new Instruction(
                    forecast.likely().nodesWithoutData(),
                    List.of(
                            "# these replicas lack data; in a new datacenter, a rebuild from the old one is faster",
                            fullRepair()),
                    UNTIL_COMMAND_RETURNS));
        }
        // A sequence includes its cleanups. One that has failed here may fit with the real SSTables.
        var nodesToClean = forecast.likely().cleanup().stream()
                .filter(plan -> plan.verdict().works() || forecast.change().kind() == Change.Kind.SEQUENCE)
                .map(Plan::node)
                .toList();
        if (!nodesToClean.isEmpty()) {
            instructions.add(
                    new Instruction(nodesToClean, withSnapshotCheck(nodetool + "cleanup"), UNTIL_COMMAND_RETURNS));
        }
    }

    private void addDatacenterActivation(String datacenter) {
        String enableBootstrap = isV06 ? "enable AutoBootstrap" : "remove auto_bootstrap: false";
        addInstruction(
                forecast.after().nodesIn(datacenter).get(0),
                "the loads in " + datacenter + " fit their ownership; only then send clients there",
                List.of(
                        "# add this node to the seeds of every node, and " + enableBootstrap + " in "
                                + quote(datacenter),
                        statusCommand));
    }

    private boolean removesDatacenterWithDeadNodes() {
        Topology before = forecast.before();
        return before.down().stream()
                .filter(before.ring()::isMember)
                .map(node -> before.ring().location(node).datacenter())
                .anyMatch(datacenter -> forecast.after().nodesIn(datacenter).isEmpty());
    }

    private static boolean altersKeyspace(Plan plan, Optional<String> keyspace) {
        return plan.operation()
                .request(Alter.class)
                .filter(alter -> alter.keyspace().equals(keyspace))
                .isPresent();
    }

    private void addPreparations() {
        Topology before = forecast.before();
        var remainingDatacenters = forecast.after().ring().datacenters();
        var checks = new ArrayList<>(List.of(isV06 ? statusCommand : "nodetool status; nodetool describecluster"));
        if (!before.ring().datacenters().equals(remainingDatacenters)) {
            checks.add("# clients must use LOCAL_* levels, and a local datacenter that is neither added nor removed");
        }
        String liveness = before.down().isEmpty()
                ? "every node is up"
                : "every node except " + Forecast.formatNames(List.copyOf(before.down())) + " is up";
        addInstruction(liveNode(before), liveness + ", and all have one schema version", checks);

        for (String datacenter : before.ring().datacenters()) {
            if (!remainingDatacenters.contains(datacenter)) {
                addRemovalPreparations(datacenter);
            }
        }
    }

    private void addRemovalPreparations(String datacenter) {
        Topology before = forecast.before();
        addInstruction(
                liveNode(before),
                "no client is connected to " + datacenter,
                List.of("# move the clients of " + quote(datacenter) + ": change their local datacenter"));
        var nodesToRepair = before.nodesIn(datacenter).stream()
                .filter(node -> before.isUp(node) && !isRepairedAfter(BEFORE_FIRST_OPERATION, node))
                .toList();
        if (!nodesToRepair.isEmpty()) {
            String comment = "# saves the writes that reached only " + quote(datacenter) + "; needs all replicas up";
            instructions.add(new Instruction(nodesToRepair, List.of(comment, fullRepair()), UNTIL_COMMAND_RETURNS));
        }
        if (!isV06 && forecast.plans().stream().noneMatch(plan -> altersKeyspace(plan, SYSTEM_AUTH))) {
            addInstruction(
                    liveNode(forecast.after()),
                    "no system keyspace names " + datacenter + "; otherwise plan again with --with schema.cql",
                    List.of(
                            "cqlsh -e \"DESCRIBE FULL SCHEMA\" > schema.cql; grep 'CREATE KEYSPACE system_' schema.cql"));
        }
    }

    private void addStep(Plan plan, Step.Action action) {
        if (action instanceof OperatorAction.DrainAndRestart) {
            addRestart(plan.node());
            return;
        }
        Request request = plan.operation().request(Request.class).orElseThrow();
        switch (request) {
            case Bootstrap _ -> addBootstrap(plan, request);
            case Join _ -> addInstruction(plan.node(), untilNormal(plan.node()), startCommands(plan, request));
            case Replace replace -> addReplacement(plan, replace);
            case Decommission decommission -> addDecommission(plan, decommission);
            case RemoveNode _, Assassinate _ -> addRemoval(plan, action);
            case Alter alter -> addAlter(plan, alter);
            case Rebuild rebuild -> addCommand(plan, isV06 ? fullRepair() : rebuildCommand(rebuild));
            case Move move ->
                addCommand(
                        plan,
                        nodetool + "move " + (isV06 ? "" : "-- ")
                                + quote(move.token().toString()));
            case Repair repair -> addCommand(plan, repairCommand(repair));
            case Cleanup _ -> addInstruction(plan.node(), untilReturn(plan), withSnapshotCheck(nodetool + "cleanup"));
            case FlushMemtables _ -> addCommand(plan, forAllKeyspaces("flush"));
            case UnsafeRecover _ ->
                addCommand(
                        plan,
                        "ringsim admin unsafe-recover --force --live HOST:PORT --node "
                                + quote(request.node().value()));
            case StreamRanges _, CompactTables _, TakeSnapshot _, ClearSnapshot _, LoadSnapshot _, Drain _ ->
                addCommand(plan, nodetoolCommand(request));
        }
    }

    private void addCommand(Plan plan, String command) {
        addInstruction(plan.node(), untilReturn(plan), List.of(command));
    }

    private List<String> withSnapshotCheck(String command) {
        var check = isV06 ? "ls DATA_DIRECTORY/*/snapshots" : "nodetool listsnapshots";
        return List.of(check + "  # a snapshot keeps the files that cleanup replaces; clear it first", command);
    }

    private void addRestart(NodeId node) {
        var restart = isV06 ? "# stop the process, and run bin/cassandra" : "sudo systemctl restart cassandra";
        addInstruction(
                node, statusCommand + " shows " + node + " as up on every node", List.of(nodetool + "drain", restart));
    }

    /**
     * Adds the start of a new node. A failed bootstrap is also repeated by a start, because that works on every version,
     * whereas 5.0 disables {@code nodetool bootstrap resume} (CASSANDRA-17679).
     */
    private void addBootstrap(Plan plan, Request request) {
        boolean isAlreadyJoining = ring.view().joining().containsKey(plan.node()) && !ring.isDown(plan.node());
        addInstruction(
                plan.node(),
                untilNormal(plan.node()) + durationNote(plan),
                isAlreadyJoining ? watchCommands(request) : startCommands(plan, request));
        if (!hasConsistentRangeMovement()) {
            maybeAddRepairAfter(plan, List.of(plan.node()));
        }
    }

    private void addReplacement(Plan plan, Replace request) {
        NodeId dead = request.replaced();
        if (isV06) {
            // Cassandra 0.6 has no replacement, and does not bootstrap to a token that is taken.
            addInstruction(
                    liveNode(plan.before()), statusCommand + " no longer lists " + dead, List.of(removalCommand(plan)));
        }
        addInstruction(
                plan.node(),
                untilNormal(plan.node()) + durationNote(plan) + seedListNote(dead),
                startCommands(plan, request));
        Location location = plan.after().ring().location(plan.node());
        boolean hasMoved = !location.equals(plan.before().ring().location(dead));
        maybeAddRepairAfter(
                plan, hasMoved ? liveNodesAfter(plan, plan.after().nodesIn(location.datacenter())) : receivers(plan));
    }

    private void addDecommission(Plan plan, Decommission request) {
        if (ring.view().leaving().contains(plan.node())) {
            addInstruction(plan.node(), untilGone(plan), watchCommands(request));
            return;
        }
        var command =
                nodetool + "decommission" + (request.force() && profile.isAtLeast(Profile.V4_0) ? " --force" : "");
        addInstruction(
                plan.node(),
                untilGone(plan) + "; then stop Cassandra there, and take it out of all seed lists",
                List.of(command));
    }

    private void addRemoval(Plan plan, Step.Action action) {
        boolean isForced = action instanceof OperatorAction removal && removal.isForcedRemoval();
        var commands = new ArrayList<>(List.of(removalCommand(plan)));
        if (isForced && !isV06) {
            commands.add("nodetool removenode force    # in a second shell, once the removal has stalled");
        }
        addInstruction(liveNode(plan.after()), untilGone(plan) + seedListNote(plan.node()), commands);
        maybeAddRepairAfter(
                plan,
                plan.operation().hasEffect(Effect.SKIPS_STREAMING)
                        ? liveNodesAfter(plan, plan.after().ring().nodes())
                        : receivers(plan));
    }

    private List<String> watchCommands(Request running) {
        return List.of("# the " + running.name() + " is already running", nodetool + (isV06 ? "streams" : "netstats"));
    }

    private static String untilReturn(Plan plan) {
        return UNTIL_COMMAND_RETURNS + (plan.duration().toSeconds() == 0 ? "" : durationNote(plan));
    }

    private String untilNormal(NodeId node) {
        return statusCommand + " shows " + node + " as " + (isV06 ? "Up" : "UN") + " on every node";
    }

    private String untilGone(Plan plan) {
        return statusCommand + " no longer lists " + plan.node() + durationNote(plan);
    }

    private static String durationNote(Plan plan) {
        return " (about " + Amounts.estimate(plan.duration()) + ")";
    }

    private static String seedListNote(NodeId dead) {
        return "; then take " + dead + " out of all seed lists";
    }

    private static List<NodeId> liveNodesAfter(Plan plan, List<NodeId> nodes) {
        return nodes.stream().filter(plan.after()::isUp).toList();
    }

    private static List<NodeId> receivers(Plan plan) {
        return plan.peers().stream().map(Plan.PeerPlan::to).distinct().sorted().toList();
    }

    /** Adds a repair of the nodes that neither a later step nor the end of the runbook repairs. */
    private void maybeAddRepairAfter(Plan plan, List<NodeId> nodes) {
        var unrepairedNodes = new ArrayList<>(nodes);
        unrepairedNodes.removeAll(forecast.likely().nodesWithoutData());
        unrepairedNodes.removeIf(node -> isRepairedAfter(plan.facts().index(), node));
        if (!unrepairedNodes.isEmpty()) {
            instructions.add(new Instruction(unrepairedNodes, List.of(fullRepair()), UNTIL_COMMAND_RETURNS));
        }
    }

    private boolean isRepairedAfter(int operationIndex, NodeId node) {
        return forecast.plans().stream()
                .anyMatch(later -> later.facts().index() > operationIndex
                        && later.node().equals(node)
                        && later.operation().hasRepaired());
    }

    private boolean hasConsistentRangeMovement() {
        return forecast.change().scenario().model().tuning().operations().consistentRangeMovement();
    }

    private List<String> startCommands(Plan plan, Request request) {
        boolean isStreaming = request.kind().has(Effect.STREAMS_GAINED_RANGES);
        if (isV06) {
            return List.of(
                    "# storage-conf.xml: the node must not be one of its own seeds",
                    "<AutoBootstrap>" + isStreaming + "</AutoBootstrap>",
                    initialTokenXml(plan.tokens().get(0)),
                    "# with an empty data directory",
                    "bin/cassandra");
        }

        var lines = new ArrayList<>(locationLines(plan.after().ring().location(request.node())));
        lines.addAll(List.of(
                "# cassandra.yaml: cluster_name, snitch and seeds as on the other nodes; this node is not a seed",
                "num_tokens: " + plan.tokens().size()));
        boolean hasAutoBootstrapKey = ring.config()
                .filter(yaml -> yaml.topology().keys().contains("auto_bootstrap"))
                .isPresent();
        if (!isStreaming || hasAutoBootstrapKey) {
            lines.add("auto_bootstrap: " + isStreaming);
        }

        var jvmOptions = new ArrayList<String>();
        if (request instanceof Replace replace) {
            jvmOptions.add(jvmOption("-Dcassandra.replace_address_first_boot=" + replace.replaced()));
        } else {
            lines.add(tokenSetting(plan));
        }
        if (isStreaming && !hasConsistentRangeMovement()) {
            jvmOptions.add(jvmOption("-Dcassandra.consistent.rangemovement=false"));
        }
        if (!jvmOptions.isEmpty()) {
            lines.add("# cassandra-env.sh");
            lines.addAll(jvmOptions);
        }
        lines.add("sudo systemctl start cassandra    # with an empty data directory");
        return Collections.unmodifiableList(lines);
    }

    /** Returns how the ring's snitch learns the datacenter and rack of a new node. The default is the gossiping one. */
    private List<String> locationLines(Location location) {
        String datacenter = propertyValue(location.datacenter());
        String rack = propertyValue(location.rack());
        String snitch = ring.config().map(yaml -> yaml.topology().snitch()).orElse("");
        String place = "datacenter " + datacenter + " and rack " + rack;
        if (ring.contradictions().stream().anyMatch(found -> found.input() == ImportedCluster.Unknown.SNITCH)) {
            return List.of(
                    "# the ring contradicts " + snitch + ": configure its real snitch to put the node into " + place);
        }
        return switch (snitch) {
            case "", "GossipingPropertyFileSnitch" ->
                List.of("# cassandra-rackdc.properties", "dc=" + datacenter, "rack=" + rack);
            case "PropertyFileSnitch" ->
                List.of(
                        "# cassandra-topology.properties, on every node and before this one starts, with its address",
                        "ADDRESS=" + datacenter + ":" + rack);
            case "SimpleSnitch" ->
                List.of(
                        location.equals(ImportedNode.OF_SIMPLE_SNITCH)
                                ? "# SimpleSnitch puts the node into " + place
                                : "# first replace SimpleSnitch on every node, because it cannot put this one into "
                                        + place);
            case "RackInferringSnitch" ->
                List.of("# the second and third octet of the node's address must give " + place);
            case "Ec2Snitch",
                    "Ec2MultiRegionSnitch",
                    "GoogleCloudSnitch",
                    "AzureSnitch",
                    "AlibabaCloudSnitch",
                    "CloudstackSnitch" ->
                List.of("# " + snitch + " asks the cloud: create the machine in the region and zone of " + place);
            default -> List.of("# configure " + propertyValue(snitch) + " to put the node into " + place);
        };
    }

    private static String jvmOption(String option) {
        return "JVM_OPTS=\"$JVM_OPTS " + (ShellWord.isPlain(option) ? option + '"' : '"' + quote(option));
    }

    private static String initialTokenXml(Token token) {
        var xml = new StringBuilder();
        Markup.element("InitialToken").text(token).render(xml);
        return xml.toString().strip();
    }

    /** Escapes a value of a properties file, so that the line is also harmless if it is pasted into a shell. */
    private static String propertyValue(String text) {
        var value = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~') {
                value.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                value.append(ShellWord.isPlain(String.valueOf(c)) ? "" : "\\").append(c);
            }
        }
        return value.toString();
    }

    private static String yamlValue(String text) {
        return text.matches("[\\w,-]+") ? text : stringLiteral(text);
    }

    /** Returns a string in single quotes, as CQL and YAML write it. */
    private static String stringLiteral(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /**
     * Returns the line of cassandra.yaml that determines a new node's tokens. The simulated tokens are listed only if they
     * are valid for the real ring. Tokens that were derived from {@code nodetool status} reproduce the ownership, but not
     * the real positions, so the real node must then choose its own tokens.
     */
    private String tokenSetting(Plan plan) {
        Scenario scenario = forecast.change().scenario();
        boolean isGiven = scenario.bootstraps().stream()
                .anyMatch(joining -> joining.node().equals(plan.operation().node())
                        && !joining.tokens().isEmpty());
        boolean isChosenByUser = isGiven && !ring.view().joining().containsKey(plan.node());
        if (ring.hasRealTokens() || isChosenByUser) {
            return "initial_token: "
                    + yamlValue(plan.tokens().stream().map(Token::toString).collect(Collectors.joining(",")));
        }
        var plugins = scenario.model().plugins();
        if (plugins.hasRandomTokens(profile) || !profile.isAtLeast(Profile.V3_11)) {
            return "# no initial_token or allocate_tokens_* key: the tokens are random";
        }
        if (plugins.allocateForKeyspace().isPresent() || !profile.isAtLeast(Profile.V4_0)) {
            String keyspace =
                    plugins.allocateForKeyspace().orElse(ring.keyspaces().get(0).name());
            return "allocate_tokens_for_keyspace: " + yamlValue(keyspace);
        }
        return "allocate_tokens_for_local_replication_factor: "
                + plugins.allocateForReplicas().orElse(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
    }

    private String removalCommand(Plan plan) {
        NodeId dead = plan.operation().node();
        if (isV06) {
            return nodetool + "removetoken "
                    + quote(plan.tokens().stream().map(Token::toString).collect(Collectors.joining()));
        }
        if (plan.operation().hasRequestType(Assassinate.class)) {
            return profile.isAtLeast(Profile.V3_11)
                    ? "nodetool assassinate " + quote(dead.value())
                    : "# through JMX, call unsafeAssassinateEndpoint(" + quote(dead.value())
                            + ") on org.apache.cassandra.net:type=Gossiper";
        }
        return "nodetool removenode "
                + ring.reportedNode(dead)
                        .map(ImportedNode::hostId)
                        .filter(id -> !id.isEmpty())
                        .map(ShellWord::quote)
                        .orElse("HOST_ID    # the Host ID of " + quote(dead.value()) + " in nodetool status");
    }

    private void addAlter(Plan plan, Alter alter) {
        if (isV06) {
            instructions.add(new Instruction(
                    plan.after().ring().nodes(),
                    List.of("# storage-conf.xml: change the replication of "
                            + alter.keyspace().map(ShellWord::quote).orElse("all keyspaces")
                            + ", and restart Cassandra"),
                    statusCommand + " shows the node as Up"));
            return;
        }
        addInstruction(alter.node(), "nodetool describecluster shows one schema version", alterCommands(plan, alter));

        boolean isRebuilt = alter.datacenter()
                .filter(dc -> forecast.before().nodesIn(dc).isEmpty())
                .isPresent();
        boolean replicatesAuth = alter.keyspace().equals(SYSTEM_AUTH) && alter.replicas() > 0;
        if (replicatesAuth && !isRebuilt) {
            instructions.add(new Instruction(
                    liveNodesAfter(plan, plan.after().ring().nodes()),
                    List.of(fullRepair() + " system_auth    # at once: logins can fail until it has run"),
                    UNTIL_COMMAND_RETURNS));
        }
    }

    private List<String> alterCommands(Plan plan, Alter alter) {
        var commands = new ArrayList<String>();
        for (var keyspace : plan.after().keyspaces()) {
            if (alter.keyspace().orElse(keyspace.name()).equals(keyspace.name())) {
                if (ring.imported().isPresent() && keyspace.name().equals(ImportedCluster.DEFAULT_KEYSPACE)) {
                    commands.add("# for each of your keyspaces, in place of " + keyspace.name());
                }
                commands.add("cqlsh -e " + quote(alterStatement(keyspace)));
            }
        }
        return commands;
    }

    private static String alterStatement(Keyspace keyspace) {
        var cql = new StringBuilder(
                "ALTER KEYSPACE " + CqlName.quoteIfNeeded(keyspace.name()) + " WITH replication = {'class': "
                        + stringLiteral(keyspace.replication().name()));
        for (var option : keyspace.replication().options().entrySet()) {
            String value = option.getValue();
            cql.append(", " + stringLiteral(option.getKey()) + ": "
                    + (value.matches("\\d+") ? value : stringLiteral(value)));
        }
        return cql + "}";
    }

    private String nodetoolCommand(Request request) {
        // Without its options, a command such as clearsnapshot would do more than the simulation did.
        var values = FormValues.textsOf(request);
        return values.isEmpty()
                ? nodetool + request.nodetoolName()
                : "# " + nodetool + request.nodetoolName() + " with " + values;
    }

    private String rebuildCommand(Rebuild rebuild) {
        var ranges = rebuild.ranges().stream().map(range -> "(" + range.left() + "," + range.right() + "]");
        var sources = rebuild.sources().stream().map(NodeId::value);
        return "nodetool rebuild"
                + rebuild.keyspace()
                        .filter(any -> profile.isAtLeast(Profile.V3_11))
                        .map(name -> " -ks " + quote(name))
                        .orElse("")
                + (rebuild.ranges().isEmpty() ? "" : " -ts " + quote(String.join(",", ranges.toList())))
                + (rebuild.sources().isEmpty() ? "" : " -s " + quote(String.join(",", sources.toList())))
                + rebuild.fromDatacenter().map(name -> " -- " + quote(name)).orElse("");
    }

    private String repairCommand(Repair repair) {
        var values = FormValues.textsOf(repair);
        if (values.containsKey("preview") && !profile.isAtLeast(Profile.V4_0)) {
            return "# Cassandra " + profile + " cannot preview a repair";
        }
        if (isV06) {
            var keyspace = values.remove("keyspace");
            return (keyspace == null ? fullRepair() : nodetool + "repair " + quote(keyspace))
                    + (values.isEmpty() ? "" : "    # Cassandra 0.6 has no repair options");
        }
        if (profile == Profile.V2_1) {
            values.remove("sequential"); // 2.1 repairs sequentially by default, and has no such option
        }
        return fullRepair()
                + values.entrySet().stream()
                        .sorted(Comparator.comparing(value -> value.getKey().equals("keyspace")))
                        .map(value -> " " + repairOption(value.getKey(), value.getValue()))
                        .collect(Collectors.joining());
    }

    private static String repairOption(String field, String value) {
        return switch (field) {
            case "keyspace" -> quote(value);
            case "primary_range" -> "-pr";
            case "dc" -> "-dc " + quote(value);
            case "hosts" ->
                Stream.of(value.split(",", -1)) // 2.1 does not split a list
                        .map(host -> "-hosts " + quote(host))
                        .collect(Collectors.joining(" "));
            default -> "--" + field.replace('_', '-') + (value.equals("true") ? "" : " " + quote(value));
        };
    }

    /** Returns the command for a full repair, which needs a flag since 2.2 made repairs incremental by default. */
    private String fullRepair() {
        return profile.isAtLeast(Profile.V3_11) ? "nodetool repair -full" : forAllKeyspaces("repair");
    }

    /** Returns a nodetool command for all keyspaces. Cassandra 0.6 needs one call for each ({@code NodeCmd#main}). */
    private String forAllKeyspaces(String command) {
        return isV06
                ? forecast.after().keyspaces().stream()
                        .map(keyspace -> nodetool + command + " " + quote(keyspace.name()))
                        .collect(Collectors.joining("; "))
                : nodetool + command;
    }

    /** Returns a member that is up, or any member if all are down. */
    private static NodeId liveNode(Topology topology) {
        return Collections.max(topology.ring().nodes(), Comparator.comparing(topology::isUp));
    }

    private void addInstruction(NodeId node, String waitFor, List<String> commands) {
        instructions.add(new Instruction(List.of(node), commands, waitFor));
    }

    /** Returns the name of a throttle in the profile's cassandra.yaml. */
    public static String settingName(Limit throttle, Profile profile) {
        String unit = throttle.kind() == Limit.Kind.COMPACTION_THROTTLE ? "_mb_per_sec" : "_megabits_per_sec";
        return throttle.setting().substring("model.".length()) + (profile.isAtLeast(Profile.V4_1) ? "" : unit);
    }

    /**
     * Returns the command that doubles a throttle, to at least {@link #MIN_RAISED_MIB_PER_SECOND}. Without a flag,
     * Cassandra's {@code SetStreamThroughput#execute} reads the rate as megabits.
     */
    public static String raiseCommand(Limit limit, Profile profile) {
        double bytesPerSecond = Math.max(MIN_RAISED_MIB_PER_SECOND * MIB, 2.0 * limit.bytesPerSecond());
        long mebibytes = Math.round(bytesPerSecond / MIB);
        long megabits = Math.round(bytesPerSecond / profile.bytesPerMegabit());
        String rate = profile.isAtLeast(Profile.V4_1) ? "-m " + mebibytes : Long.toString(megabits);
        return "nodetool "
                + switch (limit.kind()) {
                    case THROTTLE -> "setstreamthroughput " + rate;
                    case INTER_DC_THROTTLE -> "setinterdcstreamthroughput " + rate;
                    case ENTIRE_THROTTLE -> "setstreamthroughput -e " + mebibytes;
                    case ENTIRE_INTER_DC_THROTTLE -> "setinterdcstreamthroughput -e " + mebibytes;
                    case COMPACTION_THROTTLE -> "setcompactionthroughput " + mebibytes;
                    default -> throw new IllegalArgumentException(limit + " is not a setting");
                };
    }
}
