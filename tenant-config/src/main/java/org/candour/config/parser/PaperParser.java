package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.Paper;

/**
 * Parses a review's paper: its sources and how they are merged, who can see it, and how long it
 * remains a draft.
 */
public record PaperParser(FrameworkParseContext context) {

  public Paper paper(YamlSection section) {
    context.names().checkIdFormat(section);
    return new Paper(
        section.id(),
        section.text("name"),
        context.rules().of(section),
        section
            .requiredText("review")
            .map(id -> context.names().check(SymbolKind.REVIEW, id))
            .orElse(""),
        section.strings("drawn from"),
        seenBy(section),
        section.optionalString("draft until"),
        merges(section));
  }

  /** Parses {@code entries of} and {@code in order of}, which must be given together. */
  private static Optional<Paper.Merge> merges(YamlSection section) {
    Optional<String> question = section.optionalString("entries of");
    Optional<String> by = section.optionalString("in order of");
    if (question.isPresent() != by.isPresent()) {
      section.reportError(Kind.MISSING, question.isPresent() ? "in order of" : "entries of");
    }
    return question.flatMap(id -> by.map(part -> new Paper.Merge(id, part)));
  }

  private List<Paper.Access> seenBy(YamlSection section) {
    return section.sections("seen by", this::access);
  }

  private Paper.Access access(YamlSection section) {
    return new Paper.Access(
        new OwnerParser(context).responsible(section),
        section.optionalString("after"),
        section.optionalString("until"),
        section.optionalString("once"));
  }
}
