package com.example;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.streaming.files.FileSet;
import io.ringsim.streaming.files.FileStreaming;
import io.ringsim.streaming.files.FileTransfer;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** A cluster member that offers a directory, or fetches it from another member. */
public final class Models {
    private Models() {}

    public static void main(String[] args) {
        if (args.length == 2 && args[0].equals("offer")) {
            offer(ActorSystem.create(Behaviors.empty(), "models"), Path.of(args[1]));
        } else if (args.length == 3 && args[0].equals("fetch")) {
            var system = ActorSystem.create(Behaviors.empty(), "models");
            try {
                var result = fetch(system, AddressFromURIString.parse(args[1]), Path.of(args[2]));
                var done = result.toCompletableFuture().join();
                System.out.println("files: " + done.files() + ", retries: " + done.retries());
            } finally {
                system.terminate();
            }
        } else {
            System.err.println("usage: Models offer DIRECTORY | Models fetch ADDRESS DIRECTORY");
            System.exit(2);
        }
    }

    static void offer(ActorSystem<?> system, Path models) {
        FileStreaming.get(system).offer("models", FileSet.directory(models));
    }

    static CompletionStage<FileTransfer.Progress> fetch(ActorSystem<?> system, Address member, Path target) {
        FileTransfer transfer = FileStreaming.get(system).fetch("models", member, FileSet.directory(target));
        transfer.progress().runForeach(now -> System.out.println(now.step() + " " + now.percent() + "%"), system);
        return transfer.result();
    }
}
