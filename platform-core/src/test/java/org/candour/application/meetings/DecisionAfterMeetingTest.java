package org.candour.application.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A decision that is entered two days after its meeting")
class DecisionAfterMeetingTest {
  private static final CommandOptions REPORTED =
      CommandOptions.now().reportedAt(new OnDate(LondonTime.dayOf(PanelFixture.TEN)));

  private record Fixture(PanelFixture at, String reference, String meeting, String item) {
    static Fixture attendedBy(TestStore db, String... members) {
      PanelFixture before = PanelFixture.appointed(db);
      String reference = DecidedCase.referred(before);
      MeetingStatus booked = done(before.book(new AtInstant(PanelFixture.TEN), reference)).status();
      PanelFixture begun = before.minutes(5);
      for (String member : members) {
        begun.arrive(booked.meeting(), member);
      }
      PanelFixture later = before.minutes(2 * 24 * 60);
      PersonId chair = new PersonId("director");
      MeetingView view = later.meeting("manager", booked.meeting());
      later.execute(
          booked.meeting(),
          CommandOptions.now().reportedAt(view.timeOfCorrection(chair, true)),
          new AttendanceCommand.TakeChair(chair));
      return new Fixture(later, reference, booked.meeting(), booked.items().get(0).item());
    }

    Outcome<MeetingView> decide(Map<String, Value> answers, Vote... votes) {
      return at.casework()
          .meetings()
          .decide(
              at.user("manager"),
              "panel",
              meeting,
              new AgendaCommand.DecideItem(
                  item, "review", answers, List.of(votes), Optional.empty()),
              REPORTED);
    }

    List<JournalEntry> decisions() {
      return at.view("manager", reference).history().stream()
          .filter(entry -> entry.event() instanceof DecisionEvent.DecisionMade)
          .toList();
    }
  }

  private static Vote vote(String person, String seat, Ballot ballot) {
    return new Vote(new PersonId(person), seat, ballot);
  }

  @Test
  void is_refused_and_not_stored_if_it_would_have_no_effect(TestStore db) {
    Fixture held = Fixture.attendedBy(db, "director");

    assertThat(
            held.decide(
                Map.of("reasons", new Value.Text("Serious.")),
                vote("director", "for-council", Ballot.AYE)))
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("Not quorate");
    PersonId chair = new PersonId("director");
    held.at()
        .changeAccess(
            "manager", held.reference(), new AccessCommand.DeclareConflict(chair, "An aunt."));
    assertThat(held.decide(Map.of(), vote("director", "for-council", Ballot.AYE)))
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("has a conflict of interest in this item, so cannot vote");
    assertThat(held.decisions()).isEmpty();
  }

  @Test
  void keeps_the_reasons_for_dissent_as_erasable_text_if_someone_dissented(TestStore db) {
    Fixture held = Fixture.attendedBy(db, "director", "inspector", "nurse");
    Map<String, Value> answers =
        Map.of(
            "reasons",
            new Value.Text("Serious."),
            DecisionEvent.DISSENT,
            new Value.Text("Alex is safe now."));
    Vote director = vote("director", "for-council", Ballot.AYE);
    Vote inspector = vote("inspector", "for-police", Ballot.AYE);

    assertThat(held.decide(answers, director, inspector, vote("nurse", "for-icb", Ballot.AYE)))
        .asString()
        .contains("Select who disagreed");
    // This panel must be unanimous, so the dissent is stored only with a report of what happened.
    held.at()
        .execute(
            held.meeting(),
            REPORTED,
            new AgendaCommand.DecideItem(
                held.item(),
                "review",
                answers,
                List.of(director, inspector, vote("nurse", "for-icb", Ballot.NO)),
                Optional.empty()));
    assertThat(held.decisions().toString()).contains("Alex is safe now.");

    held.at()
        .onCase(
            "manager",
            held.reference(),
            Commands.erase(
                held.decisions().get(0).sequence(), DecisionEvent.DISSENT, "It named a child."));
    assertThat(held.decisions().toString()).doesNotContain("Alex");
  }
}
