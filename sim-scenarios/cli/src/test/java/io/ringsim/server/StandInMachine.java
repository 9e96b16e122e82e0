package io.ringsim.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Main;
import io.ringsim.runtime.OtherJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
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
    private static final int TIMEOUT_SECONDS = 120;
    private static final Pattern PATH = Pattern.compile(
            "/(etc/ringsim|etc/systemd|opt/ringsim|run/ringsim|run/secrets|usr/local/bin|var/lib/ringsim)");

    private final StandInNetwork network;
    private final Path root;
    private final String address;
    private final int adminPort = TestLan.freePort();
    private final Map<String, String> environment = new TreeMap<>();
    private @Nullable Process main;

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

    /** Writes an executable jar whose manifest names the classes of this build. */
    static void writeJar(Path jar) throws IOException {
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
        process.environment()
                .put(
                        "_JAVA_OPTIONS",
                        "-XX:TieredStopAtLevel=1 -Xmn32m -Xmx384m -Dringsim.host.ring-delay=1s"
                                + " -Dsun.net.inetaddr.ttl=0 -Djdk.net.hosts.file=" + network.hostsFile());
        return process;
    }

    /** Starts the main process. */
    void start(List<String> command) throws IOException {
        main = process(command).redirectOutput(file("/log").toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(main::destroyForcibly)); // if the build is interrupted
    }

    /** Runs a command, which must succeed, and returns its output. */
    String run(List<String> command) throws IOException, InterruptedException {
        var process = process(command).redirectOutput(file("/output").toFile()).start();
        int exitCode = exitCode(process);
        var output = Files.readString(file("/output"));
        assertThat(exitCode).as("%s: %s", command, output).isZero();
        return output;
    }

    String shell(String script) throws IOException, InterruptedException {
        return run(List.of("sh", "-ec", script));
    }

    private static int exitCode(Process process) throws InterruptedException {
        boolean hasEnded = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        return hasEnded ? process.exitValue() : -1;
    }

    /** Waits until the main process has ended, and returns its exit code. */
    int awaitExit() throws InterruptedException {
        return exitCode(requireNonNull(main));
    }

    /** Sends SIGTERM to the main process, and returns its exit code. */
    int terminate() throws InterruptedException {
        requireNonNull(main).destroy();
        return awaitExit();
    }

    void kill() {
        if (main != null) {
            main.destroyForcibly().onExit().join();
        }
    }

    String log() {
        try {
            return Files.readString(file("/log"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Waits for a condition, and fails at once if the main process ends. */
    void await(String what, BooleanSupplier condition) {
        TestHost.await(root.getFileName() + ": " + what, () -> {
            assertThat(requireNonNull(main).isAlive()).as(this::log).isTrue();
            return condition.getAsBoolean();
        });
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
        connection.setReadTimeout(TIMEOUT_SECONDS * 1000);
        return connection;
    }

    /** Asserts that a port is open, and presents a certificate of the ring's authority. */
    void assertServesTls(String port) throws IOException {
        try (var socket =
                (SSLSocket) network.tls().getSocketFactory().createSocket(address, Integer.parseInt(localized(port)))) {
            socket.setSoTimeout(TIMEOUT_SECONDS * 1000);
            socket.startHandshake();
            assertThat(socket.getSession().getPeerPrincipal().getName()).isEqualTo("CN=RingSim host");
        }
    }
}
