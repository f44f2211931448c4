package org.candour.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateListService;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class ExtendedReviewTest {
  @Test
  void is_listed_with_its_first_date_and_the_reason(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    LateListService late = asked.casework().late();
    TenantUser ann = db.user("ann");
    assertThat(late.list(ann).orElseThrow().items()).isEmpty();

    LocalDate until = LocalDate.of(2026, 2, 10);
    done(
        asked.does(
            "ann",
            new ProgressCommand.ExtendDeadline(
                "review-1", "returns", "NS-H-03", until, "A funeral."),
            CommandOptions.now()
                .reportedAt(new AtInstant(TestStore.NOW))
                .withVersionTag(asked.seen().tag())));

    LateItem item = late.list(ann).orElseThrow().items().get(0);
    assertThat(item.statusText()).isEqualTo("Extended to 10 February 2026");
    assertThat(item.reason()).isEqualTo("A funeral.");
    assertThat(item.dates().orElseThrow().first()).isBefore(until);
  }

  @Test
  void says_if_an_agency_missed_its_date_before_it_was_given_more_time(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    LocalDate first = LondonTime.dayOf(TestStore.NOW);
    assertThat(setDate(asked, first)).doesNotContain("already late");

    RequestedReturnsFixture nextDay =
        new RequestedReturnsFixture(
            db,
            new Casework(
                db.store(), TestStore.newCache(), () -> TestStore.NOW.plus(Duration.ofDays(1))),
            asked.reference());
    assertThat(setDate(nextDay, first.plusDays(2))).contains(StepDeadline.missedText(first));

    LateItem item = nextDay.casework().late().list(db.user("ann")).orElseThrow().items().get(0);
    assertThat(item.statusText()).endsWith("after a missed deadline");
    assertThat(item.dates().orElseThrow().binding()).isEqualTo(first);
    assertThat(item.dates().orElseThrow().first()).isEqualTo(first);
  }

  /** Returns what the case then says of its deadlines. */
  private static String setDate(RequestedReturnsFixture asked, LocalDate day) {
    return done(
            asked.does(
                "ann",
                new AgencyCommand.AskAgencies(
                    "review-1",
                    "returns",
                    Set.of("police"),
                    Map.of(),
                    Optional.empty(),
                    Map.of("police", day)),
                new CommandOptions(
                    EntryBasis.ACT,
                    Optional.empty(),
                    Optional.of("Staff are away."),
                    Optional.of(asked.seen().tag()),
                    Optional.empty())))
        .assessment()
        .reviews()
        .get(0)
        .due()
        .stream()
        .map(StepDeadline::message)
        .collect(Collectors.joining());
  }
}
