package org.candour.web.policy.builder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.config.form.EditablePolicy;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.StepSummary;
import org.candour.config.prose.PanelDescriber;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.body.Body;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.quorum.vote.VotingNotSet;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;
import org.candour.web.policy.builder.OverviewPageFactory.OverviewPage.Line;
import org.candour.web.policy.builder.OverviewPageFactory.OverviewPage.Table;
import org.candour.web.policy.parts.OpenDraft;

/**
 * Builds an overview of a draft.
 *
 * @param review the review type that it is limited to; empty for the whole policy
 */
record OverviewPageFactory(
    OpenDraft draft, Framework framework, Optional<ReviewType> review, OverviewTable table) {

  OverviewPage page(String saved) {
    List<Table> tables =
        switch (table) {
          case FORMS -> byReview(this::forms);
          case DEADLINES -> byReview(this::deadlines);
          case PANELS -> panels();
          case ESCALATION -> List.of(new Table("Escalation routes", routes()));
          case SOURCES -> List.of(new Table("Rules and their sources", sources()));
        };
    List<Link> actions =
        switch (table) {
          case PANELS -> List.of(Link.to("Add a panel or group", builder("bodies")));
          case ESCALATION -> List.of(Link.to("Add an escalation route", builder("ladders")));
          default -> List.of();
        };
    return new OverviewPage(
        EditorHeader.of(
            draft,
            review.map(ReviewType::name).orElse("The whole policy"),
            EditorHeader.tabs(draft, review),
            url(),
            saved),
        table.headings(),
        tables.stream().filter(found -> !found.lines().isEmpty()).toList(),
        actions);
  }

  private String url() {
    return table.url(draft, review.map(PathwayGraph::path).orElse(""));
  }

  private String builder(String at) {
    return draft.returningTo(url(), draft.builderUrl(at));
  }

  private List<Table> byReview(Function<ReviewType, List<Line>> lines) {
    return review.map(List::of).orElseGet(framework::pathways).stream()
        .map(type -> new Table(review.isPresent() ? table.label() : type.name(), lines.apply(type)))
        .toList();
  }

  private static String path(ReviewType type, Step step) {
    return PathwayGraph.stepsPath(type) + "." + step.id();
  }

  private List<Line> forms(ReviewType type) {
    List<Line> lines = new ArrayList<>();
    if (!type.isOfCase()) {
      lines.add(
          new Line(
              Link.to("Referral", builder(PathwayGraph.path(type) + ".referral.asks")),
              List.of(
                  StepSummary.referrers(type),
                  Integer.toString(StepSummary.referralQuestions(type)),
                  required(type.referral().askedQuestions()))));
    }
    for (Step step : PathwayLayout.of(type).steps()) {
      StepSummary summary = new StepSummary(framework, type, step);
      if (review.isPresent() || !step.askedQuestions().isEmpty()) {
        lines.add(
            new Line(
                Link.to(summary.name(), builder(path(type, step) + ".asks")),
                List.of(
                    summary.owner(),
                    Integer.toString(step.askedQuestions().size()),
                    required(step.askedQuestions()))));
      }
    }
    return lines;
  }

  private static String required(List<PathwayQuestion> questions) {
    return Long.toString(
        questions.stream().filter(question -> question.rule().isPresent()).count());
  }

  private List<Line> deadlines(ReviewType type) {
    List<Line> lines = new ArrayList<>();
    for (Step step : PathwayLayout.of(type).steps()) {
      StepSummary summary = new StepSummary(framework, type, step);
      Link first = Link.to(summary.name(), builder(path(type, step)) + "#group-deadline");
      if (step.limits().isEmpty() && review.isPresent()) {
        lines.add(new Line(first, List.of(summary.owner(), StepSummary.NOT_SET, "No one")));
      }
      for (TimeLimit limit : step.limits()) {
        String form =
            draft.returningTo(
                url(), draft.sectionUrl(path(type, step) + ".limits", limit.rule().id().value()));
        lines.add(
            new Line(
                limit.equals(step.limits().get(0)) ? first : Link.to(summary.name(), form),
                List.of(
                    summary.owner(),
                    summary.limit(limit),
                    limit
                        .extension()
                        .map(TimeLimit.Extension::authorityNames)
                        .map(Sentence::capitalise)
                        .orElse("No one"))));
      }
    }
    return lines;
  }

  private List<Table> panels() {
    Map<Boolean, List<Line>> lines =
        framework.bodies().values().stream()
            .collect(
                Collectors.partitioningBy(
                    this::takesPart, Collectors.mapping(this::panel, Collectors.toList())));
    return List.of(
        new Table("Panels and groups in this pathway", lines.getOrDefault(true, List.of())),
        new Table(
            review.isPresent() ? "Other panels and groups" : "Panels and groups",
            lines.getOrDefault(false, List.of())));
  }

  private boolean takesPart(Constitution panel) {
    return review.stream()
        .flatMap(type -> type.steps().stream())
        .anyMatch(
            step ->
                step.owner() instanceof Owner.OfBody owner
                    && owner.body().equals(panel.body().id()));
  }

  private Line panel(Constitution panel) {
    Body body = panel.body();
    String meets =
        String.join("; ", panel.meetings().stream().map(MeetingProgramme::displayText).toList());
    return new Line(
        Link.to(body.name(), builder("bodies." + body.id())),
        List.of(
            Integer.toString(body.seats().size()),
            body.chair() instanceof ChairNotSet
                ? StepSummary.NOT_SET
                : PanelDescriber.chair(framework, body),
            StepSummary.quorum(panel.quorum()),
            panel.voting() instanceof VotingNotSet
                ? StepSummary.NOT_SET
                : panel.voting().displayText(),
            meets.isEmpty() ? "When needed" : Sentence.capitalise(meets)));
  }

  private List<Line> routes() {
    return framework.escalationPaths().values().stream()
        .map(
            route ->
                new Line(
                    Link.to(route.name(), builder("ladders." + route.id())),
                    List.of(
                        Sentence.capitalise(
                            String.join(
                                ", then ",
                                route.levels().stream().map(OverviewPageFactory::stage).toList())),
                        usedFor(route))))
        .toList();
  }

  private static String stage(EscalationPath.EscalationLevel level) {
    return Sentence.or(
            level.routes().stream().map(route -> route.owner().displayText()).distinct().toList())
        + level.within().map(limit -> " (" + limit.displayText() + ")").orElse("");
  }

  private String usedFor(EscalationPath route) {
    List<String> decisions =
        framework.pathways().stream()
            .flatMap(type -> type.steps().stream())
            .filter(
                step ->
                    step instanceof Step.Decision decision
                        && decision.escalationPath().equals(Optional.of(route.id())))
            .map(Step::name)
            .distinct()
            .toList();
    return decisions.isEmpty() ? "No decision" : String.join("; ", decisions);
  }

  private List<Line> sources() {
    EditablePolicy policy = draft.read().text().orElseThrow();
    String within = review.map(type -> PathwayGraph.path(type) + ".").orElse("");
    Map<String, String> firstUse = new LinkedHashMap<>();
    policy.layout().paths().stream()
        .filter(path -> path.startsWith(within) && path.endsWith(".rule"))
        .forEach(
            path ->
                firstUse.putIfAbsent(
                    String.valueOf(policy.layout().value(path).orElse("")),
                    PolicyPath.of(path).parent().text()));
    List<Line> lines = new ArrayList<>();
    firstUse.forEach(
        (id, path) -> {
          Rule rule = framework.rules().get(id);
          if (rule != null) {
            lines.add(
                new Line(
                    Link.to(id, draft.returningTo(url(), draft.sectionUrl(path + ".says", ""))),
                    List.of(rule.text(), rule.cites().displayText())));
          }
        });
    return lines;
  }

  /**
   * View model of an overview: one table, or one for each review type.
   *
   * @param actions the buttons above the tables
   */
  public record OverviewPage(
      EditorHeader header, List<String> headings, List<Table> tables, List<Link> actions) {

    /** A table with its caption. */
    public record Table(String caption, List<Line> lines) {}

    /** A row, headed by a link to the form that changes it. */
    public record Line(Link link, List<String> cells) {}
  }
}
