package org.candour.application;

import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Northshire;
import org.candour.persistence.TestStore;

/** A case that the panel decided with every required member present. */
public record DecidedCase(PanelFixture at, String reference, String meeting) {
  public static DecidedCase on(TestStore db) {
    return on(db, CommandOptions.now());
  }

  /** The same, with these options for the decision. */
  public static DecidedCase on(TestStore db, CommandOptions deciding) {
    return on(db, Northshire.FIRST, deciding, Ballot.AYE, Map.of());
  }

  /** The same, under a policy, with the nurse's vote and further answers. */
  public static DecidedCase on(
      TestStore db,
      Framework policy,
      CommandOptions deciding,
      Ballot nurse,
      Map<String, Value> more) {
    PanelFixture before = PanelFixture.appointed(db);
    return on(before, referred(before), policy, deciding, nurse, more);
  }

  /** The same, for a case that has been referred. */
  public static DecidedCase on(PanelFixture before, String reference) {
    return on(before, reference, Northshire.FIRST, CommandOptions.now(), Ballot.AYE, Map.of());
  }

  private static DecidedCase on(
      PanelFixture before,
      String reference,
      Framework policy,
      CommandOptions deciding,
      Ballot nurse,
      Map<String, Value> more) {
    Map<String, Value> answers = new HashMap<>(more);
    answers.put("reasons", new Value.Text("It was serious."));
    AtInstant starts = new AtInstant(PanelFixture.TEN);
    String meeting = done(before.book(starts)).status().meeting();
    String item =
        before.execute(meeting, Commands.listItem(reference)).status().items().get(0).item();
    PanelFixture begins = before.minutes(0);
    for (String member : List.of("director", "inspector", "nurse")) {
      begins.arrive(meeting, member);
    }
    begins.execute(meeting, new AttendanceCommand.TakeChair(new PersonId("director")));
    Casework decides = before.db().casework(policy, before.minutes(30)::now);
    done(
        decides
            .meetings()
            .execute(
                before.user("manager"),
                "panel",
                meeting,
                new AgendaCommand.DecideItem(
                    item,
                    "review",
                    answers,
                    List.of(
                        aye("director", "for-council"),
                        aye("inspector", "for-police"),
                        new Vote(new PersonId("nurse"), "for-icb", nurse)),
                    Optional.empty()),
                deciding));
    return new DecidedCase(before.minutes(60), reference, meeting);
  }

  public static String referred(PanelFixture at) {
    String reference = at.refer("officer", PanelFixture.referral("police"));
    at.onCase("manager", reference, Commands.doStep("request"));
    at.onCase("manager", reference, Commands.nameAgencies("police"));
    at.onCase("officer", reference, Commands.sendReturn("police", "Seen twice."));
    return reference;
  }

  private static Vote aye(String person, String seat) {
    return new Vote(new PersonId(person), seat, Ballot.AYE);
  }

  /** Reports the corrected attendance at eleven. */
  public MeetingView correctAttendance(
      int since, AttendanceClass attendanceClass, MeetingMode mode) {
    return at.execute(
        meeting,
        report(since),
        new AttendanceCommand.ChangeAttendance(arrives("nurse", attendanceClass, mode)));
  }

  public Optional<String> outcome(Casework casework, String person) {
    MeetingView view = casework.meetings().view(at.user(person), "panel", meeting).orElseThrow();
    assertEquals(
        view.status().items().get(0).concluded().equals(Optional.of("review")),
        view.history().stream().anyMatch(e -> e.event() instanceof AgendaEvent.ItemConcluded));
    return view.status().items().get(0).concluded();
  }

  /** Reports, as this person, that the nurse left. */
  public Outcome<MeetingView> by(String person, CommandOptions report) {
    MeetingCommand left = new AttendanceCommand.Depart(new PersonId("nurse"));
    return at.casework().meetings().execute(at.user(person), "panel", meeting, left, report);
  }

  public CommandOptions report(int since) {
    return CommandOptions.now()
        .reportedAt(new AtInstant(PanelFixture.TEN.plusSeconds(60L * since)));
  }

  public CaseView now() {
    return at.view("manager", reference);
  }

  public List<AttendanceCorrected> corrections() {
    return now().history().stream()
        .map(e -> e.event())
        .filter(AttendanceCorrected.class::isInstance)
        .map(AttendanceCorrected.class::cast)
        .toList();
  }

  public List<String> attentionItems() {
    return now().assessment().findings().stream().map(f -> f.reason().message()).toList();
  }

  public static AttendanceCommand.Arrive arrives(
      String person, AttendanceClass attendanceClass, MeetingMode mode) {
    return new AttendanceCommand.Arrive(
        new PersonId(person), attendanceClass, mode, Optional.empty());
  }
}
