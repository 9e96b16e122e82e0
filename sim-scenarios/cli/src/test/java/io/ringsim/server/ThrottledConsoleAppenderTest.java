package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.EchoEncoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThrottledConsoleAppenderTest {
    @Test
    void aRepeatedErrorGetsTwentyLinesAndANoticeInEachInterval() {
        var output = new ByteArrayOutputStream();
        var appender = new ThrottledConsoleAppender();
        appender.setContext(new LoggerContext());
        appender.setEncoder(new EchoEncoder<>());
        appender.start();
        appender.setOutputStream(output);

        for (int millis = 0; millis < 20_000; millis += 10) {
            var event = new LoggingEvent();
            event.setLevel(Level.ERROR);
            event.setMessage("cannot accept connection " + millis);
            event.setTimeStamp(millis);
            event.setMDCPropertyMap(Map.of());
            appender.doAppend(event);
        }

        assertThat(output.toString(StandardCharsets.UTF_8)).hasLineCount(42).contains("suppressed");
    }
}
