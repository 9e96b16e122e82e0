package io.ringsim.server;

import static io.ringsim.server.DeploymentFiles.assignments;
import static io.ringsim.server.DeploymentFiles.commands;
import static io.ringsim.server.DeploymentFiles.instruction;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.server.DeploymentFiles.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts hosts as the Compose file, the systemd unit and the guide describe them, without Docker or systemd. Both use
 * the same {@code host.conf}, so two services and one machine can form one ring.
 */
@ExtendWith(HostLogs.class)
class ComposeAndSystemdTest {
    private static final String COMPOSE = "Docker Compose";
    private static final String SYSTEMD = "systemd";
    private static final int CQL_PORT = 9042;
    private static final Pattern SELECTOR = Pattern.compile("(ringsim_\\w+)(?:\\{([^}]*)})?");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=~?\"([^\"]*)\"");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Part compose = DeploymentFiles.yaml("compose.yaml");
    private final Part unit = new Part(assignments(DeploymentFiles.read("ringsim.service")));

    ComposeAndSystemdTest() throws IOException {}

    @Test
    void theGuideTheImageAndPrometheusAgreeWithTheServices() throws IOException {
        for (int i = 1; i <= 3; i++) {
            var service = compose.at("services", "host" + i);
            var address = service.text("networks", "ring", "ipv4_address");

            assertThat(commands(COMPOSE, "./create-secrets.sh").get(0)).contains(address, dnsName(service));
            assertThat(DeploymentFiles.read("prometheus.yaml")).contains(address + ":7180");
        }
        assertThat(instruction("USER")).containsExactly("10001:10001");
        assertThat(compose.text("services", "secrets", "entrypoint")).contains("-o 10001 -g 10001");
    }

    /** The image has the base system of Ubuntu, and openssl as a dependency of ca-certificates. It has no curl or wget. */
    @Test
    void theHealthCheckUsesOnlyProgramsOfTheImage() throws IOException {
        var check = compose.texts("services", "host1", "healthcheck", "test");

        assertThat(instruction("FROM")).containsExactly("eclipse-temurin:25-jre-noble");
        assertThat(check).hasSize(4).startsWith("CMD", "sh", "-c");
        assertThat(check.getLast().split("[|;&(`]+", -1))
                .extracting(command -> command.strip().split(" ", -1)[0])
                .isSubsetOf("printf", "openssl", "grep");
    }

    @Test
    void systemdRestartsAHostUnlessItWasStoppedOrItsConfigurationIsInvalid() {
        assertThat(unit.text("Restart")).isEqualTo("on-failure");
        assertThat(unit.text("RestartPreventExitStatus")).isEqualTo(Integer.toString(ExitCode.BAD_INPUT));
        assertThat(unit.text("SuccessExitStatus").split(" ", -1))
                .doesNotContain(Integer.toString(ExitCode.ENVIRONMENT), Integer.toString(ExitCode.BUG));
    }

    @Test
    @Tag("processes")
    @Tag("nightly")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere there is one loopback address")
    void theHostsFormARingThatADriverUsesAndTheAlertRulesMonitor() throws Exception {
        var network = new StandInNetwork(folder);
        network.createSecrets(COMPOSE);
        create(network, "secrets", "127.0.0.1").run(compose.texts("services", "secrets", "entrypoint"));
        var first = startService(network, "host1");
        var second = startService(network, "host2");
        var healthCheck = compose.texts("services", "host1", "healthcheck", "test");
        Wait.until("a host waits for the third", () -> first.status("https", 7180, "/ready") == 503);
        assertThat(first.shell(healthCheck.getLast() + " || echo unhealthy")).contains("unhealthy");
        network.createSecrets(SYSTEMD); // a second certificate, from the same authority
        var third = startUnit(network);
        var hosts = List.of(first, second, third);
        StandInMachine.awaitUp(hosts);

        try (var session = network.connect(first.address(), CQL_PORT)) {
            StandInNetwork.assertUses(
                    session, hosts.stream().map(StandInMachine::address).toList());
        }
        assertThatThrownBy(network.anonymousDriver(third.address(), CQL_PORT)::build)
                .hasMessageContaining("requires authentication");
        for (var port : instruction("EXPOSE")) {
            second.assertServesTls(port);
        }
        assertThat(first.run(healthCheck.subList(1, healthCheck.size()))).contains("ready");
        var exec = String.join("\n", commands(COMPOSE, "export ")) + "\n"
                + String.join("\n", commands(COMPOSE, "docker compose exec "));
        assertThat(first.shell(exec.replaceAll("docker compose exec (-e \\w+ )?host1 ", "")))
                .containsPattern("(?s)(UN .*){3}")
                .contains(third.address());
        assertThat(third.shell(commands(SYSTEMD, "ringsim status").get(0))).containsPattern("(?s)(UN .*){3}");
        var scheme = DeploymentFiles.yaml("prometheus.yaml")
                .elements("scrape_configs")
                .get(0)
                .text("scheme");
        // A host has no clock skew to export until a peer's first heartbeat.
        Wait.untilAsserted(
                "the host exports the metrics of the alerts",
                () -> assertAlertsUseOnly(Scraped.of(first.page(scheme, 7180, "/metrics"))));
        assertThat(first.log()).doesNotContain("unknown key", "Authentication is off");
    }

    /** Asserts that each metric, label and label value in the alert rules is exported. */
    private static void assertAlertsUseOnly(Scraped exported) throws IOException {
        var samples = exported.values().keySet();
        var rules = DeploymentFiles.yaml("alerts.yaml").elements("groups", "ringsim", "rules");
        var selectors = rules.stream()
                .flatMap(rule -> SELECTOR.matcher(rule.text("expr")).results())
                .toList();
        assertThat(selectors).isNotEmpty();
        for (var selector : selectors) {
            var ofMetric = samples.stream()
                    .filter(sample -> sample.split("\\{", -1)[0].equals(selector.group(1)))
                    .toList();
            assertThat(ofMetric).as(selector.group()).isNotEmpty();
            LABEL.matcher(selector.group()).results().forEach(label -> {
                for (var value : label.group(2).split("\\|", -1)) {
                    assertThat(ofMetric).anyMatch(sample -> sample.contains(label.group(1) + "=\"" + value + "\""));
                }
            });
        }
    }

    /** Returns the name that Docker's DNS has for a container's address. */
    private String dnsName(Part service) {
        return service.text("container_name") + "." + compose.text("networks", "ring", "name");
    }

    private StandInMachine startService(StandInNetwork network, String name) throws IOException {
        var service = compose.at("services", name);
        var address = network.withStandInAddresses(service.text("networks", "ring", "ipv4_address"));
        network.name(address, dnsName(service));
        var machine = create(network, name, address);
        machine.export(service.mapping("environment"));
        var command = new ArrayList<>(instruction("ENTRYPOINT"));
        command.addAll(instruction("CMD"));
        machine.start(command);
        return machine;
    }

    private StandInMachine create(StandInNetwork network, String name, String address) throws IOException {
        var machine = network.machine(name, address).withImage();
        for (var volume : compose.texts("services", name, "volumes")) {
            var parts = volume.split(":", -1);
            var source = network.directory().resolve(parts[0]);
            if (!parts[0].startsWith("./")) {
                assertThat(compose.at("volumes").has(parts[0])).as(volume).isTrue();
                machine.mount(parts[1], folder.resolve("volume-" + parts[0]));
            } else if (Files.isDirectory(source)) {
                machine.mount(parts[1], source);
            } else {
                machine.write(parts[1], Files.readString(source));
            }
        }
        return machine;
    }

    /** Installs the third machine with the commands of the guide, and starts its unit. */
    private StandInMachine startUnit(StandInNetwork network) throws Exception {
        var machine = network.machine("machine3", network.address(13));
        StandInMachine.writeJar(network.directory().resolve("ringsim.jar"));
        machine.shell(String.join("\n", commands(SYSTEMD, "install ")));
        var command = List.of(unit.text("ExecStart").split(" ", -1));
        for (var installed : List.of(command.get(0), command.get(command.size() - 1))) {
            machine.write(installed, Files.readString(machine.file(installed)));
        }
        Files.createDirectory(machine.file("/var/lib/" + unit.text("StateDirectory")));
        var variables = assignments(Files.readString(machine.file(unit.text("EnvironmentFile"))));
        machine.export(variables);
        machine.export(Map.of("HOST_NAME", "host3", "HOST_ADDRESS", requireNonNull(variables.get("SEED_3"))));
        machine.start(command);
        return machine;
    }
}
