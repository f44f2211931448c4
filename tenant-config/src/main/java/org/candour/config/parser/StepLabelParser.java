package org.candour.config.parser;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.StepLabels;

/** Parses how the steps of one pathway are presented: their names, stages and clocks. */
final class StepLabelParser {
  private final FrameworkParseContext context;
  private final List<String> stages;
  private final boolean stagesListed;
  private final boolean ofReview;

  private StepLabelParser(FrameworkParseContext context, List<String> stages, boolean ofReview) {
    this.context = context;
    this.stages = new ArrayList<>(stages);
    this.stagesListed = !stages.isEmpty();
    this.ofReview = ofReview;
  }

  /** Creates a parser for a review's steps. Unless it lists its stages, the steps order them. */
  static StepLabelParser ofReview(FrameworkParseContext frameworkParseContext, YamlSection review) {
    return new StepLabelParser(frameworkParseContext, review.strings("stages"), true);
  }

  /** Creates a parser for the duties of the case, which have no stages or clocks. */
  static StepLabelParser ofCase(FrameworkParseContext frameworkParseContext) {
    return new StepLabelParser(frameworkParseContext, List.of(), false);
  }

  StepLabels labels(YamlSection step) {
    return new StepLabels(
        text(step, "task"),
        text(step, "done"),
        ofReview ? step.optionalText("stage").map(this::stage) : Optional.empty(),
        ofReview ? text(step, "clock") : Optional.empty(),
        ofReview ? text(step, "milestone") : Optional.empty(),
        ofReview ? text(step, "phase") : Optional.empty(),
        step.strings("guidance"));
  }

  private static Optional<String> text(YamlSection step, String key) {
    return step.optionalString(key).filter(text -> !text.isBlank());
  }

  private StepLabels.Stage stage(YamlNode.Text name) {
    if (!stages.contains(name.text())) {
      if (stagesListed) {
        context.names().reportUnresolved("stage", name, new LinkedHashSet<>(stages));
      } else {
        stages.add(name.text());
      }
    }
    return new StepLabels.Stage(name.text(), stages.indexOf(name.text()));
  }
}
