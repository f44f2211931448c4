package org.candour.engine;

import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/** An immutable test builder for the meeting journal of one body of the fictional partnership. */
public record MeetingScenario(BodyFile bodyFile, AtInstant now) {

  /**
   * Schedules a panel meeting for 11 March 2026 at 2pm. Its agenda has the case of a school-age
   * child (item "school") and that of a baby (item "baby").
   */
  static MeetingScenario ofThePanel() {
    return of("panel")
        .by(PeopleFixtures.MANAGER)
        .records(called("m1", "Wed 11 Mar 2026 14:00"))
        .by(PeopleFixtures.MANAGER)
        .records(listed("school"))
        .by(PeopleFixtures.MANAGER)
        .records(listed("baby"))
        .on("Wed 11 Mar 2026 14:00");
  }

  /** Books a meeting for 11 March 2026 at 2pm, with only the baby's case on its agenda. */
  static MeetingScenario booked(String body) {
    return of(body)
        .by(PeopleFixtures.MANAGER)
        .records(called("m1", "Wed 11 Mar 2026 14:00"))
        .by(PeopleFixtures.MANAGER)
        .records(listed("baby"));
  }

  static MeetingScenario of(String body) {
    Map<String, BodyFile.CaseSummary> cases =
        Map.of("school", summary(true), "baby", summary(false), "other", summary(false));
    BodyFile bodyFile =
        new BodyFile(
            body,
            List.of(),
            Northshire.FRAMEWORKS,
            TestDates.CALENDAR,
            PeopleFixtures.APPOINTMENTS,
            cases);
    return new MeetingScenario(bodyFile, at("Mon 9 Mar 2026 9:00"));
  }

  /**
   * Starts the journal of a body, or of the duties that belong to no body, under this framework.
   */
  static MeetingScenario under(Framework framework, String body) {
    BodyFile bodyFile =
        new BodyFile(
            body,
            List.of(),
            new FrameworkHistory(List.of(framework)),
            TestDates.CALENDAR,
            PeopleFixtures.APPOINTMENTS,
            Map.of());
    return new MeetingScenario(bodyFile, at("Mon 9 Mar 2026 9:00"));
  }

  private static BodyFile.CaseSummary summary(boolean schoolAge) {
    return new BodyFile.CaseSummary(
        new Facts(
            Map.of("school-age", new Value.YesNo(schoolAge), "died", new Value.YesNo(!schoolAge))),
        Map.of("r1", 1));
  }

  public static JournalEvent called(String meeting, String starts) {
    return new MeetingEvent.MeetingCalled(meeting, at(starts), MeetingMode.IN_ROOM);
  }

  /** Lists this case as an agenda item with the same id. */
  static JournalEvent listed(String caseId) {
    return new AgendaEvent.ItemListed("m1", caseId, caseId, "r1", "what-next");
  }

  static AttendanceEvent.Arrived arrives(PersonId person, AttendanceClass attendanceClass) {
    Optional<String> agency =
        PeopleFixtures.APPOINTMENTS.all().stream()
            .filter(a -> a.person().equals(person))
            .map(a -> a.agency())
            .findFirst();
    return new AttendanceEvent.Arrived(
        "m1", person, agency, Optional.empty(), attendanceClass, MeetingMode.IN_ROOM);
  }

  static JournalEvent leaves(PersonId person) {
    return new AttendanceEvent.Departed("m1", person);
  }

  static JournalEvent takesTheChair(PersonId person) {
    return new AttendanceEvent.ChairTaken("m1", person);
  }

  static JournalEvent standsAside(String item, PersonId person) {
    return new AgendaEvent.InterestDeclared("m1", item, person);
  }

  MeetingScenario on(String time) {
    return new MeetingScenario(bodyFile, at(time));
  }

  public By by(PersonId person) {
    return new By(person);
  }

  /** Records the arrival of these people as members. */
  MeetingScenario with(PersonId... people) {
    MeetingScenario grown = this;
    for (PersonId person : people) {
      grown = grown.by(PeopleFixtures.MANAGER).records(arrives(person, AttendanceClass.MEMBER));
    }
    return grown;
  }

  /** The user who acts or reports. */
  public final class By {
    private final PersonId person;

    By(PersonId person) {
      this.person = person;
    }

    MeetingScenario records(JournalEvent event) {
      return accepted(ask(EntryBasis.ACT, now, event));
    }

    public MeetingScenario reports(EventTime happened, JournalEvent event) {
      return accepted(ask(EntryBasis.REPORT, happened, event));
    }

    public List<Reason> isRefused(JournalEvent event) {
      return assertInstanceOf(Ruling.Refused.class, ask(EntryBasis.ACT, now, event)).reasons();
    }

    public List<Reason> isRefusedToReport(EventTime happened, JournalEvent event) {
      return assertInstanceOf(Ruling.Refused.class, ask(EntryBasis.REPORT, happened, event))
          .reasons();
    }

    private Ruling ask(EntryBasis basis, EventTime happened, JournalEvent event) {
      Actor actor = new Actor(person, "as appointed");
      return Engine.validate(
          bodyFile,
          new Proposal(List.of(event), happened, now.instant(), actor, basis, Optional.empty()));
    }
  }

  private MeetingScenario accepted(Ruling ruling) {
    if (ruling instanceof Ruling.Refused refused) {
      throw new AssertionError("refused: " + CaseScenario.messages(refused.reasons()));
    }
    List<JournalEntry> longer = new ArrayList<>(bodyFile.journal());
    longer.addAll(((Ruling.Admitted) ruling).entries());
    BodyFile grown = RecordCopy.with(bodyFile, "journal", Journal.of(longer));
    return new MeetingScenario(grown, now);
  }

  JournalEntry last() {
    return bodyFile.journal().get(bodyFile.journal().size() - 1);
  }

  MeetingStatus status() {
    return Engine.assess(bodyFile, "m1", now.instant()).orElseThrow();
  }

  MeetingStatus statusAt(String time) {
    return Engine.assess(bodyFile, "m1", at(time).instant()).orElseThrow();
  }

  ItemStanding item(String item) {
    return status().item(item).orElseThrow();
  }

  List<PersonId> present() {
    return status().present().stream().map(a -> a.person()).toList();
  }
}
