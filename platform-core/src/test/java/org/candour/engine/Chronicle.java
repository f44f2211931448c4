package org.candour.engine;

import static org.candour.engine.Dates.at;
import static org.candour.engine.Dates.day;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Actor;
import org.candour.body.appointment.Holding;
import org.candour.body.appointment.HoldsPost;
import org.candour.criteria.Value;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.people.Roster;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.framework.History;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.PersonNamed;
import org.candour.journal.Subject;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.At;
import org.candour.time.When;

/**
 * An immutable test builder for the people journal of the fictional partnership. Each step returns
 * a new value.
 */
record Chronicle(PeopleFile peopleFile, At now, PersonId by, Basis basis, When happened) {
  static final PersonId ANN = new PersonId("ann");
  static final PersonId BEN = new PersonId("ben");
  static final PersonId CAT = new PersonId("cat");

  /** Starts with no people, acting as the service's configuration. */
  static Chronicle founding(String when) {
    PeopleFile empty =
        new PeopleFile(
            Subject.ofPartnership("northshire"),
            List.of(),
            new History(List.of(Members.FRAMEWORK)),
            Dates.CALENDAR,
            true);
    return new Chronicle(empty, at(when), new PersonId("operator"), Basis.ACT, at(when));
  }

  /**
   * Starts with Ann as the first person and manager, and Ben and Cat known but without
   * appointments.
   */
  static Chronicle begun() {
    return founding("Mon 5 Jan 2026 9:00")
        .does(named(ANN), post("m1", ANN, "council", "manager"))
        .by(ANN)
        .does(named(BEN))
        .does(named(CAT));
  }

  Chronicle on(String when) {
    return new Chronicle(peopleFile, at(when), by, Basis.ACT, at(when));
  }

  Chronicle reports(String when) {
    return new Chronicle(peopleFile, now, by, Basis.REPORT, Dates.on(when));
  }

  Chronicle by(PersonId who) {
    PeopleFile kept =
        new PeopleFile(
            peopleFile.subject(),
            peopleFile.journal(),
            peopleFile.frameworks(),
            peopleFile.calendar(),
            false);
    return new Chronicle(kept, now, who, Basis.ACT, now);
  }

  Ruling tries(Happening... what) {
    return Engine.admit(
        peopleFile,
        new Proposal(
            List.of(what), happened, now.instant(), new Actor(by, "x"), basis, Optional.empty()));
  }

  Chronicle does(Happening... what) {
    Ruling ruling = tries(what);
    List<Entry> all = new ArrayList<>(peopleFile.journal());
    all.addAll(assertInstanceOf(Ruling.Admitted.class, ruling, ruling::toString).entries());
    PeopleFile longer =
        new PeopleFile(
            peopleFile.subject(),
            all,
            peopleFile.frameworks(),
            peopleFile.calendar(),
            peopleFile.founding());
    return new Chronicle(longer, now, by, Basis.ACT, now);
  }

  List<Reason> reasons(Happening... what) {
    return assertInstanceOf(Ruling.Refused.class, tries(what)).reasons();
  }

  List<String> refused(Happening... what) {
    return reasons(what).stream().map(Reason::says).toList();
  }

  Entry last() {
    return peopleFile.journal().get(peopleFile.journal().size() - 1);
  }

  Roster roster() {
    return Engine.roster(peopleFile.journal(), Instant.MAX);
  }

  boolean holds(PersonId who, Holding what, String when) {
    Instant moment = at(when).instant();
    return roster().appointments().at(moment).heldBy(who, at(when).day()).stream()
        .anyMatch(a -> a.holding().equals(what));
  }

  static Happening named(PersonId who) {
    return new PersonNamed(
        who,
        Map.of(PersonNamed.NAME, new Value.Text(who.value().toUpperCase(java.util.Locale.ROOT))));
  }

  static Appointed post(String id, PersonId who, String agency, String post) {
    return appointed(id, who, agency, new HoldsPost(post), "Mon 5 Jan 2026", Map.of());
  }

  /** Appoints the lay member, with a declaration of no interest. */
  static Appointed lay(String id, PersonId who, String from) {
    return appointed(
        id, who, "council", Members.LAY, from, Map.of(Members.INTEREST, new Value.YesNo(false)));
  }

  static Appointed appointed(
      String id,
      PersonId who,
      String agency,
      Holding what,
      String from,
      Map<String, Value> declared) {
    return new Appointed(id, who, agency, what, day(from), Optional.empty(), declared);
  }

  static AppointmentEnded ends(String id, String last) {
    return new AppointmentEnded(id, day(last), false, AppointmentEnded.Because.TERM_OVER, Map.of());
  }

  AppointmentEnded endsNow(String id) {
    return new AppointmentEnded(id, now.day(), true, AppointmentEnded.Because.LEFT, Map.of());
  }

  static Happening withdrawn(long place) {
    return new Corrected(
        place, Corrected.WITHDRAWN, Map.of(Corrected.WITHDRAWN, new Value.YesNo(true)));
  }
}
