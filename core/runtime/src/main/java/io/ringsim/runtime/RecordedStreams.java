package io.ringsim.runtime;

import akka.stream.Attributes;
import akka.stream.impl.fusing.GraphInterpreter;
import akka.stream.impl.fusing.GraphInterpreter.Connection;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Records the signals between the stages of the application's streams. */
@API(status = API.Status.INTERNAL)
public final class RecordedStreams {
    private static final String BOUNDARY = "async";
    private static final int MAX_NAMES = 3;

    private final MessageObserver observer;
    private final Recorder recorder;
    private final RecentMap<GraphStageLogic, String> names = new RecentMap<>();
    private final Map<String, Integer> countsByName = new LinkedHashMap<>();
    private @Nullable Message lastSignal;

    RecordedStreams(MessageObserver observer, Recorder recorder) {
        this.observer = observer;
        this.recorder = recorder;
    }

    public void onPush(Object link) {
        var connection = (Connection) link;
        if (isOpen(connection)) { // otherwise onClose has already recorded the element
            recordSignal(
                    connection.outOwner(),
                    connection.inOwner(),
                    "push(" + recorder.format(connection.slot()) + ")",
                    Mark.NONE);
        }
    }

    /** Records a signal that travels against the flow of elements, such as a cancellation. */
    public void onUpstreamSignal(Object link, String signal) {
        var connection = (Connection) link;
        if (isOpen(connection)) {
            recordSignal(connection.inOwner(), connection.outOwner(), signal, Mark.NONE);
        }
    }

    /** Records a failure, or a completion if the cause is null. */
    public void onClose(Object link, @Nullable Object cause) {
        var connection = (Connection) link;
        if (isOpen(connection)) {
            if ((connection.portState() & GraphInterpreter.Pushing()) != 0) {
                onPush(connection);
            }
            recordSignal(
                    connection.outOwner(),
                    connection.inOwner(),
                    cause == null ? "complete" : "fail(" + recorder.format(cause) + ")",
                    cause == null ? Mark.END : Mark.FAILURE);
        }
    }

    /** Records an event that reaches a stage from outside the stream, such as the result of a future. */
    public void onAsyncInput(Object stage, @Nullable Object event) {
        var sent = observer.carrierOf(event);
        var to = name((GraphStageLogic) stage);
        recorder.add(new Message(sent.at(), recorder.now(), sent.from(), to, recorder.format(event), sent.mark()));
        observer.actAs(new MessageObserver.Sent(recorder.now(), to, Mark.NONE));
    }

    /** Records the end of a source, which is when it releases its resources. */
    public void onStopped(Object logic) {
        var stage = (GraphStageLogic) logic;
        if (stage.inCount() == 0 && !stageName(stage).equals(BOUNDARY)) {
            recorder.addEvent(name(stage), "stops", Mark.END);
        }
    }

    private static boolean isOpen(Connection connection) {
        return (connection.portState() & (GraphInterpreter.InClosed() | GraphInterpreter.OutClosed())) == 0;
    }

    /** Records a signal. One that passes through several stages unchanged is recorded once. */
    private void recordSignal(GraphStageLogic sender, GraphStageLogic receiver, String content, Mark mark) {
        var from = name(sender);
        var to = name(receiver);
        var now = recorder.now();
        var remark = "";
        if (lastSignal != null && isPassedOn(lastSignal, from, content)) {
            recorder.replace(lastSignal, null);
            remark = (lastSignal.remark().isEmpty() ? "via " : lastSignal.remark() + ", ")
                    + from.substring(from.lastIndexOf('/') + 1);
            from = lastSignal.from();
        }
        lastSignal = recorder.add(new Message(now, now, from, to, content, mark, remark));
        observer.actAs(new MessageObserver.Sent(now, to, Mark.NONE));
    }

    /** Returns whether the sender has just received the same signal, with no other entry in between. */
    private boolean isPassedOn(Message previous, String sender, String content) {
        boolean isImmediate = recorder.isLast(previous) && previous.received().equals(recorder.now());
        boolean isSameSignal =
                previous.to().equals(sender) && previous.content().equals(content);
        return isImmediate && isSameSignal;
    }

    /** Returns the name of a stage. Stages of one stream that share a name are numbered. */
    private String name(GraphStageLogic stage) {
        if (names.get(stage) == null) {
            for (var logic : stage.interpreter().logics()) {
                if (logic != null) {
                    names.put(logic, assignNumberedName(logic));
                }
            }
        }
        var name = names.get(stage);
        return name == null ? assignNumberedName(stage) : name;
    }

    private String assignNumberedName(GraphStageLogic stage) {
        var name = observer.runningActorName() + "/" + stageName(stage);
        int number = countsByName.merge(name, 1, Integer::sum);
        return number == 1 ? name : name + "#" + number;
    }

    /** Returns the stage's name or class, after the names of the graphs that contain the stage. */
    private static String stageName(GraphStageLogic stage) {
        // Strips the suffixes of anonymous and logic classes, then the package and the enclosing classes.
        var type = stage.getClass()
                .getName()
                .replaceFirst("\\$[$\\d].*", "")
                .replaceFirst("(Stage)?\\$?Logic$", "")
                .replaceFirst(".*[.$]", "");
        if (type.endsWith("Boundary") || stage.attributes() == null) {
            return BOUNDARY;
        }
        return stage.attributes().getAttributeList(Attributes.Name.class).stream()
                .map(Attributes.Name::n)
                .distinct()
                .limit(MAX_NAMES)
                .reduce((inner, outer) -> outer + "." + inner)
                .orElse(type);
    }
}
