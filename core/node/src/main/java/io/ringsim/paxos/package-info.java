/** The ballots, proposals and acceptor rules of Paxos, which conditional writes and the metadata log share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.paxos;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
