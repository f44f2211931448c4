package org.candour.api.packs;

import java.util.List;
import java.util.Optional;
import org.candour.api.json.Form;
import org.candour.api.problem.Problem;
import org.candour.api.problem.ProblemType;
import org.candour.api.problem.Stopped;
import org.candour.casework.command.Who;
import org.candour.casework.packs.PackDesk;
import org.candour.casework.packs.PackOf;
import org.candour.casework.packs.PackView;
import org.candour.rule.Reason;

/** Handles requests to save the caller's private note on a part of a pack. */
final class PackNotes {
  /** Body size limit in bytes. */
  static final int LARGEST = 128 * 1024;

  private PackNotes() {}

  /**
   * Saves the note. Opens the pack first, because the response contains all of it and the access
   * must be logged.
   */
  static PackBody keep(PackDesk desk, Who who, PackOf of, int number, Form form) {
    int part = form.number("part");
    String text = form.optionalLongText("text", PackDesk.LONGEST_NOTE).orElse("");
    form.done();
    PackView pack = desk.view(who, of, number).orElseThrow(Stopped::notFound);
    Optional<String> key =
        pack.parts().stream().skip(part - 1L).findFirst().map(PackView.Part::key);
    return key.flatMap(its -> desk.note(who, of, number, its, text))
        .map(PackBody::of)
        .orElseThrow(PackNotes::refused);
  }

  private static Stopped refused() {
    Reason why =
        Reason.integrity("part", "No note can be kept on this part.")
            .toMend("Choose a part of the pack that is shown to you and is about a case.");
    return new Stopped(Problem.of(ProblemType.REFUSED, "The note was not kept.", List.of(why)));
  }
}
