package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.text.FormattedEntry;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A proposal on which a meeting could not agree")
class DisagreementAtMeetingTest {
  private static final List<Vote> VOTES =
      List.of(
          new Vote(new PersonId("director"), "for-council", Ballot.AYE),
          new Vote(new PersonId("inspector"), "for-police", Ballot.AYE),
          new Vote(new PersonId("nurse"), "for-icb", Ballot.NO));

  private static DecidedCase disagreed(TestStore db) {
    PanelFixture before = PanelFixture.appointed(db);
    before.holds("chief", "council");
    String reference = DecidedCase.referred(before);
    before.onCase("manager", reference, Commands.recordFact("died", false));
    MeetingStatus booked = done(before.book(new AtInstant(PanelFixture.TEN), reference)).status();
    PanelFixture at = before.minutes(5);
    for (String member : List.of("director", "inspector", "nurse")) {
      at.arrive(booked.meeting(), member);
    }
    at.execute(booked.meeting(), new AttendanceCommand.TakeChair(new PersonId("director")));
    at.execute(
        booked.meeting(),
        new AgendaCommand.DisagreeOnItem(
            booked.items().get(0).item(),
            "Nothing new would be learned.",
            VOTES,
            Optional.of("review"),
            Map.of("reasons", new Value.Text("It was serious."))));
    return new DecidedCase(before.minutes(60), reference, booked.meeting());
  }

  @Test
  void is_in_the_history_with_who_disagreed_and_in_the_report_with_who_settled_it(TestStore db) {
    DecidedCase held = disagreed(db);
    CaseView view = held.now();
    FormattedEntry entry =
        view.history().stream()
            .filter(recorded -> Disagreement.in(recorded.event()).isPresent())
            .map(view.formatter()::of)
            .findFirst()
            .orElseThrow();
    String proposed = view.formatter().choice("review-1", "what-next", "review");
    String nurse = view.formatter().people().apply(new PersonId("nurse"));

    assertThat(entry.sentences()).startsWith("Proposed but not agreed: " + proposed + ".");
    assertThat(entry.sentences().toString()).containsIgnoringCase(nurse + " disagreed.");
    assertThat(entry.answers())
        .extracting(FormattedAnswer::answer)
        .containsExactly("It was serious.", "Nothing new would be learned.");
    assertThat(entry.answers().get(1).label()).isEqualTo("Reasons for dissent");
    MinutesView minutes =
        held.at()
            .casework()
            .minutes()
            .view(db.user("manager"), "panel", held.meeting(), Optional.empty())
            .orElseThrow();
    assertThat(MinutesPaper.of(minutes).passages().toString())
        .containsSubsequence(
            "Not agreed",
            "Proposed but not agreed: " + proposed,
            "Dissent",
            "Nothing new would be learned.")
        .containsOnlyOnce(" disagreed.");

    held.at()
        .onCase(
            "chief",
            held.reference(),
            new DecisionCommand.SettleDisagreement(
                "review-1", "what-next", "review", Map.of("reasons", new Value.Text("It is."))));

    assertThat(
            new ReportFixture(held, ReportFixture.policy()).view("manager").sections().toString())
        .contains(
            "Review Panel met on 19 January 2026 and did not agree.",
            "Proposed outcome, " + proposed,
            "Who disagreed, " + nurse,
            "Nothing new would be learned.",
            "Who settled it",
            nurse + " (disagreed)",
            " (chair)",
            " (settled the disagreement)");
  }
}
