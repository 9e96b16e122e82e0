package io.ringsim.server;

import static io.ringsim.server.DeploymentFiles.commands;
import static io.ringsim.server.DeploymentFiles.instruction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import io.ringsim.runtime.TestTier;
import io.ringsim.server.DeploymentFiles.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts pods as the Kubernetes manifests and the guide describe them, without Kubernetes. In the nightly tier,
 * a pod also comes back at another address, and a fourth pod joins and leaves.
 */
@ExtendWith(HostLogs.class)
class KubernetesManifestsTest {
    private static final String SECTION = "Kubernetes";
    private static final String NAMESPACE = "shop";
    private static final String KUBECTL = "kubectl -n " + NAMESPACE + " ";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Part statefulSet = manifest("statefulset");
    private final Part pod = statefulSet.at("spec", "template", "spec");
    private final Part container = pod.at("containers", "ringsim");
    private final Part hostService = manifest("service");
    private final Part clientService = manifest("service-cql");
    private final Map<String, String> labels = statefulSet.mapping("spec", "template", "metadata", "labels");
    private final int cqlPort = Integer.parseInt(clientService.text("spec", "ports", "cql", "port"));

    KubernetesManifestsTest() throws IOException {}

    private static Part manifest(String name) throws IOException {
        return DeploymentFiles.yaml("kubernetes/" + name + ".yaml");
    }

    @Test
    void theSeedsCanMeetBeforeAnyOfThemIsReady() {
        assertThat(statefulSet.text("spec", "podManagementPolicy")).isEqualTo("Parallel");
        assertThat(statefulSet.text("spec", "serviceName")).isEqualTo(hostService.text("metadata", "name"));
        assertThat(hostService.mapping("spec"))
                .containsEntry("clusterIP", "None")
                .containsEntry("publishNotReadyAddresses", "true");
    }

    @Test
    void clientsResolveOnlyPodsThatAreReady() {
        assertThat(clientService.mapping("spec"))
                .containsEntry("clusterIP", "None")
                .doesNotContainKey("publishNotReadyAddresses");
    }

    @Test
    void everyManifestSelectsThePods() throws IOException {
        assertThat(List.of(
                        statefulSet.mapping("spec", "selector", "matchLabels"),
                        hostService.mapping("spec", "selector"),
                        clientService.mapping("spec", "selector"),
                        manifest("networkpolicy").mapping("spec", "podSelector", "matchLabels"),
                        manifest("poddisruptionbudget").mapping("spec", "selector", "matchLabels")))
                .containsOnly(labels);
        assertThat(manifest("poddisruptionbudget").text("spec", "maxUnavailable"))
                .isEqualTo("1");
    }

    @Test
    void theImageThePodsAndTheServicesAgree() throws IOException {
        for (var service : List.of(hostService, clientService)) {
            assertThat(service.elements("spec", "ports"))
                    .allSatisfy(port -> assertThat(port.text("port")).isEqualTo(port(port.text("name"))));
        }
        assertThat(instruction("EXPOSE"))
                .containsExactlyInAnyOrder(port("cql"), port("messages"), port("streams"), port("admin"));
        assertThat(instruction("VOLUME")).containsExactly(container.text("volumeMounts", "data", "mountPath"));
        assertThat(instruction("USER"))
                .containsExactly(
                        pod.text("securityContext", "runAsUser") + ":" + pod.text("securityContext", "runAsGroup"));
    }

    @Test
    void onlyTheGroupOfTheHostReadsTheMountedSecrets() {
        assertThat(Integer.parseInt(pod.text("volumes", "secret", "secret", "defaultMode")))
                .isEqualTo(0440);
        assertThat(pod.text("securityContext", "fsGroup")).isEqualTo(pod.text("securityContext", "runAsGroup"));
    }

    @Test
    void theImageIsBuiltFromTheJarOfTheBuild() throws IOException {
        assertThat(DeploymentFiles.ROOT.resolve("sim-scenarios/cli/pom.xml"))
                .content()
                .contains("<outputFile>${ringsim.root}/sim-scenarios/target/ringsim.jar</outputFile>");
        assertThat(DeploymentFiles.instructions("COPY"))
                .extracting(copy -> "!" + copy.get(0))
                .contains("!sim-scenarios/target/ringsim.jar")
                .isSubsetOf(
                        DeploymentFiles.read("Dockerfile.dockerignore").lines().toList());
    }

    @Test
    void theNetworkPolicyOpensEachPortOnlyToThoseWhoNeedIt() throws IOException {
        var unlabelled = Map.<String, String>of();

        assertThat(openPorts(NAMESPACE, labels))
                .containsExactlyInAnyOrder(port("messages"), port("streams"), port("cql"));
        assertThat(openPorts(NAMESPACE, Map.of("ringsim-client", "true"))).containsExactly(port("cql"));
        assertThat(openPorts("monitoring", unlabelled)).containsExactly(port("admin"));
        assertThat(openPorts(NAMESPACE, unlabelled)).isEmpty();
        assertThat(openPorts("other", labels)).isEmpty();
    }

    /** Evaluates the NetworkPolicy for connections from a pod. */
    private static Set<String> openPorts(String namespace, Map<String, String> podLabels) throws IOException {
        var open = new TreeSet<String>();
        for (var rule : manifest("networkpolicy").elements("spec", "ingress")) {
            assertThat(rule.elements("from")).isNotEmpty(); // an empty list would allow all sources
            for (var peer : rule.elements("from")) {
                boolean isNamespace = peer.has("namespaceSelector")
                        ? selects(peer.at("namespaceSelector"), Map.of("kubernetes.io/metadata.name", namespace))
                        : namespace.equals(NAMESPACE);
                if (isNamespace && (!peer.has("podSelector") || selects(peer.at("podSelector"), podLabels))) {
                    rule.elements("ports").forEach(port -> open.add(port.text("port")));
                }
            }
        }
        return open;
    }

    private static boolean selects(Part selector, Map<String, String> given) {
        return given.entrySet().containsAll(selector.mapping("matchLabels").entrySet());
    }

    private String port(String name) {
        return container.text("ports", name, "containerPort");
    }

    @Test
    @Tag("processes")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address")
    void thePodsFormARingThatADriverUsesAlsoWhileAPodIsDeleted() throws Exception {
        var network = new StandInNetwork(folder);
        network.createSecrets(SECTION);
        var pods = new ArrayList<StandInMachine>();
        for (int i = 0; i < Integer.parseInt(statefulSet.text("spec", "replicas")); i++) {
            pods.add(startPod(network, i, network.address(20 + i)));
        }
        for (var each : pods) {
            awaitReady(each);
        }
        StandInMachine.awaitUp(pods);

        var first = pods.get(0);
        try (var session = network.connect(first.address(), cqlPort)) {
            StandInNetwork.assertUses(session, addresses(pods));
            assertThatThrownBy(network.anonymousDriver(first.address(), cqlPort)::build)
                    .hasMessageContaining("requires authentication");
            for (var port : container.elements("ports")) {
                first.assertServesTls(port.text("containerPort"));
            }
            assertThat(exec(first, 0))
                    .containsPattern("(?s)(UN .*){3}")
                    .contains(pods.get(2).address());

            delete(network, pods.remove(2));
            StandInMachine.awaitUp(pods);

            try (var later = network.connect(first.address(), cqlPort)) {
                StandInNetwork.assertUses(later, addresses(pods));
            }
            if (TestTier.choose(/* byDefault= */ false, /* full= */ true)) {
                recreateAndScale(network, pods, session);
            }
        }
    }

    private void recreateAndScale(StandInNetwork network, List<StandInMachine> pods, CqlSession session)
            throws Exception {
        for (int i = 2; i <= 3; i++) {
            pods.add(startPod(network, i, network.address(30 + i)));
            awaitReady(pods.get(i));
            StandInMachine.awaitUp(pods);
            StandInNetwork.assertUses(session, addresses(pods));
        }
        pods.get(3).main().allowExit();
        assertThat(exec(pods.get(3), 3)).contains("leave completed");
        assertThat(pods.remove(3).main().awaitExit()).isZero();
        StandInMachine.awaitUp(pods);
        StandInNetwork.assertUses(session, addresses(pods));
    }

    private static List<String> addresses(List<StandInMachine> pods) {
        return pods.stream().map(StandInMachine::address).toList();
    }

    private String podName(int ordinal) {
        return statefulSet.text("metadata", "name") + "-" + ordinal;
    }

    /** Runs the guide's {@code kubectl exec} commands for a pod. */
    private String exec(StandInMachine machine, int ordinal) throws IOException {
        var prefix = KUBECTL + "exec " + podName(ordinal) + " -- ";
        return machine.shell(String.join("\n", commands(SECTION, prefix)).replace(prefix, ""));
    }

    private StandInMachine startPod(StandInNetwork network, int ordinal, String address) throws Exception {
        var domain = "." + NAMESPACE + ".svc.cluster.local";
        network.name(
                address,
                podName(ordinal) + "." + hostService.text("metadata", "name") + domain,
                hostService.text("metadata", "name") + domain,
                clientService.text("metadata", "name") + domain);
        var machine = create(network, ordinal, address);
        var command = new ArrayList<>(instruction("ENTRYPOINT"));
        command.addAll(container.texts("args"));
        machine.start(command);
        return machine;
    }

    private StandInMachine create(StandInNetwork network, int ordinal, String address) throws IOException {
        var machine =
                network.machine(address + "-" + container.text("name"), address).withImage();
        var fields = new Part(Map.of("metadata.name", podName(ordinal), "metadata.namespace", NAMESPACE));
        for (var variable : container.elements("env")) {
            var value = variable.has("value")
                    ? variable.text("value")
                    : fields.text(variable.text("valueFrom", "fieldRef", "fieldPath"));
            machine.export(Map.of(variable.text("name"), value));
        }
        for (var mount : container.elements("volumeMounts")) {
            var name = mount.text("name");
            var path = mount.text("mountPath");
            if (!pod.at("volumes").has(name)) {
                assertThat(statefulSet.elements("spec", "volumeClaimTemplates"))
                        .anyMatch(claim -> claim.text("metadata", "name").equals(name));
                var volume = folder.resolve(name + "-" + podName(ordinal));
                Files.createDirectories(volume.resolve("lost+found"));
                machine.mount(path, volume);
            } else if (pod.at("volumes", name).has("configMap")) {
                var configMap = manifest("configmap");
                assertThat(pod.text("volumes", name, "configMap", "name"))
                        .isEqualTo(configMap.text("metadata", "name"));
                for (var file : configMap.mapping("data").entrySet()) {
                    machine.write(path + "/" + file.getKey(), file.getValue());
                }
            } else if (pod.at("volumes", name).has("secret")) {
                mountSecret(network, pod.at("volumes", name, "secret"), machine, path);
            } else {
                machine.mount(path, folder.resolve(address + "-volume-" + name));
            }
        }
        return machine;
    }

    /** Mounts the files that the guide puts into the secret, with the permissions that Kubernetes gives them. */
    private static void mountSecret(StandInNetwork network, Part secret, StandInMachine machine, String path)
            throws IOException {
        var prefix = KUBECTL + "create secret generic " + secret.text("secretName") + " --from-file=";
        var source =
                network.directory().resolve(commands(SECTION, prefix).get(0).substring(prefix.length()));
        try (var files = Files.newDirectoryStream(source)) {
            for (var file : files) {
                var mounted = Files.copy(file, machine.file(path + "/" + file.getFileName()));
                int mode = secret.has("defaultMode") ? Integer.parseInt(secret.text("defaultMode")) : 0644;
                Files.setAttribute(mounted, "unix:mode", mode);
            }
        }
    }

    private void awaitReady(StandInMachine machine) {
        for (var probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            Wait.until(probe + " of " + machine.address() + " succeeds", () -> probe(machine, probe) == 200);
        }
    }

    private int probe(StandInMachine machine, String probe) {
        var get = container.at(probe, "httpGet");
        return machine.status(
                get.text("scheme").toLowerCase(Locale.ROOT),
                Integer.parseInt(port(get.text("port"))),
                get.text("path"));
    }

    /** Deletes a pod as the kubelet does. Afterwards its name does not resolve. */
    private void delete(StandInNetwork network, StandInMachine machine) throws Exception {
        assertThat(machine.run(container.texts("lifecycle", "preStop", "exec", "command")))
                .contains("drain completed");
        assertThat(probe(machine, "readinessProbe")).isEqualTo(503);
        assertThat(probe(machine, "livenessProbe")).isEqualTo(200);
        assertThat(machine.main().terminate()).isZero();
        assertThat(machine.log()).doesNotContain("unknown key", "Authentication is off");
        network.name(machine.address());
    }
}
