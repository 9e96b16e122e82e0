package io.ringsim.streaming.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.util.ByteString;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryFileSetTest {
    @TempDir
    private Path root;

    @BeforeEach
    void createOldFiles() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("d")).resolve("old"), "old");
    }

    @Test
    void aCommitReplacesAllFilesAtOnce() {
        var set = staging("a/b/c");
        await(set.write("a/b/c", 1, ByteString.fromString("y")));
        await(set.write("hollow/", 0, ByteString.emptyByteString()));
        assertThat(names()).containsExactly("old");

        await(set.commit());

        assertThat(names()).containsExactly("a/b/c", "hollow/");
        assertThat(root.resolve("d/a/b/c")).hasContent("xy");
        assertThat(root.toFile().list()).containsExactly("d");
    }

    @Test
    void anAbortLeavesOnlyTheOldFiles() {
        await(staging("new").abort());

        assertThat(names()).containsExactly("old");
        assertThat(root.toFile().list()).containsExactly("d");
    }

    @Test
    void anEmptySetCreatesTheDirectoryAndItsParents() {
        await(FileSet.directory(root.resolve("x/y")).commit());

        assertThat(root.resolve("x/y")).isEmptyDirectory();
    }

    @Test
    void aCrashBetweenTheRenamesIsRolledBack() throws IOException {
        staging("new");
        Files.move(root.resolve("d"), root.resolve(".d.ringsim-old"));
        assertThat(names()).containsExactly("old");

        await(open().abort());

        assertThat(root.resolve("d/old")).hasContent("old");
    }

    @Test
    void theNextTransferRemovesWhatACrashLeft() throws IOException {
        staging("partial");
        Files.createDirectories(root.resolve(".d.ringsim-old/older"));

        await(staging("new").commit());

        assertThat(names()).containsExactly("new");
        assertThat(root.toFile().list()).containsExactly("d");
    }

    @Test
    void aTransferThatAnotherProcessOvertakesCannotCommit() {
        var first = staging("first");
        var second = staging("second");

        assertThatThrownBy(() -> await(first.commit())).hasMessageContaining("only one transfer");
        await(first.abort());
        await(second.commit());

        assertThat(names()).containsExactly("second");
    }

    @Test
    void aFileThatChangesButKeepsItsSizeCannotBeRead() throws IOException {
        var file = await(open().list()).get(0);
        assertThat(await(open().read(file, 1, 2)).utf8String()).isEqualTo("ld");

        Files.setLastModifiedTime(Files.writeString(root.resolve("d/old"), "new"), FileTime.fromMillis(0));

        assertThatThrownBy(() -> await(open().read(file, 1, 2))).hasMessageContaining("changed while it was read");
    }

    @Test
    void rejectsLinksAMissingSourceAndATargetThatIsAFile() throws IOException {
        Files.createSymbolicLink(root.resolve("d/link"), root);

        assertThatThrownBy(this::names).hasMessageContaining("link is a symbolic link");
        assertThatThrownBy(() -> await(FileSet.directory(root.resolve("none")).list()))
                .hasCauseInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> await(FileSet.directory(root.resolve("d/old")).commit()))
                .hasMessageContaining("not a directory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "..", "../x", "a/../../x", "/etc/x", "a//b", "./a", "..\\x", "a\0"})
    void aHostileNameIsRejectedInAWriteAndInAPeersListing(String name) throws IOException {
        var listing = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(listing)) {
            out.writeInt(1);
            out.writeUTF(name);
            out.writeLong(0);
            out.writeUTF("");
        }

        assertThatThrownBy(() -> staging(name)).hasMessageContaining("invalid file name");
        assertThatThrownBy(() -> FileListing.decode(ByteString.fromArray(listing.toByteArray())))
                .hasMessageContaining("invalid file name");
    }

    private FileSet open() {
        return FileSet.directory(root.resolve("d"));
    }

    private FileSet staging(String name) {
        var set = open();
        await(set.write(name, 0, ByteString.fromString("x")));
        return set;
    }

    private List<String> names() {
        return await(open().list()).stream().map(FileSet.Entry::name).toList();
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Test
    void replacesADirectoryOnWindowsAndMacOsButRejectsNamesThatCollide() throws IOException {
        for (var platform : List.of(Configuration.windows(), Configuration.osX())) {
            try (var files = Jimfs.newFileSystem(platform)) {
                root = files.getPath("sets");
                await(staging("old").commit());
                await(staging("a/b").commit());

                assertThat(names()).containsExactly("a/b");
                for (var name : List.of("a/B", "A/c")) {
                    assertThatThrownBy(() -> await(staging("a/b").write(name, 0, ByteString.fromString("x"))))
                            .hasMessageContaining("case-insensitive");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:/outside", "a/NUL.txt", "a:stream", "dot.", ".. /x", "why?"})
    void rejectsNamesThatWindowsCannotStore(String name) throws IOException {
        try (var files = Jimfs.newFileSystem(Configuration.windows())) {
            root = files.getPath("sets");

            assertThatThrownBy(() -> staging(name)).hasMessageContaining("Windows does not allow");
        }
    }
}
