package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application under test has settings of its own for Akka and for the driver. */
@Tag("full")
class ApplicationSettingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "akka.actor.default-mailbox.mailbox-type = shop.OrdersMailbox",
                "datastax-java-driver.advanced.ssl-engine-factory.class = DefaultSslEngineFactory"
            })
    void reachNeitherTheRingNorItsSession(String setting, @TempDir Path classes) throws Exception {
        Files.writeString(classes.resolve("application.conf"), setting);
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        var ring = TestRing.ofNodes(1);
        try (var application = new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            thread.setContextClassLoader(application);
            ring.start();

            assertThat(ring.session().execute("SELECT key FROM system.local").all())
                    .hasSize(1);
        } finally {
            thread.setContextClassLoader(before);
            ring.close();
        }
    }
}
