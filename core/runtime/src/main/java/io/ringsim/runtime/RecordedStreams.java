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

    private final MessageObserver recording;
    private final Recorder recorder;
    private final RecentMap<GraphStageLogic, String> names = new RecentMap<>();
    private final Map<String, Integer> countsByName = new LinkedHashMap<>();
    private @Nullable Message last;

    RecordedStreams(MessageObserver recording, Recorder recorder) {
        this.recording = recording;
        this.recorder = recorder;
    }

    public void push(Object link) {
        var connection = (Connection) link;
        if (isOpen(connection)) { // otherwise close has recorded the element
            signal(
                    connection.outOwner(),
                    connection.inOwner(),
                    "push(" + recorder.text(connection.slot()) + ")",
                    Mark.NONE);
        }
    }

    public void upstream(Object link, String signal) {
        var connection = (Connection) link;
        if (isOpen(connection)) {
            signal(connection.inOwner(), connection.outOwner(), signal, Mark.NONE);
        }
    }

    /** Records a failure, or a completion if the cause is null. */
    public void close(Object link, @Nullable Object cause) {
        var connection = (Connection) link;
        if (isOpen(connection)) {
            if ((connection.portState() & GraphInterpreter.Pushing()) != 0) {
                push(connection);
            }
            signal(
                    connection.outOwner(),
                    connection.inOwner(),
                    cause == null ? "complete" : "fail(" + recorder.text(cause) + ")",
                    cause == null ? Mark.END : Mark.FAILURE);
        }
    }

    public void asyncInput(Object stage, @Nullable Object event) {
        var sent = recording.carrierOf(event);
        var to = name((GraphStageLogic) stage);
        recorder.add(new Message(sent.at(), recorder.now(), sent.from(), to, recorder.text(event), sent.mark()));
        recording.actAs(new MessageObserver.Sent(recorder.now(), to, Mark.NONE));
    }

    /** Records the end of a source, which is when it releases its resources. */
    public void stopped(Object logic) {
        var stage = (GraphStageLogic) logic;
        if (stage.inCount() == 0 && !ownName(stage).equals(BOUNDARY)) {
            recorder.event(name(stage), "stops", Mark.END);
        }
    }

    private static boolean isOpen(Connection connection) {
        return (connection.portState() & (GraphInterpreter.InClosed() | GraphInterpreter.OutClosed())) == 0;
    }

    /** Records a signal. One that passes through several stages unchanged is recorded once. */
    private void signal(GraphStageLogic sender, GraphStageLogic receiver, String content, Mark mark) {
        var from = name(sender);
        var to = name(receiver);
        var now = recorder.now();
        var remark = "";
        if (last != null
                && recorder.isLast(last)
                && last.to().equals(from)
                && last.content().equals(content)
                && last.received().equals(now)) {
            recorder.replace(last, null);
            remark = (last.remark().isEmpty() ? "via " : last.remark() + ", ")
                    + from.substring(from.lastIndexOf('/') + 1);
            from = last.from();
        }
        last = recorder.add(new Message(now, now, from, to, content, mark, remark));
        recording.actAs(new MessageObserver.Sent(now, to, Mark.NONE));
    }

    /** Returns the name of a stage. Stages of one stream that share a name are numbered. */
    private String name(GraphStageLogic stage) {
        if (names.get(stage) == null) {
            for (var logic : stage.interpreter().logics()) {
                if (logic != null) {
                    names.put(logic, numbered(logic));
                }
            }
        }
        var name = names.get(stage);
        return name == null ? numbered(stage) : name;
    }

    private String numbered(GraphStageLogic stage) {
        var name = recording.actor() + "/" + ownName(stage);
        int number = countsByName.merge(name, 1, Integer::sum);
        return number == 1 ? name : name + "#" + number;
    }

    /** Returns the stage's name or class, after the names of the graphs that contain the stage. */
    private static String ownName(GraphStageLogic stage) {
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
