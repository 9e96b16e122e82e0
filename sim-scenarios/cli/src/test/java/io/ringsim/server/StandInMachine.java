package io.ringsim.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Main;
import io.ringsim.runtime.OtherJvm;
import io.ringsim.streaming.channel.Tls;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a container or a machine. A directory is its file system, and symbolic links are its mounts. Commands,
 * variables and files are used as written, except for paths, addresses, the admin port and file owners.
 */
final class StandInMachine {
    private static final int ADMIN_PORT = 7180;
    private static final Pattern PATH =
            Pattern.compile("/(etc/ringsim|etc/systemd|opt/ringsim|run/secrets|usr/local/bin|var/lib/ringsim)");

    private final StandInNetwork network;
    private final Path root;
    private final String address;
    private final int adminPort = TestPorts.reserve();
    private final Map<String, String> environment = new TreeMap<>();
    private @Nullable ChildProcess main;

    StandInMachine(StandInNetwork network, Path root, String address) throws IOException {
        this.network = network;
        this.root = Files.createDirectories(root);
        this.address = address;
    }

    String address() {
        return address;
    }

    private String localized(String text) {
        return PATH.matcher(network.withStandInAddresses(text)
                        .replace("bind-address = \"0.0.0.0\"", "bind-address = \"" + address + "\"")
                        .replaceAll("\\b" + ADMIN_PORT + "\\b", Integer.toString(adminPort))
                        .replaceAll(" -[og] (10001|ringsim)\\b", ""))
                .replaceAll(Matcher.quoteReplacement(root.toString()) + "$0");
    }

    /** Returns the file at an absolute path of this machine, and creates its directory. */
    Path file(String path) throws IOException {
        var file = root.resolve(path.substring(1));
        Files.createDirectories(file.getParent());
        return file;
    }

    void write(String path, String content) throws IOException {
        Files.writeString(file(path), localized(content));
    }

    void mount(String path, Path volume) throws IOException {
        Files.createSymbolicLink(file(path), Files.createDirectories(volume));
    }

    void export(Map<String, String> variables) {
        variables.forEach((name, value) -> environment.put(name, localized(value)));
    }

    /** Adds the files and the variables of the Dockerfile. */
    StandInMachine withImage() throws IOException {
        for (var copy : DeploymentFiles.instructions("COPY")) {
            if (copy.get(0).equals("sim-scenarios/target/ringsim.jar")) {
                writeJar(file(copy.get(1)));
            } else {
                write(copy.get(1), Files.readString(DeploymentFiles.ROOT.resolve(copy.get(0))));
                assertThat(file(copy.get(1)).toFile().setExecutable(true)).isTrue();
            }
        }
        export(DeploymentFiles.assignments(String.join(" ", DeploymentFiles.instruction("ENV"))));
        return this;
    }

    /** Links to the packaged jar, or else writes an executable jar whose manifest names the classes of this build. */
    static void writeJar(Path jar) throws IOException {
        var packaged = PackagedJar.find();
        if (packaged.isPresent()) {
            Files.createSymbolicLink(jar, packaged.get().toAbsolutePath());
            return;
        }
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Main.class.getName());
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(OtherJvm.classPath().split(File.pathSeparator))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    private ProcessBuilder process(List<String> command) throws IOException {
        var words = new ArrayList<>(List.of("env")); // searches the PATH of the new process
        command.forEach(word -> words.add(localized(word)));
        var process = new ProcessBuilder(words)
                .directory(network.directory().toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"));
        process.environment().putAll(environment);
        var first = file("/usr/local/bin") + ":" + OtherJvm.thisJavaHome().resolve("bin") + ":";
        process.environment().merge("PATH", first, (path, added) -> added + path);
        var options = new ArrayList<>(TestHosts.OPTIONS);
        options.addAll(PackagedJar.launcherOptions());
        options.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xmn32m", "-Xmx384m"));
        options.addAll(List.of("-Dsun.net.inetaddr.ttl=0", "-Djdk.net.hosts.file=" + network.hostsFile()));
        process.environment().put("_JAVA_OPTIONS", String.join(" ", options));
        return process;
    }

    /** Starts the main process. */
    void start(List<String> command) throws IOException {
        main = ChildProcess.start(
                name(), process(command).redirectOutput(file("/main.log").toFile()));
    }

    private String name() {
        return String.valueOf(root.getFileName());
    }

    /** Runs a command, which must succeed, and returns its output. */
    String run(List<String> command) throws IOException {
        var output = file("/command.log");
        var process =
                ChildProcess.start(command + " on " + name(), process(command).redirectOutput(output.toFile()));
        assertThat(process.awaitExit())
                .as("the exit code of %s on %s", command, name())
                .isZero();
        return Files.readString(output);
    }

    String shell(String script) throws IOException {
        return run(List.of("sh", "-ec", script));
    }

    ChildProcess main() {
        return requireNonNull(main);
    }

    String log() throws IOException {
        return Files.readString(file("/main.log"));
    }

    /** Waits until all machines are ready, and see exactly each other's nodes up. */
    static void awaitUp(List<StandInMachine> machines) {
        for (var machine : machines) {
            Wait.untilAsserted(machine.name() + " is ready, and sees the others up", () -> {
                assertThat(machine.status("https", ADMIN_PORT, "/ready")).isEqualTo(200);
                assertThat(machine.page("https", ADMIN_PORT, "/status?format=text")
                                .lines())
                        .filteredOn(line -> line.startsWith("UN"))
                        .hasSameSizeAs(machines);
            });
        }
    }

    /** Returns the status of a response from outside the machine, or 0 if there is no response. */
    int status(String scheme, int port, String path) {
        try {
            var connection = open(scheme, port, path);
            int status = connection.getResponseCode();
            connection.disconnect();
            return status;
        } catch (IOException notListening) {
            return 0;
        }
    }

    String page(String scheme, int port, String path) throws IOException {
        try (var body = open(scheme, port, path).getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpsURLConnection open(String scheme, int port, String path) throws IOException {
        var uri = URI.create(localized(scheme + "://" + address + ":" + port + path));
        var connection = (HttpsURLConnection) uri.toURL().openConnection();
        connection.setSSLSocketFactory(network.tls().getSocketFactory());
        connection.setHostnameVerifier((name, session) -> true); // like the kubelet, which connects by address
        connection.setReadTimeout((int) Wait.LIMIT.toMillis());
        return connection;
    }

    /** Asserts that a port is open, and proves the ring's secret to hosts, or else has a certificate of its authority. */
    void assertServesTls(String port) throws IOException {
        boolean isForHosts = List.of("25520", "25521").contains(port);
        var client = isForHosts ? Tls.ofSecret(network.directory().resolve("secrets/host/ring-secret")) : network.tls();
        try (var socket =
                (SSLSocket) client.getSocketFactory().createSocket(address, Integer.parseInt(localized(port)))) {
            socket.setSoTimeout((int) Wait.LIMIT.toMillis());
            socket.startHandshake();
            assertThat(socket.getSession().getPeerPrincipal().getName())
                    .isEqualTo(isForHosts ? "CN=ringsim" : "CN=RingSim host");
        }
    }
}
