package io.ringsim.network;

class DirectNetworkTest extends NetworkContract {
    private final DirectNetwork network = new DirectNetwork();

    @Override
    protected Network network() {
        return network;
    }

    @Override
    protected void settle() {
        // delivery is synchronous
    }
}
