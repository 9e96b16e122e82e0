package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anOrderSurvivesTheReplacementOfAMember(@TempDir Path directory) {
        assertThat(Main.run(directory)).isEqualTo(new Order("tea", 2));
        assertThat(directory.resolve("web")).doesNotExist();
        assertThat(directory.resolve("d/d-1")).isNotEmptyDirectory();
    }
}
