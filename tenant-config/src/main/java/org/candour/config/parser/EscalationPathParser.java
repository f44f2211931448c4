package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.rule.Rule;

/** Parses the escalation path for disagreements, level by level. */
public final class EscalationPathParser {
  private static final String ONE_OF = "one of";

  private final FrameworkParseContext known;

  public EscalationPathParser(FrameworkParseContext known) {
    this.known = known;
  }

  public EscalationPath ladder(YamlSection section) {
    Rule rule = known.rules().of(section);
    return new EscalationPath(
        section.id(),
        section.text("name"),
        rule,
        section.items("rungs").stream().map(this::rung).toList(),
        section.items("blocks").stream().map(node -> block(node, rule)).toList());
  }

  private EscalationPath.Block block(YamlNode node, Rule ofLadder) {
    return YamlSection.read(node, known.defects(), s -> block(s, ofLadder));
  }

  /** Parses what is blocked during an escalation. It must name steps or reviews. */
  private EscalationPath.Block block(YamlSection section, Rule ofLadder) {
    if (!section.has("steps") && !section.has("reviews")) {
      section.reportError(Kind.MISSING, "steps");
    }
    return new EscalationPath.Block(
        known.rules().optionalRule(section).orElse(ofLadder),
        new StepOutcomeParser(Optional.empty()).moves(section, "steps"),
        section.texts("reviews").stream()
            .map(id -> known.names().check(SymbolKind.REVIEW, id))
            .collect(Collectors.toSet()),
        new OwnerParser(known).all(section, "opened by"),
        new CriterionParser(known).parseOptional(section, "unless"));
  }

  private EscalationPath.EscalationLevel rung(YamlNode node) {
    return YamlSection.read(
        node,
        known.defects(),
        s ->
            new EscalationPath.EscalationLevel(
                routes(s),
                s.optionalText("within").map(new TimeAmountParser(known)::amount),
                known.rules().optionalRule(s)));
  }

  /** Parses a level's owner, or its alternative owners by kind of case. */
  private List<EscalationPath.Route> routes(YamlSection rung) {
    if (!rung.has(ONE_OF)) {
      return List.of(route(rung));
    }
    List<EscalationPath.Route> routes =
        rung.items(ONE_OF).stream()
            .map(node -> YamlSection.read(node, known.defects(), this::route))
            .toList();
    if (routes.isEmpty()) {
      rung.reportError(Kind.NO_PARTS, ONE_OF);
    }
    return routes;
  }

  private EscalationPath.Route route(YamlSection section) {
    return new EscalationPath.Route(
        new CriterionParser(known).parseOptional(section, "when"),
        new OwnerParser(known).who(section));
  }
}
