package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.Prohibition;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.time.LondonTime;

/**
 * Builds the chapter for a review type: when it applies, its tests, who may refer, and its steps.
 */
record ReviewChapterBuilder(FrameworkDisplayNames naming, ReviewType type) {
  PolicyChapter chapter() {
    List<PolicyChapter> below = new ArrayList<>();
    if (!type.tests().isEmpty()) {
      below.add(tests());
    }
    below.add(referral());
    type.steps().forEach(step -> below.add(new StepChapterBuilder(naming, type, step).chapter()));
    type.report()
        .ifPresent(report -> below.add(new ReportChapterBuilder(naming, type, report).chapter()));
    return new PolicyChapter(id(), "Review: " + type.name(), path(), ownClauses(), below);
  }

  private String id() {
    return "review-" + type.id();
  }

  private String path() {
    return "reviews." + type.id();
  }

  private List<PolicyClause> ownClauses() {
    ClauseCollector clauses =
        new ClauseCollector(
            naming,
            path(),
            additionalRules ->
                additionalRules.path().equals(path())
                    || additionalRules.within(path() + ".prohibits"));
    Rule rule = type.rule();
    clauses
        .forKey("for")
        .addStatement(
            rule,
            "When it applies",
            new ConditionDescriber(naming, type.onlyWhen()).asSentence("It is for every case."));
    type.otherwise()
        .ifPresent(
            where -> clauses.forKey("otherwise").addStatement(rule, "Where other cases go", where));
    clauses
        .forKey("concept")
        .addStatement(
            rule, "Kind", "In terms that all partnerships share, it is: " + type.concept() + ".");
    type.until()
        .ifPresent(
            day ->
                clauses
                    .forKey("until")
                    .addStatement(
                        rule,
                        "Until",
                        "The last day for a referral is "
                            + LondonTime.format(day)
                            + ". A review that began by then goes on."));
    type.prohibits().forEach(prohibition -> prohibited(prohibition, clauses.forKey("prohibits")));
    if (type.tests().isEmpty()) {
      clauses
          .forKey("tests")
          .addNotSet(rule, "Tests", "No test of its own is set by this framework.");
    }
    return clauses.all();
  }

  private void prohibited(Prohibition prohibition, ClauseCollector clauses) {
    clauses.addStatement(
        prohibition.rule(),
        "What is forbidden",
        new ConditionDescriber(naming, prohibition.onlyWhen()).appendTo(prohibition.name()));
    if (!prohibition.moves().isEmpty()) {
      clauses.addStatement(
          prohibition.rule(),
          "What is forbidden",
          "So this is refused, whoever asks:",
          prohibition.moves().stream().map(naming::stepOutcome).map(RuleDescription::of).toList());
    }
  }

  private PolicyChapter tests() {
    ClauseCollector clauses = new ClauseCollector(naming, path() + ".tests");
    type.tests().forEach(test -> test(test, clauses));
    return new PolicyChapter(id() + "-tests", "Tests", clauses.at(), clauses.all(), List.of());
  }

  private void test(WeightedCriterion test, ClauseCollector clauses) {
    clauses.addStatement(
        test.rule(),
        test.name(),
        test.criterion()
            .describe(naming.facts())
            .after(describeStrength(test.strength()) + " It is met when"));
  }

  /**
   * Describes a test's strength. The engine only evaluates the sub-conditions; people make the
   * decision.
   */
  private static String describeStrength(WeightedCriterion.Strength strength) {
    return switch (strength) {
      case MUST_MEET -> "This has to be met.";
      case MUST_WEIGH -> "This has to be weighed.";
      case HAVE_REGARD -> "Regard is to be had to this.";
      case EXAMPLE -> "These are examples. A case that is none of them may count as well.";
      case EXCLUDES -> "This rules the review out when it is met.";
      case MANDATORY -> "This makes it mandatory when it is met.";
    };
  }

  private PolicyChapter referral() {
    ClauseCollector clauses = new ClauseCollector(naming, path() + ".referral");
    ReviewType.Referral referral = type.referral();
    clauses
        .forKey("by")
        .addStatement(
            referral.rule(),
            "Who may refer",
            referral.by().isEmpty()
                ? "Anybody who works for an organisation of the partnership may refer, and the"
                    + " business unit."
                : "These may refer, and the business unit: "
                    + FrameworkDisplayNames.anyOf(referral.by())
                    + ".");
    List<RuleDescription> facts =
        naming.framework().facts().values().stream()
            .filter(fact -> referral.facts().contains(fact.id()))
            .map(ReviewChapterBuilder::fact)
            .toList();
    if (!facts.isEmpty()) {
      clauses
          .forKey("facts")
          .addStatement(
              referral.rule(), "What is asked", "These facts of the case are asked:", facts);
    }
    referral
        .reasonRule()
        .ifPresent(
            rule ->
                clauses
                    .forKey("reason")
                    .addStatement(rule, "What is asked", "A referral says why it is made."));
    new QuestionDescriber(naming, referral.asks(), List.of()).addTo(clauses, referral.rule());
    return new PolicyChapter(
        id() + "-referral", "Referral", clauses.at(), clauses.all(), List.of());
  }

  private static RuleDescription fact(Field fact) {
    return RuleDescription.of(QuestionDescriber.describeField(fact));
  }
}
