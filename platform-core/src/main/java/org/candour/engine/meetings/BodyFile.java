package org.candour.engine.meetings;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AgendaEvent.ItemConcluded;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The engine's input for one body and its meetings, as immutable values.
 *
 * @param body the body id, or {@link #NO_BODY} for duties that belong to no body
 * @param cases a summary of each case on an agenda, by case id; seats depend on its facts
 * @param agendasAsAt an item that left an agenda after this instant is still on it, and ordinary
 *     business is as it was then
 */
public record BodyFile(
    String body,
    Journal journal,
    FrameworkHistory frameworks,
    WorkingCalendar calendar,
    Appointments appointments,
    Map<String, CaseSummary> cases,
    Instant agendasAsAt) {
  public BodyFile(
      String body,
      List<JournalEntry> journal,
      FrameworkHistory frameworks,
      WorkingCalendar calendar,
      Appointments appointments,
      Map<String, CaseSummary> cases) {
    this(body, Journal.of(journal), frameworks, calendar, appointments, cases, Instant.MAX);
  }

  /** The body id for duties that belong to no body. */
  public static final String NO_BODY = "";

  public BodyFile {

    cases = Map.copyOf(cases);
  }

  /** Returns a copy with different appointments. */
  BodyFile withAppointments(Appointments others) {
    return new BodyFile(body, journal, frameworks, calendar, others, cases, agendasAsAt);
  }

  /**
   * Returns who had a conflict of interest in a case when its item was recorded as taken. An item
   * with no outcome follows today's conflicts until the minutes are first sent.
   */
  public Set<PersonId> conflicted(String meeting, String caseId, Optional<KnownEntry> taken) {
    Instant then =
        taken
            .map(known -> known.entry().metadata().recorded())
            .or(
                () ->
                    MinutesStatus.in(meeting, journal).sent().stream()
                        .map(MinutesStatus.Submission::at)
                        .findFirst())
            .orElse(Instant.MAX);
    return cases.getOrDefault(caseId, CaseSummary.unknown()).excludedAt().apply(then);
  }

  /** Returns a copy for recording an outcome now, which every known conflict of interest binds. */
  public BodyFile withConflictsToday() {
    Map<String, CaseSummary> today = new HashMap<>(cases);
    today.replaceAll((id, summary) -> summary.withConflictsToday());
    return new BodyFile(body, journal, frameworks, calendar, appointments, today, agendasAsAt);
  }

  /** Returns a copy whose agendas keep what was on them at an instant, as a pack does. */
  public BodyFile withAgendasAsAt(Instant at) {
    return new BodyFile(body, journal, frameworks, calendar, appointments, cases, at);
  }

  /** Returns a copy with other versions of the policy. */
  public BodyFile withFrameworks(FrameworkHistory other) {
    return new BodyFile(body, journal, other, calendar, appointments, cases, agendasAsAt);
  }

  /** Whether an item of a case has been taken off its agenda. */
  public boolean isRemoved(String item) {
    return about(item).stream()
        .anyMatch(
            known ->
                known.event() instanceof AgendaEvent.ItemRemoved
                    && !known.entry().metadata().recorded().isAfter(agendasAsAt));
  }

  /** Returns the entry that concluded or deferred an item of a case. */
  public Optional<KnownEntry> conclusion(String item) {
    return about(item).stream()
        .filter(
            known ->
                known.event() instanceof ItemConcluded
                    || known.event() instanceof AgendaEvent.ItemDeferred)
        .reduce((earlier, later) -> later);
  }

  /** Returns the active entries about one item, in order. */
  List<KnownEntry> about(String item) {
    return journal.derive(ByItem.class, ByItem::of).entries().getOrDefault(item, List.of());
  }

  /** Returns their events of one kind. */
  public <E extends AgendaEvent> Stream<E> about(String item, Class<E> kind) {
    return about(item).stream().map(KnownEntry::event).filter(kind::isInstance).map(kind::cast);
  }

  /** Saves searching all the body's meetings for each item of one. */
  private record ByItem(Map<String, List<KnownEntry>> entries) {
    static ByItem of(Journal journal) {
      return new ByItem(
          journal
              .activeEntries(AgendaEvent.class)
              .collect(
                  Collectors.groupingBy(
                      known -> ((AgendaEvent) known.event()).item(),
                      Collectors.toUnmodifiableList())));
    }
  }

  /** Returns a copy with an entry appended. */
  BodyFile plus(JournalEntry entry) {
    Journal longer = journal.plus(List.of(entry));
    return new BodyFile(body, longer, frameworks, calendar, appointments, cases, agendasAsAt);
  }

  /** Says whether an item is no longer for its meeting, from what was known at an instant. */
  @FunctionalInterface
  public interface LeftAgenda {
    boolean test(ItemListed item, EventTime starts, Instant knownAt);
  }

  /**
   * A case's facts, with the framework version and type of each of its reviews.
   *
   * @param types the review types by review id; a missing review's type is unknown
   * @param excludedAt who had a conflict of interest at an instant, and so stood aside
   * @param mustDeclare whether a person has yet to make the case's declarations
   * @param guests the reviewers and the panel's guests whom an item invites to a meeting that
   *     starts at that time
   */
  public record CaseSummary(
      Facts facts,
      Map<String, Integer> versions,
      Map<String, String> types,
      Function<Instant, Set<PersonId>> excludedAt,
      Predicate<PersonId> mustDeclare,
      LeftAgenda leftAgenda,
      BiFunction<MeetingStatus.ItemStanding, EventTime, List<PersonId>> guests) {
    public CaseSummary {
      versions = Map.copyOf(versions);
      types = Map.copyOf(types);
    }

    public Set<PersonId> excluded() {
      return excludedAt.apply(Instant.MAX);
    }

    private CaseSummary withConflictsToday() {
      return new CaseSummary(
          facts, versions, types, any -> excluded(), mustDeclare, leftAgenda, guests);
    }

    /** Creates a summary without review types. */
    public CaseSummary(Facts facts, Map<String, Integer> versions) {
      this(
          facts,
          versions,
          Map.of(),
          any -> Set.of(),
          person -> false,
          (item, starts, knownAt) -> false,
          (item, starts) -> List.of());
    }

    /** Returns the summary of a case for which no data is available. */
    static CaseSummary unknown() {
      return new CaseSummary(Facts.none(), Map.of());
    }
  }
}
