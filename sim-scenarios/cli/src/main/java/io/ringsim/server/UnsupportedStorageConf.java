package io.ringsim.server;

import static io.ringsim.storageconf.StorageConfElement.BINARY_MEMTABLE_THROUGHPUT;
import static io.ringsim.storageconf.StorageConfElement.DISK_ACCESS;
import static io.ringsim.storageconf.StorageConfElement.INDEX_INTERVAL;
import static io.ringsim.storageconf.StorageConfElement.JOB_JAR;
import static io.ringsim.storageconf.StorageConfElement.JOB_TRACKER;
import static io.ringsim.storageconf.StorageConfElement.SAVED_CACHES;
import static io.ringsim.storageconf.StorageConfElement.SNAPSHOT_BEFORE_COMPACTION;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_FRAMED;

import io.ringsim.input.Problems;
import io.ringsim.storageconf.StorageConf;
import io.ringsim.storageconf.StorageConfElement;
import java.util.List;

/** Reports the settings of a {@code storage-conf.xml} that a host rejects or ignores. */
final class UnsupportedStorageConf {
    private final StorageConf conf;
    private final Problems problems;

    UnsupportedStorageConf(StorageConf conf, Problems problems) {
        this.conf = conf;
        this.problems = problems;
    }

    /** Adds an error for each strategy or snitch of Cassandra 0.6 that reads the topology from a further file. */
    void rejectTopologyFiles() {
        conf.keyspaces().forEach(this::checkKeyspace);
    }

    private void checkKeyspace(StorageConf.Keyspace keyspace) {
        if (simpleClassName(keyspace.strategy()).startsWith("DatacenterShard")) {
            problems.error(
                    keyspace.strategy().place(),
                    "the strategy " + keyspace.strategy().text()
                            + " needs datacenters.properties, which is not supported",
                    "use org.apache.cassandra.locator.RackAwareStrategy, or ringsim node --config with replicas per datacenter");
        }
        if (!List.of("", "EndPointSnitch").contains(simpleClassName(keyspace.snitch()))) {
            problems.error(
                    keyspace.snitch().place(),
                    "the snitch " + keyspace.snitch().text() + " needs a topology file, which is not supported",
                    "use org.apache.cassandra.locator.EndPointSnitch");
        }
    }

    static String simpleClassName(StorageConf.Value className) {
        return className.text().substring(className.text().lastIndexOf('.') + 1);
    }

    void warnAboutIgnoredElements() {
        warnUnless(INDEX_INTERVAL, "128", "the index summary always has every 128th key");
        warnUnless(SAVED_CACHES, "", "caches are not saved, and start empty");
        warnUnless(THRIFT_FRAMED, "false", "ThriftPort serves CQL, not Thrift");
        warnUnless(DISK_ACCESS, "auto|mmap", "SSTables are always memory-mapped");
        warnUnless(BINARY_MEMTABLE_THROUGHPUT, "", "there is no bulk loading through binary memtables");
        warnUnless(
                SNAPSHOT_BEFORE_COMPACTION, "false", "no snapshots are taken; copy the directories of a stopped host");
        warnUnless(JOB_TRACKER, "", "there are no Hadoop jobs");
        warnUnless(JOB_JAR, "", "there are no Hadoop jobs");
    }

    /**
     * Warns that the host ignores an element that the file sets.
     *
     * @param effectivePattern matches the values that need no warning, because they describe how the host behaves anyway
     */
    private void warnUnless(StorageConfElement element, String effectivePattern, String reason) {
        if (conf.isSet(element) && !conf.text(element).matches("(?i)" + effectivePattern)) {
            problems.warning(conf.place(element), element.xml() + " has no effect", reason);
        }
    }
}
