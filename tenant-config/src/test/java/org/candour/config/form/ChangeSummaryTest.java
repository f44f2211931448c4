package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.candour.config.BundledFrameworks;
import org.candour.config.edit.YamlEdit;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyChanges.Changed;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.domain.rule.Rule;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sampled")
@DisplayName("A change")
class ChangeSummaryTest {
  /** A rule of a bundled framework, with the differences that result from rewording it. */
  private record RewordedRule(PlainPolicy policy, Rule rule, List<Changed> changes) {
    /** Rewords the first rule that matches. */
    static RewordedRule where(BiPredicate<PlainPolicy, Rule> so) {
      return BundledFrameworks.partnerships().stream()
          .map(EditablePolicyFixtures::of)
          .flatMap(
              editablePolicy -> {
                PlainPolicy policy = read(editablePolicy.yaml());
                return policy.rules().stream()
                    .filter(rule -> so.test(policy, rule))
                    .limit(1)
                    .map(
                        rule ->
                            new RewordedRule(policy, rule, changes(editablePolicy, policy, rule)));
              })
          .findFirst()
          .orElseThrow();
    }

    private static PlainPolicy read(String yaml) {
      return ParsedDraft.policy(yaml).orElseThrow();
    }

    private static List<Changed> changes(
        EditablePolicy editablePolicy, PlainPolicy policy, Rule rule) {
      String message = editablePolicy.ruleDefinitionPath(rule.id().value()).orElseThrow() + ".says";
      return PolicyChanges.between(
              policy,
              read(
                  new YamlEdit.Put(message, "It is said otherwise.")
                      .applyTo(editablePolicy.yaml())))
          .all();
    }
  }

  private static Set<String> reviews(PlainPolicy policy, Rule rule) {
    return policy.chapters().stream()
        .filter(chapter -> chapter.id().startsWith("review-"))
        .filter(chapter -> chapter.allClauses().flatMap(PolicyClause::rules).anyMatch(rule::equals))
        .map(PolicyChapter::title)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void of_a_rule_is_reported_once_and_names_every_review_type_that_uses_it() {
    RewordedRule shared = RewordedRule.where((policy, rule) -> reviews(policy, rule).size() > 1);
    assertEquals(1, shared.changes().size(), shared.changes()::toString);
    String title = shared.changes().get(0).title();
    reviews(shared.policy(), shared.rule())
        .forEach(review -> assertTrue(title.contains(review), title));
  }

  /** A renamed item is reported as one change, not as an addition and a removal. */
  @Test
  void of_a_name_is_one_sentence() {
    EditablePolicy policy = EditablePolicyFixtures.of("fenmoor");
    String agency = "agencies." + policy.at("agencies").keys().iterator().next();
    String renamed = new YamlEdit.Put(agency + ".name", "Another name").applyTo(policy.yaml());
    List<Changed> changes =
        PolicyChanges.between(RewordedRule.read(policy.yaml()), RewordedRule.read(renamed)).all();
    List<Changed> named = changes.stream().filter(changed -> changed.at().equals(agency)).toList();
    assertEquals(1, named.size(), changes::toString);
    assertTrue(named.get(0).is().get(0).startsWith("Another name: "), named::toString);
    assertTrue(changes.stream().noneMatch(changed -> changed.was().isEmpty()), changes::toString);
  }

  /**
   * The approver must see any change to who approves future changes or to which days are working
   * days.
   */
  @Test
  void of_the_approvers_or_the_working_days_is_reported() {
    EditablePolicy policy = EditablePolicyFixtures.of("fenmoor");
    String post = policy.at("posts").keys().iterator().next();
    String region =
        policy.layout().value("calendar.bank holidays").equals(Optional.of("scotland"))
            ? "northern-ireland"
            : "scotland";
    for (YamlEdit edit :
        List.of(
            policy.layout().has("changes approved by")
                ? new YamlEdit.Remove("changes approved by")
                : new YamlEdit.Add("", Optional.of("changes approved by"), List.of(post)),
            new YamlEdit.Put("calendar.bank holidays", region),
            new YamlEdit.Put("version", "99"))) {
      int told =
          PolicyChanges.between(
                  RewordedRule.read(policy.yaml()), RewordedRule.read(edit.applyTo(policy.yaml())))
              .all()
              .size();
      assertEquals(edit.affectedPath().equals("version") ? 0 : 1, told, edit::toString);
    }
  }

  @Test
  void of_an_additional_rule_is_reported() {
    RewordedRule beside =
        RewordedRule.where(
            (policy, rule) -> policy.clauses().map(PolicyClause::rule).noneMatch(rule::equals));
    assertEquals(1, beside.changes().size(), beside.changes()::toString);
    assertTrue(beside.changes().get(0).is().get(0).contains("It is said otherwise."));
  }
}
