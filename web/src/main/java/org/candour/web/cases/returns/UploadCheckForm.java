package org.candour.web.cases.returns;

import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.returns.FormReading;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnUpload;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.WordForm;
import org.candour.application.cases.returns.WrittenChronology;
import org.candour.application.common.command.ReturnUploadCommand;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPrefill;

/**
 * The form that checks an uploaded return. It posts every answer, but of the chronology only the
 * corrections and which events to add.
 *
 * @param respondents the agency's people, if the business unit is uploading
 */
record UploadCheckForm(ReturnUpload upload, Respondents respondents, boolean sendsEmail) {
  static final String EVENT = "event-";
  static final String ADD = "add";
  static final Control<String> SENDER =
      Control.text("sender", "The name", FieldKind.LONGEST_TEXT)
          .required("Enter who sent the return");
  static final Control<LocalDate> RECEIVED =
      Control.date("received", "The date received").required("Enter the date received");

  FormFlow flow() {
    ReturnView view = upload.view();
    FormFlow flow =
        FormFlow.of(
            "returns/upload-check.vm",
            CaseHeader.subpage(view.inCase(), "Check an uploaded return"),
            form -> UploadCheckPage.of(this, form));
    if (view.isOnBehalf()) {
      flow.controls(SENDER, RECEIVED).refusalAt("happened", RECEIVED.name());
    }
    if (view.possibleResponses().size() > 1) {
      flow.controls(
              Control.choice(
                  ReturnForm.OPTION,
                  view.possibleResponses(),
                  Option::id,
                  "Select the type of return"))
          .refusalAt("answer", ReturnForm.OPTION);
    }
    fields().forEach(field -> flow.refusalAt(field.id(), FormAnswers.ANSWER + field.id()));
    flow.check(data -> answers(data).errors()).check(this::eventErrors);
    return view.colleagues().isEmpty() ? flow : flow.controls(ReturnForm.MANAGER);
  }

  /**
   * Returns the form as the file fills it. Text that could not be read is there to be corrected.
   */
  FormData initial() {
    FormReading reading = upload.reading();
    MultivaluedMap<String, String> values =
        FormPrefill.with(FormAnswers.ANSWER, fields(), reading.values()).fields();
    reading.answers().stream()
        .filter(answer -> !answer.problem().isEmpty())
        .forEach(
            answer -> values.putSingle(FormAnswers.ANSWER + answer.field().id(), answer.text()));
    for (WrittenChronology.Event event : reading.events()) {
      if (event.isSuggested()) {
        values.add(ADD, event.id());
      }
    }
    String contact =
        respondents.people().stream()
            .findFirst()
            .or(() -> respondents.invitees().stream().findFirst())
            .map(OrganisationContact::name)
            .orElse("");
    return new FormData(values)
        .with(SENDER.name(), reading.sender().isEmpty() ? contact : reading.sender())
        .with(RECEIVED.name(), LondonTime.dayOf(upload.view().inCase().assessment().about()))
        .with(ReturnForm.OPTION, upload.response().orElse(""));
  }

  ReturnUploadCommand.UploadReturn command(FormData data) {
    ReturnLocator at = upload.view().locator();
    Map<String, Value> answers = new HashMap<>(answers(data).values());
    upload
        .reading()
        .chronology()
        .ifPresent(table -> answers.putAll(table.answer(selectedEvents(data))));
    return new ReturnUploadCommand.UploadReturn(
        at.review(),
        at.step(),
        at.agency(),
        upload.file().token(),
        SENDER.find(data),
        RECEIVED.find(data),
        Control.text(ReturnForm.OPTION).find(data),
        answers,
        Set.copyOf(data.all("restricted")),
        data.is("restrict-file", "yes"),
        ReturnForm.MANAGER.find(data));
  }

  /** Returns the events with the user's corrections. */
  List<WrittenChronology.Event> events(FormData data) {
    Map<String, String> corrections =
        data.after(EVENT).stream()
            .collect(Collectors.toMap(key -> key, key -> data.text(EVENT + key)));
    return upload.reading().chronology().map(table -> table.events(corrections)).orElse(List.of());
  }

  private List<WrittenChronology.Event> selectedEvents(FormData data) {
    Set<String> selected = Set.copyOf(data.all(ADD));
    return events(data).stream().filter(event -> selected.contains(event.id())).toList();
  }

  private List<FieldError> eventErrors(FormData data) {
    return selectedEvents(data).stream()
        .filter(event -> event.entry().isEmpty())
        .map(event -> FieldError.input(firstControl(event), advice(event)))
        .toList();
  }

  static String firstControl(WrittenChronology.Event event) {
    return event.doubtful().stream()
        .sorted()
        .findFirst()
        .map(column -> EVENT + event.key(column))
        .orElse("");
  }

  static String advice(WrittenChronology.Event event) {
    return event.message() + " Correct it, or leave this event out.";
  }

  private FormAnswers answers(FormData data) {
    return FormAnswers.read(FormAnswers.ANSWER, fields(), data);
  }

  private List<Field> fields() {
    return WordForm.of(upload.view()).fields();
  }

  /**
   * Returns the questions to show: those with an answer, and those of the selected type of return.
   * A file that was not read needs only the conditions of that type.
   */
  List<Field> shownFields(FormData data) {
    ReturnView view = upload.view();
    String option = data.text(ReturnForm.OPTION);
    Set<String> shown = new HashSet<>(answers(data).values().keySet());
    upload.reading().answers().stream()
        .filter(answer -> !answer.text().isEmpty() || !answer.remarks().isEmpty())
        .forEach(answer -> shown.add(answer.field().id()));
    view.questions().stream()
        .filter(
            question ->
                option.isEmpty()
                    || question.onlyFor().isEmpty()
                    || question.onlyFor().contains(option))
        .filter(
            question ->
                !upload.reading().isFileOnly()
                    || !UploadedReturn.mayLeaveBlank(question, view.duty()))
        .forEach(question -> shown.add(question.field().id()));
    return fields().stream().filter(field -> shown.contains(field.id())).toList();
  }
}
