package org.candour.config.example;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;

/**
 * The journals of one case and of the bodies that meet about it, held in memory. It runs the engine
 * without a server or a database. It is not thread-safe.
 */
public final class InMemoryJournal {
  /** The id of the case, by which an agenda item refers to it. */
  public static final String CASE = "case";

  private final FrameworkHistory frameworks;
  private final List<JournalEntry> caseEntries = new ArrayList<>();
  private final Map<String, List<JournalEntry>> bodyEntries = new HashMap<>();
  private WorkingCalendar calendar;
  private Map<String, List<MeetingDay>> meetingDays = Map.of();
  private Appointments appointments;

  /** Cleared whenever anything that it was derived from changes. */
  private Optional<Assessment> lastAssessment = Optional.empty();

  /**
   * Creates an empty journal with the people of a framework's examples. There is one for each
   * agency, post and seat, with ids such as {@code police} and {@code panel/health}.
   */
  public InMemoryJournal(Framework framework, WorkingCalendar calendar) {
    this(framework, calendar, ExamplePeople.of(framework));
  }

  /** Creates an empty journal with these appointments. */
  public InMemoryJournal(Framework framework, WorkingCalendar calendar, Appointments appointments) {
    this.frameworks = new FrameworkHistory(List.of(framework));
    this.calendar = calendar;
    this.appointments = appointments;
  }

  /** Creates an independent copy. */
  InMemoryJournal(InMemoryJournal other) {
    frameworks = other.frameworks;
    calendar = other.calendar;
    meetingDays = other.meetingDays;
    appointments = other.appointments;
    caseEntries.addAll(other.caseEntries);
    other.bodyEntries.forEach((body, entries) -> bodyEntries.put(body, new ArrayList<>(entries)));
  }

  /** Returns the proposal of a person who does these things now, rather than reporting them. */
  public static Proposal act(String person, Instant now, JournalEvent... events) {
    Actor actor = new Actor(new PersonId(person), person);
    return new Proposal(
        List.of(events), new AtInstant(now), now, actor, EntryBasis.ACT, Optional.empty());
  }

  /** Validates a proposal, and appends its entries to the case's journal if it is admitted. */
  public Ruling submit(Proposal proposal) {
    Ruling ruling = Engine.validate(caseFile(), assess(proposal.now()), proposal);
    if (ruling instanceof Ruling.Admitted admitted) {
      caseEntries.addAll(admitted.entries());
      clearAssessment();
    }
    return ruling;
  }

  /** Validates a proposal, and appends its entries to a body's journal if it is admitted. */
  public Ruling submit(String body, Proposal proposal) {
    Ruling ruling = Engine.validate(bodyFile(body, proposal.now()), proposal);
    if (ruling instanceof Ruling.Admitted admitted) {
      bodyEntries.computeIfAbsent(body, id -> new ArrayList<>()).addAll(admitted.entries());
    }
    return ruling;
  }

  /** Returns the state of the case at an instant, from the entries recorded by then. */
  public Assessment assess(Instant now) {
    Assessment assessment =
        lastAssessment
            .filter(last -> last.about().equals(now))
            .orElseGet(() -> Engine.assess(caseFile(), now, now));
    lastAssessment = Optional.of(assessment);
    return assessment;
  }

  /** Returns the state of a body's meeting at an instant, or empty if there is no such meeting. */
  public Optional<MeetingStatus> assess(String body, String meeting, Instant now) {
    return Engine.assess(bodyFile(body, now), meeting, now);
  }

  /** Returns the case as the engine's other functions take it. */
  public CaseFile caseFile() {
    return new CaseFile(
        JournalSubject.ofCase(CASE),
        caseEntries,
        frameworks,
        calendar.meeting(meetingDays),
        appointments);
  }

  BodyFile bodyFile(String body, Instant now) {
    Assessment assessment = assess(now);
    Map<String, Integer> versions = new HashMap<>();
    assessment.reviews().forEach(review -> versions.put(review.review(), review.version()));
    return new BodyFile(
        body,
        bodyEntries.getOrDefault(body, List.of()),
        frameworks,
        calendar,
        appointments,
        Map.of(CASE, new BodyFile.CaseSummary(assessment.facts(), versions)));
  }

  boolean isCaseOpened() {
    return !caseEntries.isEmpty();
  }

  int countBodyEntries() {
    return bodyEntries.values().stream().mapToInt(List::size).sum();
  }

  WorkingCalendar calendar() {
    return calendar;
  }

  void setCalendar(WorkingCalendar calendar) {
    this.calendar = calendar;
    clearAssessment();
  }

  /** Sets the days on which each body meets, for the deadlines that depend on them. */
  void setMeetingDays(Map<String, List<MeetingDay>> meetingDays) {
    this.meetingDays = Map.copyOf(meetingDays);
    clearAssessment();
  }

  Appointments appointments() {
    return appointments;
  }

  void setAppointments(Appointments appointments) {
    this.appointments = appointments;
    clearAssessment();
  }

  void clearAssessment() {
    lastAssessment = Optional.empty();
  }
}
