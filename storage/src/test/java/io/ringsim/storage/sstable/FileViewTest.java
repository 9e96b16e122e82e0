package io.ringsim.storage.sstable;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.storage.disk.DiskFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class FileViewTest {
    @Test
    void aCopyThatADeviceErrorCutsShortDoesNotKeepThePreviousChecksum() throws IOException {
        InvocationHandler copiesNothing = (_, method, arguments) -> switch (method.getName()) {
            case "size" -> (long) Long.BYTES;
            case "path" -> "data";
            default -> ((ByteBuffer) arguments[0]).position(((ByteBuffer) arguments[0]).limit());
        };
        var file = (DiskFile)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DiskFile.class}, copiesNothing);
        var buffers = new ReadBuffers();
        buffers.storedBuffer(Long.BYTES).putLong(-1);

        var region = FileView.of(file).readRegion(0, Long.BYTES, buffers);

        assertThat(region.getInt(Integer.BYTES)).isZero();
    }
}
