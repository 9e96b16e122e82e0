package io.ringsim.races;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Race conditions involving an actor's start, termination and timers. */
final class LifecycleRaces {
    private LifecycleRaces() {}

    private record Item(String name) {}

    private enum Idle {
        INSTANCE
    }

    private enum Stop {
        INSTANCE
    }

    /**
     * A cart stops after ten idle seconds. Messages that its manager sends before it learns of the termination are
     * lost.
     */
    static void itemLostAtPassivation(Simulation simulation, boolean mended) {
        var kept = new ArrayList<String>();
        simulation.start("shop", Behaviors.setup(shop -> {
            var carts = shop.spawn(carts(kept, mended), "carts");
            shop.spawn(
                    Behaviors.setup(customer -> {
                        carts.tell(new Item("tea"));
                        customer.scheduleOnce(Duration.ofMillis(10_010), carts, new Item("milk"));
                        return Behaviors.empty();
                    }),
                    "customer");
            return Behaviors.empty();
        }));
        simulation.runFor(Duration.ofMinutes(1));
        assertThat(kept).containsExactly("tea", "milk");
    }

    private record Passivate(ActorRef<Object> cart) {}

    private static Behavior<Object> carts(List<String> kept, boolean mended) {
        var open = new ArrayDeque<ActorRef<Object>>();
        return Behaviors.setup(carts -> Behaviors.receive(Object.class)
                .onMessage(Item.class, item -> {
                    if (open.isEmpty()) {
                        open.add(carts.spawnAnonymous(cart(carts.getSelf(), kept, mended)));
                        carts.watch(open.element());
                    }
                    open.element().tell(item);
                    return Behaviors.same();
                })
                .onMessage(Passivate.class, idle -> {
                    open.remove(idle.cart);
                    idle.cart.tell(Stop.INSTANCE);
                    return Behaviors.same();
                })
                .onSignal(Terminated.class, ended -> {
                    open.remove(ended.getRef());
                    return Behaviors.same();
                })
                .build());
    }

    /** The fixed cart requests passivation, and processes all messages sent until then. */
    private static Behavior<Object> cart(ActorRef<Object> carts, List<String> kept, boolean mended) {
        return Behaviors.setup(cart -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Idle.INSTANCE, Duration.ofSeconds(10));
            return Behaviors.receive(Object.class)
                    .onMessage(Item.class, item -> {
                        kept.add(item.name);
                        return Behaviors.same();
                    })
                    .onMessageEquals(Idle.INSTANCE, () -> {
                        carts.tell(new Passivate(cart.getSelf()));
                        return mended ? Behaviors.same() : Behaviors.stopped();
                    })
                    .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
                    .build();
        }));
    }

    /** Messages are stashed while a profile loads. If loading is slower than usual, the stash overflows. */
    static void stashOverflows(Simulation simulation, boolean mended) {
        simulation.start("profiles", Behaviors.setup(guardian -> {
            var disk = guardian.spawn(
                    Behaviors.<ActorRef<Object>>receiveMessage(replyTo -> {
                        replyTo.tell(new Item("profile"));
                        return Behaviors.same();
                    }),
                    "disk");
            var profile = guardian.spawn(
                    Behaviors.supervise(Behaviors.<Object>withStash(
                                    mended ? 1_000 : 3,
                                    stash -> Behaviors.setup(self -> {
                                        disk.tell(self.getSelf());
                                        return Behaviors.receive(Object.class)
                                                .onMessage(Item.class, loaded -> stash.unstashAll(Behaviors.ignore()))
                                                .onAnyMessage(view -> {
                                                    stash.stash(view);
                                                    return Behaviors.same();
                                                })
                                                .build();
                                    })))
                            .onFailure(SupervisorStrategy.restart()
                                    .withLimit(0, Duration.ofMinutes(1))
                                    .withLoggingEnabled(false)),
                    "profile");
            guardian.spawn(
                    Behaviors.withTimers(timers -> {
                        timers.startTimerWithFixedDelay("view", Duration.ofSeconds(1));
                        return Behaviors.receiveMessage(view -> {
                            profile.tell(view);
                            return Behaviors.same();
                        });
                    }),
                    "visitor");
            return Behaviors.empty();
        }));
        simulation.runFor(Duration.ofMinutes(1));
        assertThat(simulation.failures()).isEmpty();
    }

    private enum Pay {
        INSTANCE
    }

    private enum Expire {
        INSTANCE
    }

    /**
     * Paying cancels a scheduled expiry, but its message may already be in the mailbox. Akka's actor timers handle this
     * case.
     */
    static void paidOrderExpires(Simulation simulation, boolean mended) {
        var states = new ArrayList<String>();
        simulation.start("orders", Behaviors.setup(orders -> {
            var order = orders.spawn(mended ? orderWithTimers(states) : order(states), "order");
            orders.spawn(
                    Behaviors.setup(customer -> {
                        customer.scheduleOnce(Duration.ofSeconds(2), order, Pay.INSTANCE);
                        return Behaviors.empty();
                    }),
                    "customer");
            return Behaviors.empty();
        }));
        simulation.runFor(Duration.ofMinutes(1));
        assertThat(states).hasSize(1);
    }

    private static Behavior<Object> order(List<String> states) {
        return Behaviors.setup(order -> {
            Cancellable expiry = order.scheduleOnce(Duration.ofSeconds(5), order.getSelf(), Expire.INSTANCE);
            return Behaviors.receive(Object.class)
                    .onMessageEquals(Pay.INSTANCE, () -> {
                        expiry.cancel();
                        states.add("paid");
                        return Behaviors.same();
                    })
                    .onMessageEquals(Expire.INSTANCE, () -> {
                        states.add("expired");
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private static Behavior<Object> orderWithTimers(List<String> states) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Expire.INSTANCE, Duration.ofSeconds(5));
            return Behaviors.receive(Object.class)
                    .onAnyMessage(first -> {
                        timers.cancelAll();
                        states.add(first.toString());
                        return Behaviors.ignore();
                    })
                    .build();
        });
    }

    private record Saved(String name) {}

    /**
     * A notebook saves a note with a future and is closed a second later. The author gets a reply only if the save
     * finishes first.
     */
    static void savedAfterTheEnd(Simulation simulation, boolean mended) {
        var confirmed = new ArrayList<String>();
        simulation.start("notes", Behaviors.setup(notes -> {
            var author = notes.spawn(
                    Behaviors.<Saved>receiveMessage(saved -> {
                        confirmed.add(saved.name);
                        return Behaviors.same();
                    }),
                    "author");
            notes.spawn(
                    Behaviors.setup(notebook -> {
                        notebook.pipeToSelf(
                                CompletableFuture.supplyAsync(() -> "note"), (note, failure) -> new Saved(note));
                        notebook.scheduleOnce(Duration.ofSeconds(1), notebook.getSelf(), Stop.INSTANCE);
                        return open(author, mended, false);
                    }),
                    "notebook");
            return Behaviors.empty();
        }));
        simulation.runFor(Duration.ofMinutes(1));
        assertThat(confirmed).containsExactly("note");
    }

    private static Behavior<Object> open(ActorRef<Saved> author, boolean waits, boolean closing) {
        return Behaviors.receive(Object.class)
                .onMessage(Saved.class, saved -> {
                    author.tell(saved);
                    return closing ? Behaviors.stopped() : open(author, false, false);
                })
                .onMessageEquals(Stop.INSTANCE, () -> waits ? open(author, true, true) : Behaviors.stopped())
                .build();
    }

    private static final ServiceKey<Item> PRINTER = ServiceKey.create(Item.class, "printer");

    /** A clerk looks up a printer only once, half a second after startup. */
    static void printerListedLate(Simulation simulation, boolean mended) {
        var printed = new ArrayList<String>();
        simulation.start("office", Behaviors.setup(office -> {
            office.spawn(
                    Behaviors.<Item>setup(printer -> {
                        printer.getSystem().receptionist().tell(Receptionist.register(PRINTER, printer.getSelf()));
                        return Behaviors.receiveMessage(page -> {
                            printed.add(page.name);
                            return Behaviors.same();
                        });
                    }),
                    "printer");
            office.spawn(clerk(mended), "clerk");
            return Behaviors.empty();
        }));
        simulation.runFor(Duration.ofMinutes(1));
        assertThat(printed).containsExactly("letter");
    }

    private static Behavior<Object> clerk(boolean mended) {
        return Behaviors.setup(clerk -> {
            var listings = clerk.getSelf().<Receptionist.Listing>unsafeUpcast();
            var receptionist = clerk.getSystem().receptionist();
            if (mended) {
                receptionist.tell(Receptionist.subscribe(PRINTER, listings));
            } else {
                clerk.scheduleOnce(Duration.ofMillis(500), receptionist, Receptionist.find(PRINTER, listings));
            }
            return Behaviors.receive(Object.class)
                    .onMessage(Receptionist.Listing.class, listing -> {
                        var printers = listing.getServiceInstances(PRINTER);
                        printers.forEach(printer -> printer.tell(new Item("letter")));
                        return printers.isEmpty() ? Behaviors.same() : Behaviors.ignore();
                    })
                    .build();
        });
    }

    /**
     * A master restarts a job when its worker terminates without a result, but the result may still be in transit
     * through the archive.
     */
    static void jobDoneTwice(Simulation simulation, boolean mended) {
        Collection<String> done = mended ? new TreeSet<>() : new ArrayList<>();
        simulation.start("jobs", Behaviors.setup(master -> {
            var archive = master.spawn(
                    Behaviors.<Item>receiveMessage(result -> {
                        done.add(result.name);
                        master.getSelf().tell(result);
                        return Behaviors.same();
                    }),
                    "archive");
            master.watch(master.spawnAnonymous(worker(archive)));
            return master(master, archive, false);
        }));
        simulation.runFor(Duration.ofMinutes(1));
        assertThat(done).containsExactly("result");
    }

    private static Behavior<Object> master(ActorContext<Object> master, ActorRef<Item> archive, boolean isDone) {
        return Behaviors.receive(Object.class)
                .onMessage(Item.class, result -> master(master, archive, true))
                .onSignal(Terminated.class, ended -> {
                    if (!isDone) {
                        master.watch(master.spawnAnonymous(worker(archive)));
                    }
                    return Behaviors.same();
                })
                .build();
    }

    private static Behavior<Object> worker(ActorRef<Item> archive) {
        return Behaviors.setup(worker -> {
            archive.tell(new Item("result"));
            return Behaviors.stopped();
        });
    }
}
