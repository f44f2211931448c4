package org.candour.web.notes;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.notes.OwnNote;
import org.candour.time.Civil;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Badge;

/**
 * View model of a user's private notes and tasks on a case, with a form to add or edit one.
 *
 * @param note the id under which the form saves, so that submitting twice creates only one note
 * @param changes whether the form edits an existing note
 * @param writes whether notes can be saved; false if the partnership is closed
 */
public record OwnNotesPage(
    CaseHead head,
    String address,
    List<Group> groups,
    String note,
    boolean changes,
    boolean writes,
    String text,
    Question.Parts by,
    ErrorSummary wrong) {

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

  static OwnNotesPage of(
      CaseView view,
      List<OwnNote> notes,
      Optional<OwnNote> changed,
      Submitted said,
      List<FieldError> wrong,
      LocalDate today) {
    String address = address(view);
    boolean sent = !said.text(OwnNoteForm.NOTE).isEmpty();
    return new OwnNotesPage(
        CaseHead.of(view, "/notes"),
        address,
        Stream.of(
                new Group("To do", lines(notes, true, address, today)),
                new Group("Notes", lines(notes, false, address, today)))
            .filter(group -> !group.lines().isEmpty())
            .toList(),
        sent
            ? said.text(OwnNoteForm.NOTE)
            : changed.map(OwnNote::id).orElseGet(() -> UUID.randomUUID().toString()),
        changed.isPresent(),
        !view.caller().closed(),
        sent ? said.text(OwnNoteForm.TEXT) : changed.map(OwnNote::text).orElse(""),
        sent
            ? Question.Parts.of(OwnNoteForm.BY, said)
            : changed.flatMap(OwnNote::by).map(OwnNotesPage::parts).orElseGet(OwnNotesPage::none),
        ErrorSummary.of(wrong));
  }

  static String address(CaseView view) {
    return CaseHead.address(view.caller(), view.reference()) + "/notes";
  }

  private static List<Line> lines(
      List<OwnNote> notes, boolean open, String address, LocalDate today) {
    return notes.stream()
        .filter(one -> one.isOpen() == open)
        .map(one -> line(one, address, today))
        .toList();
  }

  private static Line line(OwnNote one, String address, LocalDate today) {
    return new Line(
        one.id(),
        address + "?note=" + Addresses.encoded(one.id()) + "#text",
        one.name(),
        one.text(),
        one.isOpen()
            ? Badge.due(Civil.endOf(one.by().orElseThrow()), Civil.startOf(today))
            : new Badge(Badge.Look.DONE, one.done() ? "Done" : ""),
        one.by().map(Civil::words).orElse(""),
        one.done(),
        Civil.words(Civil.dayOf(one.at())));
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
