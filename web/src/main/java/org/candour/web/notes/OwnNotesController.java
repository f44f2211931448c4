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
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.notes.OwnNote;
import org.candour.edge.AtMost;
import org.candour.time.Civil;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** Manages a user's private notes and tasks on a case, which no other user can see. */
@Path("p/{partnership}/cases/{reference}/notes")
@Controller
@RequestScoped
public class OwnNotesController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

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
        .on(view.caller().who(), reference)
        .map(notes -> show(200, view, notes, note, Submitted.nothing(), List.of(), done))
        .orElseGet(() -> Pages.goTo(CaseHead.address(view.caller(), view.reference())));
  }

  /** Saves, completes or removes a note, according to the {@code do} field. */
  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    Submitted said = new Submitted(form);
    List<OwnNote> notes = casework.notes().on(view.caller().who(), reference).orElseGet(List::of);
    OwnNoteForm filled = new OwnNoteForm(said, one(notes, said.text(OwnNoteForm.NOTE)));
    List<FieldError> wrong = filled.wrong();
    if (!wrong.isEmpty()) {
      return show(422, view, notes, filled.id(), said, wrong, null);
    }
    return casework
        .notes()
        .keep(
            view.caller().who(), reference, filled.id(), filled.text(), filled.by(), filled.done())
        .map(
            kept ->
                Pages.goTo(
                    OwnNotesPage.address(view), filled.removes() ? Done.NOTE_GONE : Done.NOTED))
        .orElseGet(
            () ->
                show(
                    422,
                    view,
                    notes,
                    filled.id(),
                    said,
                    List.of(
                        FieldError.input(
                            OwnNoteForm.TEXT,
                            view.erased().isPresent()
                                ? "This case was erased, so nothing more can be kept on it"
                                : "Nothing more can be kept on this case. Take a note away first")),
                    null));
  }

  private static Optional<OwnNote> one(List<OwnNote> notes, String id) {
    return notes.stream().filter(note -> note.id().equals(id)).findFirst();
  }

  private Response show(
      int status,
      CaseView view,
      List<OwnNote> notes,
      String note,
      Submitted said,
      List<FieldError> wrong,
      @Nullable String done) {
    return pages.show(
        status,
        "notes/notes.vm",
        CaseHead.below(view, "Your notes and tasks")
            .failing(!wrong.isEmpty())
            .saying(Done.words(done)),
        OwnNotesPage.of(view, notes, one(notes, note), said, wrong, Civil.dayOf(casework.now())));
  }
}
