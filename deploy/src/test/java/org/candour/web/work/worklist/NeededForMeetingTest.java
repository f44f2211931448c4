package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.words;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListedTask;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Commands;
import org.candour.deploy.fixture.Values;
import org.candour.domain.time.AtInstant;
import org.candour.web.cases.DueLabel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Undated work for a decision, on 10 June 2026")
class NeededForMeetingTest {
  private static final TenantUser MANAGER = Values.user("mk-together", "grace-adeyemi");
  private static final String PAPERS = "Send the papers to the panel";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("mk-together");

  private String referAndBook(int daysAhead) {
    var referral =
        new ReferralCommand.Refer(
            "adult-rapid-review",
            "mkcc",
            Map.of(
                "subject",
                choice("adult"),
                "died",
                NO,
                "seriously-harmed",
                YES,
                "abuse",
                choice("known"),
                "place",
                choice("our-area"),
                "care-needs",
                YES),
            Map.of("reason", words("Invented."), "line-manager", words("A team manager")));
    String reference = demo.refer(MANAGER, referral).reference();
    demo.onCase(MANAGER, reference, Commands.doStep("begin"));
    book(reference, daysAhead);
    return reference;
  }

  private void book(String reference, int daysAhead) {
    demo.book(
        MANAGER,
        "lcrp",
        new AtInstant(DemoFixture.START.plus(Duration.ofDays(daysAhead))),
        new AgendaCommand.ListItem(reference, REVIEW, "recommendation"));
  }

  private Optional<String> labelOfPapers(String reference) {
    CaseView view = demo.casework.home().inCase(MANAGER, reference).orElseThrow().view();
    return DueLabel.needed(view, view.assessment().review(REVIEW).orElseThrow(), "papers-sent")
        .map(DueLabel::text);
  }

  @Test
  void is_needed_by_the_booked_meeting_unless_the_deadline_comes_first() {
    String early = referAndBook(5);

    assertThat(labelOfPapers(early)).contains("Needed by 15 Jun");
    assertThat(demo.casework.home().today(MANAGER, false).orElseThrow().tasks().rows())
        .filteredOn(row -> row.name().equals(PAPERS))
        .singleElement()
        .matches(row -> !row.overdue())
        .extracting(this::label)
        .isEqualTo("Needed by 15 Jun");
    assertThat(labelOfPapers(referAndBook(20))).contains("Needed by 26 Jun");
  }

  @Test
  void the_papers_are_a_task_once_the_meeting_is_booked_though_no_return_has_arrived() {
    String reference =
        demo.runUntil(
            MANAGER.partnership(), "a child's rapid review that has just begun", line -> false);
    assertThat(tasksIn(reference)).doesNotContain(PAPERS);

    book(reference, 2);

    assertThat(tasksIn(reference)).contains(PAPERS);
    assertThat(labelOfPapers(reference)).contains("Needed by 12 Jun");
  }

  private List<String> tasksIn(String reference) {
    return demo.casework.home().inCase(MANAGER, reference).orElseThrow().rows().stream()
        .map(row -> row.listed().name())
        .toList();
  }

  private String label(ListedTask row) {
    return TaskLine.of(row, demo.caller(MANAGER), demo.clock.instant()).due().text();
  }
}
