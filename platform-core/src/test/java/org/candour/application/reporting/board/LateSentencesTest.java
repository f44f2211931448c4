package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.late.LateItem;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.TaskNames;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A board paper's sentence about recurring work")
class LateSentencesTest {
  private static final LocalDate DUE = LocalDate.of(2026, 1, 31);

  private static String sentence(String name) {
    var owner = OwingParty.of(new Owner.OfBody("group", "Review Group")).asOwner();
    Task task = Task.duty("", "id", name, owner, Task.Timing.of(Task.Due.endOf(DUE)));
    LateItem item =
        new LateItem(
            LateItem.Kind.RECURRING_TASK,
            "id",
            name,
            "",
            "",
            Task.Standing.OVERDUE,
            List.of(new LateItem.Line(task, Task.Standing.OVERDUE, "Overdue")),
            "",
            "",
            Optional.empty(),
            "");
    SummaryLine line =
        new LateSentences(item, Optional.empty(), DUE.plusMonths(6), asked -> false).line();
    return String.join(" ", line.subject(), line.position(), line.detail());
  }

  @Test
  void says_which_group_has_not_met() {
    assertThat(sentence("Hold a meeting and record its attendance (missed 10 times)"))
        .isEqualTo(
            "A meeting of the Review Group is 6 months overdue. It has been missed 10 times.");
  }

  @Test
  void does_not_read_as_if_the_task_had_been_done() {
    assertThat(sentence(TaskNames.of("Rapid reviews audited")))
        .isEqualTo("The task “Audit rapid reviews” is 6 months overdue. Owner: Review Group.");
  }
}
