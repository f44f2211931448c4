package org.candour.api.cases.notes;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.log.LogResponse.CorrectionResponse;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.cases.notes.shared.SharedNoteService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.http.MaxBodySize;

/** REST endpoint for the notes that the full readers of a case share. */
@Path("partnerships/{partnership}/cases/{reference}/shared-notes")
public class SharedNotesResource extends AbstractResource {
  @Inject SharedNoteService sharedNoteService;

  @GET
  public SharedNotesResponse list() {
    CaseView view = openCase();
    require(SharedNote.areVisible(view));
    return SharedNotesResponse.of(view);
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response add(JsonRequest json) {
    TenantUser user = caller().user();
    NoteCommand.AddCaseNote command = new NoteCommand.AddCaseNote(json.narrative("text"));
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        sharedNoteService.add(user, reference, command, options), SharedNotesResponse::of);
  }

  /** The shared notes of a case, newest first. */
  public record SharedNotesResponse(List<NoteResponse> notes) implements JsonResponse {

    /** One note, identified by the sequence number of its entry. */
    public record NoteResponse(
        long place,
        String text,
        String author,
        String role,
        Instant at,
        Optional<List<CorrectionResponse>> corrections) {}

    static SharedNotesResponse of(CaseView view) {
      return new SharedNotesResponse(
          SharedNote.in(view).stream()
              .map(
                  note ->
                      new NoteResponse(
                          note.entry().sequence(),
                          note.text(),
                          note.author(),
                          note.role(),
                          note.at(),
                          CorrectionResponse.of(note.corrections())))
              .toList());
    }
  }
}
