package io.ringsim.runtime.socket;

/** The process that a socket belongs to. It tracks its open sockets, to abort them when it crashes. */
public interface SocketOwner {
    /** Returns the address of the process's host. */
    String host();

    boolean hasCrashed();

    void onOpened(VirtualSocketChannel socket);

    void onClosed(VirtualSocketChannel socket);
}
