package io.ringsim.runtime.junit;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;

/** A helper process that attaches a Java agent to another JVM. Usage: {@code AgentAttachment PID JAR}. */
final class AgentAttachment {
    private AgentAttachment() {}

    public static void main(String[] arguments) {
        try {
            var machine = VirtualMachine.attach(arguments[0]);
            machine.loadAgent(arguments[1]);
            machine.detach();
        } catch (AttachNotSupportedException
                | AgentLoadException
                | AgentInitializationException
                | IOException failure) {
            System.out.println(failure.getMessage());
            System.exit(1);
        }
    }
}
