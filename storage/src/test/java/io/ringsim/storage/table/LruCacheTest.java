package io.ringsim.storage.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.MemoryBudget;
import org.junit.jupiter.api.Test;

class LruCacheTest {
    @Test
    void cachesEvictTheirOldestEntriesAtTheirSharedLimitInBytes() {
        var budget = new MemoryBudget(100);
        var keys = new LruCache<String, String>(10, () -> 0, budget);
        var rows = new LruCache<String, String>(10, () -> 0, budget);
        keys.put("a", "key", 30);
        rows.put("a", "old", 40);

        rows.put("b", "new", 40);

        assertThat(keys.get("a")).contains("key");
        assertThat(rows.get("a")).isEmpty();
        assertThat(rows.get("b")).contains("new");
    }
}
