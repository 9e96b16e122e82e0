package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.MembershipKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProfileListTest {
    private static final String THREE = """
        ringsim: 1
        name: three
        profile: [ringsim, "2.1", 4.1]
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
        keyspaces:
          ks: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1MiB } } }
        model: { streaming_socket_timeout: 10m }
        """;

    @Test
    void theSeedChoosesTheProfile() {
        var scenario = read(THREE);

        assertThat(LongStream.rangeClosed(-1, 3)
                        .mapToObj(seed -> ScenarioLock.resolve(scenario, seed).profile()))
                .containsExactly(Profile.V4_1, Profile.RINGSIM, Profile.V2_1, Profile.V4_1, Profile.RINGSIM);
    }

    @Test
    void aRunIsTheSameAsOneThatNamesTheChosenProfile() {
        var locked = read(ScenarioLock.text(read(THREE), 1));

        assertThat(locked).isEqualTo(ScenarioLock.resolve(read(THREE, "profile=2.1"), 1));
        assertThat(locked.membership()).isEqualTo(MembershipKind.GOSSIP);
        assertThat(locked.model().streaming().socketTimeout()).isEqualTo(Duration.ofMinutes(10));
    }

    @Test
    void everyProfileIsAcceptedWithoutQuotesAndSurvivesTheLockFile() {
        for (var profile : List.of(Profile.V3_11, Profile.V4_0, Profile.V5_0)) {
            var scenario = read(THREE.replaceFirst("profile: .*", "profile: " + profile));

            assertThat(read(ScenarioLock.text(scenario, 1)).profile()).isEqualTo(profile);
        }
    }

    @Test
    void anOverrideAppliesToEverySeed() {
        for (long seed = 0; seed < 3; seed++) {
            assertThat(read(THREE, "profile=4.1").withProfileFor(seed).profile())
                    .isEqualTo(Profile.V4_1);
            assertThat(read(THREE, "membership=akka-cluster")
                            .withProfileFor(seed)
                            .membership())
                    .isEqualTo(MembershipKind.AKKA_CLUSTER);
        }
    }

    @Test
    void aSettingThatWouldHaveNoEffectIsRejected() {
        assertThatThrownBy(() -> read(THREE, "model.max_streaming_retries=5"))
                .hasMessageContaining("max_streaming_retries has no effect with profile 4.1");
        assertThatThrownBy(() -> read(THREE, "membership=akka-cluster", "model.gossip_interval=10s"))
                .hasMessageContaining("gossip_interval has no effect with membership akka-cluster");
        assertThatThrownBy(() -> read(THREE, "membership=akka-cluster", "model.phi_convict_threshold=16"))
                .hasMessageContaining("use membership: cluster or gossip");
        for (long seed = 0; seed < 3; seed++) {
            var locked = ScenarioLock.text(read(THREE, "membership=akka-cluster"), seed);
            assertThat(read(locked).membership()).isEqualTo(MembershipKind.AKKA_CLUSTER);
        }
    }

    @Test
    void theWriterKeepsTheListAndTheDefaultsOfEachProfile() {
        assertThat(read(ScenarioWriter.write(read(THREE)))).isEqualTo(read(THREE));
    }

    @Test
    void aRingThatDependsOnTheProfileIsRejected() {
        assertThatThrownBy(() -> read(THREE.replace(", num_tokens: 4", "")))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("three.yaml:3:10")
                .hasMessageContaining("use explicit values for num_tokens");
    }

    @Test
    void everyProfileOfTheListIsValidated() {
        assertThatThrownBy(() -> read(THREE, "profile=[ringsim, 0.6]"))
                .hasMessageContaining("the ring differs between profiles ringsim and 0.6");
        assertThatThrownBy(() -> read(THREE, "profile=[ringsim, 3.0]")).hasMessageContaining("'3.0' is not known");
        assertThatThrownBy(() -> read(THREE, "profile=[]")).hasMessageContaining("the list of profiles is empty");
    }

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("three.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }
}
