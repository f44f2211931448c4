package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/** The form that ends an appointment. */
record EndAppointmentForm(
    AppointmentStatus status, PeopleView view, Caller caller, FormData formData) {
  private static final String WHEN = "when";
  private static final String UNTIL = "until";
  private static final String BECAUSE = "because";
  private static final String REASON = "reason";

  private boolean onADay() {
    return formData.is(WHEN, "day");
  }

  private Optional<Because> because() {
    return Arrays.stream(Because.values()).filter(b -> formData.is(BECAUSE, code(b))).findFirst();
  }

  private static String code(Because because) {
    return because.name().toLowerCase(Locale.ROOT);
  }

  private Optional<LocalDate> until() {
    return onADay() ? DateInput.read(UNTIL, formData).when().map(w -> w.day()) : Optional.empty();
  }

  /** Returns the first day without the appointment, from the form or from its recorded end. */
  LocalDate firstVacantDay() {
    LocalDate today = LondonTime.dayOf(view.now());
    Optional<LocalDate> last =
        status.ended().isPresent() && status.appointment().left().isEmpty()
            ? status.appointment().until()
            : until();
    return last.filter(day -> !day.isBefore(today)).map(day -> day.plusDays(1)).orElse(today);
  }

  EndAppointmentPage page(UncoveredWorkSection left, List<FieldError> errors) {
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    return new EndAppointmentPage(
        formatter.name(status.appointment().person()),
        formatter.role(status),
        PeopleUrls.end(caller, status.id()),
        PeopleUrls.person(caller, status.appointment().person()),
        formData.text(WHEN),
        Parts.of(UNTIL, formData),
        Arrays.stream(Because.values())
            .map(
                b ->
                    new Pick(
                        code(b),
                        PartnershipEntryFormatter.endReasonText(b),
                        formData.is(BECAUSE, code(b))))
            .toList(),
        formData.text(REASON),
        lines(formatter),
        left,
        formData.carried(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  private List<AnswerLine> lines(AppointmentFormatter formatter) {
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Person", formatter.name(status.appointment().person())));
    lines.add(
        new AnswerLine(
            "Role", formatter.role(status) + ". " + formatter.period(status.appointment())));
    lines.add(
        new AnswerLine(
            "Ends",
            until().map(d -> "At the end of " + LondonTime.format(d)).orElse("Immediately")));
    lines.add(
        new AnswerLine(
            "Reason", because().map(b -> PartnershipEntryFormatter.endReasonText(b)).orElse("")));
    if (!formData.text(REASON).isEmpty()) {
      lines.add(new AnswerLine("Further details", formData.text(REASON)));
    }
    return lines;
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (!onADay() && !formData.is(WHEN, "now")) {
      errors.add(FieldError.input(WHEN, "Select when it ends"));
    }
    if (onADay()) {
      DateInput until = DateInput.read(UNTIL, formData);
      until.errors().ifPresent(w -> errors.add(FieldError.input(UNTIL, "The last day " + w)));
      if (until.when().isEmpty() && until.errors().isEmpty()) {
        errors.add(FieldError.input(UNTIL, "Enter the last day"));
      }
    }
    if (because().isEmpty()) {
      errors.add(FieldError.input(BECAUSE, "Select why it is ending"));
    }
    if (TextInput.length(formData.text(REASON)) > FieldKind.LONGEST_NARRATIVE) {
      errors.add(FieldError.input(REASON, "Further details must be 20,000 characters or fewer"));
    }
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    boolean day = reason.field().filter(UNTIL::equals).isPresent();
    return FieldError.of(reason, day ? onADay() ? UNTIL : WHEN : "");
  }

  AppointmentCommand.EndAppointment command() {
    return new AppointmentCommand.EndAppointment(
        status.id(),
        until(),
        because().orElseThrow(),
        Optional.of(formData.text(REASON)).filter(r -> !r.isEmpty()));
  }
}
