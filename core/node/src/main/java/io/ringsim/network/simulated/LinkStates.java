package io.ringsim.network.simulated;

import io.ringsim.network.WireMessage;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The quality of all links and the faults injected into them. Stores nothing for a link with default settings. */
final class LinkStates {
    /** A link quality with its precomputed latency sampler. */
    record Link(LinkQuality quality, LatencySampler sampler, long median) {
        static Link of(LinkQuality quality) {
            return new Link(
                    quality,
                    LatencySampler.of(quality.latency()),
                    quality.latency().median().toNanos());
        }

        boolean isSteady(long maxNanos, long jitterNanos) {
            return quality.loss() == 0 && sampler.max() <= maxNanos && sampler.p99() - median <= jitterNanos;
        }

        /** Returns the link with the higher median latency and the higher loss of the two. */
        Link worst(Link other) {
            var slower = other.median > median ? other : this;
            double loss = Math.max(quality.loss(), other.quality.loss());
            return loss == slower.quality.loss()
                    ? slower
                    : new Link(slower.quality.withLoss(loss), slower.sampler, slower.median);
        }
    }

    /** Loss, duplication and reordering probabilities that apply in addition to the links' own. */
    record Impairment(LinkSet links, double loss, double duplication, double reordering) {}

    /** The probability that a message on these links is corrupted. */
    record Corruption(LinkSet links, double rate) {}

    private final Link sameDatacenter;
    private final Link betweenDatacenters;
    private final Map<LinkQuality, Link> overridden = new LinkedHashMap<>();

    final List<CutLinks> partitions = new ArrayList<>();
    final List<HeldLinks> holds = new ArrayList<>();
    final List<LinkRule> rules = new ArrayList<>();
    final List<MessageFilter> filters = new ArrayList<>();

    /** The time at which the last delayed message that keeps its order is delivered, by sender and receiver. */
    private final Map<List<NodeId>, Long> orderedUntil = new HashMap<>();

    final List<Impairment> impairments = new ArrayList<>();
    final List<Corruption> corruptions = new ArrayList<>();

    LinkStates(NetworkSettings settings) {
        sameDatacenter = Link.of(settings.sameDatacenter());
        betweenDatacenters = Link.of(settings.betweenDatacenters());
    }

    /** Returns whether an impairment, a rule or a filter may drop or delay single messages on the link. */
    boolean mayDisturb(NetworkNode from, NetworkNode to) {
        for (var impairment : impairments) {
            if (impairment.loss() > 0 && impairment.links().contains(from.node, to.node)) {
                return true;
            }
        }
        return !rules.isEmpty() || !filters.isEmpty();
    }

    Link between(NetworkNode from, NetworkNode to) {
        var defaults = defaultLink(from.location, to.location);
        return overridden.isEmpty()
                ? defaults
                : from.links
                        .getOrDefault(to.location.datacenter(), defaults)
                        .worst(to.links.getOrDefault(from.location.datacenter(), defaults));
    }

    /** Returns whether no fault can lose, hold, change or select a message from one node to another. */
    boolean isClear(NetworkNode from, NetworkNode to) {
        return !mayDisturb(from, to)
                && to.up
                && !isCut(from, to)
                && holdOn(from, to) == null
                && corruptions.stream()
                        .noneMatch(corruption -> corruption.links().contains(from.node, to.node));
    }

    void override(NetworkNode node, String datacenter, LinkQuality quality) {
        node.links.put(datacenter, overridden.computeIfAbsent(quality, Link::of));
    }

    private Link defaultLink(Location from, Location to) {
        return from.datacenter().equals(to.datacenter()) ? sameDatacenter : betweenDatacenters;
    }

    boolean isCut(NetworkNode from, NetworkNode to) {
        for (int i = 0; i < partitions.size(); i++) {
            if (partitions.get(i).links().contains(from.node, to.node)) {
                return true;
            }
        }
        return false;
    }

    @Nullable
    HeldLinks holdOn(NetworkNode from, NetworkNode to) {
        for (int i = 0; i < holds.size(); i++) {
            if (holds.get(i).links().contains(from.node, to.node)) {
                return holds.get(i);
            }
        }
        return null;
    }

    Verdict evaluateRules(NetworkNode from, NetworkNode to, OpenChannel channel, WireMessage message) {
        for (int i = 0; i < rules.size(); i++) {
            var verdict = rules.get(i).evaluate(from.node, to.node, channel.channel(), message);
            if (!(verdict instanceof Verdict.Pass)) {
                return verdict;
            }
        }
        return Verdict.PASS;
    }

    /** Returns the deliveries of a message that reaches its receiver at the given time, in nanoseconds. */
    List<Duration> evaluateFilters(NetworkNode from, NetworkNode to, WireMessage message, long now) {
        var deliveries = MessageFilter.PASS;
        boolean keepsOrder = false;
        for (int i = 0; i < filters.size(); i++) {
            keepsOrder |= filters.get(i).keepsOrder(message);
            if (deliveries.equals(MessageFilter.PASS)) { // the first filter that applies decides
                deliveries = filters.get(i).deliveries(from.node, to.node, message);
            }
        }
        if (!keepsOrder || deliveries.size() != 1) {
            return deliveries;
        }
        var link = List.of(from.node, to.node);
        long due = Math.max(now + deliveries.get(0).toNanos(), orderedUntil.getOrDefault(link, -1L) + 1);
        if (due > now) {
            orderedUntil.put(link, due);
        }
        return List.of(Duration.ofNanos(due - now));
    }

    boolean loses(NetworkNode from, NetworkNode to, Link link, LinkRandom random) {
        boolean lost = random.happens(link.quality().loss());
        for (var impairment : impairments) {
            lost |= impairment.links().contains(from.node, to.node) && random.happens(impairment.loss());
        }
        return lost;
    }

    double lossProbability(NetworkNode from, NetworkNode to) {
        double delivered = 1 - between(from, to).quality().loss();
        for (var impairment : impairments) {
            delivered *= impairment.links().contains(from.node, to.node) ? 1 - impairment.loss() : 1;
        }
        return 1 - delivered;
    }

    boolean corrupts(NetworkNode from, NetworkNode to, LinkRandom random) {
        boolean corrupted = false;
        for (var corruption : corruptions) {
            corrupted |= corruption.links().contains(from.node, to.node) && random.happens(corruption.rate());
        }
        return corrupted;
    }

    boolean duplicates(NetworkNode from, NetworkNode to, Link link, LinkRandom random) {
        boolean twice = random.happens(link.quality().duplication());
        for (var impairment : impairments) {
            twice |= impairment.links().contains(from.node, to.node) && random.happens(impairment.duplication());
        }
        return twice;
    }

    boolean reorders(NetworkNode from, NetworkNode to, Link link, LinkRandom random) {
        boolean late = random.happens(link.quality().reordering());
        for (var impairment : impairments) {
            late |= impairment.links().contains(from.node, to.node) && random.happens(impairment.reordering());
        }
        return late;
    }
}
