package io.ringsim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InjectionShrinkerTest {
    private static final List<Injection> ALL = IntStream.range(0, 200)
            .mapToObj(i -> new Injection(
                    i % 5 == 0 ? Injection.Kind.PAUSE : Injection.Kind.SHORT_DELAYS,
                    "a",
                    i,
                    Duration.ZERO,
                    Duration.ZERO))
            .toList();
    private static final List<String> NEEDED =
            List.of(ALL.get(10).id(), ALL.get(77).id(), ALL.get(150).id());

    private static InjectionShrinker shrink(int rerunsMax) {
        var shrinker = new InjectionShrinker(ALL, rerunsMax);
        for (var next = shrinker.next(); next.isPresent(); next = shrinker.next()) {
            var ids = next.get();
            if (ids.containsAll(NEEDED)) {
                shrinker.onFailure(
                        ALL.stream().filter(one -> ids.contains(one.id())).toList());
            }
        }
        return shrinker;
    }

    @Test
    void findsTheThreeInjectionsThatMatter() {
        var shrinker = shrink(60);

        assertThat(shrinker.smallestFailingIds()).containsExactlyElementsOf(NEEDED);
        assertThat(shrinker.isMinimal()).isTrue();
    }

    @Test
    void keepsAFailingSetAtTheLimit() {
        var shrinker = shrink(10);

        assertThat(shrinker.reruns()).isEqualTo(10);
        assertThat(shrinker.smallestFailingIds()).containsAll(NEEDED);
        assertThat(shrinker.isMinimal()).isFalse();
    }
}
