package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.PaperView;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.MergedTable;
import org.candour.engine.access.PaperSource;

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
public record PaperResponse(
    String reference,
    Optional<CaseResponse.CasePaper> paper,
    List<Answers> answers,
    boolean partly,
    List<String> columns,
    List<MergedTable.Line> entries,
    List<CaseResponse.DeclarationResponse> toDeclare)
    implements JsonResponse {

  /** The answers given at a step, as text, excluding merged entries. */
  public record Answers(
      String step,
      String name,
      Optional<String> agency,
      EventTime happened,
      boolean undated,
      Optional<String> cameTo,
      List<Answer> answers) {
    static Answers of(PaperSource paperSource) {
      return new Answers(
          paperSource.step(),
          paperSource.stepName(),
          paperSource.agency(),
          paperSource.happened(),
          paperSource.undated(),
          paperSource.outcome(),
          paperSource.lines().stream().map(line -> new Answer(line.label(), line.text())).toList());
    }
  }

  /** A question and its answer, as text. */
  public record Answer(String question, String answer) {}

  public static PaperResponse of(PaperView view) {
    return new PaperResponse(
        view.view().reference(),
        view.paper().map(CaseResponse.CasePaper::of),
        view.drawn().stream().map(Answers::of).toList(),
        view.partly(),
        view.merged().map(MergedTable::columns).orElse(List.of()),
        view.merged().map(MergedTable::lines).orElse(List.of()),
        CaseResponse.toDeclare(view.view()));
  }
}
