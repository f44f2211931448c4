package org.candour.api.meetings.packs;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.Problem;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.ProblemType;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.domain.rule.Reason;

/** Handles requests to save the caller's private note on a part of a pack. */
final class PackNoteRequestHandler {
  /** Body size limit in bytes. */
  static final int MAX_BODY_BYTES = 128 * 1024;

  private PackNoteRequestHandler() {}

  /**
   * Saves the note. Opens the pack first, because the response contains all of it and the access
   * must be logged.
   */
  static PackResponse save(
      PackService packs, TenantUser user, PackTarget target, int number, JsonRequest json) {
    int part = json.number("part");
    String text = json.optionalLongText("text", PackService.MAX_NOTE_LENGTH).orElse("");
    json.validate();
    PackView pack = packs.view(user, target, number).orElseThrow(ProblemException::notFound);
    Optional<String> key =
        pack.parts().stream().skip(part - 1L).findFirst().map(PackView.Part::key);
    return key.flatMap(partKey -> packs.note(user, target, number, partKey, text))
        .map(PackResponse::of)
        .orElseThrow(PackNoteRequestHandler::refused);
  }

  private static ProblemException refused() {
    Reason reason =
        Reason.integrity("part", "You cannot add a note to this part of the pack.")
            .withRemedy("Choose a part that you can see and that is about a case.");
    return new ProblemException(
        Problem.of(ProblemType.REFUSED, "The note was not saved.", List.of(reason)));
  }
}
