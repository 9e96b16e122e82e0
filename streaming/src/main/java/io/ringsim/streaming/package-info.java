/**
 * Streams SSTables between nodes. Start at {@link io.ringsim.streaming.Streamer}, a node's
 * {@link io.ringsim.spi.RangeStreamer}, and at {@link io.ringsim.streaming.StreamingSettings}.
 *
 * <p><b>Plan, session, task, file.</b> A {@link io.ringsim.streaming.StreamPlan} describes the transfers of one
 * operation and has one or more sessions per peer. Each end of a session is a
 * {@link io.ringsim.streaming.StreamSession} actor, whose Javadoc describes the protocol. A session runs a
 * {@link io.ringsim.streaming.TransferTask} for each table it sends and a {@link io.ringsim.streaming.ReceiveTask} for
 * each table it receives.
 *
 * <p><b>Content</b> flows through two Akka streams per session, one for sending and one for receiving, behind the
 * interface {@link io.ringsim.streaming.SessionContent}:
 * <pre>
 * ChunkSender     queue -> pace -> read -> throttle -> await credit -> send
 *                                                            ^          |
 *                                                     Credit |          | Chunk
 *                                                            |          v
 * ChunkReceiver                             write &lt;- return credit &lt;- queue
 * </pre>
 *
 * <p>Backpressure is end to end. The receiver grants credit only as its disk consumes chunks, and without credit the
 * sender neither sends nor reads. The bytes in flight never exceed the window.
 *
 * <p><b>The record.</b> Each end keeps one {@link io.ringsim.spi.SessionRecord} in its
 * {@link io.ringsim.streaming.SessionRecorder}. Its events carry that record, and nothing else counts its files or bytes.
 *
 * <p><b>Termination.</b> Each end of a session ends at most once. A session fails on a failure
 * message from the peer, a lost connection, a silent peer ({@code streaming_socket_timeout}) or lack of progress
 * for 12 hours. A profile before 4.1 has no limit on progress, so its session with a live peer can wait for ever.
 * Either both ends complete, or at least one end fails.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.streaming;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
