package io.ringsim.streaming.files;

/**
 * The subject of a stream session, which travels in place of a keyspace name.
 *
 * @param digest the digest of the listing whose content is requested; empty to request the listing itself
 */
record FileSetRequest(String set, String digest) {
    static FileSetRequest parse(String keyspace) {
        int colon = keyspace.indexOf(':');
        return new FileSetRequest(keyspace.substring(colon + 1), keyspace.substring(0, Math.max(0, colon)));
    }

    String keyspace() {
        return digest + ":" + set;
    }
}
