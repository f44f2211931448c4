package org.candour.web.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.notes.PrivateNote;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.jspecify.annotations.Nullable;

/** Manages a user's private notes and tasks on a case, which no other user can see. */
@Path("p/{partnership}/cases/{reference}/notes")
@Controller
@RequestScoped
public class PrivateNotesController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  /** Lists the notes. The {@code note} parameter selects one for editing. */
  @GET
  public Response notes(
      @QueryParam("note") @DefaultValue("") String note,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    return casework
        .notes()
        .list(view.caller().who(), reference)
        .map(notes -> show(200, view, notes, note, FormData.empty(), List.of(), done))
        .orElseGet(() -> PageResponses.redirectTo(CaseHeader.url(view.caller(), view.reference())));
  }

  /** Saves, completes or removes a note, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    FormData formData = new FormData(form);
    List<PrivateNote> notes =
        casework.notes().list(view.caller().who(), reference).orElseGet(List::of);
    PrivateNoteForm filled =
        new PrivateNoteForm(formData, findNote(notes, formData.text(PrivateNoteForm.NOTE)));
    List<FieldError> wrong = filled.validate();
    if (!wrong.isEmpty()) {
      return show(422, view, notes, filled.id(), formData, wrong, null);
    }
    return casework
        .notes()
        .save(
            view.caller().who(),
            reference,
            filled.id(),
            filled.text(),
            filled.dueDate(),
            filled.done())
        .map(
            kept ->
                PageResponses.redirectTo(
                    PrivateNotesPage.address(view),
                    filled.removes() ? FlashMessage.NOTE_GONE : FlashMessage.NOTED))
        .orElseGet(
            () ->
                show(
                    422,
                    view,
                    notes,
                    filled.id(),
                    formData,
                    List.of(
                        FieldError.input(
                            PrivateNoteForm.TEXT,
                            view.erased().isPresent()
                                ? "This case was erased, so nothing more can be kept on it"
                                : "Nothing more can be kept on this case. Take a note away first")),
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
      List<FieldError> wrong,
      @Nullable String done) {
    return pages.show(
        status,
        "notes/notes.vm",
        CaseHeader.subpage(view, "Your notes and tasks")
            .failing(!wrong.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        PrivateNotesPage.of(
            view, notes, findNote(notes, note), formData, wrong, LondonTime.dayOf(casework.now())));
  }
}
