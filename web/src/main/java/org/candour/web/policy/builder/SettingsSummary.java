package org.candour.web.policy.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.StepSummary;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.policy.builder.BuilderPage.SummaryRow;
import org.candour.web.policy.parts.OpenDraft;

/** The saved settings that a builder page shows for the part of a review type at a path. */
record SettingsSummary(OpenDraft draft, Framework framework, ReviewType review, String path) {

  List<SummaryRow> rows() {
    String reviewPath = PathwayGraph.path(review);
    if (path.equals(reviewPath + ".tests")) {
      return criteria(reviewPath);
    } else if (path.equals(reviewPath + ".referral.asks")) {
      return List.of(
          new SummaryRow(
              "Who can refer", StepSummary.referrers(review), form(reviewPath + ".referral.by")));
    }
    return stepAt(path).map(this::step).orElse(List.of());
  }

  /** Returns the questions of the form being built, as its users will see them. */
  List<Question> preview() {
    boolean referral = path.equals(PathwayGraph.path(review) + ".referral.asks");
    if (!path.endsWith(".asks")) {
      return List.of();
    }
    List<PathwayQuestion> questions =
        referral
            ? review.referral().askedQuestions()
            : stepAt(PolicyPath.of(path).parent().text())
                .map(Step::askedQuestions)
                .orElse(List.of());
    Set<String> details = referral ? review.referral().facts() : Set.of();
    Stream<Question> facts =
        framework.facts().values().stream()
            .filter(fact -> details.contains(fact.id()))
            .map(
                fact ->
                    Question.of(
                        "preview-" + fact.id(),
                        fact,
                        questions.stream()
                            .filter(ask -> ask.field().id().equals(fact.id()))
                            .findFirst()
                            .flatMap(PathwayQuestion::rule),
                        true,
                        FormData.empty(),
                        List.of()));
    return Stream.concat(
            facts,
            questions.stream()
                .filter(ask -> !details.contains(ask.field().id()))
                .map(ask -> Question.of(ask, FormData.empty(), List.of())))
        .toList();
  }

  private Optional<Step> stepAt(String at) {
    return review
        .step(PolicyPath.of(at).key())
        .filter(step -> PolicyPath.of(at).parent().text().equals(PathwayGraph.stepsPath(review)));
  }

  private String form(String at) {
    return draft.returningTo(draft.builderUrl(path), draft.sectionUrl(at, ""));
  }

  /** Returns the policy's sentences about exactly this path. */
  private String sentences(String at, String otherwise) {
    List<String> sentences =
        draft.read().text().filter(text -> text.layout().has(at)).isEmpty()
            ? List.of()
            : draft.read().policy().map(policy -> policy.sentencesAbout(at)).orElse(List.of());
    return sentences.isEmpty() ? otherwise : String.join(" ", sentences);
  }

  private List<SummaryRow> criteria(String reviewPath) {
    List<SummaryRow> rows = new ArrayList<>();
    rows.add(
        new SummaryRow(
            "Cases accepted",
            sentences(reviewPath + ".for", "Every case"),
            form(reviewPath + ".for")));
    List<String> ids = draft.read().text().orElseThrow().at(path).keys();
    for (int i = 0; i < Math.min(ids.size(), review.tests().size()); i++) {
      WeightedCriterion criterion = review.tests().get(i);
      rows.add(
          new SummaryRow(criterion.name(), criterion.rule().text(), form(path + "." + ids.get(i))));
    }
    return rows;
  }

  private List<SummaryRow> step(Step step) {
    StepSummary summary = new StepSummary(framework, review, step);
    List<SummaryRow> rows = new ArrayList<>();
    if (step instanceof Step.Decision decision) {
      rows.add(
          new SummaryRow(
              "Outcomes",
              String.join("; ", decision.options().stream().map(DecisionOption::label).toList()),
              draft.builderUrl(path + ".options")));
    }
    if (step.owner() instanceof Owner.OfBody panel && !summary.quorum().isEmpty()) {
      rows.add(
          new SummaryRow(
              "Quorum",
              summary.quorum(),
              draft.returningTo(draft.builderUrl(path), draft.builderUrl("bodies." + panel.body()))
                  + "#group-quorum"));
    }
    rows.add(
        new SummaryRow(
            "Applies to",
            sentences(path + ".when", "Every case that reaches this step"),
            form(path + ".when")));
    List<String> limits = step.limits().stream().map(summary::limit).toList();
    if (!limits.isEmpty()) {
      rows.add(
          new SummaryRow(
              "Other time limits",
              limits.size() == 1 ? "None" : String.join(". ", limits.subList(1, limits.size())),
              draft.sectionUrl(path + ".limits", "")));
    }
    rows.add(
        new SummaryRow(
            "Form",
            step.askedQuestions().isEmpty() ? "No questions" : summary.form(),
            draft.builderUrl(path + ".asks")));
    return rows;
  }
}
