package org.candour.casework.minutes;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.minutes.MinutesView.State;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.Ids;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.minutes.MinutesTextRow;
import org.candour.criteria.Value;
import org.candour.engine.meetings.Confirmers;
import org.candour.engine.meetings.Keepers;
import org.candour.engine.meetings.MinutesStanding;
import org.candour.engine.meetings.MinutesStanding.Said;
import org.candour.engine.meetings.MinutesStanding.Sent;
import org.candour.engine.ruling.Authority;
import org.candour.journal.Subject;
import org.candour.tenancy.PersonId;

/** Builds the {@link MinutesView} for a user. */
record MinutesViews(Request request, String body, String meeting) {

  /**
   * Returns the minutes to those who administer the body's meetings and to the scrutineer.
   * Unconfirmed minutes are visible only to the business unit and the person who confirms them.
   *
   * @param version the version; if empty, the newest available to the caller
   */
  Optional<MinutesView> of(Optional<Integer> version) {
    Authority now =
        Authority.at(request.now(), request.data().history(), request.data().appointments());
    return request.caller().scrutinises() || Keepers.are(request.person(), body, now)
        ? RecordedMinutes.of(request, body, meeting, Optional.empty())
            .flatMap(today -> of(today, standing(), version))
        : Optional.empty();
  }

  MinutesStanding standing() {
    PartnershipData.Journal journal =
        request.data().journal(Subject.ofBody(body), Ids.ofBody(body));
    return MinutesStanding.in(meeting, journal.entries());
  }

  private Optional<MinutesView> of(
      RecordedMinutes today, MinutesStanding minutes, Optional<Integer> version) {
    List<Sent> confirmed = minutes.confirmed();
    int next = confirmed.size() + 1;
    boolean begun = !request.now().isBefore(today.meeting().startsAt().start());
    Optional<Sent> mine = minutes.waiting().filter(sent -> sent.chair().equals(request.person()));
    boolean opensNext = mine.isPresent() || (request.caller().runs() && begun);
    boolean comes =
        confirmed.isEmpty()
            || !minutes.last().map(Sent::isConfirmed).orElse(false)
            || !texts().isEmpty();
    int wanted = version.orElse(opensNext && comes ? next : confirmed.size());
    if (version.isPresent() && (wanted < 1 || wanted > next || (wanted == next && !opensNext))) {
      return Optional.empty();
    }
    if (wanted == 0) {
      return Optional.of(
          view(today, 0, 0, State.NONE, Optional.empty(), Optional.empty(), List.of()));
    }
    if (wanted < next) {
      Sent sent = confirmed.get(wanted - 1);
      return Optional.of(asSent(today, wanted, next - 1, State.CONFIRMED, sent));
    }
    return Optional.of(
        mine.map(sent -> asSent(today, wanted, next - 1, State.SENT, sent))
            .orElseGet(() -> draft(today, wanted, minutes)));
  }

  /** Returns the minutes as sent to the chair, with any later corrections to the journal. */
  private MinutesView asSent(
      RecordedMinutes today, int version, int confirmed, State state, Sent sent) {
    Map<String, RecordedMinutes.Part> now =
        today.parts().stream().collect(Collectors.toMap(RecordedMinutes.Part::id, part -> part));
    List<MinutesPart> parts =
        RecordedMinutes.of(request, body, meeting, Optional.of(sent.at()))
            .map(RecordedMinutes::parts)
            .orElse(List.of())
            .stream()
            .map(part -> asSent(part, Optional.ofNullable(now.get(part.id())), sent))
            .toList();
    return view(today, version, confirmed, state, Optional.of(sent), Optional.empty(), parts);
  }

  private static MinutesPart asSent(
      RecordedMinutes.Part part, Optional<RecordedMinutes.Part> now, Sent sent) {
    Value text = sent.texts().getOrDefault(part.id(), new Value.Text("")).open();
    return new MinutesPart(
        part.id(),
        part.title(),
        part.says(),
        now.map(RecordedMinutes.Part::says)
            .filter(says -> !part.id().equals(RecordedMinutes.NEXT) && !says.equals(part.says()))
            .orElse(List.of()),
        text.words(),
        "",
        text instanceof Value.Text && !text.words().isEmpty());
  }

  private MinutesView draft(RecordedMinutes today, int version, MinutesStanding minutes) {
    Map<String, MinutesTextRow> rows = texts();
    Map<String, String> before = before(minutes);
    List<MinutesPart> parts =
        today.parts().stream()
            .map(
                part -> {
                  Optional<MinutesTextRow> row = Optional.ofNullable(rows.get(part.id()));
                  return new MinutesPart(
                      part.id(),
                      part.title(),
                      part.says(),
                      List.of(),
                      row.map(its -> its.content().utf8())
                          .orElse(before.getOrDefault(part.id(), "")),
                      row.map(its -> today.name(its.person())).orElse(""),
                      row.isEmpty() && before.containsKey(part.id()));
                })
            .toList();
    Optional<Sent> waiting = minutes.waiting();
    return view(
        today,
        version,
        version - 1,
        waiting.isPresent() ? State.SENT : State.DRAFT,
        waiting,
        minutes.last().flatMap(Sent::answer).filter(said -> !said.confirmed()),
        parts);
  }

  Map<String, MinutesTextRow> texts() {
    return request.tx().minutes().of(request.partnership(), body, meeting).stream()
        .collect(Collectors.toMap(MinutesTextRow::part, row -> row));
  }

  /** Returns the notes as last sent, without those erased since. */
  static Map<String, String> before(MinutesStanding minutes) {
    Map<String, String> before = new HashMap<>();
    minutes
        .last()
        .map(Sent::texts)
        .orElse(Map.of())
        .forEach(
            (part, value) -> {
              if (value.open() instanceof Value.Text text) {
                before.put(part, text.text());
              }
            });
    return before;
  }

  private MinutesView view(
      RecordedMinutes today,
      int version,
      int confirmed,
      State state,
      Optional<Sent> sent,
      Optional<Said> back,
      List<MinutesPart> parts) {
    boolean writes =
        version > confirmed
            && request.caller().runs()
            && !request.caller().closed()
            && !isMine(sent, state);
    return new MinutesView(
        request.caller(),
        body,
        today.meeting().bodyName(),
        meeting,
        today.meeting().startsAt(),
        version,
        confirmed,
        state,
        sent.map(its -> sending(its, today)),
        back.map(answer -> comment(answer, today)).orElse(""),
        parts,
        version == 0 ? 0 : leftOut(today, parts.stream().map(MinutesPart::id).toList()),
        writes,
        isMine(sent, state),
        writes ? chairs(today) : List.of());
  }

  /** A comment can be about any case on the agenda, so reading it needs access to all of them. */
  private String comment(Said answer, RecordedMinutes today) {
    if (answer.reason().isEmpty()) {
      return "The chair’s comment has been erased.";
    }
    return leftOut(today, today.parts().stream().map(RecordedMinutes.Part::id).toList()) == 0
        ? answer.reason()
        : "You cannot see the chair’s comment because it may be about a case that you cannot see.";
  }

  private boolean isMine(Optional<Sent> sent, State state) {
    return state == State.SENT
        && sent.filter(its -> its.chair().equals(request.person())).isPresent();
  }

  private static int leftOut(RecordedMinutes today, List<String> parts) {
    return (int)
        today.meeting().items().stream().filter(item -> !parts.contains(item.item())).count();
  }

  private static MinutesView.Sending sending(Sent sent, RecordedMinutes today) {
    Optional<Said> confirmed = sent.answer().filter(Said::confirmed);
    return new MinutesView.Sending(
        sent.place(),
        sent.at(),
        today.name(sent.chair()),
        confirmed.map(Said::at),
        confirmed.map(Said::hash).orElse(""));
  }

  private List<MinutesView.Person> chairs(RecordedMinutes today) {
    return chairs(today, request.now()).stream()
        .map(person -> new MinutesView.Person(person.value(), today.name(person)))
        .toList();
  }

  static List<PersonId> chairs(RecordedMinutes today, Instant now) {
    return new Confirmers(today.bodyFile(), today.meeting()).at(now);
  }

  /** Returns the view and logs an access for each case shown. */
  Optional<MinutesView> opened(Optional<Integer> version) {
    Optional<MinutesView> view = of(version);
    view.ifPresent(
        its ->
            RecordedMinutes.of(request, body, meeting, Optional.empty()).stream()
                .flatMap(today -> today.meeting().items().stream())
                .filter(item -> its.part(item.item()).isPresent())
                .map(item -> item.caseId())
                .distinct()
                .forEach(id -> request.readings().opened(request.caller(), ReadKind.MEETING, id)));
    return view;
  }
}
