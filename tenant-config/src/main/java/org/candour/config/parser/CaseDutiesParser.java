package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Parses the duties of the case itself, which apply whatever review follows. Only duty steps are
 * allowed; decisions and endorsements belong to a review.
 */
public record CaseDutiesParser(FrameworkParseContext context, StepSymbolTable duties) {
  static final String KEY = "case duties";

  /** Returns the duties as a pathway; empty if there are none. */
  public Optional<ReviewType> read(YamlSection root) {
    StepParser step = new StepParser(context, duties, StepLabelParser.ofCase(context));
    List<Step> all = List.copyOf(root.subsections(KEY, section -> duty(section, step)).values());
    return all.isEmpty() ? Optional.empty() : Optional.of(ReviewType.ofCase(all, step.mails()));
  }

  /**
   * The id must differ from those of review steps, because entries, pages and examples refer to
   * both in the same way.
   */
  private Step duty(YamlSection section, StepParser step) {
    context
        .stepOfReview(section.id())
        .ifPresent(
            review ->
                context.report(
                    section.location(),
                    Kind.NAME_TWICE,
                    section.id(),
                    "a duty of the case",
                    "a step of “" + review + "”"));
    return step.caseDuty(section);
  }
}
