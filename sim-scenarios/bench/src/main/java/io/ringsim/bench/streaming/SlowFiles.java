package io.ringsim.bench.streaming;

import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A file system provider that wraps the default file system and limits its write throughput by blocking the writer. It
 * lets a benchmark run a node's real disk code on a slow device.
 */
@RealWorld("blocks writers in real time")
final class SlowFiles extends FileSystemProvider {
    private static final double NANOS_PER_SECOND = 1e9;

    private final FileSystem system = new SlowFileSystem(this);
    private final double bytesPerSecond;
    private final AtomicLong bytesWritten = new AtomicLong();
    private long busyUntil = System.nanoTime();

    /** A path of this provider, which wraps a real path. */
    interface SlowPath extends Path {
        Path real();
    }

    SlowFiles(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Returns the total number of bytes written to all files. */
    long bytesWritten() {
        return bytesWritten.get();
    }

    /** Writes to a channel, and blocks for as long as the slow device would take. */
    int write(FileChannel file, ByteBuffer from, long position) throws IOException {
        long completionNanos = reserveDevice((long) (from.remaining() * NANOS_PER_SECOND / bytesPerSecond));
        int bytes = file.write(from, position);
        for (long left = completionNanos - System.nanoTime(); left > 0; left = completionNanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        bytesWritten.addAndGet(bytes);
        return bytes;
    }

    /** Queues the given amount of work on the device, and returns the {@code nanoTime} at which it completes. */
    private synchronized long reserveDevice(long nanos) {
        long now = System.nanoTime();
        busyUntil = (busyUntil - now > 0 ? busyUntil : now) + nanos;
        return busyUntil;
    }

    /** Wraps a real path in a path of this provider. */
    Path wrap(Path real) {
        return (Path) Proxy.newProxyInstance(
                SlowFiles.class.getClassLoader(),
                new Class<?>[] {SlowPath.class},
                (proxy, method, arguments) -> invoke(real, method, arguments));
    }

    /** Forwards a call on a {@link SlowPath} to its real path, and wraps a path that the call returns. */
    private @Nullable Object invoke(Path real, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("real")) {
            return real;
        }
        if (method.getName().equals("getFileSystem")) {
            return system;
        }
        try {
            Object result = method.invoke(real, unwrapPaths(arguments));
            return result instanceof Path path ? wrap(path) : result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static Object[] unwrapPaths(Object @Nullable [] proxiedArguments) {
        var arguments = proxiedArguments == null ? new Object[0] : proxiedArguments.clone();
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = arguments[i] instanceof SlowPath slow ? slow.real() : arguments[i];
        }
        return arguments;
    }

    private static Path real(Path path) {
        return path instanceof SlowPath slow ? slow.real() : path;
    }

    private static FileSystemProvider provider(Path path) {
        return real(path).getFileSystem().provider();
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return new SlowChannel(this, provider(path).newFileChannel(real(path), options, attributes));
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        return provider(directory).newDirectoryStream(real(directory), filter);
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        provider(directory).createDirectory(real(directory), attributes);
    }

    @Override
    public void delete(Path path) throws IOException {
        provider(path).delete(real(path));
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) {
        throw new UnsupportedOperationException("a copy would bypass the write throttle");
    }

    @Override
    public void move(Path from, Path to, CopyOption... options) throws IOException {
        provider(from).move(real(from), real(to), options);
    }

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
        return provider(path).isSameFile(real(path), real(other));
    }

    @Override
    public boolean isHidden(Path path) throws IOException {
        return provider(path).isHidden(real(path));
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return provider(path).getFileStore(real(path));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        provider(path).checkAccess(real(path), modes);
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return provider(path).getFileAttributeView(real(path), type, options);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        return provider(path).readAttributes(real(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) throws IOException {
        return provider(path).readAttributes(real(path), attributes, options);
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) throws IOException {
        provider(path).setAttribute(real(path), attribute, value, options);
    }

    @Override
    public String getScheme() {
        return "slow";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw noUri();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw noUri();
    }

    @Override
    public Path getPath(URI uri) {
        throw noUri();
    }

    private static UnsupportedOperationException noUri() {
        return new UnsupportedOperationException("URIs are not supported; use a path");
    }
}
