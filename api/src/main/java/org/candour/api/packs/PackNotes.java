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

/** Notes of the caller's own on the parts of a pack. */
final class PackNotes {
  /** The most bytes that one is sent in. */
  static final int LARGEST = 128 * 1024;

  private PackNotes() {}

  /** The whole pack is answered, so it is opened first: that records the reading. */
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
