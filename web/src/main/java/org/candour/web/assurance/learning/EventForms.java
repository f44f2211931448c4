package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CommandForm;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxGroup;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;

/** The forms of a learning event. Each reports with {@code done} whether agencies are emailed. */
final class EventForms {
  static final String ARRANGE = "event";
  static final String CANCEL = "cancel-event";
  static final String ATTENDANCE = "attendance";

  private EventForms() {}

  /**
   * Arranges an event, or changes one.
   *
   * @param involved the agencies to select at first for a new event
   */
  record Arrange(
      Caller caller,
      String review,
      Optional<SharedLearning> existing,
      List<String> involved,
      FlashMessage done)
      implements LearningForm {
    private static final Field TITLE =
        CommandForm.field(LearningEvent.TITLE, "Title", "", FieldKind.TEXT);
    private static final Field WHEN =
        CommandForm.field(
            "starts", "Date and time", "For example, 14 1 2027 at 10am", FieldKind.MOMENT);
    private static final Field VENUE =
        CommandForm.field(LearningEvent.VENUE, "Venue or joining details", "", FieldKind.NARRATIVE);

    @Override
    public String heading() {
      return existing.isPresent() ? "Change the learning event" : "Arrange a learning event";
    }

    @Override
    public List<String> notes() {
      return List.of(
          "Invited agencies see the title, date and venue, and name who will come. An invitation gives them no access to anything else, so do not name anyone.");
    }

    @Override
    public FormData initial() {
      FormData form =
          LearningForm.selected(
              "agencies",
              existing
                  .map(
                      item ->
                          item.agencies().stream()
                              .map(SharedLearning.AgencyStatus::agency)
                              .toList())
                  .orElse(involved));
      existing
          .flatMap(SharedLearning::event)
          .ifPresent(
              event -> {
                form.fields().putSingle(TITLE.id(), event.title());
                form.fields().putSingle(VENUE.id(), event.venue());
                form.fields()
                    .putAll(
                        FormPrefill.with(
                                "",
                                List.of(WHEN),
                                Map.of(WHEN.id(), new Value.Moment(event.startsAt())))
                            .fields());
              });
      return form;
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      List<LearningFormPage.Control> controls =
          new ArrayList<>(
              Stream.of(TITLE, WHEN, VENUE)
                  .map(field -> LearningFormPage.Control.of(field, form, errors))
                  .toList());
      controls.add(
          LearningFormPage.Control.of(
              CheckboxGroup.of(
                  "agencies",
                  "Agencies to invite",
                  "",
                  caller.framework().agencies().values().stream()
                      .map(agency -> new Option(agency.id(), agency.name()))
                      .sorted(Comparator.comparing(Option::label))
                      .toList(),
                  form,
                  errors)));
      return controls;
    }

    @Override
    public List<FieldError> validate(FormData form) {
      return LearningForm.requireDate(WHEN.id(), "date of the event", form);
    }

    @Override
    public String button(FormData form) {
      return existing.isPresent() ? "Save and notify agencies" : "Send invitations";
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.ArrangeLearningMeeting(
          review,
          existing.map(SharedLearning::id),
          form.text(TITLE.id()),
          form.text(VENUE.id()),
          DateInput.read(WHEN.id(), form).when().orElseThrow(),
          form.all("agencies"),
          false);
    }
  }

  /** Asks before an event is cancelled. */
  record Cancel(SharedLearning event, FlashMessage done) implements LearningForm {
    @Override
    public String heading() {
      return "Cancel this learning event?";
    }

    @Override
    public List<String> notes() {
      return List.of(
          event.title() + ", " + LondonTime.format(event.day()) + ".", "You cannot undo this.");
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      return List.of();
    }

    @Override
    public String button(FormData form) {
      return "Cancel the event";
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.CancelLearningMeeting(event.review(), event.id());
    }
  }

  /** Records which agencies came. */
  record Attendance(SharedLearning event, FlashMessage done) implements LearningForm {
    @Override
    public String heading() {
      return "Record attendance";
    }

    @Override
    public List<String> notes() {
      return List.of(
          event.title() + ", " + LondonTime.format(event.day()) + ".",
          "Each agency is then asked to share the learning with its staff. An agency that did not attend is told so.");
    }

    @Override
    public FormData initial() {
      return LearningForm.selected(
          "attended",
          event.agencies().stream()
              .filter(agency -> event.isAt(SharedLearning.Stage.HELD) && !agency.absent())
              .map(SharedLearning.AgencyStatus::agency)
              .toList());
    }

    @Override
    public List<LearningFormPage.Control> controls(FormData form, List<FieldError> errors) {
      return List.of(
          LearningFormPage.Control.of(
              CheckboxGroup.of(
                  "attended",
                  "Which agencies attended?",
                  "",
                  event.agencies().stream()
                      .map(
                          agency ->
                              new Option(
                                  agency.agency(),
                                  agency.name()
                                      + agency
                                          .attendee()
                                          .map(
                                              named ->
                                                  " (" + named.text(LearningEvent.ATTENDEE) + ")")
                                          .orElse("")))
                      .toList(),
                  form,
                  errors)));
    }

    @Override
    public LearningCommand command(FormData form) {
      return new LearningCommand.RecordLearningAttendance(
          event.review(), event.id(), form.all("attended"));
    }
  }
}
