package org.candour.application.cases.family;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.RepeatedRows;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Plural;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The agencies' chronologies in a case, merged in date order, as far as one user may see them.
 *
 * @param askedFor whether any review in the case asks for chronologies
 * @param complete whether the user can see every chronology that has been sent
 */
public record CaseChronology(
    List<SubjectChronology> subjects,
    SeenSubjects seen,
    boolean askedFor,
    boolean complete,
    List<ChronologyEvent> events) {
  public CaseChronology {
    events = Chronology.inOrder(events, ChronologyEvent::cells);
  }

  /** Works out each subject's gap, provided that the user sees every chronology. */
  public static CaseChronology of(
      List<SubjectView> subjects,
      SeenSubjects seen,
      boolean askedFor,
      boolean complete,
      List<ChronologyEvent> events) {
    return new CaseChronology(
        subjects.stream()
            .map(subject -> SubjectChronology.of(subject, seen))
            .map(subject -> complete ? subject.withGapIn(events, seen) : subject)
            .toList(),
        seen,
        askedFor,
        complete,
        events);
  }

  /** Merges the current returns of all the case's reviews. */
  public static CaseChronology of(CaseView view) {
    List<ChronologyEvent> asSent = new ArrayList<>();
    boolean complete =
        view.limited().isEmpty() && view.unseen().isEmpty() && view.toDeclare().isEmpty();
    RestrictedContent restricted = RestrictedContent.in(view.history());
    RepeatedRows repeats = new RepeatedRows();
    for (KnownEntry known : Journal.of(view.history()).known()) {
      if (known.isActive() && known.event() instanceof ProgressEvent.StepDone done) {
        complete &= !(view.redacted().contains(known.sequence()) && asksForChronology(view, done));

        view.formatter().fields(known.entry()).stream()
            .flatMap(
                field ->
                    eventsIn(
                        view,
                        done,
                        field,
                        restricted.covers(known.sequence(), field.id()),
                        repeats))
            .forEach(asSent::add);
      }
    }
    return of(
        SubjectView.all(view),
        view.seenSubjects(),
        view.assessment().all().stream()
            .flatMap(review -> review.type().questions())
            .anyMatch(CaseChronology::isChronology),
        complete,
        asSent);
  }

  private static boolean asksForChronology(CaseView view, ProgressEvent.StepDone done) {
    return view.assessment().stepDefinition(done.review(), done.step()).stream()
        .flatMap(step -> step.questions().stream())
        .anyMatch(question -> isChronology(question.field()));
  }

  private static boolean isChronology(Field field) {
    return field.kind() == FieldKind.CHRONOLOGY;
  }

  private static Stream<ChronologyEvent> eventsIn(
      CaseView view,
      ProgressEvent.StepDone done,
      Field field,
      boolean restricted,
      RepeatedRows repeats) {
    Value answer = done.answers().getOrDefault(field.id(), new Value.NotKnown()).open();
    if (!isChronology(field) || !(answer instanceof Value.Rows table)) {
      return Stream.empty();
    }
    String name =
        done.agency()
                .map(agency -> FrameworkNames.agency(view.framework(), agency))
                .orElse("The partnership")
            + (restricted ? RestrictedContent.LABEL : "");
    return repeats.additions(done.agency().orElse(""), table).stream()
        .map(row -> new ChronologyEvent(done.agency().orElse(""), name, field, row));
  }

  /** Returns each agency's events by its id, with the agencies in order of name. */
  public Map<String, List<ChronologyEvent>> byAgency() {
    Map<String, List<ChronologyEvent>> byName =
        events.stream().collect(Collectors.groupingBy(ChronologyEvent::agencyName));
    return byName.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(NameComparator.UK))
        .flatMap(named -> named.getValue().stream())
        .collect(
            Collectors.groupingBy(
                ChronologyEvent::agency, LinkedHashMap::new, Collectors.toList()));
  }

  /** States each subject's gap, the longest first. */
  private List<String> findings() {
    return subjects.stream()
        .sorted(
            Comparator.comparingLong(
                    (SubjectChronology subject) ->
                        subject
                            .gap()
                            .map(gap -> ChronoUnit.DAYS.between(gap.from(), gap.to()))
                            .orElse(0L))
                .reversed()
                .thenComparing(SubjectChronology::name))
        .flatMap(subject -> subject.finding().stream())
        .toList();
  }

  /** Returns the only finding, or how many there are, or the totals if there is none. */
  public String headline() {
    List<String> findings = findings();
    return switch (findings.size()) {
      case 0 -> totals();
      case 1 -> findings.get(0);
      default -> findings.size() + " subjects have a gap in their listed sightings";
    };
  }

  /** Returns as sentences the findings that the headline only counts. */
  public List<String> details() {
    List<String> findings = findings();
    return findings.size() > 1
        ? findings.stream().map(finding -> finding + ".").toList()
        : List.of();
  }

  /** Returns text such as "24 events from 5 agencies". */
  public String totals() {
    long agencies = events.stream().map(ChronologyEvent::agency).distinct().count();
    return Plural.groupedCount(events.size(), "event")
        + " from "
        + Plural.count(agencies, "agency", "agencies");
  }
}
