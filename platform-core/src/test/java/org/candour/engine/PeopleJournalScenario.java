package org.candour.engine;

import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.people.Roster;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/**
 * An immutable test builder for the people journal of the fictional partnership. Each step returns
 * a new value.
 */
record PeopleJournalScenario(
    PeopleFile peopleFile, AtInstant now, PersonId by, EntryBasis basis, EventTime happened) {
  static final PersonId ANN = new PersonId("ann");
  static final PersonId BEN = new PersonId("ben");
  static final PersonId CAT = new PersonId("cat");

  /** Starts with no people, acting as the service's configuration. */
  static PeopleJournalScenario founding(String when) {
    PeopleFile empty =
        new PeopleFile(
            JournalSubject.ofPartnership("northshire"),
            Journal.of(List.of()),
            new FrameworkHistory(List.of(NominatedGroupFixture.FRAMEWORK)),
            TestDates.CALENDAR,
            true,
            false);
    return new PeopleJournalScenario(
        empty, at(when), new PersonId("operator"), EntryBasis.ACT, at(when));
  }

  /**
   * Starts with Ann as the first person and manager, and Ben and Cat known but without
   * appointments.
   */
  static PeopleJournalScenario begun() {
    return founding("Mon 5 Jan 2026 9:00")
        .does(named(ANN), post("m1", ANN, "council", "manager"))
        .by(ANN)
        .does(named(BEN))
        .does(named(CAT));
  }

  PeopleJournalScenario on(String when) {
    return new PeopleJournalScenario(peopleFile, at(when), by, EntryBasis.ACT, at(when));
  }

  PeopleJournalScenario reports(String when) {
    return new PeopleJournalScenario(peopleFile, now, by, EntryBasis.REPORT, TestDates.on(when));
  }

  PeopleJournalScenario by(PersonId person) {
    PeopleFile kept = RecordCopy.with(peopleFile, "founding", false);
    return new PeopleJournalScenario(kept, now, person, EntryBasis.ACT, now);
  }

  Ruling tries(JournalEvent... events) {
    return Engine.validate(
        peopleFile,
        new Proposal(
            List.of(events), happened, now.instant(), new Actor(by, "x"), basis, Optional.empty()));
  }

  PeopleJournalScenario does(JournalEvent... events) {
    Ruling ruling = tries(events);
    List<JournalEntry> all = new ArrayList<>(peopleFile.journal());
    all.addAll(assertInstanceOf(Ruling.Admitted.class, ruling, ruling::toString).entries());
    PeopleFile longer = RecordCopy.with(peopleFile, "journal", Journal.of(all));
    return new PeopleJournalScenario(longer, now, by, EntryBasis.ACT, now);
  }

  List<Reason> reasons(JournalEvent... events) {
    return assertInstanceOf(Ruling.Refused.class, tries(events)).reasons();
  }

  List<String> refused(JournalEvent... events) {
    return reasons(events).stream().map(Reason::message).toList();
  }

  JournalEntry last() {
    return peopleFile.journal().get(peopleFile.journal().size() - 1);
  }

  Roster roster() {
    return PeopleEngine.roster(peopleFile.journal(), Instant.MAX);
  }

  boolean hasRole(PersonId person, Holding holding, String when) {
    Instant moment = at(when).instant();
    return roster().appointments().at(moment).heldBy(person, at(when).day()).stream()
        .anyMatch(a -> a.holding().equals(holding));
  }

  static JournalEvent named(PersonId person) {
    return new PersonNamed(
        person,
        Map.of(
            PersonNamed.NAME, new Value.Text(person.value().toUpperCase(java.util.Locale.ROOT))));
  }

  static Appointed post(String id, PersonId person, String agency, String post) {
    return appointed(id, person, agency, new HoldsPost(post), "Mon 5 Jan 2026", Map.of());
  }

  /** Appoints the lay member, with a declaration of no interest. */
  static Appointed lay(String id, PersonId person, String from) {
    return appointed(
        id,
        person,
        "council",
        NominatedGroupFixture.LAY,
        from,
        Map.of(NominatedGroupFixture.INTEREST, new Value.YesNo(false)));
  }

  static Appointed appointed(
      String id,
      PersonId person,
      String agency,
      Holding holding,
      String from,
      Map<String, Value> declared) {
    return new Appointed(id, person, agency, holding, day(from), Optional.empty(), declared);
  }

  static AppointmentEnded ends(String id, String last) {
    return new AppointmentEnded(id, day(last), false, AppointmentEnded.Because.TERM_OVER, Map.of());
  }

  AppointmentEnded endsNow(String id) {
    return new AppointmentEnded(id, now.day(), true, AppointmentEnded.Because.LEFT, Map.of());
  }

  static JournalEvent withdrawn(long sequence) {
    return new Corrected(
        sequence,
        Corrected.WITHDRAWN,
        Map.of(Corrected.WITHDRAWN, new Value.YesNo(true), "reason", new Value.Text("A mistake.")));
  }
}
