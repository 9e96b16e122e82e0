/**
 * All access of the host to private fields, methods and classes of Akka. {@code AkkaInternalsTest} keeps it here.
 *
 * <p>Only an actor system that RingSim creates runs this code: that of {@code ringsim node}, of a simulated host, or of
 * a sweep. An embedded ring runs none of it.
 *
 * <p><b>Tested versions:</b> Akka 2.6.21, which the command ships with. The translation for Pekko 1.7.0 is compiled,
 * but never run. Check each use before an upgrade of Akka, because none is covered by its compatibility rules.
 *
 * <table>
 *   <caption>The uses, and their reasons</caption>
 *   <tr><th>class</th><th>use</th><th>reason</th></tr>
 *   <tr>
 *     <td>{@code GuardedClusterProvider}</td>
 *     <td>Extends {@code ClusterActorRefProvider}, reads the field {@code _internals}, and sets its {@code transport}.</td>
 *     <td>Akka has no setting for the class of the transport.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code GuardedClusterProvider}</td>
 *     <td>Sets the fields {@code HasCluster} and {@code ProviderSelectionType} of the settings.</td>
 *     <td>Akka assumes that a custom provider has no cluster.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code GuardedTransport}</td>
 *     <td>Extends {@code ArteryTcpTransport}, and replaces the field {@code inboundConnectionFlow}.</td>
 *     <td>Akka has no hook before it parses inbound bytes, and malformed frames can terminate the actor system.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code UnknownPeers}, {@code ArteryEnvelope}, {@code FramingValidator}</td>
 *     <td>Parse Artery's frames and control messages.</td>
 *     <td>Without mutual TLS, the frames of non-members must be screened before Akka allocates memory for them.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ArteryAssociations.remove}</td>
 *     <td>Reads the field {@code associationRegistry}, and changes its {@code associationsByAddress} and
 *         {@code associationsByUid}.</td>
 *     <td>Akka keeps the queues and compression tables of a peer for hours, even if the peer never joins.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ArteryAssociations.reconnectIfRestarted}</td>
 *     <td>Calls the methods {@code abortQuarantined} and {@code controlQueue}.</td>
 *     <td>Artery reuses the connections to a peer that lost power for its next process, until TCP retransmits.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ArteryAssociations.reconnect}</td>
 *     <td>Reads the field {@code streamMatValues}, and calls the method {@code setStopReason}.</td>
 *     <td>After a partition, TCP takes up to two minutes to retransmit, and Artery cannot be asked to reconnect.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code HandshakeSerializer}</td>
 *     <td>Wraps {@code ArteryMessageSerializer}, and reads handshakes and quarantine notices.</td>
 *     <td>Akka publishes no event for a handshake under another address, or for a mutual quarantine.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ClusterInternals.runLeaderActions}</td>
 *     <td>Runs the leader's actions on the cluster daemon, as the content of a forged gossip message.</td>
 *     <td>Akka suspends them while a member is unreachable, so no host could rejoin while another is down.</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ClusterInternals.sendJoin}</td>
 *     <td>Sends the internal message {@code Join} from a host that is already a member.</td>
 *     <td>Akka does not gossip to a member that another reports as unreachable, so it never learns of a new host.</td>
 *   </tr>
 * </table>
 *
 * <p>The module {@code gossip} cannot depend on this package. In every mode, it reads two things that Akka marks as
 * internal, without reflection, and changes neither. {@code HostReachability} reads the event {@code
 * ReachabilityChanged}, because no public event says which member reports another as unreachable. {@code Replication}
 * tests whether the provider is a {@code ClusterActorRefProvider}. Both also run on Akka 2.8.5 and Pekko 1.7.0.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.internals;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
