/**
 * SSTables: immutable, sorted files of partitions. {@link io.ringsim.storage.sstable.SSTableWriter} writes an SSTable,
 * and {@link io.ringsim.storage.sstable.SSTableReader} reads it.
 *
 * <p>An SSTable consists of these files, named {@code rs-<generation>-big-<component>}. The version {@code rs} is also
 * in every binary file, and a reader rejects unknown versions. A change that an older reader cannot read requires a new
 * one.
 *
 * <pre>
 * component           content                                             layout in
 * Data.db             the partitions, in chunks                           DataFile
 * Index.db            the position of each partition                      IndexFile, ColumnIndex
 * Summary.db          every 128th key                                     Summary
 * Filter.db           a Bloom filter, unless bloom_filter_fp_chance is 1  BloomFilter
 * CompressionInfo.db  the lengths of the chunks, if they vary             ChunkTable
 * Statistics.db       statistics; sizes and checksums of the above        Statistics
 * Digest.crc32        the CRC-32 of Data.db, in decimal, without a line feed
 * TOC.txt             the names of all components, each followed by a line feed
 * </pre>
 *
 * <p>Every binary component starts with a {@code Header}. Summary, filter, compression info and statistics are each a
 * {@code SmallFile}. {@code SectionFormat} and {@code EntireFormat} specify how an SSTable is streamed. Numbers are
 * big-endian and signed, and the layouts use these types:
 *
 * <pre>
 * byte, int, long  1, 4 and 8 bytes
 * varint           1 to 10 bytes: seven bits per byte, least significant first; the high bit is set if more follow
 * bytes            varint length, then that many bytes
 * text             bytes in UTF-8
 * deletion         long marked-for-delete-at timestamp, varint local deletion time in seconds since the epoch
 * end              byte side + 2, bytes clustering
 *   side           -2 before all rows, -1 just before the row, 0 the row, 1 just after the row, 2 after all rows
 * [x]              present only if a preceding flag says so
 * </pre>
 *
 * <p>Opening an SSTable verifies its small files and its TOC, and the headers and sizes of the data and the index. A
 * read verifies each index piece and each chunk before use. There is no block cache, because files are memory-mapped.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.storage.sstable;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
