package io.ringsim.streaming.files;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.util.ByteString;
import io.ringsim.data.Bytes;
import io.ringsim.runtime.Randomness;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A custom store in memory, which rejects writes that are repeated or out of order. */
final class MemoryFileSet implements FileSet {
    final Map<String, ByteString> files = new TreeMap<>();
    final Map<String, ByteString> staged = new TreeMap<>();
    CompletableFuture<Done> writes = completedFuture(Done.done());
    CompletableFuture<Done> commits = completedFuture(Done.done());
    long bytesRead;

    MemoryFileSet with(String name, int size) {
        var content = new byte[size];
        Randomness.of(size).fork(name).nextBytes(content);
        files.put(name, ByteString.fromArrayUnsafe(content));
        return this;
    }

    @Override
    public CompletionStage<List<Entry>> list() {
        return completedFuture(files.entrySet().stream()
                .map(file -> new Entry(file.getKey(), file.getValue().size(), ""))
                .toList());
    }

    @Override
    public CompletionStage<ByteString> read(Entry file, long offset, int length) {
        bytesRead += length;
        return completedFuture(requireNonNull(files.get(file.name())).slice((int) offset, (int) offset + length));
    }

    @Override
    public CompletionStage<Done> write(String name, long offset, ByteString content) {
        assertThat(staged.merge(name, content, ByteString::concat).size()).isEqualTo(offset + content.size());
        return writes;
    }

    @Override
    public CompletionStage<Done> commit() {
        return commits.thenCompose(done -> {
            files.clear();
            files.putAll(staged);
            return abort();
        });
    }

    @Override
    public CompletionStage<Done> abort() {
        staged.clear();
        return completedFuture(Done.done());
    }

    /** Returns the name, size and checksum of each committed file. */
    List<String> summary() {
        return files.entrySet().stream()
                .map(file -> file.getKey() + " " + file.getValue().size() + " "
                        + Bytes.wrap(file.getValue().toArray()).crc32c())
                .toList();
    }
}
