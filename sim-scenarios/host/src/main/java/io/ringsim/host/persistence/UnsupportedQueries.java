package io.ringsim.host.persistence;

import akka.persistence.Persistence;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queries of Akka Persistence that the ring's plugins reject. Akka casts a plugin to the interface that the caller asks for,
 * so a plugin without the interface would fail with a bare {@link ClassCastException}. The interfaces are loaded by name, because
 * they differ between the versions of Akka and Pekko.
 */
final class UnsupportedQueries {
    /** The names below the query package, with {@code *} for {@code javadsl} or {@code scaladsl}. */
    private static final String INTERFACES = """
        *.EventsByTagQuery *.CurrentEventsByTagQuery *.CurrentLastSequenceNumberByPersistenceIdQuery
        *.PersistenceIdsQuery *.CurrentPersistenceIdsQuery *.PagedPersistenceIdsQuery
        *.DurableStateStoreQuery *.DurableStateStorePagedPersistenceIdsQuery typed.*.DurableStateStoreBySliceQuery
        typed.*.EventsBySliceQuery typed.*.CurrentEventsBySliceQuery typed.*.EventTimestampQuery typed.*.LoadEventQuery
        typed.*.EventsBySliceStartingFromSnapshotsQuery typed.*.CurrentEventsBySliceStartingFromSnapshotsQuery
        typed.*.EventsByPersistenceIdTypedQuery typed.*.EventsByPersistenceIdStartingFromSnapshotQuery
        typed.*.CurrentEventsByPersistenceIdTypedQuery typed.*.CurrentEventsByPersistenceIdStartingFromSnapshotQuery""";

    private UnsupportedQueries() {}

    /**
     * Returns a view of a plugin that also has all query interfaces which extend {@code base}. Their methods throw an
     * {@link UnsupportedOperationException} with the remedy.
     */
    static <T> T addRejectingQueries(T plugin, Class<T> base, String remedy) {
        var interfaces = new ArrayList<Class<?>>(List.of(plugin.getClass().getInterfaces()));
        interfaces.addAll(queriesExtending(base));
        InvocationHandler handler = (proxy, method, arguments) -> invokeOrReject(plugin, method, arguments, remedy);
        return base.cast(Proxy.newProxyInstance(base.getClassLoader(), interfaces.toArray(Class<?>[]::new), handler));
    }

    private static List<Class<?>> queriesExtending(Class<?> base) {
        var dsl = base.getPackageName().endsWith("javadsl") ? "javadsl" : "scaladsl";
        var queries = new ArrayList<Class<?>>();
        for (var name : INTERFACES.split("\\s+", -1)) {
            try {
                var qualified = Persistence.class.getPackageName() + ".query." + name.replace("*", dsl);
                var query = Class.forName(qualified, /* initialize= */ false, base.getClassLoader());
                if (base.isAssignableFrom(query)) {
                    queries.add(query);
                }
            } catch (ClassNotFoundException absent) {
                // This version has no such query, so no application can ask for it.
            }
        }
        return queries;
    }

    private static @Nullable Object invokeOrReject(
            Object plugin, Method method, Object @Nullable [] arguments, String remedy) throws Throwable {
        if (!method.getDeclaringClass().isInstance(plugin)) {
            throw new UnsupportedOperationException(
                    "the ring's persistence plugins do not support " + method.getName() + "; " + remedy);
        }
        try {
            return method.invoke(plugin, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }
}
