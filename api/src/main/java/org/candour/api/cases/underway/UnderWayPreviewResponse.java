package org.candour.api.cases.underway;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.ReasonResponse;
import org.candour.api.common.view.DueResponse;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.journal.PastStep;
import org.candour.engine.underway.ListedStep;
import org.candour.engine.underway.UnderWayCase;

/** What a review already under way would owe, and what else can be entered about it. */
public record UnderWayPreviewResponse(
    List<ReasonResponse> refusals, List<DueResponse> due, List<String> facts, List<Offered> steps)
    implements JsonResponse {

  /** A step that can be entered as already done. */
  public record Offered(
      String step,
      boolean ofCase,
      String name,
      String stage,
      boolean needsDate,
      List<String> outcomes,
      List<String> questions) {
    static Offered of(ListedStep listed, String stage) {
      return new Offered(
          listed.step().id(),
          listed.ofCase(),
          listed.step().doneName(),
          stage,
          listed.needsDate(),
          listed.outcomes().stream().map(Option::id).toList(),
          listed.questions().stream()
              .map(Field::id)
              .filter(id -> !id.equals(PastStep.APPOINTEE))
              .toList());
    }
  }

  static UnderWayPreviewResponse of(UnderWayCase preview) {
    return new UnderWayPreviewResponse(
        ReasonResponse.all(preview.refusals()),
        DueResponse.all(preview.deadlines()),
        preview.outline().facts().stream().map(Field::id).toList(),
        preview.outline().stages().stream()
            .flatMap(
                stage ->
                    stage.steps().stream()
                        .filter(preview::offers)
                        .map(step -> Offered.of(step, stage.name())))
            .toList());
  }
}
