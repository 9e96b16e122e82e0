package io.ringsim.network.remote;

import io.ringsim.data.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Fragments and reassembles the messages of one host connection that are larger than a frame. If a fragment is lost,
 * the whole message is lost, and the connection's message counts detect that as usual.
 */
final class MessageFragmenter {
    private final int bodyBytesMax;
    /** The number of the last message that was split. */
    private long lastSplitMessage;

    /** The number of the message that is being reassembled. */
    private long incomingMessage;

    private ByteArrayOutputStream incomingBody = new ByteArrayOutputStream();

    /** Creates a fragmenter for frames that hold at most the given number of body bytes. */
    MessageFragmenter(int bodyBytesMax) {
        this.bodyBytesMax = bodyBytesMax;
    }

    int bodyBytesMax() {
        return bodyBytesMax;
    }

    /** Splits a message into frames, in sending order. */
    List<Frame> split(Frame.Envelope message) {
        var body = message.body();
        if (body.size() <= bodyBytesMax) {
            return List.of(message);
        }
        lastSplitMessage++;
        var fragments = new ArrayList<Frame>();
        for (int offset = 0; offset < body.size(); offset += bodyBytesMax) {
            var piece = body.slice(offset, Math.min(bodyBytesMax, body.size() - offset));
            fragments.add(new Frame.Fragment(lastSplitMessage, offset, body.size(), message.withBody(piece)));
        }
        return Collections.unmodifiableList(fragments);
    }

    /** Adds a fragment, and returns the message if it is now complete. */
    Optional<Frame.Envelope> reassemble(Frame.Fragment fragment) {
        if (fragment.message() != incomingMessage) {
            incomingMessage = fragment.message();
            incomingBody = new ByteArrayOutputStream();
        }
        if (fragment.offset() != incomingBody.size()) {
            return Optional.empty(); // an earlier fragment was lost
        }
        incomingBody.writeBytes(fragment.piece().body().toArray());
        if (incomingBody.size() < fragment.total()) {
            return Optional.empty();
        }
        var body = Bytes.wrap(incomingBody.toByteArray());
        incomingBody = new ByteArrayOutputStream();
        return Optional.of(fragment.piece().withBody(body));
    }
}
