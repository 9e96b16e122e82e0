package io.ringsim.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class HookCheckTest {
    @Test
    void aClassWithoutItsHookedMethodIsNamed() throws ReflectiveOperationException {
        var changed = new ClassLoader(getClass().getClassLoader()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return super.getResourceAsStream(name.replace("pattern/PromiseActorRef", "pattern/Patterns"));
            }
        };
        var check = Class.forName("io.ringsim.agent.HookCheck").getDeclaredMethod("mismatches", ClassLoader.class);
        check.setAccessible(true);

        assertThat(check.invoke(null, changed)).hasToString("[the method $bang/2 in akka.pattern.PromiseActorRef]");
    }
}
