package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.cases.PaperView;
import org.candour.engine.access.Drawn;
import org.candour.engine.access.Merged;
import org.candour.time.When;

/**
 * The assembled content of a review paper.
 *
 * @param paper its status; absent while a declaration is outstanding
 * @param answers its source answers in the order given; empty if the caller may not see the paper
 * @param partly whether some source material is withheld from the caller
 * @param columns the column headings for the merged entries; empty if the paper merges none
 * @param entries the merged entries, earliest first
 * @param toDeclare declarations required before any case content is shown
 */
public record PaperBody(
    String reference,
    Optional<CaseBody.CasePaper> paper,
    List<Answers> answers,
    boolean partly,
    List<String> columns,
    List<EntryOf> entries,
    List<CaseBody.DeclarationBody> toDeclare)
    implements JsonBody {

  /** The answers given at a step, as text, excluding merged entries. */
  public record Answers(
      String step,
      String name,
      Optional<String> agency,
      When happened,
      Optional<String> cameTo,
      List<Answer> answers) {
    static Answers of(Drawn one) {
      return new Answers(
          one.step(),
          one.stepName(),
          one.agency(),
          one.happened(),
          one.cameTo(),
          one.lines().stream().map(line -> new Answer(line.label(), line.words())).toList());
    }
  }

  /** A question and its answer, as text. */
  public record Answer(String question, String answer) {}

  /** A merged entry: its agency, its date if any, and the text of each column. */
  public record EntryOf(Optional<String> agency, Optional<When> when, List<String> cells) {}

  public static PaperBody of(PaperView view) {
    return new PaperBody(
        view.view().reference(),
        view.paper().map(CaseBody.CasePaper::of),
        view.drawn().stream().map(Answers::of).toList(),
        view.partly(),
        view.merged().map(Merged::columns).orElse(List.of()),
        view.merged().map(Merged::lines).orElse(List.of()).stream()
            .map(line -> new EntryOf(line.agency(), line.when(), line.cells()))
            .toList(),
        CaseBody.toDeclare(view.view()));
  }
}
