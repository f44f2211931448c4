package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;

/** Parses the escalation path for disagreements, level by level. */
public record EscalationPathParser(FrameworkParseContext context) {
  private static final String ONE_OF = "one of";

  public EscalationPath parse(YamlSection section) {
    Rule rule = context.rules().of(section);
    return new EscalationPath(
        section.id(),
        section.text("name"),
        rule,
        section.sections("rungs", this::level),
        section.sections("blocks", block -> block(block, rule)));
  }

  /** Parses what is blocked during an escalation. It must name steps or reviews. */
  private EscalationPath.Block block(YamlSection section, Rule ofLadder) {
    if (!section.has("steps") && !section.has("reviews")) {
      section.reportError(Kind.MISSING, "steps");
    }
    return new EscalationPath.Block(
        context.rules().optionalRule(section).orElse(ofLadder),
        new StepOutcomeParser(Optional.empty()).moves(section, "steps"),
        section.texts("reviews").stream()
            .map(id -> context.names().check(SymbolKind.REVIEW, id))
            .collect(Collectors.toSet()),
        new OwnerParser(context).all(section, "opened by"),
        new CriterionParser(context).parseOptional(section, "unless"));
  }

  private EscalationPath.EscalationLevel level(YamlSection section) {
    return new EscalationPath.EscalationLevel(
        routes(section), timeAllowed(section), context.rules().optionalRule(section));
  }

  private Optional<Limit> timeAllowed(YamlSection level) {
    if (!level.has("within")
        && (level.has("including the day") || level.has("closed office days count"))) {
      level.reportError(Kind.MISSING, "within");
    }
    return level
        .optionalText("within")
        .map(new TimeAmountParser(context)::amount)
        .map(amount -> TimeLimitParser.withCountedDays(level, amount));
  }

  /** Parses a level's owner, or its alternative owners by kind of case. */
  private List<EscalationPath.Route> routes(YamlSection level) {
    if (!level.has(ONE_OF)) {
      return List.of(route(level));
    }
    List<EscalationPath.Route> routes = level.sections(ONE_OF, this::route);
    if (routes.isEmpty()) {
      level.reportError(Kind.NO_PARTS, ONE_OF);
    }
    return routes;
  }

  private EscalationPath.Route route(YamlSection section) {
    return new EscalationPath.Route(
        new CriterionParser(context).parseOptional(section, "when"),
        new OwnerParser(context).responsible(section));
  }
}
