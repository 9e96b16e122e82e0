package io.ringsim.runtime;

import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import java.util.ArrayList;
import java.util.List;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Pauses an actor and its descendants by moving their mailboxes to a separate, paused process. Messages sent to them
 * are queued.
 */
final class PausedActorTree {
    private record PausedMailbox(VirtualMailbox mailbox, VirtualProcess originalProcess) {}

    private final VirtualProcess pausedProcess;
    private final List<PausedMailbox> mailboxes = new ArrayList<>();

    PausedActorTree(ActorRef actor) {
        pausedProcess =
                new VirtualProcess(VirtualNetwork.LOCALHOST, actor.path().name(), /* generation= */ 0);
        pausedProcess.pause();
        pauseSubtree(actor);
    }

    private void pauseSubtree(ActorRef actor) {
        if (!(actor instanceof ActorRefWithCell local)) {
            return;
        }
        var cell = local.underlying();
        if (cell instanceof VirtualActorCell virtualCell
                && virtualCell.mailbox().messageQueue() instanceof VirtualMailbox mailbox) {
            mailboxes.add(new PausedMailbox(mailbox, mailbox.moveTo(pausedProcess)));
        }
        CollectionConverters.asJava(cell.childrenRefs().children()).forEach(this::pauseSubtree);
    }

    /** Resumes the actors. Further calls have no effect. */
    void resume() {
        mailboxes.forEach(entry -> entry.mailbox().moveTo(entry.originalProcess()));
        mailboxes.clear();
        pausedProcess.resume();
    }
}
