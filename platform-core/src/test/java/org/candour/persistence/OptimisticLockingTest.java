package org.candour.persistence;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.LocalDate;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.domain.time.AtInstant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Two people who saw the same case")
class OptimisticLockingTest {

  /** The business unit reports an extension granted by the chair of the panel. */
  private static CaseCommand until(int day) {
    return new ProgressCommand.ExtendDeadline(
        "review-1", "returns", "NS-H-03", LocalDate.of(2026, 2, day), "A funeral.");
  }

  private static CommandOptions reported() {
    return CommandOptions.now().reportedAt(new AtInstant(TestStore.NOW));
  }

  @Test
  void do_not_extend_the_same_limit_past_each_other(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    CommandOptions seen = reported().withVersionTag(asked.seen().tag());
    done(asked.does("ann", until(10), seen));
    assertInstanceOf(Outcome.Changed.class, asked.does("ben", until(12), seen));
    assertEquals(1, asked.extensions());
  }

  @Test
  void may_extend_one_after_the_other_without_sending_a_version(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    done(asked.does("ann", until(10), reported()));
    done(asked.does("ben", until(12), reported()));
    assertEquals(2, asked.extensions());
  }
}
