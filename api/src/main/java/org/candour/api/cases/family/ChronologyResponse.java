package org.candour.api.cases.family;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Chronology;
import org.candour.domain.time.PartialDate;

/** The agencies' chronologies in a case, merged in date order. */
public record ChronologyResponse(
    String headline,
    boolean complete,
    Optional<LocalDate> incident,
    List<Event> events,
    List<Subject> subjects)
    implements JsonResponse {
  /** One subject's own dates, and any gap in their sightings. */
  public record Subject(
      String member,
      Optional<LocalDate> incident,
      Optional<LocalDate> death,
      Optional<String> finding) {}

  /** One event. */
  public record Event(
      Optional<String> agency,
      String agencyName,
      Optional<LocalDate> earliestDay,
      String date,
      String time,
      String source,
      String event,
      String response,
      List<String> comments,
      Optional<Boolean> subjectSeen,
      boolean keyEvent,
      List<String> mentions,
      List<String> whoSeen) {}

  static ChronologyResponse of(CaseView view) {
    CaseChronology chronology = CaseChronology.of(view);
    Facts facts = view.assessment().facts();
    Function<ChronologyEvent, List<String>> mentions = ChronologyEvent.mentionsOf(view.family());
    return new ChronologyResponse(
        chronology.headline(),
        chronology.complete(),
        facts.dayOf(Meaning.INCIDENT_DATE).or(() -> facts.dayOf(Meaning.SUBJECT_DEATH)),
        chronology.events().stream().map(event -> event(event, mentions.apply(event))).toList(),
        chronology.subjects().stream()
            .map(
                subject ->
                    new Subject(
                        subject.member(), subject.incident(), subject.death(), subject.finding()))
            .toList());
  }

  private static Event event(ChronologyEvent event, List<String> mentions) {
    return new Event(
        Optional.of(event.agency()).filter(id -> !id.isEmpty()),
        event.agencyName(),
        event.day().map(PartialDate::first),
        event.text(Chronology.DAY),
        event.text(Chronology.TIME),
        event.text(Chronology.SOURCE),
        event.text(Chronology.EVENT),
        event.text(Chronology.MEANING),
        event.comments(),
        event.seen(),
        event.isKey(),
        mentions,
        Chronology.whoSeen(event.cells()));
  }
}
