package io.ringsim.storage;

import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map whose changed copies take logarithmic time and space. Immutable. It is a weight-balanced tree; Scala's
 * maps are no alternative, because their binary interface depends on the application's version of Scala.
 */
public final class PersistentMap<K, V> {
    /** A subtree may weigh this many times its sibling. */
    private static final int IMBALANCE_MAX = 3;

    private record Node<K, V>(
            K key,
            V value,
            @Nullable Node<K, V> left,
            @Nullable Node<K, V> right,
            int size,
            long sum) {
        static <K, V> Node<K, V> of(
                K key, V value, long amount, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
            return new Node<>(
                    key, value, left, right, sizeOf(left) + sizeOf(right) + 1, sumOf(left) + sumOf(right) + amount);
        }

        Node<K, V> withChildren(@Nullable Node<K, V> newLeft, @Nullable Node<K, V> newRight) {
            return of(key, value, sum - sumOf(left) - sumOf(right), newLeft, newRight);
        }
    }

    private final Comparator<? super K> order;
    private final ToLongFunction<V> amountOf;
    private final @Nullable Node<K, V> root;

    private PersistentMap(Comparator<? super K> order, ToLongFunction<V> amountOf, @Nullable Node<K, V> root) {
        this.order = order;
        this.amountOf = amountOf;
        this.root = root;
    }

    public static <K, V> PersistentMap<K, V> empty(Comparator<? super K> order) {
        return summing(order, value -> 0);
    }

    /** Returns an empty map in which each value contributes an amount to {@link #sumOfFirst}. */
    public static <K, V> PersistentMap<K, V> summing(Comparator<? super K> order, ToLongFunction<V> amountOf) {
        return new PersistentMap<>(order, amountOf, null);
    }

    public Optional<V> find(K key) {
        var node = root;
        while (node != null) {
            int side = order.compare(key, node.key);
            if (side == 0) {
                return Optional.of(node.value);
            }
            node = side < 0 ? node.left : node.right;
        }
        return Optional.empty();
    }

    /** Returns a copy in which the key has the value. */
    public PersistentMap<K, V> with(K key, V value) {
        return new PersistentMap<>(order, amountOf, put(root, key, value));
    }

    /** Returns a copy without the key, which may be absent. */
    public PersistentMap<K, V> without(K key) {
        return new PersistentMap<>(order, amountOf, remove(root, key));
    }

    private Node<K, V> put(@Nullable Node<K, V> node, K key, V value) {
        if (node == null) {
            return Node.of(key, value, amountOf.applyAsLong(value), null, null);
        }
        int side = order.compare(key, node.key);
        if (side == 0) {
            return Node.of(key, value, amountOf.applyAsLong(value), node.left, node.right);
        }
        return side < 0
                ? balance(node, put(node.left, key, value), node.right)
                : balance(node, node.left, put(node.right, key, value));
    }

    private @Nullable Node<K, V> remove(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int side = order.compare(key, node.key);
        if (side != 0) {
            return side < 0
                    ? balance(node, remove(node.left, key), node.right)
                    : balance(node, node.left, remove(node.right, key));
        }
        if (node.right == null) {
            return node.left;
        }
        var successor = nodeAt(node.right, 0);
        return balance(successor, node.left, remove(node.right, successor.key));
    }

    /** Joins an entry and two subtrees, of which one has just gained or lost an entry. */
    private Node<K, V> balance(Node<K, V> top, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (right != null && weightOf(right) > IMBALANCE_MAX * weightOf(left)) {
            var inner = right.left;
            return inner != null && weightOf(inner) >= 2 * weightOf(right.right)
                    ? inner.withChildren(
                            top.withChildren(left, inner.left), right.withChildren(inner.right, right.right))
                    : right.withChildren(top.withChildren(left, inner), right.right);
        }
        if (left != null && weightOf(left) > IMBALANCE_MAX * weightOf(right)) {
            var inner = left.right;
            return inner != null && weightOf(inner) >= 2 * weightOf(left.left)
                    ? inner.withChildren(left.withChildren(left.left, inner.left), top.withChildren(inner.right, right))
                    : left.withChildren(left.left, top.withChildren(inner, right));
        }
        return top.withChildren(left, right);
    }

    private static int weightOf(@Nullable Node<?, ?> node) {
        return sizeOf(node) + 1;
    }

    private static int sizeOf(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.size;
    }

    private static long sumOf(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.sum;
    }

    /** Returns the sum of the {@linkplain #summing amounts} of the first values, in logarithmic time. */
    public long sumOfFirst(int count) {
        return sumOfFirst(root, count);
    }

    private static long sumOfFirst(@Nullable Node<?, ?> node, int count) {
        if (node == null) {
            return 0;
        }
        int before = sizeOf(node.left);
        return count <= before
                ? sumOfFirst(node.left, count)
                : node.sum - sumOf(node.right) + sumOfFirst(node.right, count - before - 1);
    }

    private Node<K, V> nodeAt(@Nullable Node<K, V> subtree, int index) {
        var node = Objects.requireNonNull(subtree);
        int before = sizeOf(node.left);
        if (index == before) {
            return node;
        }
        return index < before ? nodeAt(node.left, index) : nodeAt(node.right, index - before - 1);
    }

    /** Returns the number of keys that pass a test, which must hold for a prefix of the keys. */
    public int countWhile(Predicate<K> isBefore) {
        int count = 0;
        var node = root;
        while (node != null) {
            if (isBefore.test(node.key())) {
                count += sizeOf(node.left()) + 1;
                node = node.right();
            } else {
                node = node.left();
            }
        }
        return count;
    }

    public int size() {
        return sizeOf(root);
    }

    public boolean isEmpty() {
        return root == null;
    }

    /** Returns the keys in order, as a view. Access by index takes logarithmic time. */
    public List<K> keys() {
        return view(Node::key);
    }

    /** Returns the values in the order of their keys, as a view like {@link #keys}. */
    public List<V> values() {
        return view(Node::value);
    }

    private <T> List<T> view(Function<Node<K, V>, T> part) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return part.apply(nodeAt(root, Objects.checkIndex(index, size())));
            }

            @Override
            public int size() {
                return sizeOf(root);
            }

            @Override
            public Iterator<T> iterator() {
                return new InOrder<>(part);
            }
        };
    }

    private final class InOrder<T> implements Iterator<T> {
        private final Function<Node<K, V>, T> part;
        private final Deque<Node<K, V>> ancestors = new ArrayDeque<>();
        private @Nullable Node<K, V> subtree = root;

        InOrder(Function<Node<K, V>, T> part) {
            this.part = part;
        }

        @Override
        public boolean hasNext() {
            return subtree != null || !ancestors.isEmpty();
        }

        @Override
        public T next() {
            for (; subtree != null; subtree = subtree.left) {
                ancestors.push(subtree);
            }
            var node = ancestors.pop();
            subtree = node.right;
            return part.apply(node);
        }
    }
}
