package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.application.cases.returns.FormReading;
import org.candour.application.cases.returns.ReturnUpload;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.WordForm;
import org.candour.application.cases.returns.WrittenAnswer;
import org.candour.application.cases.returns.WrittenChronology;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Plural;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.ParsedField;
import org.candour.web.common.form.Question;
import org.candour.web.common.sections.PassageView;

/**
 * View model of the page that checks an uploaded return.
 *
 * @param file its name, with a URL unless it awaits a virus scan
 * @param read how much was read; empty if the file itself is the return
 * @param toCorrect a link to the first event that could not be read; at most one
 * @param restrictable the questions whose answers can be restricted
 * @param managers those who can approve it, if it needs approval
 * @param consequence what saving will do
 */
public record UploadCheckPage(
    UploadPage frame,
    String action,
    Link file,
    String read,
    List<Link> toCorrect,
    List<String> warnings,
    List<AnswerRow> answers,
    List<String> columns,
    List<EventRow> events,
    List<String> unplaced,
    List<Option> restrictable,
    List<Option> managers,
    String consequence,
    String button) {

  /**
   * An answer, with the field that changes it.
   *
   * @param text empty if it is not answered
   * @param problem why what was written could not be read; otherwise empty
   * @param remarks how what was read differs from the file
   */
  public record AnswerRow(Question question, String text, String problem, List<String> remarks) {
    public List<PassageView> passages() {
      return PassageView.of(AnswerPassages.of(text));
    }
  }

  /** A row of the chronology. Its note is shown under what happened. */
  public record EventRow(
      String id,
      List<EventCell> cells,
      String note,
      boolean needsCorrecting,
      boolean canAdd,
      boolean selected) {}

  /**
   * A cell of the chronology.
   *
   * @param control the name of the field that corrects it; empty if it was read
   */
  public record EventCell(Field column, String text, String control) {
    private static final int LINE = 25;

    public boolean isLong() {
      return column.kind() == FieldKind.NARRATIVE || text.length() > LINE || text.contains("\n");
    }
  }

  static UploadCheckPage of(UploadCheckForm check, FormView form) {
    ReturnUpload upload = check.upload();
    ReturnView view = upload.view();
    FormReading reading = upload.reading();
    UploadPage frame = UploadPage.of(view);
    List<WrittenChronology.Event> events = check.events(form.data());
    List<Field> columns = columns(reading, events);
    List<Field> fields = check.shownFields(form.data());
    Set<String> selected = Set.copyOf(form.data().all(UploadCheckForm.ADD));
    return new UploadCheckPage(
        frame,
        frame.checkUrl(upload.file().token()),
        Link.to(
            upload.file().name(),
            upload.file().opens() ? frame.action() + "/file?upload=" + upload.file().token() : ""),
        read(reading, fields, events),
        toCorrect(events),
        upload.warnings(),
        answers(upload, fields, form),
        columns.stream().map(Field::label).toList(),
        events.stream()
            .map(event -> row(event, columns, form, selected.contains(event.id())))
            .toList(),
        reading.unplaced(),
        view.agencyReturn().restrictableQuestions().stream()
            .filter(
                field ->
                    !reading.isFileOnly()
                        && view.questions().stream()
                            .map(PathwayQuestion::field)
                            .anyMatch(field::equals))
            .map(field -> new Option(field.id(), field.label()))
            .toList(),
        ManagerApprovalPanel.of(view).managers(),
        consequence(check),
        button(view));
  }

  private static String read(
      FormReading reading, List<Field> fields, List<WrittenChronology.Event> events) {
    List<String> parts = new ArrayList<>();
    if (!reading.answers().isEmpty()) {
      parts.add(
          reading.answers().stream().filter(answer -> answer.value().isPresent()).count()
              + " of "
              + Plural.count(fields.size(), "answer"));
    }
    reading
        .chronology()
        .ifPresent(
            table ->
                parts.add(
                    Plural.count(
                        events.stream().filter(WrittenChronology.Event::canAdd).count(), "event")));
    return String.join(" and ", parts);
  }

  private static List<Link> toCorrect(List<WrittenChronology.Event> events) {
    List<WrittenChronology.Event> faulty =
        events.stream().filter(WrittenChronology.Event::needsCorrecting).toList();
    return faulty.stream()
        .limit(1)
        .map(
            first ->
                Link.to(
                    Plural.count(faulty.size(), "event needs", "events need") + " correcting",
                    "#" + UploadCheckForm.firstControl(first)))
        .toList();
  }

  private static List<AnswerRow> answers(ReturnUpload upload, List<Field> fields, FormView form) {
    List<AnswerRow> rows = new ArrayList<>();
    WordForm.of(upload.view())
        .response()
        .ifPresent(
            field ->
                rows.add(
                    answer(
                        Question.of(ReturnForm.OPTION, field, form),
                        field,
                        upload.reading().response(),
                        form)));
    for (Field field : fields) {
      Optional<WrittenAnswer> written =
          upload.reading().answers().stream()
              .filter(answer -> answer.field().equals(field))
              .findFirst();
      boolean unknowable = field.kind() != FieldKind.TEXT && field.kind() != FieldKind.NARRATIVE;
      rows.add(
          answer(
              Question.of(
                  FormAnswers.ANSWER + field.id(),
                  clearable(field),
                  Optional.empty(),
                  unknowable,
                  form.data(),
                  form.errors()),
              field,
              written,
              form));
    }
    return rows;
  }

  /** A radio button cannot be unselected, so one more stands for no answer. */
  private static Field clearable(Field field) {
    if (field.kind() != FieldKind.YES_NO && field.kind() != FieldKind.CHOICE) {
      return field;
    }
    List<Option> options = new ArrayList<>(field.options());
    options.add(new Option("", UploadedReturn.NOT_ANSWERED));
    return new Field(
        field.id(),
        field.label(),
        field.hint(),
        field.kind(),
        options,
        field.personal(),
        field.none(),
        false,
        List.of(),
        false);
  }

  private static AnswerRow answer(
      Question question, Field field, Optional<WrittenAnswer> written, FormView form) {
    return written
        .filter(answer -> !answer.problem().isEmpty())
        .map(
            answer ->
                new AnswerRow(
                    question.asRequired(), answer.text(), answer.problem(), answer.remarks()))
        .orElseGet(
            () ->
                new AnswerRow(
                    question.asRequired(),
                    ParsedField.of(question.name(), field, form.data())
                        .value()
                        .map(field::displayText)
                        .orElse(""),
                    "",
                    written.map(WrittenAnswer::remarks).orElse(List.of())));
  }

  /** Leaves out the optional columns that no event uses. */
  private static List<Field> columns(FormReading reading, List<WrittenChronology.Event> events) {
    List<WrittenChronology.Event> all =
        Stream.concat(reading.events().stream(), events.stream()).toList();
    return reading.chronology().stream()
        .flatMap(table -> table.field().parts().stream())
        .filter(
            part ->
                part.needed()
                    || all.stream().anyMatch(event -> !text(event, part.field()).isEmpty()))
        .map(GroupSubfield::field)
        .toList();
  }

  private static String text(WrittenChronology.Event event, Field column) {
    return event
        .entry()
        // Who was seen is shown as written, because the cell holds only a yes.
        .filter(
            entry ->
                !column.id().equals(Chronology.SEEN)
                    || Chronology.whoSeen(entry.values()).isEmpty())
        .map(entry -> entry.values().get(column.id()))
        .map(column::displayText)
        .orElse(event.cells().getOrDefault(column.id(), ""));
  }

  private static EventRow row(
      WrittenChronology.Event event, List<Field> columns, FormView form, boolean selected) {
    List<EventCell> cells = new ArrayList<>();
    for (Field column : columns) {
      String control = UploadCheckForm.EVENT + event.key(column.id());
      cells.add(
          event.doubtful().contains(column.id()) || form.data().fields().containsKey(control)
              ? new EventCell(column, event.cells().getOrDefault(column.id(), ""), control)
              : new EventCell(column, text(event, column), ""));
    }
    String note = event.needsCorrecting() ? UploadCheckForm.advice(event) : event.message();
    if (form.error(UploadCheckForm.firstControl(event)).equals(note)) {
      note = "";
    }
    return new EventRow(
        event.id(),
        cells,
        event.repeated() && !selected ? "The same as an earlier row, so not selected." : note,
        event.needsCorrecting(),
        event.canAdd(),
        selected);
  }

  private static String consequence(UploadCheckForm check) {
    ReturnView view = check.upload().view();
    if (view.uploadNeedsApproval()) {
      return "We will keep the file with the return. A manager in your agency must approve it before it is sent."
          + (view.colleagues().isEmpty()
              ? " Ask the business unit to add your manager to this case."
              : "");
    }
    List<String> emailed =
        check.respondents().people().stream()
            .filter(person -> check.sendsEmail() && person.address().isPresent())
            .map(OrganisationContact::name)
            .toList();
    return "We will keep the file with the return"
        + (emailed.isEmpty()
            ? " and stop the reminders."
            : ", stop the reminders and email a receipt to " + String.join(" and ", emailed) + ".");
  }

  private static String button(ReturnView view) {
    if (view.uploadNeedsApproval()) {
      return view.colleagues().isEmpty() ? "Save for later" : "Send for approval";
    }
    return view.isOnBehalf() ? "Save their return" : "Send return";
  }
}
