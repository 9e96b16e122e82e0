package io.ringsim.cql.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.syntax.Statement;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class TablePropertiesTest {
    private static SortedMap<String, String> stored(String options) {
        var create =
                (Statement.CreateTable) CqlStatementParser.parse("CREATE TABLE t (k int PRIMARY KEY) WITH " + options);
        return TableProperties.merge(TableProperties.defaults(), create.properties());
    }

    private static void assertRejected(String options, String message) {
        assertThatThrownBy(() -> stored(options)).isInstanceOf(CqlError.class).hasMessageContaining(message);
    }

    @Test
    void invalidOptionsAreRejected() {
        assertRejected(
                "compaction = {'class': 'SizeTieredCompactionStrategy', 'bucket_low': 2}", "bucket_high value (1.5)");
        assertRejected(
                "compaction = {'class': 'SizeTieredCompactionStrategy', 'max_threshold': 3}",
                "greater than max compaction");
        assertRejected(
                "compaction = {'class': 'LeveledCompactionStrategy', 'fanout_size': 0}", "must be larger than 0");
        assertRejected(
                "compaction = {'class': 'LeveledCompactionStrategy', 'enabled': 'no'}", "either be 'true' or 'false'");
        assertRejected(
                "compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_size': '1d'}",
                "not a parsable int");
        assertRejected(
                "compaction = {'class': 'UnifiedCompactionStrategy', 'min_threshold': 4}",
                "[min_threshold] are not understood");
        assertRejected(
                "compaction = {'class': 'UnifiedCompactionStrategy', 'scaling_parameters': 'T4, L1'}",
                "lower than 2 in L1");
        assertRejected(
                "compaction = {'class': 'UnifiedCompactionStrategy', 'min_sstable_size': '900MiB'}", "(900.000MiB)");
        assertRejected(
                "compaction = {'class': 'UnifiedCompactionStrategy', 'target_sstable_size': '1MB'}",
                "at least 1.000MiB");
        assertRejected("compaction = {'class': 'my.LeveledCompactionStrategy'}", "Unable to find");
        assertRejected(
                "compression = {'class': 'LZ4Compressor', 'compression_level': 3}", "Unknown compression options");
        assertRejected("compression = {'class': 'ZstdCompressor', 'compression_level': 23}", "=23 is invalid");
        assertRejected("compression = {'class': 'LZ4Compressor', 'min_compress_ratio': 0.5}", "can either be 0");
        assertRejected("speculative_retry = 'MIN(1ms,2ms)'", "both are of type FIXED");
        assertRejected("speculative_retry = '0.0p'", "must be between");
        assertRejected("memtable = 'tree'", "not found");
        assertRejected("crc_check_chance = '1.2.3'", "Invalid double value");
    }

    @Test
    void validOptionsAreStoredInCassandrasForm() {
        assertThat(stored("compaction = {'class': 'UnifiedCompactionStrategy', 'scaling_parameters': 'T4, N, -2',"
                        + " 'target_sstable_size': '1 GiB', 'sstable_growth': '33%'}"))
                .doesNotContainKey("compaction/min_threshold");
        assertThat(stored("speculative_retry = 'max(5.5ms, 99.50PERCENTILE)' AND memtable = 'trie'"))
                .containsEntry("speculative_retry", "MAX(99.5p,5ms)");
        assertThat(stored("compression = {}")).containsEntry("compression/enabled", "false");
    }
}
