package io.ringsim.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;
import org.slf4j.LoggerFactory;

/**
 * An extension that adds the ends of the hosts' logs to the message of every failure: the log of this JVM, and each
 * {@code *.log} file in a {@link TempDir} field's directory or directly below it. After a test, it kills the test's
 * {@link ChildProcess}es.
 */
public final class HostLogs
        implements BeforeAllCallback,
                AfterAllCallback,
                AfterEachCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    private static final int LINES_PER_FILE = 60;

    /** Larger than the tail of a file, because all hosts in this JVM share the log. */
    private static final int EVENTS = 200;

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Logger own = (Logger) LoggerFactory.getLogger("io.ringsim");
    private final Level rootLevel = root.getLevel();
    private final @Nullable Level ownLevel = own.getLevel();
    private final PatternLayout layout = new PatternLayout();
    private final Queue<String> events = new ConcurrentLinkedQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            events.add(layout.doLayout(event));
            if (events.size() > EVENTS) {
                events.remove();
            }
        }
    };

    @Override
    public void beforeAll(ExtensionContext context) {
        layout.setContext(root.getLoggerContext());
        layout.setPattern("%date{HH:mm:ss.SSS} %level %X{akkaAddress} %logger{0}: %msg%n%ex{5}");
        layout.start();
        appender.start();
        root.addAppender(appender);
        root.setLevel(Level.WARN);
        own.setLevel(Level.INFO);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        root.detachAppender(appender);
        root.setLevel(rootLevel);
        own.setLevel(ownLevel);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        ChildProcess.killAll();
        Wait.unwatchAll();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withLogs(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withLogs(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withLogs(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withLogs(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw withLogs(context, failure);
    }

    private Throwable withLogs(ExtensionContext context, Throwable failure) throws IOException {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        var message = new StringBuilder(failure.toString());
        if (!events.isEmpty()) {
            message.append("\n--- the log of this JVM\n").append(String.join("", events));
        }
        for (var log : logs(context)) {
            var lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            message.append("\n--- ").append(log).append('\n');
            message.append(String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_PER_FILE), lines.size())));
        }
        return new AssertionError(message.toString(), failure);
    }

    private static List<Path> logs(ExtensionContext context) {
        var folders = new ArrayList<>(context.getTestInstance()
                .map(test -> AnnotationSupport.findAnnotatedFieldValues(test, TempDir.class, Path.class))
                .orElse(List.of()));
        folders.addAll(
                AnnotationSupport.findAnnotatedFieldValues(context.getRequiredTestClass(), TempDir.class, Path.class));
        return folders.stream()
                .flatMap(folder -> children(folder.toFile()))
                .flatMap(file -> file.isDirectory() ? children(file) : Stream.of(file))
                .filter(file -> file.isFile() && file.getName().endsWith(".log"))
                .map(File::toPath)
                .sorted()
                .toList();
    }

    /** Unlike {@link Files#walk}, tolerates that a running host deletes files. */
    private static Stream<File> children(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
    }
}
