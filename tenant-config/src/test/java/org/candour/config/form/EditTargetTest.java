package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.PolicyShapes;
import org.candour.config.Sample;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.tree.PolicyPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sampled")
class EditTargetTest {

  /** Every sentence links to a form, so that no user has to edit YAML. */
  @Test
  void everySentenceOfEveryFrameworkCanBeChanged() {
    List<String> without = new ArrayList<>();
    EditablePolicyFixtures.frameworks()
        .forEach(
            policy -> {
              for (PolicyClause clause : policy(policy).clauses().toList()) {
                for (PolicyStatement policyStatement : clause.statements()) {
                  EditTarget target =
                      EditTarget.of(policy, policyStatement.at(), clause.rule().id().value());
                  if (!target.hasForm() || !isEditable(policy, target)) {
                    without.add(policyStatement.at() + ": " + policyStatement.message());
                  }
                }
              }
            });
    assertEquals(List.of(), without);
  }

  /** Checks that the section exists or can be added to one that does. */
  private static boolean isEditable(EditablePolicy policy, EditTarget target) {
    return policy.layout().has(target.at())
        || policy.layout().has(PolicyPath.of(target.at()).parent().text());
  }

  @Test
  void aRuleLeadsToTheOnePartThatCarriesIt() {
    EditablePolicy policy = EditablePolicyFixtures.of("fenmoor");
    assertEquals(
        new EditTarget(
            EditTarget.EditorKind.FORM,
            "reviews.joint-review.steps.published.limits[1]",
            "limit",
            ""),
        EditTarget.of(policy, "reviews.joint-review.steps.published.limits", "FM-H-06"));
    assertEquals(
        new EditTarget(
            EditTarget.EditorKind.FORM,
            "reviews.joint-review.steps.acknowledged",
            "limit keys",
            ""),
        EditTarget.of(policy, "reviews.joint-review.steps.acknowledged.limits", "FM-F-02"));
    assertEquals(
        new EditTarget(EditTarget.EditorKind.FORM, "bodies.case-committee.quorum", "quorum", ""),
        EditTarget.of(policy, "bodies.case-committee.quorum", "FM-C-03"));
  }

  /** A setting next to a step's time limit has the same rule but is a separate edit target. */
  @Test
  void aTimeLimitLeadsToNothingBesideIt() {
    EditablePolicy policy = EditablePolicyFixtures.of("stockport");
    List<String> steps =
        policy.layout().paths().stream()
            .filter(path -> path.matches(".*\\.steps\\.[^.]+\\.set by case"))
            .map(path -> PolicyPath.of(path).parent().text())
            .toList();
    assertTrue(steps.size() > 1, steps::toString);
    for (String step : steps) {
      String rule = policy.at(step).text("rule");
      assertEquals(
          new EditTarget(EditTarget.EditorKind.FORM, step, "limit keys", ""),
          EditTarget.of(policy, step + ".limits", rule));
    }
  }

  /** A sentence and the section that its remove action deletes. */
  private record Removal(
      EditablePolicy text, PolicyChapter section, PolicyClause of, PolicyStatement one, String at) {
    /** Returns every removal offered in a chapter and its subchapters. */
    static Stream<Removal> in(EditablePolicy policy, PolicyChapter section) {
      Stream<Removal> own =
          section.clauses().stream()
              .flatMap(
                  clause ->
                      clause.statements().stream()
                          .flatMap(
                              policyStatement ->
                                  EditTarget.removablePath(policy, clause, policyStatement).stream()
                                      .map(
                                          at ->
                                              new Removal(
                                                  policy, section, clause, policyStatement, at))));
      return Stream.concat(
          own, section.chapters().stream().flatMap(chapter -> in(policy, chapter)));
    }

    /**
     * Reports a problem if the sentence survives the removal or unrelated sentences of its section
     * disappear.
     */
    List<String> problems() {
      PlainPolicy after =
          ParsedDraft.policy(PolicySectionRemoval.of(text, at).text()).orElseThrow();
      Set<List<Object>> left = comparisonKey(after.clauses(), true);
      Set<List<Object>> about = comparisonKey(after.clauses(), false);
      return section.clauses().stream()
          .flatMap(
              clause ->
                  clause.statements().stream()
                      .filter(
                          policyStatement ->
                              (policyStatement.equals(one) && clause.equals(of))
                                  ? left.contains(comparisonKey(clause, policyStatement, true))
                                  : (isOther(policyStatement)
                                      && !about.contains(
                                          comparisonKey(clause, policyStatement, false)))))
          .map(
              policyStatement ->
                  at + " beside “" + one.message() + "”: " + policyStatement.message())
          .toList();
    }

    private boolean isOther(PolicyStatement policyStatement) {
      return !policyStatement.at().equals(one.at()) && !policyStatement.at().startsWith(at);
    }

    private static Set<List<Object>> comparisonKey(Stream<PolicyClause> clauses, boolean whole) {
      return clauses
          .flatMap(
              clause ->
                  clause.statements().stream()
                      .map(policyStatement -> comparisonKey(clause, policyStatement, whole)))
          .collect(Collectors.toSet());
    }

    /** Returns a comparison key: the sentence with its rule, or only its topic. */
    private static List<Object> comparisonKey(
        PolicyClause clause, PolicyStatement policyStatement, boolean whole) {
      return List.of(
          clause.rule().id(),
          policyStatement.at(),
          policyStatement.topic(),
          whole ? policyStatement : "");
    }
  }

  private static List<Removal> removals() {
    return EditablePolicyFixtures.frameworks()
        .flatMap(
            policy ->
                policy(policy).chapters().stream()
                    .flatMap(policyChapter -> Removal.in(policy, policyChapter)))
        .toList();
  }

  @Test
  void removingASentenceRemovesExactlyWhatItDescribes() {
    List<Removal> all =
        PolicyShapes.fewOfEach(6, removals(), removal -> PolicyShapes.of(removal.at()));
    assertTrue(all.size() > 12, () -> "only " + all.size());
    assertEquals(
        List.of(),
        Sample.of(3, all).stream().flatMap(removal -> removal.problems().stream()).toList());
  }

  private static PlainPolicy policy(EditablePolicy policy) {
    return ParsedDraft.policy(policy.yaml()).orElseThrow();
  }
}
