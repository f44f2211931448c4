package org.candour.web.cases.notes;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.PrivateNote;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Badge;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of the Notes tab: the shared notes, and the user's private notes and tasks.
 *
 * @param note the id under which the form saves, so that submitting twice creates only one note
 * @param editing whether the form edits an existing note
 * @param canSave whether notes can be saved; false if the partnership is closed
 */
public record NotesPage(
    CaseHeader head,
    String address,
    List<Group> groups,
    String note,
    boolean editing,
    boolean canSave,
    String text,
    Question.Parts dueDate,
    ErrorSummary errors,
    SharedNotesPanel shared) {

  /** Either the open tasks or all other notes. */
  public record Group(String heading, List<Line> lines) {}

  /**
   * One note.
   *
   * @param name the start of its text
   * @param badge the status of its due date; it has no text for a plain note
   * @param day the due date; empty if there is none
   * @param at the date on which it was written, formatted
   */
  public record Line(
      String id,
      String href,
      String name,
      String text,
      Badge badge,
      String day,
      boolean done,
      String at) {}

  static NotesPage of(
      CaseView view,
      List<PrivateNote> notes,
      Optional<PrivateNote> changed,
      FormData formData,
      List<FieldError> errors,
      LocalDate today) {
    String address = address(view);
    boolean sent = !formData.text(PrivateNoteForm.NOTE).isEmpty();
    return new NotesPage(
        CaseHeader.of(view, "/notes"),
        address,
        Stream.of(
                new Group("Your tasks", lines(notes, true, address, today)),
                new Group("Your notes", lines(notes, false, address, today)))
            .filter(group -> !group.lines().isEmpty())
            .toList(),
        sent
            ? formData.text(PrivateNoteForm.NOTE)
            : changed.map(PrivateNote::id).orElseGet(() -> UUID.randomUUID().toString()),
        changed.isPresent(),
        !view.caller().closed(),
        sent ? formData.text(PrivateNoteForm.TEXT) : changed.map(PrivateNote::text).orElse(""),
        sent
            ? Question.Parts.of(PrivateNoteForm.BY, formData)
            : changed.flatMap(PrivateNote::by).map(NotesPage::parts).orElseGet(NotesPage::none),
        ErrorSummary.of(errors),
        SharedNotesPanel.of(view, formData));
  }

  static String address(CaseView view) {
    return CaseHeader.url(view.caller(), view.reference()) + "/notes";
  }

  private static List<Line> lines(
      List<PrivateNote> notes, boolean open, String address, LocalDate today) {
    return notes.stream()
        .filter(privateNote -> privateNote.isOpen() == open)
        .map(privateNote -> line(privateNote, address, today))
        .toList();
  }

  private static Line line(PrivateNote privateNote, String address, LocalDate today) {
    return new Line(
        privateNote.id(),
        address + "?note=" + Urls.encode(privateNote.id()) + "#text",
        privateNote.name(),
        privateNote.text(),
        privateNote.isOpen()
            ? Badge.due(LondonTime.endOf(privateNote.by().orElseThrow()), LondonTime.startOf(today))
            : new Badge(Badge.Look.DONE, privateNote.done() ? "Completed" : ""),
        privateNote.by().map(LondonTime::format).orElse(""),
        privateNote.done(),
        LondonTime.format(LondonTime.dayOf(privateNote.at())));
  }

  private static Question.Parts parts(LocalDate day) {
    return new Question.Parts(
        Integer.toString(day.getDayOfMonth()),
        Integer.toString(day.getMonthValue()),
        Integer.toString(day.getYear()),
        "");
  }

  private static Question.Parts none() {
    return new Question.Parts("", "", "", "");
  }
}
