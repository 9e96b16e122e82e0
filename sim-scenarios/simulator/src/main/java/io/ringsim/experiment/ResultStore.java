package io.ringsim.experiment;

import io.ringsim.file.PluginJars;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.history.RunResult;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.report.FolderFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The saved results of one variant, from which a sweep resumes. Each seed has one file, with a checksum and a
 * fingerprint of the scenario and the build. A file that is damaged or has another fingerprint is not used.
 */
public final class ResultStore {
    private static final int MAX_RESULT_BYTES = 1 << 28;
    private static final WireCodec CODEC = new WireCodec(MAX_RESULT_BYTES);

    /** The system properties that can change a result. Those that only affect the terminal or logging are excluded. */
    private static final String RELEVANT_PROPERTIES = "(akka|config|ringsim)\\.(?!std(out|err)\\.tty|columns|log$).*";

    private final Path folder;
    private final byte[] fingerprint;

    /** Opens the store, and creates its directory. {@code build} is the result of {@link #buildFingerprint}. */
    public ResultStore(VariantFolder variant, String build) {
        folder = variant.path().resolve(".results");
        fingerprint = FolderFiles.digest(
                        build + ScenarioWriter.write(variant.scenario().withSeed(0)))
                .getBytes(StandardCharsets.UTF_8);
        FolderFiles.create(folder);
    }

    /** Identifies everything besides the scenario and the seed that can change a result: code, plug-ins, JDK and configuration. */
    public static String buildFingerprint() {
        var parts = new TreeSet<>(List.of(Runtime.version().toString(), PluginJars.fingerprint()));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.matches(RELEVANT_PROPERTIES))
                .forEach(name -> parts.add(name + "=" + System.getProperty(name)));
        Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(Files::exists)
                .forEach(entry -> parts.addAll(describeFiles(entry)));
        return FolderFiles.digest(parts.toString());
    }

    private static List<String> describeFiles(Path classPathEntry) {
        try (var files = Files.walk(classPathEntry)) {
            return files.map(Path::toFile)
                    .filter(file -> Stream.of(".jar", ".class", ".conf").anyMatch(file.getName()::endsWith))
                    .map(file -> file.getName() + " " + file.length() + " " + file.lastModified())
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Saves a result, replacing any earlier result of its seed. */
    public void save(RunResult result) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(fingerprint);
            out.write(CODEC.write(result));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        FolderFiles.write(file(result.seed()), bytes.toByteArray());
    }

    /** Returns whether the seed has a file, usable or not. */
    public boolean hasFile(long seed) {
        return Files.exists(file(seed));
    }

    /** Returns the result of a seed, or empty if its file is missing, damaged or outdated. */
    public Optional<RunResult> find(long seed) {
        var content = read(seed)
                .filter(this::isCurrent)
                .map(bytes -> Arrays.copyOfRange(bytes, fingerprint.length, bytes.length));
        try {
            return content.isEmpty() ? Optional.empty() : Optional.of(CODEC.read(RunResult.class, content.get()));
        } catch (UnreadableException unusable) {
            return Optional.empty();
        }
    }

    /** Returns whether the seed has an intact file of another scenario or build. */
    public boolean isOutdated(long seed) {
        return read(seed).filter(bytes -> !isCurrent(bytes)).isPresent();
    }

    /** Returns the content of a seed's file, or empty if it is missing or fails its checksum. */
    private Optional<byte[]> read(long seed) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file(seed))))) {
            return Optional.of(in.readAllBytes());
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    private boolean isCurrent(byte[] content) {
        return Arrays.equals(Arrays.copyOf(content, fingerprint.length), fingerprint);
    }

    /** Returns a result that this command has saved or found before. */
    public RunResult get(long seed) {
        return find(seed)
                .orElseThrow(() -> new UncheckedIOException(new IOException(file(seed)
                        + " was changed during the sweep; give concurrent sweeps separate --out directories")));
    }

    private Path file(long seed) {
        return folder.resolve(seed + ".gz");
    }
}
