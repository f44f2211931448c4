package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Rule;

/**
 * What makes a matter an audit.
 *
 * @param returns the id of the step that each agency completes by answering the questions
 * @param grades the scale that an audit starts with. Its order says nothing about which is better
 * @param questions the questions that an audit starts with
 * @param report the id of the document that is drafted from its results and findings
 */
public record AuditRules(
    Rule rule,
    Scope scope,
    String returns,
    List<String> grades,
    List<Standard> questions,
    Optional<String> report) {
  public AuditRules {
    grades = List.copyOf(grades);
    questions = List.copyOf(questions);
  }

  /** What is audited. */
  public enum Scope {
    /** Each agency answers for each of several people. */
    CASE_FILES,
    /** Each organisation assesses itself, and its grades are moderated. */
    ORGANISATIONS
  }

  /**
   * A question that the policy supplies.
   *
   * @param rule the rule that every audit must ask it; empty if the lead may change or remove it
   */
  public record Standard(AuditQuestion question, Optional<Rule> rule) {}

  public boolean hasSubjects() {
    return scope == Scope.CASE_FILES;
  }

  /** Returns the questions that every audit must ask. */
  public List<Standard> compulsory() {
    return questions.stream().filter(standard -> standard.rule().isPresent()).toList();
  }
}
