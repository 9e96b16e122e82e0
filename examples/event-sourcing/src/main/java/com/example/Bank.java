package com.example;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;

/** The guardian of a node. It hosts accounts, and routes each transfer to the payer's account. */
public final class Bank {
    /** Selects the account with the planted bug, or the corrected one. */
    public enum Version {
        BUGGY,
        FIXED
    }

    private Bank() {}

    public static Behavior<Account.Transfer> create(Version version) {
        return Behaviors.setup(context -> {
            var sharding = ClusterSharding.get(context.getSystem());
            sharding.init(Entity.of(Account.KEY, entity -> Account.create(entity.getEntityId(), sharding, version)));
            return Behaviors.receiveMessage(transfer -> {
                sharding.entityRefFor(Account.KEY, transfer.from()).tell(transfer);
                return Behaviors.same();
            });
        });
    }
}
