package io.ringsim.streaming;

/** The settings of the Cassandra version that uses a protocol. */
final class ProtocolDefaults {
    private ProtocolDefaults() {}

    static StreamingSettings of(StreamProtocol protocol) {
        return switch (protocol) {
            case V0_6 -> StreamingSettings.profile06();
            case V2_1 -> StreamingSettings.profile21();
            case V4_1 -> StreamingSettings.profile41();
        };
    }
}
