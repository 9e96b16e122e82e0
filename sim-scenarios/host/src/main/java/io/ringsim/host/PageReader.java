package io.ringsim.host;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A statement with bound values, whose result can be read one page at a time. */
@FunctionalInterface
interface PageReader {
    /** Reads the page at a paging state, or the first page if the state is empty. */
    CompletionStage<DirectSession.Page> read(Optional<Bytes> from);

    /** Reads all pages, and completes {@code result} with an unmodifiable list of their rows, or with the failure. */
    default void readAll(CompletableFuture<List<CqlRow>> result) {
        readRemaining(Optional.empty(), new ArrayList<>(), result);
    }

    private void readRemaining(Optional<Bytes> from, List<CqlRow> rows, CompletableFuture<List<CqlRow>> result) {
        read(from).whenComplete((page, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            rows.addAll(CqlRow.of(page));
            if (page.next().isPresent()) {
                readRemaining(page.next(), rows, result);
            } else {
                result.complete(List.copyOf(rows));
            }
        });
    }

    /** Returns a source that reads each page on demand. Each materialization starts at the first page. */
    static Source<DirectSession.Page, NotUsed> pages(PageReader reader) {
        return Source.unfoldAsync(Optional.<DirectSession.Page>empty(), previous -> readNextPage(reader, previous));
    }

    /**
     * Reads the page after {@code previous}, or returns empty after the last page. The pair holds the new page twice:
     * as the state of {@link Source#unfoldAsync}, and as the element to emit.
     */
    private static CompletionStage<Optional<Pair<Optional<DirectSession.Page>, DirectSession.Page>>> readNextPage(
            PageReader reader, Optional<DirectSession.Page> previous) {
        var pagingState = previous.flatMap(DirectSession.Page::next);
        if (previous.isPresent() && pagingState.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return reader.read(pagingState).thenApply(page -> Optional.of(Pair.create(Optional.of(page), page)));
    }
}
