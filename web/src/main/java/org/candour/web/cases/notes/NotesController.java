package org.candour.web.cases.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateNote;
import org.candour.application.cases.notes.shared.SharedNoteService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NoteCommand;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The Notes tab of a case: its shared notes, and the user's private notes and tasks. */
@Path("p/{partnership}/cases/{reference}/notes")
@Controller
@RequestScoped
public class NotesController extends AbstractController {
  @Inject NoteService noteService;
  @Inject SharedNoteService sharedNoteService;

  /** Lists the notes. The {@code note} parameter selects one for editing. */
  @GET
  public Response notes(
      @QueryParam("note") @DefaultValue("") String note,
      @QueryParam("done") @Nullable String done) {
    CaseView view = openCase();
    return noteService
        .list(view.caller().user(), reference)
        .map(notes -> show(200, view, notes, note, FormData.empty(), List.of(), done))
        .orElseGet(() -> PageResponses.redirectTo(CaseHeader.url(view.caller(), view.reference())));
  }

  /**
   * Shares a note, or saves, completes or deletes a private one, according to the {@code do} field.
   */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    CaseView view = openCase();
    List<PrivateNote> notes = noteService.list(view.caller().user(), reference).orElseGet(List::of);
    if (formData.is("do", "share")) {
      return share(view, notes, formData);
    }
    PrivateNoteForm privateNoteForm =
        new PrivateNoteForm(formData, findNote(notes, formData.text(PrivateNoteForm.NOTE)));
    List<FieldError> errors = privateNoteForm.validate();
    if (!errors.isEmpty()) {
      return show(422, view, notes, privateNoteForm.id(), formData, errors, null);
    }
    return noteService
        .save(
            view.caller().user(),
            reference,
            privateNoteForm.id(),
            privateNoteForm.text(),
            privateNoteForm.dueDate(),
            privateNoteForm.done())
        .map(
            kept ->
                PageResponses.redirectTo(
                    NotesPage.address(view),
                    privateNoteForm.removes() ? FlashMessage.NOTE_GONE : FlashMessage.NOTED))
        .orElseGet(
            () ->
                show(
                    422,
                    view,
                    notes,
                    privateNoteForm.id(),
                    formData,
                    List.of(
                        FieldError.input(
                            PrivateNoteForm.TEXT,
                            view.erased().isPresent()
                                ? "You cannot add notes because this case has been erased"
                                : "You cannot add any more private notes to this case. Delete one first")),
                    null));
  }

  private Response share(CaseView view, List<PrivateNote> notes, FormData form) {
    CommandOptions options =
        new CommandOptions(
                EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), form.key())
            .confirmingMatches(form.matchReason());
    NoteCommand.AddCaseNote command = new NoteCommand.AddCaseNote(form.text(SharedNotesPanel.TEXT));
    return OutcomePage.of(
        sharedNoteService.add(view.caller().user(), reference, command, options),
        updated -> PageResponses.redirectTo(NotesPage.address(view), FlashMessage.NOTE_SHARED),
        (status, reasons) ->
            show(
                status,
                view,
                notes,
                "",
                form,
                reasons.stream()
                    .map(reason -> FieldError.of(reason, SharedNotesPanel.TEXT))
                    .toList(),
                null));
  }

  private static Optional<PrivateNote> findNote(List<PrivateNote> notes, String id) {
    return notes.stream().filter(note -> note.id().equals(id)).findFirst();
  }

  private Response show(
      int status,
      CaseView view,
      List<PrivateNote> notes,
      String note,
      FormData formData,
      List<FieldError> errors,
      @Nullable String done) {
    return PageResponses.show(
        status,
        "notes/notes.vm",
        CaseHeader.subpage(view, "Notes")
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        NotesPage.of(
            view, notes, findNote(notes, note), formData, errors, LondonTime.dayOf(now())));
  }
}
