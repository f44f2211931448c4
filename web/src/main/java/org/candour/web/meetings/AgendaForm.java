package org.candour.web.meetings;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.Mode;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.meetings.Challenge;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists.MeetingRow;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.StepStanding;
import org.candour.pathway.Owner;
import org.candour.rule.Reason;
import org.candour.time.Civil;
import org.candour.time.When;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;

/** The form that chooses or schedules the meeting at which a body takes a review's decision. */
record AgendaForm(
    CaseView view,
    Caller caller,
    String review,
    StepStanding step,
    Owner.OfBody owner,
    List<MeetingRow> meetings,
    Map<LocalDate, List<String>> notes,
    Submitted said) {
  private static final String NEW = "new";
  private static final String STARTS = "starts";

  /** Returns the form if a body decides the step or settles a disagreement on it. */
  static Optional<AgendaForm> of(
      CaseView view,
      Caller caller,
      String review,
      String step,
      List<MeetingRow> meetings,
      Submitted said) {
    return view.assessment()
        .review(review)
        .flatMap(r -> r.step(step))
        .flatMap(
            s ->
                s.takenBy(view.assessment().facts())
                    .filter(Owner.OfBody.class::isInstance)
                    .map(Owner.OfBody.class::cast)
                    .map(body -> of(view, caller, review, s, body, meetings, said)));
  }

  private static AgendaForm of(
      CaseView view,
      Caller caller,
      String review,
      StepStanding step,
      Owner.OfBody owner,
      List<MeetingRow> meetings,
      Submitted said) {
    List<MeetingRow> its =
        meetings.stream()
            .filter(m -> m.body().equals(owner.body()))
            .filter(m -> view.assessment().about().isBefore(Civil.endOf(m.startsAt().day())))
            .toList();
    return new AgendaForm(view, caller, review, step, owner, its, Map.of(), said);
  }

  /** Returns a copy with the warnings for the selectable dates. */
  AgendaForm knowing(Function<Set<LocalDate>, Map<LocalDate, List<String>>> proposed) {
    Set<LocalDate> days =
        Stream.concat(
                meetings.stream().map(MeetingRow::startsAt),
                Dated.read(STARTS, said).when().stream())
            .map(When::day)
            .collect(Collectors.toSet());
    return new AgendaForm(view, caller, review, step, owner, meetings, proposed.apply(days), said);
  }

  /** Returns the warnings about a new meeting's date. */
  ProposedDay proposed() {
    Optional<When> when = called() ? Dated.read(STARTS, said).when() : Optional.empty();
    return ProposedDay.of(when, when.map(this::notes).orElse(List.of()));
  }

  private List<String> notes(When when) {
    return notes.getOrDefault(when.day(), List.of());
  }

  AgendaPage page(List<FieldError> wrong) {
    String address = CaseHead.address(caller, view.reference());
    return new AgendaPage(
        view.reference(),
        CaseHead.name(view),
        address + Addresses.of("reviews", review, "steps", step.step().id(), "plan-meeting"),
        address,
        step.step().name(),
        owner.name(),
        step.onRung().isPresent(),
        step.due().stream().filter(Due::isOpen).map(Due::says).distinct().toList(),
        meetings.stream()
            .map(
                m ->
                    new AgendaPage.Meeting(
                        m.meeting(),
                        m.startsAt().words(),
                        said.is("meeting", m.meeting()),
                        notes(m.startsAt())))
            .toList(),
        called(),
        Parts.of(STARTS, said),
        FieldError.with(STARTS, wrong),
        proposed(),
        ChallengeView.of(
            Challenge.unanswered(view.history()),
            caller,
            view.reference(),
            ChallengeView.mayAnswer(view)),
        said.is("mode", "remote"),
        FieldError.with("meeting", wrong),
        TermsFields.of(said, wrong.stream().anyMatch(FieldError::yields), "", wrong),
        ErrorSummary.of(wrong));
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>(TermsFields.wrong(said));
    wrong.addAll(CallForm.wrongWithMode(said));
    if (!called() && meetings.stream().noneMatch(m -> said.is("meeting", m.meeting()))) {
      wrong.add(FieldError.input("meeting", "Choose a meeting"));
    }
    if (called()) {
      wrong.addAll(CallForm.wrongWithStart(said));
    }
    return wrong;
  }

  static FieldError wrong(Reason reason) {
    boolean when =
        reason.field().filter(f -> f.equals("startsAt") || f.equals("happened")).isPresent();
    return FieldError.of(reason, when ? "meeting" : "");
  }

  /** Whether a new meeting is to be scheduled. */
  boolean called() {
    return meetings.isEmpty() || said.is("meeting", NEW);
  }

  String body() {
    return owner.body();
  }

  String meeting() {
    return said.text("meeting");
  }

  When startsAt() {
    return Dated.read(STARTS, said).when().orElseThrow();
  }

  Mode mode() {
    return said.is("mode", "remote") ? Mode.REMOTE : Mode.IN_ROOM;
  }

  Command.ListItem item() {
    return new Command.ListItem(view.reference(), review, step.step().id());
  }
}
