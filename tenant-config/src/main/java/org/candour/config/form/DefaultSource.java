package org.candour.config.form;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.time.LondonTime;

/**
 * The source that a form suggests for a new rule. That is a decision of the partnership's, because
 * its existing documents do not contain a rule that is only now being made.
 */
public final class DefaultSource {
  private static final String DECISION = "Local decision";

  /** The source fields of a form that knows nothing of the draft or the date. */
  public static final Map<String, List<String>> UNDATED = fields(NewSourceDocument.OWN, DECISION);

  private DefaultSource() {}

  public static String decisionOf(LocalDate day) {
    return DECISION + " of " + LondonTime.format(day);
  }

  /**
   * Suggests the document that the author last cited in this draft, or else a decision of today.
   */
  public static Map<String, List<String>> in(
      EditablePolicy draft, List<String> publishedRules, LocalDate today) {
    return addedRules(draft, publishedRules)
        .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .flatMap(draft::ruleDefinitionPath)
        .map(path -> draft.at(path).text("cites").split(",", -1)[0])
        .filter(document -> draft.at("documents").has(document) && !document.startsWith(DECISION))
        .map(document -> fields(document, decisionOf(today)))
        .orElseGet(() -> fields(NewSourceDocument.OWN, decisionOf(today)));
  }

  /** Returns whether the author has already chosen a source for a step of this draft. */
  public static boolean isChosen(EditablePolicy draft, List<String> publishedRules) {
    return addedRules(draft, publishedRules)
        .flatMap(id -> draft.ruleDefinitionPath(id).stream())
        .flatMap(path -> path.ancestry().stream())
        .anyMatch(PolicyPath::isStep);
  }

  private static Stream<String> addedRules(EditablePolicy draft, List<String> publishedRules) {
    return draft.rules().stream()
        .filter(id -> RuleDefaults.isOwn(id) && !publishedRules.contains(id));
  }

  /** Returns whether a form's source is still the suggested local decision, of any date. */
  public static boolean isUnnamed(PolicyFormSubmission sent) {
    return sent.text(RuleForm.DOCUMENT).equals(NewSourceDocument.OWN)
        && sent.text(RuleForm.SECTION).isEmpty()
        && sent.text(NewSourceDocument.NAME).matches(DECISION + "( of (\\w+ )?\\d+ \\w+ \\d{4})?");
  }

  private static Map<String, List<String>> fields(String document, String name) {
    return Map.of(RuleForm.DOCUMENT, List.of(document), NewSourceDocument.NAME, List.of(name));
  }
}
