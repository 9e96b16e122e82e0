import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A server that reads one line of words from each connection, and replies with the command's output and "exit N". */
final class CommandServer {
    interface Handler {
        /** Runs a command, and returns its exit code. Called concurrently. */
        int run(String[] words, PrintStream out) throws Exception;
    }

    private final ServerSocket server;

    /** Listens on the address and the port in the first two arguments. Connections wait until {@link #serve}. */
    CommandServer(String[] args) throws IOException {
        server = new ServerSocket(Integer.parseInt(args[1]), 16, InetAddress.getByName(args[0]));
    }

    /** Serves each connection in a new thread. Never returns. */
    void serve(Handler handler) throws IOException {
        while (true) {
            Socket socket = server.accept();
            new Thread(() -> reply(socket, handler)).start();
        }
    }

    private static void reply(Socket socket, Handler handler) {
        try (var out = new PrintStream(socket.getOutputStream(), true, UTF_8)) {
            int exitCode = 1;
            try {
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
                exitCode = handler.run(in.readLine().split(" "), out);
            } catch (Exception failure) {
                failure.printStackTrace(out);
            }
            out.println("exit " + exitCode);
        } catch (IOException disconnected) {
            disconnected.printStackTrace();
        }
    }
}
