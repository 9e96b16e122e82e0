package io.ringsim.workload;

import io.ringsim.plugin.Plugin;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The plug-in interface for workloads, selected by {@code workload.generator}. It decides what one client sends, and
 * RingSim paces, retries, records and checks the requests. Each client has its own instance, which is called on the
 * simulation's thread.
 *
 * <pre>{@code
 * class MostlyReads implements RequestGenerator {
 *     public String name() {
 *         return "mostly-reads";
 *     }
 *
 *     public WorkloadRequest next(RequestGenerator.Client client) {
 *         int key = client.randomKey();
 *         return client.random().nextInt(10) == 0 ? client.write(key) : client.read(key);
 *     }
 * }
 * }</pre>
 */
@API(status = API.Status.EXPERIMENTAL)
public interface RequestGenerator extends Plugin {
    /**
     * {@return the next request, which must be the last one that {@code client} created during this call}
     *
     * @param client the client, whose earlier requests may still be open
     */
    WorkloadRequest next(Client client);

    /** A client of the workload, and the factory of its requests. Not thread-safe. */
    interface Client {
        /** {@return the number of this client, starting at 1} */
        int number();

        /** {@return the number of keys, which all clients share; at least 1} */
        int keys();

        /** {@return the index of a random key, with the distribution of {@code workload.keys.spread}} */
        int randomKey();

        /** {@return this client's random numbers, generated from the seed} */
        Randomness random();

        /** {@return the virtual time since this client started} */
        Duration elapsed();

        /**
         * {@return a new read, at one of the workload's consistency levels}
         *
         * @param key the index of the key, from 0 to {@link #keys} - 1
         * @throws IndexOutOfBoundsException if there is no such key
         */
        WorkloadRequest read(int key);

        /**
         * {@return a new write of a unique value, at one of the workload's consistency levels}
         *
         * @param key the index of the key, from 0 to {@link #keys} - 1
         * @throws IndexOutOfBoundsException if there is no such key
         */
        WorkloadRequest write(int key);

        /**
         * {@return a new deletion, at one of the workload's consistency levels}
         *
         * @param key the index of the key, from 0 to {@link #keys} - 1
         * @throws IndexOutOfBoundsException if there is no such key
         */
        WorkloadRequest delete(int key);
    }
}
