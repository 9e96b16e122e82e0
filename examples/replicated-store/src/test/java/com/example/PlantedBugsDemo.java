package com.example;

import static io.ringsim.runtime.RandomFault.CRASH;
import static io.ringsim.runtime.RandomFault.DISK_FAILURE;
import static io.ringsim.runtime.RandomFault.DISK_FULL;
import static io.ringsim.runtime.RandomFault.DISK_SLOW;
import static io.ringsim.runtime.RandomFault.PARTITION;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;

/** Fails on purpose, so the default build does not run it. To see a report: {@code mvn test -Dtest=PlantedBugsDemo#staleRead}. */
class PlantedBugsDemo {
    @SimulationTest(seeds = 200, faults = {CRASH, PARTITION, DISK_FULL, DISK_SLOW, DISK_FAILURE})
    void missingFsync(Simulation simulation) {
        StoreTest.exercise(simulation, Replica.Bug.MISSING_FSYNC);
    }

    @SimulationTest(seeds = 200, faults = {CRASH, PARTITION, DISK_FULL, DISK_SLOW, DISK_FAILURE})
    void staleRead(Simulation simulation) {
        StoreTest.exercise(simulation, Replica.Bug.STALE_READ);
    }

    @SimulationTest(seeds = 200, faults = {CRASH, PARTITION, DISK_FULL, DISK_SLOW, DISK_FAILURE})
    void lostUpdate(Simulation simulation) {
        StoreTest.exercise(simulation, Replica.Bug.LOST_UPDATE);
    }
}
