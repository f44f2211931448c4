package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.ReasonRequirement;
import org.candour.domain.pathway.StepGuard;

/** Parses a step's guard: when the step applies and what must precede it. */
record GuardParser(FrameworkParseContext context, StepSymbolTable steps) {

  StepGuard guard(YamlSection section, Optional<String> neededUntil) {
    return new StepGuard(
        new CriterionParser(context, steps).parseOptional(section, "when"),
        after(section, "after"),
        section.flag("even when closed", false),
        after(section, "after one of"),
        Stream.concat(
                separations(section, "other person than", false),
                separations(section, "other agency than", true))
            .toList(),
        section.sections("takes a reason", this::reason),
        after(section, "only who answered"),
        neededUntil,
        new StepItemsParser(context).items(section),
        section.flag("newly required", false));
  }

  /** Parses a circumstance in which the step requires a reason. */
  private ReasonRequirement reason(YamlSection section) {
    return new ReasonRequirement(
        context.rules().of(section),
        new CriterionParser(context).parseOptional(section, "when"),
        section
            .optionalText("held")
            .map(text -> KeywordSet.HELD.of(Optional.of(text), context.frameworkErrors())),
        section.optionalText("unless heard").map(steps::check));
  }

  /**
   * Parses a separation of duties: the earlier steps, which may include the referral, that this
   * step's actor must have had no part in.
   */
  private Stream<StepGuard.Separation> separations(
      YamlSection section, String key, boolean agency) {
    return section.texts(key).stream()
        .map(
            text ->
                new StepGuard.Separation(
                    text.text().equals(AnchorParser.REFERRAL)
                        ? Optional.empty()
                        : Optional.of(steps.check(text)),
                    agency));
  }

  private List<StepGuard.After> after(YamlSection section, String key) {
    return new StepOutcomeParser(Optional.of(steps))
        .moves(section, key).stream()
            .map(move -> new StepGuard.After(move.step(), move.outcomes()))
            .toList();
  }
}
