package org.candour.api.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.candour.api.edge.ApiCallers;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.notes.NoteService;
import org.candour.edge.AtMost;
import org.candour.form.Typed;

/** REST endpoint for the caller's notes and tasks on a case, which no other user can read. */
@Path("partnerships/{partnership}/cases/{reference}/notes")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class OwnNotesResource {
  private static final int NARRATIVE = 128 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  /** Lists open tasks, soonest first, followed by notes, newest first. */
  @GET
  public OwnNotesBody read() {
    return casework
        .notes()
        .on(callers.in(partnership), reference)
        .map(OwnNotesBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Creates or replaces a note by ID. Empty text deletes it. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVE)
  public OwnNotesBody keep(Form form) {
    Optional<String> note = form.optionalText("note");
    String text =
        note.isPresent() ? form.optionalNarrative("text").orElse("") : form.narrative("text");
    Optional<LocalDate> by = form.optionalDay("by");
    boolean done = form.yes("done");
    if (!note.map(NoteService::fits).orElse(true)) {
      form.fault("note", "is no id.", "Use at most 40 letters, digits and hyphens.");
    }
    if (Typed.length(text) > NoteService.LONGEST) {
      form.fault("text", "is too long.", "Use at most " + NoteService.LONGEST + " characters.");
    }
    form.done();
    return casework
        .notes()
        .keep(
            callers.in(partnership),
            reference,
            note.orElseGet(() -> UUID.randomUUID().toString()),
            text,
            by,
            done)
        .map(OwnNotesBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
