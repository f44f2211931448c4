package org.candour.web.meetings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.meetings.MeetingView;
import org.candour.rule.Reason;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/** The form that reschedules or cancels a meeting. */
record ChangeForm(Kind kind, MeetingView view, Submitted said) {
  private static final String STARTS = "starts";
  private static final String REASON = "reason";

  /** The kind of change. */
  enum Kind {
    MOVE("move", "Move the meeting"),
    CALL_OFF("call-off", "Call the meeting off");

    private final String path;
    private final String title;

    Kind(String path, String title) {
      this.path = path;
      this.title = title;
    }

    static Kind of(String path) {
      return Stream.of(values()).filter(k -> k.path.equals(path)).findFirst().orElseThrow();
    }

    String title() {
      return title;
    }

    /** Maps a refusal reason from the engine to the field it concerns. */
    FieldError wrong(Reason reason) {
      boolean own = reason.field().filter(this::has).isPresent();
      return FieldError.of(reason, own ? this == MOVE ? STARTS : REASON : "");
    }

    private boolean has(String field) {
      return this == MOVE ? field.equals("startsAt") : field.equals(REASON);
    }
  }

  ChangePage page(List<FieldError> wrong, Casework casework) {
    String meeting =
        MeetingPage.address(view.caller(), view.standing().body(), view.standing().meeting());
    return new ChangePage(
        kind == Kind.MOVE,
        kind.title,
        view.standing().bodyName() + ", " + view.standing().startsAt().words(),
        meeting + "/" + kind.path,
        meeting,
        view.standing().items().stream()
            .filter(item -> item.concluded().isEmpty())
            .flatMap(item -> Optional.ofNullable(view.cases().get(item.caseId())).stream())
            .map(label -> label.title() + ": " + label.stepName())
            .toList(),
        Parts.of(STARTS, said),
        FieldError.with(STARTS, wrong),
        ProposedDay.of(day(), kind == Kind.MOVE ? notes(casework) : List.of()),
        said.text(REASON),
        FieldError.with(REASON, wrong),
        TermsFields.of(said, wrong.stream().anyMatch(FieldError::yields), "", wrong),
        ErrorSummary.of(wrong));
  }

  private Optional<When> day() {
    return kind == Kind.MOVE ? Dated.read(STARTS, said).when() : Optional.empty();
  }

  private List<String> notes(Casework casework) {
    return day()
        .map(
            when ->
                casework
                    .meetings()
                    .proposed(
                        view.caller().who(),
                        view.standing().body(),
                        view.standing().meeting(),
                        when.day()))
        .orElse(List.of());
  }

  /** Whether the new date has warnings that the user has not yet seen. */
  boolean asksFirst(Casework casework) {
    return ProposedDay.of(day(), notes(casework)).asks(said);
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>(TermsFields.wrong(said));
    if (kind == Kind.CALL_OFF) {
      wrong.addAll(TermsFields.overlong(REASON, said));
      if (said.text(REASON).isEmpty()) {
        wrong.add(FieldError.input(REASON, "Say why the meeting is not held"));
      }
      return wrong;
    }
    wrong.addAll(CallForm.wrongWithStart(said));
    return wrong;
  }

  Command.OnMeeting command() {
    return kind == Kind.MOVE
        ? new Command.MoveMeeting(day().orElseThrow())
        : new Command.CallOffMeeting(said.text(REASON));
  }
}
