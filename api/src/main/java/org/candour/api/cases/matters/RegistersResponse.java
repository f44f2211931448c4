package org.candour.api.cases.matters;

import java.util.List;
import org.candour.api.cases.QuestionResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.matters.MatterService;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;

/** The registers that the caller can add to or has something to read in. */
public record RegistersResponse(List<Summary> registers) implements JsonResponse {
  /**
   * One register.
   *
   * @param asks the questions that open a matter in it
   */
  public record Summary(
      String type,
      String typeName,
      String name,
      String prefix,
      boolean mayOpen,
      long open,
      long total,
      List<QuestionResponse> asks) {}

  static RegistersResponse of(List<MatterService.Summary> registers) {
    return new RegistersResponse(registers.stream().map(RegistersResponse::summary).toList());
  }

  private static Summary summary(MatterService.Summary register) {
    ReviewType type = register.type();
    MatterType matter = type.matter().orElseThrow();
    return new Summary(
        type.id(),
        type.name(),
        matter.register(),
        matter.prefix(),
        register.mayOpen(),
        register.open(),
        register.total(),
        type.referral().askedQuestions().stream().map(QuestionResponse::of).toList());
  }
}
