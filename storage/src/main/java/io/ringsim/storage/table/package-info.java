/**
 * The data lifecycle of a table. {@link io.ringsim.storage.table.TableStore}, the counterpart of Cassandra's
 * {@code ColumnFamilyStore}, holds its memtables and SSTables in a {@link io.ringsim.storage.table.View}. Flush,
 * compaction and streaming replace the view atomically, and reads merge its contents.
 *
 * <p>An <em>old copy</em> is SSTable data in token ranges that have been set aside. It stays on disk and can be
 * restored, but reads and streams skip it.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.storage.table;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
