package io.ringsim.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jline.reader.History;
import org.junit.jupiter.api.Test;

class PrivateHistoryTest {
    @Test
    void omitsEveryLineThatMayContainAPassword() {
        var out = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        var knowsNoCommand = (Target) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Target.class}, (target, method, all) -> Optional.empty());
        var console = new Console(knowsNoCommand, out, out);
        var history = new PrivateHistory(console);

        for (var line : List.of("EXPAND ON", "ALTER ROLE shop", "WITH PASSWORD =", "'tea'")) {
            history.add(line);
            console.processLine(line);
        }

        assertThat(history).extracting(History.Entry::line).containsExactly("EXPAND ON", "ALTER ROLE shop");
    }
}
