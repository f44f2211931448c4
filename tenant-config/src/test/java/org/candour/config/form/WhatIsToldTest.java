package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.candour.config.Posted;
import org.candour.config.edit.Edit;
import org.candour.config.plain.Chapter;
import org.candour.config.plain.Clause;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.PolicyChanges;
import org.candour.config.plain.PolicyChanges.Changed;
import org.candour.rule.Rule;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A change")
class WhatIsToldTest {
  /** A rule of a bundled framework, with the differences that result from rewording it. */
  private record SaidOtherwise(PlainPolicy policy, Rule rule, List<Changed> changes) {
    /** Rewords the first rule that matches. */
    static SaidOtherwise where(BiPredicate<PlainPolicy, Rule> so) {
      return EveryPart.frameworks()
          .flatMap(
              text -> {
                PlainPolicy policy = read(text.yaml());
                return policy.rules().stream()
                    .filter(rule -> so.test(policy, rule))
                    .limit(1)
                    .map(rule -> new SaidOtherwise(policy, rule, changes(text, policy, rule)));
              })
          .findFirst()
          .orElseThrow();
    }

    private static PlainPolicy read(String yaml) {
      return ReadDraft.policy(yaml, Posted.unknown()).orElseThrow();
    }

    private static List<Changed> changes(Manuscript text, PlainPolicy policy, Rule rule) {
      String says = text.stated(rule.id().value()).orElseThrow() + ".says";
      return PolicyChanges.between(
              policy, read(new Edit.Put(says, "It is said otherwise.").on(text.yaml())))
          .all();
    }
  }

  private static Set<String> reviews(PlainPolicy policy, Rule rule) {
    return policy.chapters().stream()
        .filter(chapter -> chapter.id().startsWith("review-"))
        .filter(chapter -> chapter.all().flatMap(Clause::rules).anyMatch(rule::equals))
        .map(Chapter::title)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void of_a_rule_is_told_once_and_names_every_type_of_review_that_it_stands_behind() {
    SaidOtherwise shared = SaidOtherwise.where((policy, rule) -> reviews(policy, rule).size() > 1);
    assertEquals(1, shared.changes().size(), shared.changes()::toString);
    String title = shared.changes().get(0).title();
    reviews(shared.policy(), shared.rule())
        .forEach(review -> assertTrue(title.contains(review), title));
  }

  /** A renamed item is reported as one change, not as an addition and a removal. */
  @Test
  void of_a_name_is_one_sentence() {
    Manuscript text = EveryPart.of("fenmoor");
    String agency = "agencies." + text.keys("agencies").keySet().iterator().next();
    String renamed = new Edit.Put(agency + ".name", "Another name").on(text.yaml());
    List<Changed> changes =
        PolicyChanges.between(SaidOtherwise.read(text.yaml()), SaidOtherwise.read(renamed)).all();
    List<Changed> named = changes.stream().filter(one -> one.at().equals(agency)).toList();
    assertEquals(1, named.size(), changes::toString);
    assertTrue(named.get(0).is().get(0).startsWith("Another name: "), named::toString);
    assertTrue(changes.stream().noneMatch(one -> one.was().isEmpty()), changes::toString);
  }

  /**
   * The approver must see any change to who approves future changes or to which days are working
   * days.
   */
  @Test
  void of_who_approves_and_which_days_are_worked_is_told() {
    Manuscript text = EveryPart.of("fenmoor");
    String post = text.keys("posts").keySet().iterator().next();
    String region =
        text.layout().value("calendar.bank holidays").equals(Optional.of("scotland"))
            ? "northern-ireland"
            : "scotland";
    for (Edit edit :
        List.of(
            text.layout().has("changes approved by")
                ? new Edit.Remove("changes approved by")
                : new Edit.Add("", Optional.of("changes approved by"), List.of(post)),
            new Edit.Put("calendar.bank holidays", region),
            new Edit.Put("version", "99"))) {
      int told =
          PolicyChanges.between(
                  SaidOtherwise.read(text.yaml()), SaidOtherwise.read(edit.on(text.yaml())))
              .all()
              .size();
      assertEquals(edit.where().equals("version") ? 0 : 1, told, edit::toString);
    }
  }

  @Test
  void of_a_rule_that_only_stands_beside_another_is_told() {
    SaidOtherwise beside =
        SaidOtherwise.where(
            (policy, rule) -> policy.clauses().map(Clause::rule).noneMatch(rule::equals));
    assertEquals(1, beside.changes().size(), beside.changes()::toString);
    assertTrue(beside.changes().get(0).is().get(0).contains("It is said otherwise."));
  }
}
