package io.ringsim.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlatformFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"C:", "NUL.txt", "a:stream", "dot.", ".. ", "why?"})
    void rejectsNamesThatWindowsCannotStore(String name) {
        assertThat(PlatformFiles.isValidOnWindows(name)).isFalse();
    }
}
