package io.ringsim.operation.service;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;

/** A message between a joining node and the member whose range it will split: Cassandra 0.6's BOOTSTRAP_TOKEN verb. */
sealed interface TokenMessage extends WireMessage {
    Channel<TokenMessage> CHANNEL = new Channel<>("token", TokenMessage.class, Channel.Guarantee.RELIABLE);

    /** The size of the message header: sender, stage, verb and id, without details. */
    int HEADER_BYTES = 40;

    /** Requests the token that splits the member's keys in its primary range in half. */
    record TokenRequest(TokenRange range) implements TokenMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES;
        }

        @Override
        public String kind() {
            return "BOOTSTRAP_TOKEN";
        }
    }

    record TokenResponse(Token token) implements TokenMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) token.toString().length();
        }

        @Override
        public String kind() {
            return "RESPONSE";
        }
    }
}
