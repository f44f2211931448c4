package org.candour.application.cases.family;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.RestrictedContent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The agencies' chronologies in a case, merged in date order, as far as one user may see them.
 *
 * @param subject the subject's first name, or a description
 * @param askedFor whether any review in the case asks for chronologies
 * @param complete whether the user can see every chronology that has been sent
 * @param incident the date of the incident, if the case records one
 */
public record CaseChronology(
    String subject,
    boolean askedFor,
    boolean complete,
    Optional<LocalDate> incident,
    List<ChronologyEvent> events) {
  /** A shorter time without a sighting is not pointed out. */
  private static final int MIN_GAP_DAYS = 28;

  private static final int MAX_WEEKS = 26;

  /**
   * The time before the incident in which no agency recorded seeing the subject.
   *
   * @param unstated the number of events in it that do not say whether the subject was seen
   */
  public record Gap(LocalDate from, LocalDate to, long unstated) {
    /** Returns the length, rounded down, such as "11 weeks". */
    public String length() {
      long weeks = ChronoUnit.WEEKS.between(from, to);
      return weeks <= MAX_WEEKS
          ? weeks + " weeks"
          : ChronoUnit.MONTHS.between(from, to) + " months";
    }
  }

  public CaseChronology {
    events =
        events.stream()
            .sorted(Comparator.comparing(ChronologyEvent::cells, Chronology.IN_ORDER))
            .toList();
  }

  /** Merges the current returns of all the case's reviews. */
  public static CaseChronology of(CaseView view) {
    Map<String, List<ChronologyEvent>> byAgency = new LinkedHashMap<>();
    boolean complete =
        view.limited().isEmpty() && view.unseen().isEmpty() && view.toDeclare().isEmpty();
    RestrictedContent restricted = RestrictedContent.in(view.history());
    for (KnownEntry known : Journal.of(view.history()).known()) {
      if (known.isActive() && known.event() instanceof ProgressEvent.StepDone done) {
        complete &= !(view.redacted().contains(known.sequence()) && asksForChronology(view, done));
        List<ChronologyEvent> earlier =
            byAgency.computeIfAbsent(done.agency().orElse(""), agency -> new ArrayList<>());
        // An agency may send the same event again in a later review.
        Set<Map<String, Value>> sent =
            earlier.stream().map(ChronologyEvent::cells).collect(Collectors.toSet());
        view.formatter().fields(known.entry()).stream()
            .flatMap(
                field ->
                    eventsIn(view, done, field, restricted.covers(known.sequence(), field.id())))
            .filter(event -> !sent.contains(event.cells()))
            .forEach(earlier::add);
      }
    }
    Facts facts = view.assessment().facts();
    return new CaseChronology(
        facts.hasSeveralSubjects()
            ? "a subject"
            : view.family().subject().firstName().orElse("the subject"),
        view.assessment().all().stream()
            .flatMap(review -> review.type().questions())
            .anyMatch(CaseChronology::isChronology),
        complete,
        facts.dayOf(Meaning.INCIDENT_DATE).or(() -> facts.dayOf(Meaning.SUBJECT_DEATH)),
        byAgency.values().stream().flatMap(List::stream).toList());
  }

  private static boolean asksForChronology(CaseView view, ProgressEvent.StepDone done) {
    return view
        .assessment()
        .review(done.review())
        .flatMap(review -> review.type().step(done.step()))
        .stream()
        .flatMap(step -> step.questions().stream())
        .anyMatch(question -> isChronology(question.field()));
  }

  private static boolean isChronology(Field field) {
    return field.kind() == FieldKind.CHRONOLOGY;
  }

  private static Stream<ChronologyEvent> eventsIn(
      CaseView view, ProgressEvent.StepDone done, Field field, boolean restricted) {
    Value answer = done.answers().getOrDefault(field.id(), new Value.NotKnown()).open();
    if (!isChronology(field) || !(answer instanceof Value.Rows table)) {
      return Stream.empty();
    }
    String name =
        done.agency()
                .map(agency -> FrameworkNames.agency(view.framework(), agency))
                .orElse("The partnership")
            + (restricted ? RestrictedContent.LABEL : "");
    return table.rows().stream()
        .map(row -> new ChronologyEvent(done.agency().orElse(""), name, field, row));
  }

  /** Returns each agency's events by its id, with the agencies in order of name. */
  public Map<String, List<ChronologyEvent>> byAgency() {
    return events.stream()
        .sorted(Comparator.comparing(ChronologyEvent::agencyName, NameComparator.UK))
        .collect(
            Collectors.groupingBy(
                ChronologyEvent::agency, LinkedHashMap::new, Collectors.toList()));
  }

  /**
   * Returns the gap from the last sighting, or else from the first event, to the incident. There is
   * none unless the user sees every chronology and at least one says whether the subject was seen.
   */
  public Optional<Gap> gap() {
    if (!complete
        || incident.isEmpty()
        || events.stream().allMatch(event -> event.seen().isEmpty())) {
      return Optional.empty();
    }
    LocalDate end = incident.get();
    List<ChronologyEvent> sightings =
        events.stream().filter(event -> event.seen().orElse(false)).toList();
    if (sightings.stream().anyMatch(event -> event.day().isEmpty())) {
      return Optional.empty();
    }
    return daysBefore(end, sightings)
        .map(PartialDate::last)
        .max(Comparator.naturalOrder())
        .or(() -> daysBefore(end, events).map(PartialDate::last).min(Comparator.naturalOrder()))
        .filter(start -> ChronoUnit.DAYS.between(start, end) >= MIN_GAP_DAYS)
        .map(start -> new Gap(start, end, unstatedBetween(start, end)));
  }

  private static Stream<PartialDate> daysBefore(LocalDate end, List<ChronologyEvent> events) {
    return events.stream()
        .flatMap(event -> event.day().stream())
        .filter(day -> day.first().isBefore(end));
  }

  private long unstatedBetween(LocalDate start, LocalDate end) {
    return daysBefore(end, events.stream().filter(event -> event.seen().isEmpty()).toList())
        .filter(day -> day.last().isAfter(start))
        .count();
  }

  /** Returns the finding, or the totals if there is none. */
  public String headline() {
    return gap()
        .map(
            gap ->
                "No agency recorded seeing "
                    + subject
                    + " in the "
                    + gap.length()
                    + " before the incident")
        .orElseGet(this::totals);
  }

  /** Returns text such as "24 events from 5 agencies". */
  public String totals() {
    long agencies = events.stream().map(ChronologyEvent::agency).distinct().count();
    return Plural.groupedCount(events.size(), "event")
        + " from "
        + Plural.count(agencies, "agency", "agencies");
  }
}
