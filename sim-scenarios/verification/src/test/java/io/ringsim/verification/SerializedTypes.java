package io.ringsim.verification;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.ringsim.data.Bytes;
import io.ringsim.data.Partition;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.wire.Kinds;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The types that the wire codec writes to peers and to disk, found by following the fields of messages and records. */
final class SerializedTypes {
    private static final String OURS = "io.ringsim.";

    /** The gossip of the Cassandra profiles. It runs only in simulations, and the codec cannot write it. */
    private static final String MODELLED = OURS + "gossip.cassandra";

    /** The classes by their {@link #nameOf name}. */
    final SortedMap<String, Class<?>> classes = new TreeMap<>();

    private SerializedTypes() {}

    /** Collects the given records, and the types that they contain. */
    static SerializedTypes of(Stream<String> records) {
        var types = new SerializedTypes();
        records.forEach(name -> types.visit(MainClasses.ALL.get(OURS + name).reflect()));
        return types;
    }

    /** Collects all messages between nodes too. */
    static SerializedTypes ofMessagesAnd(Stream<String> records) {
        var types = of(records);
        mainClasses()
                .filter(type -> type.isAssignableTo(WireMessage.class) && !type.isEquivalentTo(WireMessage.class))
                .map(JavaClass::reflect)
                .forEach(types::visit);
        return types;
    }

    private static Stream<JavaClass> mainClasses() {
        return MainClasses.ALL.stream().filter(type -> !type.getPackageName().equals(MODELLED));
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof Class<?> array && array.isArray()) {
            visit(array.getComponentType());
        } else if (type instanceof Class<?> ours && ours.getName().startsWith(OURS) && ours != Bytes.class) {
            var form = formOf(ours);
            var known = classes.put(nameOf(form), form);
            if (known != null && known != form) {
                throw new IllegalStateException(known + " and " + form + " have the same name");
            } else if (known == null && !form.isEnum()) {
                (form.isSealed()
                                ? Stream.<Type>of(form.getPermittedSubclasses())
                                : fieldsOf(form).stream().map(Field::getGenericType))
                        .forEach(this::visit);
            }
        }
    }

    /** Returns the record that the codec writes for a type. */
    private static Class<?> formOf(Class<?> type) {
        return type == Partition.class
                ? MainClasses.ALL.get(OURS + "network.wire.PartitionForm").reflect()
                : type;
    }

    /** Returns the layout of each type and channel, by name. */
    SortedMap<String, Layout> layouts() {
        var layouts = new TreeMap<String, Layout>();
        classes.forEach((name, type) -> layouts.put(name, layoutOf(type)));
        mainClasses()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getRawType().isEquivalentTo(Channel.class)
                        && field.getModifiers().contains(JavaModifier.STATIC))
                .map(field -> channel(field.reflect()))
                .forEach(channel -> layouts.put(
                        channel.name(),
                        new Layout(
                                Layout.Kind.CHANNEL, List.of(channel.guarantee().name(), nameOf(channel.type())))));
        return layouts;
    }

    private static Channel<?> channel(Field field) {
        try {
            field.setAccessible(true);
            return (Channel<?>) requireNonNull(field.get(null));
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Layout layoutOf(Class<?> type) {
        if (type.isEnum()) {
            var names = Stream.of(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name());
            return new Layout(Layout.Kind.ENUM, names.sorted().toList());
        } else if (type.isSealed()) {
            return new Layout(
                    Layout.Kind.SEALED,
                    Kinds.of(type).types().stream().map(Class::getSimpleName).toList());
        }
        return new Layout(
                Layout.Kind.RECORD,
                fieldsOf(type).stream()
                        .map(field -> nameOf(field.getGenericType()) + " " + field.getName())
                        .toList());
    }

    /** Returns the constructor of a record or value class that takes all fields. */
    static Constructor<?> constructorOf(Class<?> type) {
        try {
            return type.isRecord()
                    ? type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    : type.getDeclaredConstructors()[0];
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the fields in the order in which the codec writes them. */
    static List<Field> fieldsOf(Class<?> type) {
        return Stream.of(constructorOf(type).getParameters())
                .map(parameter -> Stream.of(type.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers())
                                && field.getName().equals(parameter.getName()))
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(type + " is no record or value class")))
                .toList();
    }

    /** Returns a name such as {@code List<metadata.LogHistory.Link>}. */
    static String nameOf(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments())
                    .map(SerializedTypes::nameOf)
                    .collect(joining(",", nameOf(generic.getRawType()) + "<", ">"));
        }
        if (!(type instanceof Class<?> raw)) {
            return type.getTypeName();
        } else if (!raw.getName().startsWith(OURS)) {
            return raw.getSimpleName();
        }
        var outer = raw.getEnclosingClass();
        return (outer == null ? raw.getPackageName().replaceAll(".*\\.", "") : nameOf(outer)) + "."
                + raw.getSimpleName();
    }
}
