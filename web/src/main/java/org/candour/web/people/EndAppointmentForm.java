package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.command.AppointmentCommand;
import org.candour.application.people.PeopleView;
import org.candour.application.request.Caller;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.web.form.AnswerLine;
import org.candour.web.form.DateInput;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Question.Pick;

/** The form that ends an appointment. */
record EndAppointmentForm(AppointmentStatus held, PeopleView view, Caller caller, FormData said) {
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
    return onADay() ? DateInput.read(UNTIL, said).when().map(w -> w.day()) : Optional.empty();
  }

  /** Returns the first day without the appointment, from the form or from its recorded end. */
  LocalDate firstVacantDay() {
    LocalDate today = LondonTime.dayOf(view.now());
    Optional<LocalDate> last =
        held.ended().isPresent() && held.appointment().left().isEmpty()
            ? held.appointment().until()
            : until();
    return last.filter(day -> !day.isBefore(today)).map(day -> day.plusDays(1)).orElse(today);
  }

  EndAppointmentPage page(UncoveredWorkSection left, List<FieldError> wrong) {
    AppointmentFormatter spans = new AppointmentFormatter(view);
    return new EndAppointmentPage(
        spans.name(held.appointment().person()),
        spans.role(held),
        PeopleUrls.end(caller, held.id()),
        PeopleUrls.person(caller, held.appointment().person()),
        said.text(WHEN),
        Parts.of(UNTIL, said),
        Arrays.stream(Because.values())
            .map(
                b ->
                    new Pick(
                        code(b),
                        PartnershipEntryFormatter.endReasonText(b),
                        said.is(BECAUSE, code(b))))
            .toList(),
        said.text(REASON),
        lines(spans),
        left,
        said.carried(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private List<AnswerLine> lines(AppointmentFormatter spans) {
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Person", spans.name(held.appointment().person())));
    lines.add(new AnswerLine("Role", spans.role(held) + ". " + spans.period(held.appointment())));
    lines.add(
        new AnswerLine(
            "Ends",
            until().map(d -> "At the end of " + LondonTime.format(d)).orElse("Immediately")));
    lines.add(
        new AnswerLine(
            "Reason", because().map(b -> PartnershipEntryFormatter.endReasonText(b)).orElse("")));
    if (!said.text(REASON).isEmpty()) {
      lines.add(new AnswerLine("Further details", said.text(REASON)));
    }
    return lines;
  }

  List<FieldError> errors() {
    List<FieldError> wrong = new ArrayList<>();
    if (!onADay() && !said.is(WHEN, "now")) {
      wrong.add(FieldError.input(WHEN, "Select when it ends"));
    }
    if (onADay()) {
      DateInput until = DateInput.read(UNTIL, said);
      until.wrong().ifPresent(w -> wrong.add(FieldError.input(UNTIL, "The last day " + w)));
      if (until.when().isEmpty() && until.wrong().isEmpty()) {
        wrong.add(FieldError.input(UNTIL, "Enter the last day"));
      }
    }
    if (because().isEmpty()) {
      wrong.add(FieldError.input(BECAUSE, "Select why it is ending"));
    }
    if (TextInput.length(said.text(REASON)) > FieldKind.LONGEST_NARRATIVE) {
      wrong.add(FieldError.input(REASON, "Further details must be 20,000 characters or fewer"));
    }
    return wrong;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    boolean day = reason.field().filter(UNTIL::equals).isPresent();
    return FieldError.of(reason, day ? onADay() ? UNTIL : WHEN : "");
  }

  AppointmentCommand.EndAppointment command() {
    return new AppointmentCommand.EndAppointment(
        held.id(),
        until(),
        because().orElseThrow(),
        Optional.of(said.text(REASON)).filter(r -> !r.isEmpty()));
  }
}
