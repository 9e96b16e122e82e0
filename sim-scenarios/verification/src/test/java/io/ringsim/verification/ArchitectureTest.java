package io.ringsim.verification;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.Rule;
import io.ringsim.network.WireMessage;
import io.ringsim.probe.Probe;
import io.ringsim.verdict.Violation;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules of the code structure. The poms enforce the dependencies between modules. */
@Tag("full")
class ArchitectureTest {
    private static final JavaClasses OURS = MainClasses.ALL;

    private static final String[] CORE = {
        "io.ringsim.ring..",
        "io.ringsim.data..",
        "io.ringsim.schema..",
        "io.ringsim.runtime..",
        "io.ringsim.network..",
        "io.ringsim.spi..",
        "io.ringsim.probe..",
        "io.ringsim.input..",
        "io.ringsim.client..",
        "io.ringsim.coordinator..",
        "io.ringsim.operation..",
        "io.ringsim.node.."
    };

    @Test
    void ofCoreOnlyTheCodecTouchesJackson() {
        noClasses()
                .that()
                .resideInAnyPackage(CORE)
                .and()
                .resideOutsideOfPackage("io.ringsim.network.wire")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.fasterxml..")
                .check(OURS);
    }

    @Test
    void onlyHoconFileParsesHoconThatIsNotAConstant() {
        var parsers = new TreeSet<String>();
        for (var type : OURS.that(JavaClass.Predicates.resideOutsideOfPackage("io.ringsim.bench.."))) {
            for (var access : type.getAccessesFromSelf()) {
                boolean parses = access.getTargetOwner().getPackageName().startsWith("com.typesafe.config")
                        && access.getName().matches("parse(String|File|URL|Reader).*");
                if (parses && !access.getOrigin().getName().equals("<clinit>")) {
                    parsers.add(type.getSimpleName());
                }
            }
        }
        assertThat(parsers).containsExactly("HoconFile");
    }

    /** A collection pauses the whole application that embeds a ring. The command and the benchmarks own their JVMs. */
    @Test
    void noLibraryCodeRequestsAGarbageCollection() {
        var callers = new TreeSet<String>();
        for (var type : OURS.that(JavaClass.Predicates.resideOutsideOfPackage("io.ringsim.bench.."))) {
            for (var access : type.getAccessesFromSelf()) {
                if (access.getTargetOwner().getPackageName().startsWith("java.lang")
                        && access.getName().equals("gc")) {
                    callers.add(type.getName());
                }
            }
        }
        assertThat(callers).containsExactly("io.ringsim.cli.HeapGuard");
    }

    @Test
    void onlyTheWiringKnowsMoreThanOneSubsystem() {
        var knowing = new TreeSet<String>();
        for (var ours : OURS) {
            if (ours.getPackageName().matches("io.ringsim.(process|hardware)")
                    || List.of("io.ringsim.host.HostWiring", "io.ringsim.host.NodeHooks")
                            .contains(ours.getName())
                    || ours.getPackageName().startsWith("io.ringsim.bench")) {
                continue;
            }
            long subsystems = ours.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getName())
                    .filter(name -> name.equals("io.ringsim.gossip.cluster.ClusterLayer")
                            || name.equals("io.ringsim.gossip.simulated.SimulatedClusterLayer")
                            || name.equals("io.ringsim.storage.sized.SizedStorage")
                            || name.equals("io.ringsim.storage.Storage")
                            || name.equals("io.ringsim.streaming.Streamer"))
                    .distinct()
                    .count();
            if (subsystems > 1) {
                knowing.add(ours.getName());
            }
        }
        assertThat(knowing).isEmpty();
    }

    @Test
    void observersCanOnlyReadTheRing() {
        var observers = Stream.of("check", "history", "explain", "trace", "report")
                .map(name -> "io.ringsim." + name + "..")
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAnyPackage(observers)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "io.ringsim.process.RunningRing|io.ringsim.process.RunningNode|io.ringsim.runtime.Simulation")
                .check(OURS);

        var calls = new TreeSet<String>();
        for (var observer : OURS.that(JavaClass.Predicates.resideInAnyPackage(observers))) {
            for (var access : observer.getAccessesFromSelf()) {
                if (access.getTargetOwner()
                        .getSimpleName()
                        .matches("SimulatedNetwork|Deployment|BackgroundTraffic|NodeProbes|NodeDisks")) {
                    calls.add(access.getName());
                }
            }
        }
        assertThat(calls)
                .isNotEmpty()
                .allMatch(
                        name -> name.matches(
                                "observe.*|decode|obeysEviction|usesDataChannels|delaysIfClear|serializes|transferCosts|failure|requestRate|initial|shapeOf|forecast|orUnlimited|timeBelowThrottle"));
    }

    @Test
    void theTwoTopologyProtocolsDoNotKnowEachOther() {
        var logged = "io\\.ringsim\\.operation\\.logged\\..*";
        var gossiped = "io\\.ringsim\\.operation\\.gossiped\\..*";
        noClasses()
                .that()
                .haveNameMatching(logged)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(gossiped)
                .check(OURS);
        noClasses()
                .that()
                .haveNameMatching(gossiped)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(logged)
                .check(OURS);
    }

    @Test
    void theThreeMembershipsDoNotKnowEachOther() {
        slices().matching("io.ringsim.gossip.(*)..")
                .should()
                .notDependOnEachOther()
                .check(OURS);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching("io.ringsim.(**)").should().beFreeOfCycles().check(OURS);
    }

    @Test
    void topLevelPackagesWithTheirSubpackagesAreFreeOfCycles() {
        slices().matching("io.ringsim.(*)..").should().beFreeOfCycles().check(OURS);
    }

    /** The packages of the simulator, in the direction of a run. Those on one line may depend on each other. */
    private static final List<String> SIMULATOR = List.of(
            "verdict",
            "setup",
            "hardware",
            "process",
            "workload",
            "metric",
            "sim",
            "scenario",
            "history",
            "check",
            "file",
            "run",
            "explain trace report sweep experiment plan testkit");

    private static String[] packages(List<String> lines) {
        return lines.stream()
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .map(name -> "io.ringsim." + name + "..")
                .toArray(String[]::new);
    }

    /** In particular, nothing that acts depends on the checks, the metrics or the reports, except the run. */
    @Test
    void noPackageOfTheSimulatorDependsOnALaterOne() {
        for (int i = 1; i < SIMULATOR.size(); i++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(packages(SIMULATOR.subList(i - 1, i)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages(SIMULATOR.subList(i, SIMULATOR.size())))
                    .check(OURS);
        }
    }

    /** The verdict and the result name what no check finds: a failed test, a step that never began, an unmet expectation. */
    @Test
    void onlyChecksFindViolations() {
        var finders = new TreeSet<String>();
        for (var call : OURS.get(Violation.class).getMethodCallsToSelf()) {
            var caller = call.getOriginOwner();
            if (call.getTarget().getName().matches("of|thrown")
                    && !caller.getPackageName().matches("io\\.ringsim\\.(check|verdict).*")) {
                finders.add(caller.getName().replaceFirst("\\$.*", ""));
            }
        }
        assertThat(finders).containsOnly("io.ringsim.run.RunVerdict", "io.ringsim.history.RunResult");
    }

    @Test
    void onlyTheRulesGrantExemptions() {
        noClasses()
                .that()
                .resideOutsideOfPackage(Rule.class.getPackageName())
                .should()
                .callMethod(Rule.class, "because", String.class)
                .orShould()
                .callConstructor(Exemption.class, Rule.class, String.class)
                .check(OURS);
    }

    @Test
    void everyRuleIsApplied() {
        var unused = new TreeSet<>(Stream.of(Rule.values()).map(Rule::name).toList());
        OURS.get(Rule.class).getFieldAccessesToSelf().stream()
                .filter(access -> !access.getOriginOwner().isEquivalentTo(Rule.class))
                .forEach(access -> unused.remove(access.getName()));
        assertThat(unused).isEmpty();
    }

    @Test
    void noPackageIsSplitBetweenModules() {
        var modules = new TreeMap<String, Set<String>>();
        for (var ours : OURS) {
            var file = ours.getSource().orElseThrow().getUri().toString();
            modules.computeIfAbsent(ours.getPackageName(), any -> new TreeSet<>())
                    .add(file.substring(0, file.lastIndexOf("/io/ringsim/")));
        }
        modules.values().removeIf(one -> one.size() == 1);
        assertThat(modules).isEmpty();
    }

    @Test
    void onlyTheCommandConfiguresLogging() {
        var configurations = Repository.files()
                .filter(file -> file.contains("/src/main/resources/") && !file.startsWith("examples/"))
                .filter(file -> file.matches(".*/(logback|log4j|logging|simplelogger|org\\.slf4j)[^/]*"));

        // Only the isolated class loader of ringsim-junit looks below META-INF/ringsim.
        assertThat(configurations)
                .containsExactlyInAnyOrder(
                        "sim-scenarios/cli/src/main/resources/logback.xml",
                        "sim-scenarios/junit/src/main/resources/META-INF/ringsim/META-INF/services/org.slf4j.spi.SLF4JServiceProvider");
    }

    /** A probe that no code reaches would be listed as not reached by every sweep. */
    @Test
    void everyProbeIsPlacedInProductCode() {
        var unplaced = new TreeSet<>(Stream.of(Probe.values()).map(Probe::name).toList());
        OURS.get(Probe.class).getFieldAccessesToSelf().stream()
                .filter(access -> !access.getOriginOwner()
                        .getPackageName()
                        .matches("io.ringsim.(probe|scenario|process|run|history|file|cli).*"))
                .forEach(access -> unplaced.remove(access.getName()));
        assertThat(unplaced).isEmpty();
    }

    @Test
    void everyWireMessageIsARecord() {
        classes()
                .that()
                .areAssignableTo(WireMessage.class)
                .and()
                .areNotInterfaces()
                .should()
                .beRecords()
                .check(OURS);
    }

    @Test
    void everyActorHasAPrivateConstructorAndNoPublicMutableField() {
        classes()
                .that()
                .areTopLevelClasses()
                .should(new ArchCondition<JavaClass>("be made by create() only, and show no mutable field") {
                    @Override
                    public void check(JavaClass actor, ConditionEvents events) {
                        boolean makesBehaviors = actor.getMethods().stream()
                                .anyMatch(method -> method.getName().equals("create")
                                        && method.getModifiers().contains(JavaModifier.STATIC)
                                        && method.getRawReturnType().isEquivalentTo(Behavior.class));
                        if (!makesBehaviors) {
                            return;
                        }
                        actor.getConstructors().stream()
                                .filter(constructor ->
                                        !constructor.getModifiers().contains(JavaModifier.PRIVATE))
                                .forEach(constructor -> events.add(SimpleConditionEvent.violated(
                                        actor, constructor.getFullName() + " is not private")));
                        actor.getFields().stream()
                                .filter(field -> field.getModifiers().contains(JavaModifier.PUBLIC)
                                        && !field.getModifiers().contains(JavaModifier.FINAL))
                                .forEach(field -> events.add(SimpleConditionEvent.violated(
                                        actor, field.getFullName() + " is public and mutable")));
                    }
                })
                .check(OURS);
    }

    /** Messages that a package ignores on purpose, although it handles other messages of the same protocol. */
    private static final String LEFT_ALONE = """
        host: Membership$DiscoveryCompleted Membership$PeersUp Membership$PeersDown Membership$GenerationRaised
        gossip.cassandra: GossipMessage$Echo GossipMessage$EchoReply
        gossip.simulated: ClusterMessage$Heartbeat ClusterMessage$HeartbeatReply
        node: Membership$EndpointRemoved
        host: RangeStreamer$Progress
        node.log: Membership$GenerationRaised
        operation: RangeStreamer$Prepared RangeStreamer$Progress
        run: Node$Diverged Node$Streamed Node$StreamedForPeer
        run: ClientCommand$Read ClientCommand$ReadRange ClientCommand$Traced ClientCommand$StoreTrace ClientCommand$GetTraces
        """;

    /**
     * A new message fails this test until its actor handles it, and so does every package that distinguishes other
     * messages of its protocol. Otherwise the message would be ignored silently.
     */
    @Test
    void everyHandlerOfAProtocolNamesEachOfItsMessages() throws IOException {
        var named = new TreeMap<String, Set<String>>();
        var cases = new TreeMap<String, Set<String>>();
        for (var ours : OURS) {
            // The steps of an operation's actor span several packages. The services are separate actors.
            var handler = ours.getPackageName().replaceFirst("(?<=\\.operation)\\.(?!service).*", "");
            named.computeIfAbsent(handler, any -> new TreeSet<>()).addAll(named(ours));
            cases.computeIfAbsent(handler, _ -> new TreeSet<>()).addAll(casesOf(ours));
        }
        var unhandled = new TreeSet<String>();
        for (var protocol : OURS) {
            if (isProtocol(protocol)) {
                named.forEach((handler, names) -> {
                    if (isOfActorIn(handler, protocol)
                            || (!OBSERVERS.matcher(handler).matches() && isDistinguished(protocol.reflect(), names))) {
                        unnamed(protocol.reflect(), names, requireNonNull(cases.get(handler)))
                                .forEach(message -> unhandled.add(handler + " " + message.getName()));
                    }
                });
            }
        }
        LEFT_ALONE.lines().forEach(line -> {
            var parts = line.split(": ", 2);
            for (var message : parts[1].split(" ", -1)) {
                unhandled.removeIf(
                        each -> each.startsWith("io.ringsim." + parts[0] + " ") && each.endsWith("." + message));
            }
        });
        assertThat(unhandled).isEmpty();
    }

    /** The packages that watch the messages of other actors, and need only some of them. */
    private static final Pattern OBSERVERS =
            Pattern.compile("io\\.ringsim\\.(bench|report|check|hardware|history|process|trace|workload)\\b.*");

    private static boolean isProtocol(JavaClass type) {
        return type.getSimpleName().matches(".*(Command|Message|Event|Task)")
                && type.reflect().isSealed();
    }

    private static boolean isOfActorIn(String handler, JavaClass protocol) {
        return protocol.getPackageName().equals(handler)
                && protocol.getSimpleName().matches("Command|Message")
                && protocol.getEnclosingClass().stream()
                        .flatMap(actor -> actor.getMethods().stream())
                        .anyMatch(method -> method.getRawReturnType().isEquivalentTo(Behavior.class));
    }

    private static boolean isDistinguished(Class<?> protocol, Set<String> named) {
        return Stream.of(protocol.getPermittedSubclasses())
                        .filter(message -> !message.isEnum() && named.contains(message.getName()))
                        .count()
                > 1;
    }

    /** Returns the types that a class refers to by instanceof, by a class literal, or by a field access. */
    private static Set<String> named(JavaClass handler) {
        var named = new TreeSet<String>();
        handler.getInstanceofChecks()
                .forEach(type -> named.add(type.getRawType().getName()));
        handler.getReferencedClassObjects()
                .forEach(type -> named.add(type.getRawType().getName()));
        handler.getFieldAccessesFromSelf()
                .forEach(access -> named.add(access.getTargetOwner().getName()));
        return named;
    }

    /** Returns the types in the cases of a class's pattern switches, which ArchUnit does not see. */
    private static List<String> casesOf(JavaClass handler) throws IOException {
        try (var bytes = handler.getSource().orElseThrow().getUri().toURL().openStream()) {
            var cases = new ArrayList<String>();
            for (var entry : ClassFile.of().parse(bytes.readAllBytes()).constantPool()) {
                if (entry instanceof InvokeDynamicEntry call && call.name().equalsString("typeSwitch")) {
                    for (var label : call.bootstrap().arguments()) {
                        if (label instanceof ClassEntry type) {
                            cases.add(type.asInternalName().replace('/', '.'));
                        }
                    }
                }
            }
            return cases;
        }
    }

    /**
     * Returns the unhandled messages. Skips non-sealed interfaces, whose implementations are checked in their own
     * packages.
     */
    private static Stream<Class<?>> unnamed(Class<?> protocol, Set<String> named, Set<String> cases) {
        return Stream.of(protocol.getPermittedSubclasses())
                .filter(message -> !named.contains(message.getName()) && !cases.contains(message.getName()))
                .filter(message -> message.isSealed() || !message.isInterface())
                .flatMap(message ->
                        message.isSealed() && !message.isEnum() ? unnamed(message, named, cases) : Stream.of(message));
    }

    @Test
    void noClassOrPackageHasAGenericName() {
        noClasses()
                .should()
                .haveNameMatching(".*\\.([A-Za-z]*(Util|Utils|Helper|Manager|Impl)|I[A-Z][a-z]\\w*|Abstract\\w*)")
                .check(OURS);
        noClasses()
                .should()
                .resideInAnyPackage("..core..", "..util..", "..common..", "..impl..", "..model..")
                .check(OURS);
    }

    @Test
    void everyPackageIsNullMarked() {
        var unmarked = new TreeSet<String>();
        for (var ours : OURS.that(alwaysTrue())) {
            if (!ours.getPackage().isAnnotatedWith(NullMarked.class)) {
                unmarked.add(ours.getPackageName());
            }
        }
        assertThat(unmarked).isEmpty();
    }

    /**
     * Java initializes an interface with default methods before the classes that implement it. If the interface reads a
     * constant of such a class, and the class is used first, the interface's constant stays null. That once made a host
     * fail after a restart.
     */
    @Test
    void noInterfaceWithDefaultMethodsTakesConstantsFromItsImplementations() {
        var cycles = new TreeSet<String>();
        for (var ours : OURS) {
            boolean hasDefaults = ours.isInterface()
                    && Stream.of(ours.reflect().getDeclaredMethods()).anyMatch(Method::isDefault);
            ours.getStaticInitializer().filter(any -> hasDefaults).stream()
                    .flatMap(initializer -> initializer.getAccessesFromSelf().stream())
                    .filter(access -> !(access instanceof JavaConstructorCall)
                            && !access.getTargetOwner().equals(ours))
                    .filter(access -> access.getTargetOwner().isAssignableTo(ours.getName()))
                    .forEach(access -> cycles.add(ours.getSimpleName() + " and "
                            + access.getTargetOwner().getSimpleName()));
        }
        assertThat(cycles).isEmpty();
    }
}
