package io.ringsim.run;

import static io.ringsim.spi.NodeRecord.Stage.COMPLETED;

import io.ringsim.coordinator.StorageMessage;
import io.ringsim.data.Candidates;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.StreamStore;
import io.ringsim.verdict.DataLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A deliberately planted bug. Each one alters some messages between a node and its subsystems, and passes the rest
 * through.
 */
enum Bug {
    /** A replica acknowledges every tenth write without storing it. */
    LOSES_WRITES {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            if (command instanceof LocalStore.Apply apply && node.count("writes") % 10 == 0) {
                apply.replyTo().tell(new LocalStore.Applied());
            } else {
                next.accept(command);
            }
        }
    },
    /** Expiring cells are stored without their TTL. */
    IGNORES_TTLS {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            next.accept(withExpiring(
                    command,
                    cell -> new Cell(cell.column(), cell.path(), cell.timestamp(), 0, Cell.NEVER, cell.value())));
        }
    },
    /** Cells expire five seconds early. */
    EXPIRES_EARLY {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            next.accept(withExpiring(
                    command,
                    cell -> new Cell(
                            cell.column(),
                            cell.path(),
                            cell.timestamp(),
                            cell.ttl(),
                            cell.localDeletionTime() - 5,
                            cell.value())));
        }
    },
    /** Range tombstones are not stored. */
    IGNORES_RANGE_TOMBSTONES {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            next.accept(withUpdates(
                    command,
                    update -> Partition.of(
                            update.key(), update.deletion(), update.staticRow(), update.rows(), List.of())));
        }
    },
    /** An index lookup returns no partition. */
    FINDS_NOTHING_IN_AN_INDEX {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            next.accept(
                    command instanceof LocalStore.ReadRange read
                                    && read.query().candidates().isPresent()
                            ? new LocalStore.ReadRange(
                                    read.query().withCandidates(new Candidates.Listed(List.of())),
                                    read.replyTo(),
                                    read.tracing())
                            : command);
        }
    },
    /** The shards of a CQL counter are not stored. */
    LOSES_INCREMENTS {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            next.accept(withUpdates(
                    command,
                    update -> DataLocation.nameOf(update.key()).equals("total")
                            ? Partition.empty(update.key())
                            : update));
        }
    },
    /** A write counts as acknowledged by a replica as soon as it is sent. */
    COUNTS_WHAT_WAS_SENT {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            boolean isLost = message instanceof StorageMessage.Mutate && sender.count("sent") % 3 == 0;
            if (isLost) {
                answer.accept(new StorageMessage.Mutated(((StorageMessage.Mutate) message).id()));
            }
            return isLost;
        }
    },
    /** A replica acknowledges its new Paxos state without storing it. */
    FORGETS_ITS_PROMISES {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            if (command instanceof LocalStore.Apply apply
                    && apply.mutation().updates().get(0).table().equals(LocalStore.PAXOS.id())) {
                apply.replyTo().tell(new LocalStore.Applied());
            } else {
                next.accept(command);
            }
        }
    },

    /** Nodes ignore joining peers, so writes miss the pending replicas. */
    FORGETS_PENDING_RANGES {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            if (event instanceof Membership.EndpointsChanged changed) {
                next.accept(new Membership.EndpointsChanged(changed.endpoints().stream()
                        .filter(endpoint -> endpoint.status() != Status.BOOT || node.is(endpoint.node()))
                        .toList()));
            } else {
                next.accept(event);
            }
        }
    },
    /** A node that was once marked down is never marked up again. */
    NEVER_FORGIVES {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            if (event instanceof Membership.PeersDown) {
                node.count("down");
                next.accept(event);
            } else if (!(event instanceof Membership.PeersUp) || !node.has("down")) {
                next.accept(event);
            }
        }
    },
    /** When a peer has joined, its old state is applied once more, and then corrected. */
    REAPPLIES_AN_OLD_STATE {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            next.accept(event);
            for (var joined : joinedPeers(node, event)) {
                var old = joined.withStatus(joined.version() - 1, Status.BOOT, joined.tokens(), List.of());
                next.accept(new Membership.EndpointsChanged(List.of(old)));
                next.accept(new Membership.EndpointsChanged(List.of(joined)));
            }
        }
    },

    /** A joining peer is evicted just before it becomes a member. */
    EVICTS_A_JOINING_NODE {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            joinedPeers(node, event).forEach(joined -> next.accept(new Membership.EndpointRemoved(joined.node())));
            next.accept(event);
        }
    },

    /** When a peer has joined, n1 is marked down for an instant. */
    CONVICTS_A_BYSTANDER {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            var bystander = new NodeId("n1");
            next.accept(event);
            if (!joinedPeers(node, event).isEmpty() && !node.is(bystander)) {
                next.accept(new Membership.PeersDown(List.of(bystander)));
                next.accept(new Membership.PeersUp(List.of(bystander)));
            }
        }
    },

    /** A leaving node does not announce that it is leaving. */
    LEAVES_SILENTLY {
        @Override
        void membership(BuggySubsystems.BugState node, Membership.Command command, Consumer<Membership.Command> next) {
            if (!(command instanceof Membership.Announce announce && announce.status() == Status.LEFT)) {
                next.accept(command);
            }
        }
    },
    /** The last range of every stream plan is skipped. */
    STREAMS_ONE_RANGE_LESS {
        @Override
        void streamer(RangeStreamer.Command command, Consumer<RangeStreamer.Command> next) {
            if (command instanceof RangeStreamer.Stream stream
                    && stream.transfers().size() > 1) {
                var less = stream.transfers().subList(0, stream.transfers().size() - 1);
                next.accept(new RangeStreamer.Stream(stream.plan(), stream.operation(), less, stream.replyTo()));
            } else {
                next.accept(command);
            }
        }
    },
    /** A node does not persist that it has become a member. */
    FORGETS_THAT_IT_JOINED {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            if (command instanceof Maintenance.SaveRecordAndReply note
                    && note.record().stage() == COMPLETED) {
                note.replyTo().tell(new Maintenance.Done(0));
            } else if (!(command instanceof LocalStore.SaveRecord remember
                    && remember.record().stage() == COMPLETED
                    && node.has("began"))) {
                next.accept(command);
            }
            if (command instanceof LocalStore.SaveRecord remember
                    && remember.record().stage() != COMPLETED) {
                node.count("began");
            }
        }
    },
    /** References to streamed SSTables are never released. */
    HOLDS_WHAT_IT_SENT {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            if (!(command instanceof StreamStore.Release || command instanceof StreamStore.ReleaseAll)) {
                next.accept(command);
            }
        }
    },
    /** A joining node ignores that members have left, and keeps them in its ring view. */
    IGNORES_LEAVERS {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            if (event instanceof Membership.EndpointsChanged changed) {
                next.accept(new Membership.EndpointsChanged(changed.endpoints().stream()
                        .filter(endpoint -> endpoint.status() != Status.LEFT || node.is(endpoint.node()))
                        .toList()));
            } else {
                next.accept(event);
            }
        }
    },
    /** A progress barrier counts a replica as soon as the request for its confirmation is sent. */
    AWAITS_NO_CONFIRMATION {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            if (message instanceof MetadataMessage.Await await) {
                answer.accept(new MetadataMessage.Reached(await.epoch(), false));
            }
            return message instanceof MetadataMessage.Await;
        }
    },

    /** Requests and responses carry no epoch, so a replica does not correct a coordinator that has an older ring. */
    SENDS_NO_EPOCH,

    /** The hints of a leaving node are acknowledged, but never stored. */
    DROPS_TRANSFERRED_HINTS {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            if (message instanceof StorageMessage.Hint hint) {
                answer.accept(new StorageMessage.HintStored(hint.id(), hint.replica()));
            }
            return message instanceof StorageMessage.Hint;
        }
    },

    /** A node keeps its old copy of a range that it gains again. */
    DISCARDS_NOTHING {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            if (command instanceof Maintenance.SetAside discard) {
                discard.replyTo().tell(new Maintenance.Done(0));
            } else {
                next.accept(command);
            }
        }
    },

    /** Replicas reject every write of a client. */
    REJECTS_WRITES {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            if (command instanceof LocalStore.Apply apply
                    && apply.mutation().keyspace().equals("shop")) {
                apply.replyTo().tell(new LocalStore.Refused("writes are rejected"));
            } else {
                next.accept(command);
            }
        }
    },
    /** Replicas never answer a read. */
    ANSWERS_NO_READ {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.Rows || message instanceof StorageMessage.Page;
        }
    },
    /** Replicas reject every Paxos proposal, so no round is ever decided. */
    NEVER_DECIDES {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            if (message instanceof StorageMessage.Propose propose) {
                answer.accept(new StorageMessage.Refused(propose.id(), new Rejection.Other("proposals are rejected")));
            }
            return message instanceof StorageMessage.Propose;
        }
    },
    /** A write fails while its coordinator marks a peer down, as if it needed all replicas. */
    NEEDS_ALL_REPLICAS {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.Mutate && sender.marksAnyPeerDown();
        }
    },
    /** A coordinator that is not a replica never forwards a counter update. */
    FORWARDS_NO_COUNTER {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.CounterMutation;
        }
    },
    /** One coordinator sends no range reads. */
    ONE_NODE_CANNOT_SCAN {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.ReadRange && sender.is(new NodeId("n2"));
        }
    },
    /** After a restart, a coordinator stores no batchlog entries. */
    LOGS_NO_BATCH_AFTER_A_RESTART {
        @Override
        void membership(BuggySubsystems.BugState node, Membership.Command command, Consumer<Membership.Command> next) {
            if (command instanceof Membership.Start && node.count("starts") > 1) {
                node.count("restarts");
            }
            next.accept(command);
        }

        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.StoreBatch && sender.has("restarts");
        }
    },
    /** A coordinator sends no reads while it knows of a joining node. */
    READS_NOTHING_DURING_A_JOIN {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.Read && sender.knowsAnyJoiningPeer();
        }
    },
    /** Every tenth read request to a replica is never sent. */
    FORGETS_ONE_READ_IN_TEN {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof StorageMessage.Read && sender.count("reads") % 10 == 0;
        }
    },
    /** A proposer counts a vote as soon as it has sent the request. */
    COUNTS_VOTES_THAT_WERE_REQUESTED {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            if (message instanceof MetadataMessage.Prepare prepare) {
                answer.accept(new MetadataMessage.Promise(prepare.ballot(), Optional.empty()));
            } else if (message instanceof MetadataMessage.Propose propose) {
                answer.accept(new MetadataMessage.Accept(propose.proposal().ballot()));
            }
            return false;
        }
    },

    /** The store acknowledges the metadata without writing it. */
    FORGETS_ITS_METADATA {
        @Override
        void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
            next.accept(
                    command instanceof Maintenance.SaveRecordAndReply save
                            ? new Maintenance.SaveRecordAndReply(save.record().with(SavedMetadata.NONE), save.replyTo())
                            : command);
        }
    },

    /** Chosen entries are never sent. */
    SENDS_NO_ENTRY {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof MetadataMessage.Commit || message instanceof MetadataMessage.Fetched;
        }
    },

    /** No entry is ever proposed, so a voter stays one after it has left. */
    PROPOSES_NO_ENTRY {
        @Override
        boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
            return message instanceof MetadataMessage.Prepare;
        }
    },

    /** No node is ever marked down. */
    NEVER_CONVICTS {
        @Override
        void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
            if (!(event instanceof Membership.PeersDown)) {
                next.accept(event);
            }
        }
    };

    /** Returns the command with each partition update changed, if it is a write. */
    static LocalStore.Command withUpdates(LocalStore.Command command, UnaryOperator<Partition> change) {
        if (!(command instanceof LocalStore.Apply apply)) {
            return command;
        }
        var updates = apply.mutation().updates().stream()
                .map(update -> new Mutation.Update(update.table(), change.apply(update.partition())))
                .toList();
        return new LocalStore.Apply(new Mutation(apply.mutation().key(), updates), apply.replyTo(), apply.tracing());
    }

    /** Returns the command with the expiring cells of its regular rows changed, if it is a write. */
    static LocalStore.Command withExpiring(LocalStore.Command command, UnaryOperator<Cell> change) {
        UnaryOperator<Row> changeRow = row -> Row.of(
                row.clustering(),
                row.liveness(),
                row.deletion(),
                row.cells().stream()
                        .map(cell -> cell.isExpiring() ? change.apply(cell) : cell)
                        .toList());
        return withUpdates(
                command,
                update -> Partition.of(
                        update.key(),
                        update.deletion(),
                        update.staticRow(),
                        update.rows().stream().map(changeRow).toList(),
                        update.rangeTombstones()));
    }

    /** Returns the states in the event of the peers that the node saw joining, and that are now members. */
    static List<Endpoint> joinedPeers(BuggySubsystems.BugState node, Membership.Event event) {
        var joined = new ArrayList<Endpoint>();
        if (event instanceof Membership.EndpointsChanged changed) {
            for (var state : changed.endpoints()) {
                if (state.status() == Status.BOOT && !node.is(state.node())) {
                    node.count("boot " + state.node());
                } else if (state.status() == Status.NORMAL
                        && node.has("boot " + state.node())
                        && node.count("normal " + state.node()) == 1) {
                    joined.add(state);
                }
            }
        }
        return joined;
    }

    void store(BuggySubsystems.BugState node, LocalStore.Command command, Consumer<LocalStore.Command> next) {
        next.accept(command);
    }

    void membership(BuggySubsystems.BugState node, Membership.Command command, Consumer<Membership.Command> next) {
        next.accept(command);
    }

    void event(BuggySubsystems.BugState node, Membership.Event event, Consumer<Membership.Event> next) {
        next.accept(event);
    }

    void streamer(RangeStreamer.Command command, Consumer<RangeStreamer.Command> next) {
        next.accept(command);
    }

    /** Returns whether to drop a message that a node sends. The bug may still fake a reply. */
    boolean isLost(BuggySubsystems.BugState sender, WireMessage message, Consumer<WireMessage> answer) {
        return false;
    }

    /** Returns the name used in the results table: {@code loses writes}. */
    @Override
    public String toString() {
        return name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ');
    }
}
