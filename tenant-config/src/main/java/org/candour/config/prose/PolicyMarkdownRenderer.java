package org.candour.config.prose;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;

/**
 * Renders the plain-English policy as Markdown, for filing with the partnership's own documents.
 */
public final class PolicyMarkdownRenderer {
  private static final int MAX_HEADING_LEVEL = 6;
  private static final Pattern MARKUP = Pattern.compile("([\\\\`*_\\[\\]<>#|])");

  private final StringBuilder out = new StringBuilder();

  private PolicyMarkdownRenderer() {}

  public static String of(PlainPolicy policy) {
    PolicyMarkdownRenderer page = new PolicyMarkdownRenderer();
    page.line("# The policy of " + escape(policy.partnership()) + " in plain English");
    policy.glossaries().forEach(page::glossary);
    policy.chapters().forEach(chapter -> page.chapter(chapter, 2));
    return page.out.toString();
  }

  private void line(String text) {
    out.append(text).append("\n\n");
  }

  private void glossary(Glossary glossary) {
    line("## " + glossary.title());
    line(
        glossary.terms().stream()
            .map(
                term ->
                    "- **"
                        + escape(term.name())
                        + "**: "
                        + escape(term.means())
                        + term.reading()
                            .map(r -> " *Assumption to confirm: " + escape(r) + "*")
                            .orElse(""))
            .collect(Collectors.joining("\n")));
  }

  private void chapter(PolicyChapter chapter, int depth) {
    line("#".repeat(Math.min(depth, MAX_HEADING_LEVEL)) + " " + escape(chapter.title()));
    chapter.clauses().forEach(this::clause);
    chapter.chapters().forEach(policyChapter -> chapter(policyChapter, depth + 1));
  }

  private void clause(PolicyClause clause) {
    String topic = "";
    for (PolicyStatement statement : clause.statements()) {
      statement(statement, statement.topic().equals(topic));
      topic = statement.topic();
    }
    rule(clause.rule());
    clause.additionalRules().forEach(this::rule);
  }

  private void statement(PolicyStatement statement, boolean sameTopic) {
    line(
        (sameTopic || statement.topic().isEmpty() ? "" : "**" + escape(statement.topic()) + ".** ")
            + escape(statement.message()));
    if (!statement.parts().isEmpty()) {
      line(list(statement.parts(), ""));
    }
  }

  private static String list(List<RuleDescription> parts, String indent) {
    return parts.stream()
        .map(part -> indent + "- " + escape(part.message()) + below(part, indent))
        .collect(Collectors.joining("\n"));
  }

  private static String below(RuleDescription part, String indent) {
    return part.parts().isEmpty() ? "" : "\n" + list(part.parts(), indent + "  ");
  }

  private void rule(Rule rule) {
    line(
        "> **"
            + escape(rule.id().value())
            + "** ("
            + PolicyClause.describeEnforcement(rule)
            + "): "
            + escape(rule.text())
            + " *"
            + escape(PolicyClause.describeSource(rule))
            + "*"
            + rule.assumed().map(r -> " **Assumption to confirm:** " + escape(r)).orElse(""));
  }

  /** Escapes Markdown syntax, so that a framework's text is never treated as markup. */
  private static String escape(String text) {
    return MARKUP.matcher(text).replaceAll("\\\\$1").replace("\n", " ");
  }
}
