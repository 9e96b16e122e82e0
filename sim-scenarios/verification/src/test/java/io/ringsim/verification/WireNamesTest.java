package io.ringsim.verification;

import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaClass;
import io.ringsim.network.WireMessage;
import io.ringsim.network.wire.Kinds;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The names that the wire codec writes to peers and to disk are part of the format. If this test fails after a class was
 * renamed, annotate the class with {@code @WireName} and its previous name.
 */
class WireNamesTest {
    /** The serialized types that are not messages between nodes. */
    private static final List<String> OTHER_ROOTS = List.of(
            "io.ringsim.metadata.SavedMetadata",
            "io.ringsim.data.Mutation",
            "io.ringsim.coordinator.PaxosTask$Stored",
            "io.ringsim.coordinator.BatchlogEntry$Batch",
            "io.ringsim.gossip.cluster.EndpointStatesSerializer$Form",
            "io.ringsim.host.cluster.HostGreeting",
            "io.ringsim.sweep.cluster.SweepMessage");

    private final Set<Type> visited = new HashSet<>();

    /** One line for each sealed type and enum, with the names of its alternatives. */
    private final SortedSet<String> lines = new TreeSet<>();

    @Test
    void wireNamesAreStable() throws IOException {
        MainClasses.ALL.stream()
                .filter(type -> type.isAssignableTo(WireMessage.class))
                .map(JavaClass::reflect)
                .forEach(this::visit);
        OTHER_ROOTS.forEach(name -> visit(MainClasses.ALL.get(name).reflect()));

        Repository.assertGenerated(
                "sim-scenarios/verification/src/test/resources/wire-names.txt", String.join("\n", lines) + "\n");
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof Class<?> ours && ours.getName().startsWith("io.ringsim.") && visited.add(ours)) {
            if (ours.isEnum()) {
                lines.add(Stream.of(ours.getEnumConstants())
                        .map(constant -> ((Enum<?>) constant).name())
                        .sorted()
                        .collect(joining(" ")));
            } else if (ours.isSealed()) {
                lines.add(Kinds.of(ours).types().stream()
                        .map(Kinds::nameOf)
                        .sorted()
                        .collect(joining(" ")));
                Stream.of(ours.getPermittedSubclasses()).forEach(this::visit);
            } else {
                Stream.of(ours.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .forEach(field -> visit(field.getGenericType()));
            }
        }
    }
}
