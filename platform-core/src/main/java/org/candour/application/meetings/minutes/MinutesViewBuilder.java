package org.candour.application.meetings.minutes;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.minutes.DraftMinutesRepository;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.minutes.MinutesView.State;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.meetings.MinutesConfirmers;
import org.candour.engine.meetings.MinutesStatus;
import org.candour.engine.meetings.MinutesStatus.ChairResponse;
import org.candour.engine.meetings.MinutesStatus.Submission;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;

/** Builds the {@link MinutesView} for a user. */
record MinutesViewBuilder(
    RequestContext request, String body, String meeting, RestrictedMinutes restricted) {

  MinutesViewBuilder(RequestContext request, String body, String meeting) {
    this(request, body, meeting, RestrictedMinutes.LABELLED);
  }

  /**
   * Returns the minutes to those who administer the body's meetings, the scrutineer and anyone who
   * chaired this meeting. Unconfirmed minutes are visible only to the business unit and the person
   * who confirms them.
   *
   * @param version the version; if empty, the newest available to the caller
   */
  Optional<MinutesView> of(Optional<Integer> version) {
    return readsEveryMeeting() || chaired()
        ? MinutesGenerator.ofDraft(request, body, meeting)
            .flatMap(generator -> of(generator, status(), version))
        : Optional.empty();
  }

  private boolean readsEveryMeeting() {
    Authority authority = request.authority();
    return request.caller().scrutineer()
        || MeetingRecorders.includes(request.person(), body, authority);
  }

  private boolean chaired() {
    return Journal.of(request.data().bodyJournal(body).entries())
        .active(ChairTaken.class)
        .anyMatch(turn -> turn.meeting().equals(meeting) && turn.person().equals(request.person()));
  }

  MinutesStatus status() {
    PartnershipData.StoredJournal journal = request.data().bodyJournal(body);
    return MinutesStatus.in(meeting, journal.entries());
  }

  private Optional<MinutesView> of(
      MinutesGenerator generator, MinutesStatus minutes, Optional<Integer> version) {
    List<Submission> confirmed = minutes.confirmed();
    int next = confirmed.size() + 1;
    boolean begun = !request.now().isBefore(generator.meeting().startsAt().start());
    Optional<Submission> submission =
        minutes.waiting().filter(sent -> sent.chair().equals(request.person()));
    boolean opensNext = submission.isPresent() || (request.caller().inBusinessUnit() && begun);
    boolean nextInProgress =
        confirmed.isEmpty()
            || !minutes.last().map(Submission::isConfirmed).orElse(false)
            || !texts().isEmpty();
    int wanted = version.orElse(opensNext && nextInProgress ? next : confirmed.size());
    if (version.isPresent() && (wanted < 1 || wanted > next || (wanted == next && !opensNext))) {
      return Optional.empty();
    }
    if (wanted == 0) {
      return Optional.of(
          view(generator, 0, 0, State.NONE, Optional.empty(), Optional.empty(), List.of(), 0));
    }
    if (wanted < next) {
      Submission sent = confirmed.get(wanted - 1);
      return Optional.of(asSent(generator, wanted, next - 1, State.CONFIRMED, sent));
    }
    return Optional.of(
        submission
            .map(sent -> asSent(generator, wanted, next - 1, State.SENT, sent))
            .orElseGet(() -> draft(generator, wanted, minutes)));
  }

  /** Returns the minutes as sent to the chair, with any later corrections to the journal. */
  private MinutesView asSent(
      MinutesGenerator draft, int version, int confirmed, State state, Submission sent) {
    MinutesGenerator generator = draft.inWordsOf(sent);
    Map<String, MinutesGenerator.Part> now =
        generator.parts().stream()
            .collect(Collectors.toMap(MinutesGenerator.Part::id, part -> part));
    Optional<MinutesGenerator> then = draft.asSent(sent);
    Optional<BusinessView> business = then.map(MinutesGenerator::business);
    // Minutes that were sent without a standing item must not gain it afterwards.
    Set<String> untaken =
        business.stream()
            .flatMap(known -> known.items().stream())
            .map(BusinessView.Item::item)
            .filter(item -> !item.isTouched() && !sent.texts().containsKey(item.id()))
            .map(BusinessItem::id)
            .collect(Collectors.toSet());
    List<MinutesPart> parts =
        then.map(MinutesGenerator::parts).orElse(List.of()).stream()
            .filter(part -> !untaken.contains(part.id()))
            .map(part -> asSent(part, Optional.ofNullable(now.get(part.id())), sent))
            .toList();
    int hidden = business.map(BusinessView::hidden).orElse(0);
    return view(
        generator, version, confirmed, state, Optional.of(sent), Optional.empty(), parts, hidden);
  }

  private static MinutesPart asSent(
      MinutesGenerator.Part part, Optional<MinutesGenerator.Part> now, Submission sent) {
    Value text = sent.texts().getOrDefault(part.id(), new Value.Text("")).open();
    return new MinutesPart(
        part.id(),
        part.position(),
        part.title(),
        part.passages(),
        now.map(MinutesGenerator.Part::passages)
            .filter(
                passages ->
                    !part.id().equals(MinutesPart.NEXT) && !passages.equals(part.passages()))
            .orElse(List.of()),
        text.displayText(),
        "",
        text instanceof Value.Text && !text.displayText().isEmpty());
  }

  private MinutesView draft(MinutesGenerator generator, int version, MinutesStatus minutes) {
    Map<String, MinutesTextRow> rows = texts();
    Map<String, String> before = lastSentTexts(minutes);
    List<MinutesPart> parts =
        generator.parts().stream()
            .map(
                part -> {
                  Optional<MinutesTextRow> row = Optional.ofNullable(rows.get(part.id()));
                  return new MinutesPart(
                      part.id(),
                      part.position(),
                      part.title(),
                      part.passages(),
                      List.of(),
                      row.map(minutesTextRow -> minutesTextRow.content().utf8())
                          .orElse(before.getOrDefault(part.id(), "")),
                      row.map(minutesTextRow -> generator.name(minutesTextRow.person())).orElse(""),
                      row.isEmpty() && before.containsKey(part.id()));
                })
            .toList();
    Optional<Submission> waiting = minutes.waiting();
    return view(
        generator,
        version,
        version - 1,
        waiting.isPresent() ? State.SENT : State.DRAFT,
        waiting,
        minutes
            .last()
            .flatMap(Submission::answer)
            .filter(chairResponse -> !chairResponse.confirmed()),
        parts,
        0);
  }

  Map<String, MinutesTextRow> texts() {
    return request
        .repository(DraftMinutesRepository.class)
        .of(request.partnership(), body, meeting)
        .stream()
        .collect(Collectors.toMap(MinutesTextRow::part, row -> row));
  }

  /** Returns the notes as last sent, without those erased since. */
  static Map<String, String> lastSentTexts(MinutesStatus minutes) {
    Map<String, String> before = new HashMap<>();
    minutes
        .last()
        .map(Submission::texts)
        .orElse(Map.of())
        .forEach(
            (part, value) -> {
              if (value.open() instanceof Value.Text text && !text.text().isEmpty()) {
                before.put(part, text.text());
              }
            });
    return before;
  }

  private MinutesView view(
      MinutesGenerator generator,
      int version,
      int confirmed,
      State state,
      Optional<Submission> sent,
      Optional<ChairResponse> returned,
      List<MinutesPart> parts,
      int hiddenAsSent) {
    boolean writes =
        version > confirmed
            && request.caller().inBusinessUnit()
            && !request.caller().closed()
            && !awaitsCaller(sent, state);

    return new MinutesView(
        request.caller(),
        body,
        generator.meeting().bodyName(),
        meeting,
        generator.meeting().startsAt(),
        version,
        confirmed,
        state,
        generator.layout(),
        sent.map(submission -> sending(submission, generator)),
        returned.map(answer -> comment(answer, generator)).orElse(""),
        restricted.apply(parts, generator),
        version == 0 ? MinutesView.Omissions.NONE : omissions(generator, parts, hiddenAsSent),
        writes,
        awaitsCaller(sent, state),
        writes ? chairs(generator) : List.of());
  }

  /**
   * An item that has been reworded can be hidden in the sent minutes, although it is shown today.
   */
  private MinutesView.Omissions omissions(
      MinutesGenerator generator, List<MinutesPart> parts, int hiddenAsSent) {
    int leftOut = leftOut(generator, parts.stream().map(MinutesPart::id).toList(), hiddenAsSent);
    if (leftOut == 0) {
      return MinutesView.Omissions.NONE;
    }
    List<String> undeclared = undeclared(generator);
    int items =
        generator.meeting().items().size()
            + generator.business().items().size()
            + generator.business().hidden();
    // A chair from outside the body can never read its other cases, so confirms only their own.
    boolean confirmsPart = !readsEveryMeeting() || everyMemberHasAConflict(generator);
    return new MinutesView.Omissions(
        leftOut, undeclared, undeclared.isEmpty() && leftOut < items && confirmsPart);
  }

  private List<String> undeclared(MinutesGenerator generator) {
    return generator.meeting().items().stream()
        .filter(item -> request.considers(item))
        .flatMap(item -> request.caseById(item.caseId()).stream())
        .filter(
            row -> request.open(row).filter(opened -> !opened.undeclared().isEmpty()).isPresent())
        .map(CaseRow::reference)
        .distinct()
        .toList();
  }

  /**
   * The minutes could then never be confirmed, so the chair confirms the items that they can read.
   */
  private boolean everyMemberHasAConflict(MinutesGenerator generator) {
    return !new MinutesConfirmers(generator.bodyFile(), generator.meeting())
        .anyWithoutConflict(request.now());
  }

  /** A comment can be about any case on the agenda, so reading it needs access to all of them. */
  private String comment(ChairResponse answer, MinutesGenerator generator) {
    if (answer.reason().isEmpty()) {
      return "The chair’s comment has been erased.";
    }
    return leftOut(generator, generator.parts().stream().map(MinutesGenerator.Part::id).toList(), 0)
            == 0
        ? answer.reason()
        : "You cannot see the chair’s comment because it may be about a case that you cannot see.";
  }

  private boolean awaitsCaller(Optional<Submission> sent, State state) {
    return state == State.SENT
        && sent.filter(submission -> submission.chair().equals(request.person())).isPresent();
  }

  private static int leftOut(MinutesGenerator generator, List<String> parts, int hiddenAsSent) {
    return (int)
            generator.meeting().items().stream()
                .filter(item -> !parts.contains(item.item()))
                .count()
        + Math.max(hiddenAsSent, generator.business().hidden());
  }

  private static MinutesView.Sending sending(Submission sent, MinutesGenerator generator) {
    Optional<ChairResponse> confirmed = sent.answer().filter(ChairResponse::confirmed);
    return new MinutesView.Sending(
        sent.sequence(),
        sent.at(),
        generator.name(sent.chair()),
        confirmed.map(ChairResponse::at),
        confirmed.map(ChairResponse::hash).orElse(""));
  }

  private List<MinutesView.Person> chairs(MinutesGenerator generator) {
    return confirmers(generator).stream()
        .map(
            person ->
                new MinutesView.Person(person.value(), request.labelOf(person), awayUntil(person)))
        .toList();
  }

  List<PersonId> confirmers(MinutesGenerator generator) {
    return new MinutesConfirmers(generator.bodyFile(), generator.meeting())
        .at(request.now(), person -> awayUntil(person).isPresent());
  }

  private Optional<LocalDate> awayUntil(PersonId person) {
    return request.data().away(person, request.today()).map(AwayPeriod::until);
  }

  /** Returns the view and logs an access for each case shown. */
  Optional<MinutesView> viewAndLog(Optional<Integer> version) {
    Optional<MinutesView> view = of(version);
    view.ifPresent(
        minutesView ->
            MinutesGenerator.ofDraft(request, body, meeting).stream()
                .flatMap(
                    generator ->
                        generator.bodyFile().journal().active(AgendaEvent.ItemListed.class))
                .filter(item -> minutesView.part(item.item()).isPresent())
                .map(item -> item.caseId())
                .distinct()
                .forEach(id -> request.logAccess(ReadKind.MEETING, id)));
    return view;
  }
}
