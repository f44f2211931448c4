package org.candour.engine;

import static org.candour.engine.Dates.at;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Actor;
import org.candour.body.AttendanceClass;
import org.candour.body.Mode;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.When;

/** An immutable test builder for the meeting journal of one body of the fictional partnership. */
public record Sessions(BodyFile bodyFile, At now) {

  /**
   * Schedules a panel meeting for 11 March 2026 at 2pm. Its agenda has the case of a school-age
   * child (item "school") and that of a baby (item "baby").
   */
  static Sessions ofThePanel() {
    return of("panel")
        .by(People.MANAGER)
        .records(called("m1", "Wed 11 Mar 2026 14:00"))
        .by(People.MANAGER)
        .records(listed("school"))
        .by(People.MANAGER)
        .records(listed("baby"))
        .on("Wed 11 Mar 2026 14:00");
  }

  static Sessions of(String body) {
    Map<String, BodyFile.CaseSummary> cases =
        Map.of("school", summary(true), "baby", summary(false), "other", summary(false));
    BodyFile bodyFile =
        new BodyFile(
            body, List.of(), Northshire.FRAMEWORKS, Dates.CALENDAR, People.APPOINTMENTS, cases);
    return new Sessions(bodyFile, at("Mon 9 Mar 2026 9:00"));
  }

  /**
   * Starts the journal of a body, or of the duties that belong to no body, under this framework.
   */
  static Sessions under(Framework framework, String body) {
    BodyFile bodyFile =
        new BodyFile(
            body,
            List.of(),
            new History(List.of(framework)),
            Dates.CALENDAR,
            People.APPOINTMENTS,
            Map.of());
    return new Sessions(bodyFile, at("Mon 9 Mar 2026 9:00"));
  }

  private static BodyFile.CaseSummary summary(boolean schoolAge) {
    return new BodyFile.CaseSummary(
        new Facts(
            Map.of("school-age", new Value.YesNo(schoolAge), "died", new Value.YesNo(!schoolAge))),
        Map.of("r1", 1));
  }

  public static Happening called(String meeting, String starts) {
    return new Happening.MeetingCalled(meeting, at(starts), Mode.IN_ROOM);
  }

  /** Lists this case as an agenda item with the same id. */
  static Happening listed(String caseId) {
    return new Happening.ItemListed("m1", caseId, caseId, "r1", "what-next");
  }

  static Happening.Arrived arrives(PersonId person, AttendanceClass as) {
    Optional<String> agency =
        People.APPOINTMENTS.all().stream()
            .filter(a -> a.person().equals(person))
            .map(a -> a.agency())
            .findFirst();
    return new Happening.Arrived("m1", person, agency, Optional.empty(), as, Mode.IN_ROOM);
  }

  static Happening leaves(PersonId person) {
    return new Happening.Departed("m1", person);
  }

  static Happening takesTheChair(PersonId person) {
    return new Happening.ChairTaken("m1", person);
  }

  static Happening standsAside(String item, PersonId person) {
    return new Happening.InterestDeclared("m1", item, person);
  }

  Sessions on(String time) {
    return new Sessions(bodyFile, at(time));
  }

  public By by(PersonId person) {
    return new By(person);
  }

  /** Records the arrival of these people as members. */
  Sessions with(PersonId... people) {
    Sessions grown = this;
    for (PersonId person : people) {
      grown = grown.by(People.MANAGER).records(arrives(person, AttendanceClass.MEMBER));
    }
    return grown;
  }

  /** The user who acts or reports. */
  public final class By {
    private final PersonId person;

    By(PersonId person) {
      this.person = person;
    }

    Sessions records(Happening what) {
      return admitted(ask(Basis.ACT, now, what));
    }

    public Sessions reports(When happened, Happening what) {
      return admitted(ask(Basis.REPORT, happened, what));
    }

    public List<Reason> isRefused(Happening what) {
      return assertInstanceOf(Ruling.Refused.class, ask(Basis.ACT, now, what)).reasons();
    }

    public List<Reason> isRefusedToReport(When happened, Happening what) {
      return assertInstanceOf(Ruling.Refused.class, ask(Basis.REPORT, happened, what)).reasons();
    }

    private Ruling ask(Basis basis, When happened, Happening what) {
      Actor actor = new Actor(person, "as appointed");
      return Engine.admit(
          bodyFile,
          new Proposal(List.of(what), happened, now.instant(), actor, basis, Optional.empty()));
    }
  }

  private Sessions admitted(Ruling ruling) {
    if (ruling instanceof Ruling.Refused refused) {
      throw new AssertionError("refused: " + Story.says(refused.reasons()));
    }
    List<Entry> longer = new ArrayList<>(bodyFile.journal());
    longer.addAll(((Ruling.Admitted) ruling).entries());
    BodyFile grown =
        new BodyFile(
            bodyFile.body(),
            longer,
            bodyFile.frameworks(),
            bodyFile.calendar(),
            bodyFile.appointments(),
            bodyFile.cases());
    return new Sessions(grown, now);
  }

  Entry last() {
    return bodyFile.journal().get(bodyFile.journal().size() - 1);
  }

  MeetingStanding stands() {
    return Engine.assess(bodyFile, "m1", now.instant()).orElseThrow();
  }

  MeetingStanding stoodAt(String time) {
    return Engine.assess(bodyFile, "m1", at(time).instant()).orElseThrow();
  }

  ItemStanding item(String item) {
    return stands().item(item).orElseThrow();
  }

  List<PersonId> present() {
    return stands().present().stream().map(a -> a.person()).toList();
  }
}
