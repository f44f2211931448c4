package org.candour.web.meetings;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.application.Casework;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/** The form that schedules a meeting of a body. */
record ScheduleMeetingForm(FormData formData, Caller caller) {
  private static final String STARTS = "starts";

  static FormData prefilled(String body) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle("body", body);
    return new FormData(form);
  }

  /** Returns the warnings about the meeting's date. */
  MeetingDateWarnings proposed(Casework casework) {
    Optional<EventTime> when = DateInput.read(STARTS, formData).when();
    return MeetingDateWarnings.of(
        when,
        when.map(w -> casework.meetings().dateWarnings(caller.user(), w.day())).orElse(List.of()));
  }

  ScheduleMeetingPage page(
      List<FieldError> errors, MeetingDateWarnings proposed, Set<String> bookable) {
    return new ScheduleMeetingPage(
        caller.framework().bodies().values().stream()
            .map(c -> c.body())
            .filter(b -> bookable.contains(b.id()))
            .map(b -> new Pick(b.id(), b.name(), formData.is("body", b.id())))
            .toList(),
        FieldError.messageFor("body", errors),
        Parts.of(STARTS, formData),
        FieldError.messageFor(STARTS, errors),
        proposed,
        formData.is("mode", "remote"),
        MeetingDetailsFields.of(MeetingDetailsFields.read(formData, MeetingDetails.NONE), errors),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (caller.framework().body(body()).isEmpty()) {
      errors.add(FieldError.input("body", "Select the group that is meeting"));
    }
    errors.addAll(validateStart(formData));
    errors.addAll(validateMode(formData));
    errors.addAll(MeetingDetailsFields.validate(formData));
    return errors;
  }

  /** Validates the start time. */
  static List<FieldError> validateStart(FormData formData) {
    DateInput starts = DateInput.read(STARTS, formData);
    return starts
        .errors()
        .map(w -> List.of(FieldError.input(STARTS, "The start of the meeting " + w)))
        .orElseGet(
            () ->
                starts.when().isEmpty()
                    ? List.of(FieldError.input(STARTS, "Enter the date and time of the meeting"))
                    : List.of());
  }

  /** Validates the meeting mode. */
  static List<FieldError> validateMode(FormData formData) {
    return Set.of("", "room", "remote").contains(formData.text("mode"))
        ? List.of()
        : List.of(FieldError.input("mode", "Select whether the meeting is in person or online"));
  }

  static FieldError errors(Reason reason) {
    return FieldError.of(
        reason, reason.field().filter("startsAt"::equals).map(f -> STARTS).orElse(""));
  }

  String body() {
    return formData.text("body");
  }

  EventTime startsAt() {
    return DateInput.read(STARTS, formData).when().orElseThrow();
  }

  MeetingMode mode() {
    return formData.is("mode", "remote") ? MeetingMode.REMOTE : MeetingMode.IN_ROOM;
  }

  CommandOptions options() {
    return new CommandOptions(
        EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), formData.key());
  }
}
