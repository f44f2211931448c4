package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.Prohibition;
import org.candour.domain.pathway.ReferralWarning;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.FirstLimit;

/**
 * Builds the chapter for a review type: when it applies, its tests, who may refer, and its steps.
 */
record ReviewChapterBuilder(FrameworkDisplayNames displayNames, ReviewType type) {
  PolicyChapter chapter() {
    List<PolicyChapter> below = new ArrayList<>();
    if (!type.tests().isEmpty()) {
      below.add(tests());
    }
    below.add(referral());
    PathwayLayout.of(type)
        .steps()
        .forEach(step -> below.add(new StepChapterBuilder(displayNames, type, step).chapter()));
    type.report()
        .ifPresent(
            report -> below.add(new ReportChapterBuilder(displayNames, type, report).chapter()));
    return new PolicyChapter(id(), PolicyChapter.REVIEW + type.name(), path(), ownClauses(), below);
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
            displayNames,
            path(),
            additionalRules ->
                additionalRules.path().equals(path())
                    || additionalRules.within(path() + ".prohibits"));
    Rule rule = type.rule();
    clauses
        .forKey("for")
        .addStatement(
            rule,
            "Scope",
            new ConditionDescriber(displayNames, type.onlyWhen())
                .asSentence(
                    type.isMatter() ? "This needs no case." : "This applies to every case."));
    type.matter().ifPresent(matter -> new MatterDescriber(type, matter, clauses).addStatements());
    PeriodReportTemplate.of(type)
        .ifPresent(report -> new PeriodReportDescriber(displayNames, type, report).addTo(clauses));
    type.otherwise()
        .ifPresent(where -> clauses.forKey("otherwise").addStatement(rule, "Other cases", where));
    clauses
        .forKey("concept")
        .addStatement(
            rule,
            "Category",
            type.isLedElsewhere()
                ? "Another area leads this review. It counts as a contribution, not as a referral."
                : "For comparison with other partnerships, this counts as: "
                    + type.concept()
                    + ".");
    if (!type.measuredBy().isEmpty()) {
      List<String> steps =
          FirstLimit.stepsOf(type).stream()
              .map(step -> FrameworkDisplayNames.quoted(step.name()))
              .toList();
      clauses
          .forKey("measured by")
          .addStatement(
              rule,
              "Timeliness",
              "The figures count it as on time or late by the deadline for "
                  + Sentence.and(steps)
                  + ".");
    }
    type.until()
        .ifPresent(
            day ->
                clauses
                    .forKey("until")
                    .addStatement(
                        rule,
                        "End date",
                        "The last date for a referral is "
                            + LondonTime.format(day)
                            + ". Reviews started by then will continue."));
    type.prohibits().forEach(prohibition -> prohibited(prohibition, clauses.forKey("prohibits")));
    if (type.tests().isEmpty() && !type.isMatter()) {
      clauses.forKey("tests").addNotSet(rule, "Criteria", "Criteria are not set in the policy.");
    }
    return clauses.all();
  }

  private void prohibited(Prohibition prohibition, ClauseCollector clauses) {
    clauses.addStatement(
        prohibition.rule(),
        "Restrictions",
        new ConditionDescriber(displayNames, prohibition.onlyWhen()).appendTo(prohibition.name()));
    if (!prohibition.moves().isEmpty()) {
      clauses.addStatement(
          prohibition.rule(),
          "Restrictions",
          "These are not allowed for anyone:",
          prohibition.moves().stream()
              .map(displayNames::stepOutcome)
              .map(RuleDescription::of)
              .toList());
    }
  }

  private PolicyChapter tests() {
    ClauseCollector clauses = new ClauseCollector(displayNames, path() + ".tests");
    type.tests().forEach(test -> test(test, clauses));
    return clauses.chapter(id() + "-tests", "Criteria");
  }

  private void test(WeightedCriterion test, ClauseCollector clauses) {
    clauses.addStatement(
        test.rule(),
        test.name(),
        test.criterion()
            .describe(displayNames.facts())
            .after(describeStrength(test.strength()) + " It is met when"));
  }

  /**
   * Describes a test's strength. The engine only evaluates the sub-conditions; people make the
   * decision.
   */
  private static String describeStrength(WeightedCriterion.Strength strength) {
    return switch (strength) {
      case MUST_MEET -> "This must be met.";
      case MUST_WEIGH -> "This must be taken into account.";
      case HAVE_REGARD -> "This should be considered.";
      case EXAMPLE -> "These are examples. Other cases may also qualify.";
      case EXCLUDES -> "If this is met, the review cannot be held.";
      case MANDATORY -> "If this is met, the review is mandatory.";
    };
  }

  private PolicyChapter referral() {
    ClauseCollector clauses = new ClauseCollector(displayNames, path() + ".referral");
    ReviewType.Referral referral = type.referral();
    clauses
        .forKey("by")
        .addStatement(
            referral.rule(),
            type.isMatter() ? "Who can open it" : "Who can refer",
            referrers(referral));
    List<RuleDescription> facts =
        displayNames.framework().facts().values().stream()
            .filter(fact -> referral.facts().contains(fact.id()))
            .map(ReviewChapterBuilder::fact)
            .toList();
    if (!facts.isEmpty()) {
      clauses
          .forKey("facts")
          .addStatement(
              referral.rule(), "Questions", "The referral asks for these case details:", facts);
    }
    referral
        .reasonRule()
        .ifPresent(
            rule ->
                clauses
                    .forKey("reason")
                    .addStatement(rule, "Questions", "The referral must give a reason."));
    for (ReferralWarning warning : referral.warnings()) {
      clauses
          .forKey("warnings")
          .addStatement(
              warning.rule(),
              "Warnings",
              new ConditionDescriber(displayNames, warning.onlyWhen())
                  .appendTo("The referral gets the warning “" + warning.advice() + "”"));
    }
    new QuestionDescriber(displayNames, referral.questions(), List.of())
        .addTo(clauses, referral.rule());
    return clauses.chapter(id() + "-referral", type.isMatter() ? "Opening" : "Referral");
  }

  private static RuleDescription fact(Field fact) {
    return RuleDescription.of(QuestionDescriber.describeField(fact));
  }

  private String referrers(ReviewType.Referral referral) {
    String others =
        referral.by().isEmpty() ? "" : " or " + FrameworkDisplayNames.anyOf(referral.by());
    if (type.isMatter()) {
      return "It can be opened by the business unit" + others + ".";
    }
    return others.isEmpty()
        ? "The business unit and anyone who works for a partner organisation can make a referral."
        : "Referrals can be made by the business unit" + others + ".";
  }
}
