package io.ringsim.server;

import akka.actor.Address;
import akka.remote.UniqueAddress;
import akka.remote.artery.OutboundHandshake;
import akka.remote.serialization.ArteryMessageSerializer;
import com.datastax.oss.protocol.internal.util.Crc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import net.jpountz.lz4.LZ4Factory;

/** Generates hostile input for each port of a host from a seed, and sends it. Holds some connections open until closed. */
final class PortAttacks implements AutoCloseable {
    private static final int ARTERY_SERIALIZER = 17;
    private static final int COMPRESSED_TAG = 0xFF000001;
    private static final int OPTIONS = 5;
    private static final int STARTUP = 1;
    private static final int AUTH_RESPONSE = 15;
    private static final int QUERY = 7;

    private final Random random;
    private final List<SocketChannel> held = new ArrayList<>();

    PortAttacks(long seed) {
        this.random = new Random(seed);
    }

    /** Opens connections that send the same incomplete input, and then stay silent. */
    void hold(int port, int connections, byte[] input) throws IOException {
        for (int i = 0; i < connections; i++) {
            held.add(open(port, input));
        }
    }

    /** Sends the input on a new connection, and hangs up without reading. */
    void send(int port, byte[] input) throws IOException {
        held.add(open(port, input));
        if (random.nextBoolean()) {
            held.remove(held.size() - 1).close();
        }
    }

    /** Writes as much of the input as the server accepts without delay. */
    private static SocketChannel open(int port, byte[] input) throws IOException {
        var channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.configureBlocking(false);
        var bytes = ByteBuffer.wrap(input);
        try {
            for (int written = 1; written > 0; ) {
                written = channel.write(bytes);
            }
        } catch (IOException rejected) {
            channel.close();
        }
        return channel;
    }

    private byte[] noise(int maxLength) {
        var bytes = new byte[random.nextInt(maxLength + 1)];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private int hostileLength() {
        return oneOf(List.of(-1, 0, 0xFFFF, (16 << 20) - 1, 16 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE));
    }

    /** Returns the input unchanged, truncated, or with a few bytes replaced. */
    private byte[] mutated(byte[] input) {
        var bytes = random.nextInt(4) == 0 ? Arrays.copyOf(input, random.nextInt(input.length + 1)) : input.clone();
        for (int changes = random.nextInt(6) - 2; changes > 0 && bytes.length > 0; changes--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static byte[] repeated(int times, Supplier<byte[]> part) {
        return join(Stream.generate(part).limit(times).toArray(byte[][]::new));
    }

    private static byte[] bigEndian(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    private static byte[] littleEndian(long value, int bytes) {
        return Arrays.copyOf(
                ByteBuffer.allocate(Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(value)
                        .array(),
                bytes);
    }

    private static byte[] frame(int version, int flags, int opcode, int length, byte[] body) {
        return join(new byte[] {(byte) version, (byte) flags, 0, 1, (byte) opcode}, bigEndian(length), body);
    }

    private static byte[] frame(int version, int flags, int opcode, byte[] body) {
        return frame(version, flags, opcode, body.length, body);
    }

    static byte[] startup(int version, boolean compresses) {
        var options = (compresses ? "\0\2\0\13COMPRESSION\0\3lz4" : "\0\1") + "\0\13CQL_VERSION\0\0053.0.0";
        return frame(version, 0, STARTUP, ascii(options));
    }

    /** Returns STARTUP and the first bytes of an AUTH_RESPONSE frame of almost 16 MiB. */
    static byte[] partialCqlFrame(int bytes) {
        return join(startup(4, false), frame(4, 0, AUTH_RESPONSE, (16 << 20) - 1, new byte[bytes]));
    }

    byte[] cql() {
        int version = 3 + random.nextInt(3);
        boolean compresses = random.nextBoolean();
        var deep = ascii("SELECT * FROM system.local WHERE key = " + "[".repeat(300));
        var frames = switch (random.nextInt(7)) {
            case 0 -> noise(300);
            case 1 -> frame(version, random.nextInt(32), random.nextInt(17), hostileLength(), noise(20_000));
            case 2 ->
                frame(version, random.nextInt(32), random.nextInt(17), join(bigEndian(hostileLength()), noise(50)));
            case 3 -> repeated(2_000, () -> frame(version, 0, OPTIONS, new byte[0]));
            case 4 -> frame(version, 0, QUERY, join(bigEndian(deep.length), deep, new byte[] {0, 1, 0, 0, 0, 0}));
            case 5 ->
                frame(
                        version,
                        1,
                        oneOf(List.of(QUERY, AUTH_RESPONSE)),
                        join(bigEndian(1 << 20), lz4(new byte[1 << 20])));
            default -> join(frame(version, 0, QUERY, 2 << 20, new byte[0]), new byte[1 << 20]);
        };
        return mutated(join(startup(version, compresses), version == 5 ? segments(frames, compresses) : frames));
    }

    private static byte[] lz4(byte[] plain) {
        return LZ4Factory.fastestInstance().fastCompressor().compress(plain);
    }

    /** Wraps bytes in the checksummed segments of protocol v5. */
    private static byte[] segments(byte[] frames, boolean compresses) {
        int most = 120_000;
        var all = new ByteArrayOutputStream();
        for (int at = 0; at < frames.length; at += most) {
            var plain = Arrays.copyOfRange(frames, at, Math.min(frames.length, at + most));
            var payload = compresses ? lz4(plain) : plain;
            long header = payload.length | (compresses ? (long) plain.length << 17 : 0);
            int headerBytes = compresses ? 5 : 3;
            var checksum = new CRC32();
            checksum.update(new byte[] {(byte) 0xFA, 0x2D, 0x55, (byte) 0xCA});
            checksum.update(payload);
            all.writeBytes(join(
                    littleEndian(header, headerBytes),
                    littleEndian(Crc.computeCrc24(header, headerBytes), 3),
                    payload,
                    littleEndian(checksum.getValue(), 4)));
        }
        return all.toByteArray();
    }

    private static byte[] literal(String text) {
        return join(littleEndian(text.length(), 2), ascii(text));
    }

    private static byte[] envelope(
            long uid, int serializer, int tag, String recipient, String manifest, byte[] payload) {
        var tags = repeated(3, () -> littleEndian(tag, 4));
        var literals = tag == COMPRESSED_TAG ? new byte[0] : join(literal(""), literal(recipient), literal(manifest));
        var frame = join(
                new byte[] {0, 0, -1, -1}, littleEndian(uid, 8), littleEndian(serializer, 4), tags, literals, payload);
        return join(littleEndian(frame.length, 4), frame);
    }

    /** Returns the start of an Artery connection with the first bytes of a frame of almost 4 MiB. */
    static byte[] partialArteryFrame(int bytes) {
        return join(ascii("AKKA\2"), littleEndian((4 << 20) - 1, 4), new byte[bytes]);
    }

    /** Returns an Artery connection from a new uid, often with a well-formed handshake before the hostile frames. */
    byte[] artery(ArteryMessageSerializer serializer, Address host) {
        long uid = random.nextLong();
        var from = new UniqueAddress(new Address("akka", host.system(), "127.0.0.1", 1 + random.nextInt(20)), uid);
        var request = new OutboundHandshake.HandshakeReq(from, host);
        var response = new OutboundHandshake.HandshakeRsp(from);
        Function<Object, byte[]> control = message ->
                envelope(uid, ARTERY_SERIALIZER, 0, "", serializer.manifest(message), serializer.toBinary(message));
        var frames = repeated(20, () -> switch (random.nextInt(6)) {
            case 0 -> join(littleEndian(60, 4), Arrays.copyOf(noise(200), 60));
            case 1 -> envelope(random.nextLong(), random.nextInt(40), COMPRESSED_TAG, "", "", noise(50));
            case 2 ->
                envelope(
                        uid,
                        random.nextInt(40),
                        oneOf(List.of(0, COMPRESSED_TAG)),
                        host + "/user",
                        "" + (char) ('a' + random.nextInt(26)),
                        noise(50));
            case 3 ->
                envelope(
                        uid,
                        20,
                        0,
                        oneOf(List.of("", host + "/remote/a", "akka://b@127.0.0.1:21/user")),
                        "",
                        ascii("a string"));
            case 4 -> control.apply(response);
            default -> control.apply(request);
        });
        var header = ascii("AKKA" + (char) (1 + random.nextInt(3)));
        return mutated(join(header, random.nextBoolean() ? control.apply(request) : new byte[0], frames));
    }

    /** Returns frames of 60 random bytes. Each looks like a message with compressed fields from a new uid. */
    byte[] arteryNoise(int frames) {
        return join(
                ascii("AKKA\2"),
                repeated(
                        frames,
                        () -> envelope(random.nextLong(), random.nextInt(), COMPRESSED_TAG, "", "", new byte[32])));
    }

    byte[] stream() {
        return mutated(join(ascii("RSDC\1\0\0\0"), noise(100)));
    }

    byte[] http() {
        var path = oneOf(List.of(
                "/",
                "/alive",
                "/ready",
                "/metrics",
                "/status",
                "/events",
                "/play",
                "/do?x=%",
                "/admin/flush",
                "*",
                "/" + "a".repeat(9_000)));
        var header = oneOf(List.of(
                "Authorization: Bearer wrong",
                "Origin: ://^ ",
                "Content-Length: " + hostileLength(),
                "Transfer-Encoding: chunked",
                "X: " + "a".repeat(20_000)));
        var request = oneOf(List.of("GET", "GET", "POST", "HEAD")) + " " + path + " HTTP/1.1\r\n" + header + "\r\n\r\n";
        return mutated(join(ascii(request.repeat(1 + random.nextInt(3))), noise(20)));
    }

    @Override
    public void close() throws IOException {
        for (var channel : held) {
            channel.close();
        }
    }
}
