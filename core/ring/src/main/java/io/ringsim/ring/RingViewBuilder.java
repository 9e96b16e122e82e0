package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A mutable copy of a {@link RingView}, to which endpoint updates are applied. */
final class RingViewBuilder {
    TokenRing ring;
    final SortedMap<NodeId, List<Token>> joining;
    final SortedSet<NodeId> leaving;
    final SortedMap<NodeId, Token> moving;
    final SortedMap<NodeId, Location> joinerLocations;
    final SortedMap<NodeId, NodeId> replacing;
    final SortedMap<NodeId, Integer> generations;
    SortedMap<String, ReplicationStrategy> altering = Collections.emptySortedMap();

    RingViewBuilder(TokenRing ring) {
        this.ring = ring;
        joining = new TreeMap<>();
        leaving = new TreeSet<>();
        moving = new TreeMap<>();
        joinerLocations = new TreeMap<>();
        replacing = new TreeMap<>();
        generations = new TreeMap<>();
    }

    RingViewBuilder(RingView view) {
        ring = view.ring();
        joining = new TreeMap<>(view.joining());
        leaving = new TreeSet<>(view.leaving());
        moving = new TreeMap<>(view.moving());
        joinerLocations = new TreeMap<>(view.joinerLocations());
        replacing = new TreeMap<>(view.replacing());
        generations = new TreeMap<>(view.generations());
        altering = view.altering();
    }

    /**
     * Applies the updates in order. Each change of the ring copies all of its tokens, so consecutive updates that only
     * add new members are collected and added in one batch.
     */
    void applyAll(List<RingChange> changes) {
        var newMembers = new TreeMap<NodeId, TokenRing.Member>();
        var newMemberTokens = new TreeSet<Token>();
        for (var change : changes) {
            if (isNewMember(change) && change.tokens().stream().noneMatch(newMemberTokens::contains)) {
                var tokens = new TreeSet<>(change.tokens());
                newMemberTokens.addAll(tokens);
                newMembers.put(
                        change.node(), new TokenRing.Member(change.node(), change.location(), List.copyOf(tokens)));
                generations.put(change.node(), change.generation());
            } else {
                addMembers(newMembers.values());
                newMembers.clear();
                newMemberTokens.clear();
                apply(change);
            }
        }
        addMembers(newMembers.values());
    }

    /** Returns whether the update adds an unknown node at free tokens, and so affects no other node. */
    private boolean isNewMember(RingChange change) {
        if (!announcesMembership(change.status()) || change.generation() < 0) {
            return false;
        }
        return !isKnown(change.node()) && areFree(change.tokens());
    }

    private static boolean announcesMembership(Status status) {
        return status == Status.NORMAL || status == Status.SHUTDOWN || status == Status.HIBERNATE;
    }

    private boolean isKnown(NodeId node) {
        return ring.isMember(node) || joining.containsKey(node) || generations.containsKey(node);
    }

    /** Returns whether the list is not empty, and no member holds any of its tokens. */
    private boolean areFree(List<Token> tokens) {
        return !tokens.isEmpty() && tokens.stream().allMatch(token -> ring.holder(token) == null);
    }

    private void addMembers(Collection<TokenRing.Member> newMembers) {
        if (newMembers.size() > 1) {
            var members = new ArrayList<>(ring.members());
            members.addAll(newMembers);
            ring = TokenRing.of(ring.partitioner(), members);
        } else {
            newMembers.forEach(member -> ring = ring.with(member.node(), member.location(), member.tokens()));
        }
    }

    private void apply(RingChange change) {
        if (change.generation() < generationOf(change.node())) {
            return;
        }
        switch (change.status()) {
            case BOOT, BOOT_REPLACE -> applyBootstrapping(change);
            case NORMAL, SHUTDOWN, HIBERNATE -> applyNormal(change);
            case LEAVING, REMOVING -> applyLeaving(change);
            case MOVING -> applyMoving(change);
            case LEFT, REMOVED -> forget(change.node());
        }
        if (ring.isMember(change.node()) || joining.containsKey(change.node())) {
            generations.put(change.node(), change.generation());
        } else {
            generations.remove(change.node()); // other nodes own all of its tokens
        }
    }

    private int generationOf(NodeId node) {
        return generations.getOrDefault(node, 0);
    }

    private void applyBootstrapping(RingChange change) {
        var node = change.node();
        ring = ring.without(node);
        leaving.remove(node);
        moving.remove(node);
        if (!change.tokens().isEmpty() && mayJoin(change)) {
            joining.put(node, change.tokens());
            joinerLocations.put(node, change.location());
            replacing.remove(node);
            change.replaces().forEach(replaced -> replacing.put(node, replaced));
        }
    }

    /**
     * Returns whether no member and no other joining node has any of the tokens of a bootstrapping node. A replacement
     * may claim the tokens of the member that it replaces, but only if it claims all of them.
     */
    private boolean mayJoin(RingChange change) {
        for (var token : change.tokens()) {
            var owner = ring.holder(token);
            boolean isOwnedByOther = owner != null && !change.replaces().contains(owner);
            if (isOwnedByOther || isClaimedByOtherJoiner(token, change.node())) {
                return false;
            }
        }
        return change.replaces().stream()
                .filter(ring::isMember)
                .allMatch(replaced -> change.tokens().containsAll(ring.tokensOf(replaced)));
    }

    private boolean isClaimedByOtherJoiner(Token token, NodeId node) {
        return joining.entrySet().stream()
                .anyMatch(joiner ->
                        !joiner.getKey().equals(node) && joiner.getValue().contains(token));
    }

    /**
     * Makes the node a member with those of its tokens that are free or that it wins from their owners. A node that
     * gets no token stays as it was, except that its move ends.
     */
    private void applyNormal(RingChange change) {
        var node = change.node();
        var replaced = replacing.get(node);
        var wonTokens = new TreeSet<Token>();
        for (var token : change.tokens()) {
            var owner = ring.holder(token);
            if (owner == null || winsAgainst(owner, change, replaced)) {
                wonTokens.add(token);
            }
        }
        moving.remove(node);
        if (wonTokens.isEmpty()) {
            return;
        }

        joining.remove(node);
        joinerLocations.remove(node);
        replacing.remove(node);
        leaving.remove(node);
        if (replaced != null) {
            forget(replaced);
        }
        for (var token : wonTokens) {
            var owner = ring.holder(token);
            if (owner != null && !owner.equals(node)) {
                takeToken(owner, token);
            }
        }
        ring = ring.with(node, change.location(), wonTokens);
    }

    /**
     * Returns whether the updated node gets a token that already has an owner. It does if it is the owner, replaces the
     * owner, or has a higher generation than the owner.
     */
    private boolean winsAgainst(NodeId owner, RingChange change, @Nullable NodeId replaced) {
        return owner.equals(change.node()) || owner.equals(replaced) || change.generation() > generationOf(owner);
    }

    /** Removes a token from its owner, and forgets the owner if it has no other token. */
    private void takeToken(NodeId owner, Token token) {
        var remaining = new TreeSet<>(ring.tokensOf(owner));
        remaining.remove(token);
        if (remaining.isEmpty()) {
            forget(owner);
        } else {
            ring = ring.with(owner, ring.location(owner), remaining);
        }
    }

    /** Marks a member as leaving. If its NORMAL state with these tokens was skipped, that state is applied first. */
    private void applyLeaving(RingChange change) {
        if (!ring.isMember(change.node()) || !ring.tokensOf(change.node()).containsAll(change.tokens())) {
            applyNormal(change);
        }
        if (ring.isMember(change.node())) {
            leaving.add(change.node());
        }
    }

    /** Marks a member as moving. If its NORMAL state was skipped, that state is applied first. */
    private void applyMoving(RingChange change) {
        if (!ring.isMember(change.node())) {
            applyNormal(change);
        }
        if (ring.isMember(change.node()) && !change.movingTo().isEmpty()) {
            moving.put(change.node(), change.movingTo().get(0));
        }
    }

    void forget(NodeId node) {
        ring = ring.without(node);
        joining.remove(node);
        joinerLocations.remove(node);
        replacing.remove(node);
        leaving.remove(node);
        moving.remove(node);
        generations.remove(node);
    }
}
