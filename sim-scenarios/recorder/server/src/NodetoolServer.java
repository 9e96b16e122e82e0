import java.io.IOException;
import org.apache.cassandra.tools.INodeProbeFactory;
import org.apache.cassandra.tools.NodeProbe;
import org.apache.cassandra.tools.NodeTool;
import org.apache.cassandra.tools.Output;

/** Cassandra's nodetool as a {@link CommandServer}, which saves the start of a JVM for each call. */
public final class NodetoolServer implements INodeProbeFactory {
    public static void main(String[] args) throws IOException {
        var probes = new NodetoolServer();
        new CommandServer(args).serve((words, out) -> new NodeTool(probes, new Output(out, out)).execute(words));
    }

    @Override
    public NodeProbe create(String host, int port) throws IOException {
        return new NodeProbe(host, port);
    }

    @Override
    public NodeProbe create(String host, int port, String user, String password) throws IOException {
        return new NodeProbe(host, port, user, password);
    }
}
