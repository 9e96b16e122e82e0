package io.ringsim.server;

import static io.ringsim.server.DeploymentFiles.DIRECTORY;
import static io.ringsim.server.DeploymentFiles.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the deployment files and the workflows with the programs that read them. */
@Tag("processes")
class RealProgramsTest {
    @TempDir
    private Path folder;

    @Test
    void prometheusAcceptsItsConfigurationAndTheAlertsFire() throws Exception {
        var promtool = InstalledProgram.named("promtool");
        for (var name : List.of("prometheus.yaml", "alerts.yaml")) {
            Files.copy(DIRECTORY.resolve(name), folder.resolve(name));
        }
        Files.createFile(Files.createDirectory(folder.resolve("secrets")).resolve("ca.pem"));
        Files.writeString(folder.resolve("test.yaml"), """
            rule_files: [alerts.yaml]
            tests:
              - interval: 1h
                input_series:
                  - { series: 'ringsim_certificate_expiry_timestamp_seconds{section="cql-tls"}', values: 2595600x3 }
                  - { series: 'ringsim_certificate_expiry_timestamp_seconds{section="admin.tls"}', values: 9000000x3 }
                  - { series: 'ringsim_table_unrepaired_seconds{table="shop.orders"}', values: 254000+3600x3 }
                  - { series: 'ringsim_table_unrepaired_seconds{table="shop.notes"}', values: 86400+3600x3 }
                promql_expr_test:
                  - { expr: ALERTS, eval_time: 0h, exp_samples: [] }
                  - expr: count by (alertname, section) (ALERTS{alertstate="firing"})
                    eval_time: 2h
                    exp_samples:
                      - { labels: '{alertname="RingSimCertificateExpiring", section="cql-tls"}', value: 1 }
                      - { labels: '{alertname="RingSimRepairOverdue"}', value: 1 }
            """);

        assertThat(promtool.run(folder, "check", "config", "prometheus.yaml")).contains("rules found");
        promtool.run(folder, "test", "rules", "test.yaml");
    }

    @Test
    void composeResolvesEachHostToASeedWithItsOwnNameAddressAndVolume() throws Exception {
        var resolved =
                DeploymentFiles.parse(InstalledProgram.named("docker-compose").run(DIRECTORY, "config"));

        for (int i = 1; i <= 3; i++) {
            var name = "host" + i;
            var service = resolved.at("services", name);
            var address = service.text("networks", "ring", "ipv4_address");
            assertThat(service.mapping("environment"))
                    .containsEntry("HOST_NAME", name)
                    .containsEntry("HOST_ADDRESS", address)
                    .containsEntry("SEED_" + i, address);
            assertThat(service.elements("volumes"))
                    .extracting(volume -> volume.text("source") + ":" + volume.text("target"))
                    .contains(
                            name + ":" + DeploymentFiles.instruction("VOLUME").get(0),
                            "secrets:/etc/ringsim/secrets",
                            DIRECTORY.toRealPath().resolve("host.conf") + ":/etc/ringsim/host.conf");
        }
    }

    /** The program only warns of an unknown key or an invalid value, so its output must be empty. */
    @Test
    void systemdAcceptsTheUnit() throws Exception {
        var unit = DeploymentFiles.read("ringsim.service")
                .replace("/usr/local/bin/ringsim", DIRECTORY.resolve("ringsim").toString());
        Files.writeString(folder.resolve("ringsim.service"), unit);

        var output = InstalledProgram.named("systemd-analyze").run(folder, "verify", "./ringsim.service");

        assertThat(output).doesNotContain("ringsim.service");
    }

    @Test
    void actionlintAcceptsTheWorkflows() throws Exception {
        var workflows = new ArrayList<String>();
        try (var files = Files.newDirectoryStream(ROOT.resolve(".github/workflows"))) {
            files.forEach(file -> workflows.add(file.toString()));
        }

        assertThat(InstalledProgram.named("actionlint").run(ROOT, workflows.toArray(String[]::new)))
                .isEmpty();
    }

    @Test
    @Tag("nightly")
    void anApiServerAdmitsTheManifestsUnderTheRestrictedPodSecurityStandard() throws Exception {
        var kubectl = InstalledProgram.named("kubectl");
        int port = TestPorts.reserve();
        var processes = new ArrayList<Process>();
        try {
            startApiServer(port, processes);
            Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{ name: test, cluster: { server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true } }]
                users: [{ name: test, user: { token: test } }]
                contexts: [{ name: test, context: { cluster: test, user: test } }]
                current-context: test
                """.formatted(port));
            var config = "--kubeconfig=kubeconfig";
            Wait.untilAsserted("the API server is ready", () -> kubectl.run(folder, config, "get", "--raw=/readyz"));
            kubectl.run(folder, config, "create", "namespace", "shop");
            kubectl.run(folder, config, "label", "namespace", "shop", "pod-security.kubernetes.io/warn=restricted");

            var output = kubectl.run(
                    folder,
                    config,
                    "-n",
                    "shop",
                    "apply",
                    "--validate=strict",
                    "--warnings-as-errors",
                    "-f",
                    DIRECTORY.resolve("kubernetes").toString());

            assertThat(output).contains("statefulset.apps/ringsim created");
        } finally {
            for (var process : processes) {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private void startApiServer(int port, List<Process> processes) throws Exception {
        var etcd = InstalledProgram.named("etcd");
        var server = InstalledProgram.named("kube-apiserver");
        InstalledProgram.named("openssl").run(folder, "genrsa", "-out", "accounts.key", "2048");
        Files.writeString(folder.resolve("tokens.csv"), "test,test,test,system:masters\n");
        var clients = "http://127.0.0.1:" + TestPorts.reserve();
        processes.add(etcd.command(
                        folder,
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=http://127.0.0.1:" + TestPorts.reserve())
                .redirectOutput(folder.resolve("etcd.log").toFile())
                .start());
        processes.add(server.command(
                        folder,
                        "--etcd-servers=" + clients,
                        "--bind-address=127.0.0.1",
                        "--advertise-address=192.0.2.1",
                        "--secure-port=" + port,
                        "--cert-dir=certificates",
                        "--token-auth-file=tokens.csv",
                        "--service-cluster-ip-range=10.96.0.0/24",
                        "--service-account-issuer=test",
                        "--service-account-key-file=accounts.key",
                        "--service-account-signing-key-file=accounts.key")
                .redirectOutput(folder.resolve("kube-apiserver.log").toFile())
                .start());
    }
}
