package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.Paper;

/**
 * Parses a review's paper: its sources and how they are merged, who can see it, and how long it
 * remains a draft.
 */
public final class PaperParser {
  private final FrameworkParseContext context;

  public PaperParser(FrameworkParseContext context) {
    this.context = context;
  }

  public Paper paper(YamlSection section) {
    context.names().checkIdFormat(new YamlNode.Text(section.location(), section.id()));
    return new Paper(
        section.id(),
        section.text("name"),
        context.rules().of(section),
        section
            .requiredText("review")
            .map(id -> context.names().check(SymbolKind.REVIEW, id))
            .orElse(""),
        section.texts("drawn from").stream().map(YamlNode.Text::text).toList(),
        seenBy(section),
        step(section, "draft until"),
        merges(section));
  }

  /** Parses {@code entries of} and {@code in order of}, which must be given together. */
  private static Optional<Paper.Merge> merges(YamlSection section) {
    Optional<String> question = step(section, "entries of");
    Optional<String> by = step(section, "in order of");
    if (question.isPresent() != by.isPresent()) {
      section.reportError(Kind.MISSING, question.isPresent() ? "in order of" : "entries of");
    }
    return question.flatMap(id -> by.map(part -> new Paper.Merge(id, part)));
  }

  private List<Paper.Access> seenBy(YamlSection section) {
    return section.items("seen by").stream()
        .map(node -> YamlSection.read(node, context.frameworkErrors(), this::access))
        .toList();
  }

  private Paper.Access access(YamlSection section) {
    return new Paper.Access(
        new OwnerParser(context).responsible(section),
        step(section, "after"),
        step(section, "until"),
        step(section, "once"));
  }

  private static Optional<String> step(YamlSection section, String key) {
    return section.optionalString(key);
  }
}
