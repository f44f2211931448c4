package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.candour.casework.command.Command;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.engine.people.Held;
import org.candour.form.FieldKind;
import org.candour.form.Typed;
import org.candour.journal.Happening.AppointmentEnded.Because;
import org.candour.rule.Reason;
import org.candour.time.Civil;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Line;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.wording.PeopleEntryWords;

/** The form that ends an appointment. */
record EndForm(Held held, PeopleView view, Caller caller, Submitted said) {
  private static final String WHEN = "when";
  private static final String UNTIL = "until";
  private static final String BECAUSE = "because";
  private static final String REASON = "reason";

  private boolean onADay() {
    return said.is(WHEN, "day");
  }

  private Optional<Because> because() {
    return Arrays.stream(Because.values()).filter(b -> said.is(BECAUSE, code(b))).findFirst();
  }

  private static String code(Because because) {
    return because.name().toLowerCase(Locale.ROOT);
  }

  private Optional<LocalDate> until() {
    return onADay() ? Dated.read(UNTIL, said).when().map(w -> w.day()) : Optional.empty();
  }

  /** Returns the first day without the appointment, from the form or from its recorded end. */
  LocalDate without() {
    LocalDate today = Civil.dayOf(view.now());
    Optional<LocalDate> last =
        held.ended().isPresent() && held.appointment().left().isEmpty()
            ? held.appointment().until()
            : until();
    return last.filter(day -> !day.isBefore(today)).map(day -> day.plusDays(1)).orElse(today);
  }

  EndPage page(LeftPart left, List<FieldError> wrong) {
    Spans spans = new Spans(view);
    return new EndPage(
        spans.name(held.appointment().person()),
        spans.what(held),
        PeopleAddress.end(caller, held.id()),
        PeopleAddress.person(caller, held.appointment().person()),
        said.text(WHEN),
        Parts.of(UNTIL, said),
        Arrays.stream(Because.values())
            .map(b -> new Pick(code(b), PeopleEntryWords.because(b), said.is(BECAUSE, code(b))))
            .toList(),
        said.text(REASON),
        lines(spans),
        left,
        said.carried(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private List<Line> lines(Spans spans) {
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("Person", spans.name(held.appointment().person())));
    lines.add(new Line("Holds", spans.what(held) + ". " + spans.when(held.appointment())));
    lines.add(
        new Line(
            "Ends", until().map(d -> "At the end of " + Civil.words(d)).orElse("Now, at once")));
    lines.add(new Line("Why", because().map(b -> PeopleEntryWords.because(b)).orElse("")));
    if (!said.text(REASON).isEmpty()) {
      lines.add(new Line("What else is to be said", said.text(REASON)));
    }
    return lines;
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (!onADay() && !said.is(WHEN, "now")) {
      wrong.add(FieldError.input(WHEN, "Choose when it ends"));
    }
    if (onADay()) {
      Dated until = Dated.read(UNTIL, said);
      until.wrong().ifPresent(w -> wrong.add(FieldError.input(UNTIL, "The last day " + w)));
      if (until.when().isEmpty() && until.wrong().isEmpty()) {
        wrong.add(FieldError.input(UNTIL, "Enter the last day"));
      }
    }
    if (because().isEmpty()) {
      wrong.add(FieldError.input(BECAUSE, "Choose why it ends"));
    }
    if (Typed.length(said.text(REASON)) > FieldKind.LONGEST_NARRATIVE) {
      wrong.add(FieldError.input(REASON, "What else is to be said must be shorter"));
    }
    return wrong;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    boolean day = reason.field().filter(UNTIL::equals).isPresent();
    return FieldError.of(reason, day ? onADay() ? UNTIL : WHEN : "");
  }

  Command.EndAppointment command() {
    return new Command.EndAppointment(
        held.id(),
        until(),
        because().orElseThrow(),
        Optional.of(said.text(REASON)).filter(r -> !r.isEmpty()));
  }
}
