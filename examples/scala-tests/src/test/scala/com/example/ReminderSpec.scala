package com.example

import io.ringsim.runtime.{Simulation, SimulationSweep}
import org.apache.pekko.actor.testkit.typed.scaladsl.{ActorTestKit, ScalaTestWithActorTestKit}
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.apache.pekko.actor.typed.{ActorRef, Behavior}
import org.scalatest.wordspec.{AnyWordSpec, AnyWordSpecLike}
import scala.concurrent.duration._

object Reminder {
  def apply(): Behavior[ActorRef[String]] = Behaviors.receive { (context, replyTo) =>
    context.scheduleOnce(1.hour, replyTo, "wake up")
    Behaviors.same
  }
}

class ReminderSpec extends AnyWordSpec {
  "a reminder arrives after an hour" in SimulationSweep.seeds(100).run { simulation =>
    val kit = ActorTestKit()
    val probe = kit.createTestProbe[String]()

    kit.spawn(Reminder()) ! probe.ref

    probe.expectNoMessage(59.minutes)
    probe.expectMessage(2.minutes, "wake up")
  }
}

class SharedKitSpec(simulation: Simulation) extends ScalaTestWithActorTestKit with AnyWordSpecLike {
  def this() = this(Simulation.seeded(42))

  override def afterAll(): Unit = try super.afterAll() finally simulation.close()

  "a reminder arrives in virtual time" in {
    val probe = createTestProbe[String]()
    spawn(Reminder()) ! probe.ref
    probe.expectMessage(2.hours, "wake up")
  }
}
