package com.example;

import io.ringsim.testkit.RingScenario;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class PluginScenariosTest {
    @TestFactory
    Stream<DynamicTest> scenarios() {
        return RingScenario.files("scenarios").seeds(3).tests();
    }
}
