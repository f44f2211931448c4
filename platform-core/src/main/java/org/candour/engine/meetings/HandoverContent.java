package org.candour.engine.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * What a {@link Handover} gives a body to read: the record as it stood then, with later corrections
 * and erasures. Nothing is copied to the body's journal.
 */
public record HandoverContent(Handover handover, List<JournalEntry> journal, Framework framework) {

  /** The lines under one heading. */
  public record Section(String heading, List<Line> lines) {}

  /**
   * One point.
   *
   * @param quoted text that a user wrote, which must pass the disclosure check; may be empty
   * @param detail text from the framework, dates and amounts; may be empty
   */
  public record Line(String quoted, String detail) {}

  /** Returns the sections that have something in them. */
  public List<Section> sections() {
    if (handover.review().hasBlindStepOutstanding()) {
      return List.of(
          about(),
          new Section(
              "Not shown yet",
              List.of(
                  new Line("", "The details follow once every independent view has been given."))));
    }
    List<Section> sections = new ArrayList<>(List.of(about()));
    ActionPlan plan = ActionPlan.of(earlier()).ofReview(handover.review().review());
    if (handover.step().concernsCosts()) {
      sections.add(costs());
    } else if (handover.step().items().reportsOnActions()) {
      sections.add(actions(plan));
    } else {
      sections.addAll(List.of(outcome(), findings(), recommendations(plan), actions(plan)));
    }
    sections.addAll(answers());
    RestrictedWords restricted = RestrictedContent.in(journal).words();
    return sections.stream()
        .filter(section -> !section.lines().isEmpty())
        .map(section -> without(restricted, section))
        .toList();
  }

  /** An agency may restrict an answer after it has been quoted. */
  private static Section without(RestrictedWords restricted, Section section) {
    return new Section(
        section.heading(),
        section.lines().stream()
            .map(line -> new Line(restricted.withholdFrom(line.quoted()), line.detail()))
            .toList());
  }

  /** Says what {@link #sections} will hold, for the user who is about to complete a step. */
  public static String describe(Step step) {
    if (step.concernsCosts()) {
      return "the budget and total cost";
    }
    return step.items().reportsOnActions()
        ? "the actions and their progress"
        : "any outcome, findings, recommendations and actions";
  }

  private ReviewType type() {
    return handover.review().type();
  }

  private List<KnownEntry> earlier() {
    return Journal.of(journal).active().filter(known -> isEarlier(known.sequence())).toList();
  }

  private boolean isEarlier(long sequence) {
    return sequence <= handover.entry().sequence();
  }

  private Section about() {
    String title =
        type().isMatter() ? new MatterAnswers(journal, Instant.MAX).title().orElse("") : "";
    return new Section(
        handover.review().hasBlindStepOutstanding()
            ? type().name()
            : ReviewName.of(handover.review()),
        List.of(
            new Line(
                title,
                "Passed on by "
                    + handover.step().owner().displayText()
                    + " on "
                    + LondonTime.format(handover.entry().happened().day()))));
  }

  private Section costs() {
    Costs costs = Commission.of(earlier(), handover.review().review()).costs();
    List<Line> lines = new ArrayList<>();
    costs.budget().ifPresent(budget -> lines.add(amount("Budget", budget)));
    lines.add(amount("Spent or committed", costs.total()));
    if (costs.overspend() > 0) {
      lines.add(amount("Over budget", costs.overspend()));
    }
    return new Section("Costs", lines);
  }

  private static Line amount(String name, long pence) {
    return new Line("", name + ": " + new Value.Money(pence).displayText());
  }

  private Section outcome() {
    return new Section(
        "Outcome",
        handover.review().decisionsBefore(handover.step()).stream()
            .filter(decision -> decision.sequence().filter(this::isEarlier).isPresent())
            .map(StepStatus::inForce)
            .flatMap(
                decision ->
                    decision
                        .outcomeLabel()
                        .map(label -> new Line("", decision.step().name() + ": " + label))
                        .stream())
            .toList());
  }

  /**
   * Until the review has agreed its learning, only the findings that it has shared are passed on.
   */
  private Section findings() {
    Step step = handover.step();
    boolean agreed =
        step.items().makesPlan()
            || type().steps().stream()
                .anyMatch(
                    other -> other.items().makesPlan() && type().precedes(other.id(), step.id()));
    return new Section(
        "Findings",
        new LearningJournal(journal)
            .findings().stream()
                .filter(
                    finding ->
                        finding.review().equals(handover.review().review())
                            && isEarlier(finding.sequence()))
                .filter(
                    finding -> !finding.text().isEmpty() && (agreed || finding.filed().shared()))
                .map(
                    finding ->
                        new Line(
                            finding.text(), finding.filed().goodPractice() ? "good practice" : ""))
                .toList());
  }

  private static Section recommendations(ActionPlan plan) {
    return new Section(
        "Recommendations",
        plan.recommendations().stream()
            .map(
                made ->
                    new Line(
                        made.text().displayText()
                            + made.how().map(how -> " How: " + how.displayText()).orElse(""),
                        ""))
            .toList());
  }

  private Section actions(ActionPlan plan) {
    Optional<String> wanted = handover.step().items().plan().forType();
    return new Section(
        "Actions",
        plan.actions().stream()
            .filter(
                action ->
                    wanted.isEmpty() || action.typeIn(type()).map(kind -> kind.id()).equals(wanted))
            .map(action -> new Line(action.description().displayText(), progress(action)))
            .toList());
  }

  private String progress(ActionStatus action) {
    boolean overdue = action.isOverdue(handover.entry().happened().day());
    return action.ownerIn(framework.register())
        + ", due "
        + LondonTime.format(action.by())
        + ", "
        + (overdue ? "overdue" : Sentence.uncapitalise(action.state().displayText()));
  }

  /**
   * A case's answers are confined to its readers. A matter's are shared, unless a paper names their
   * readers.
   */
  private List<Section> answers() {
    boolean restricted =
        framework.papers().values().stream()
            .filter(paper -> paper.review().equals(type().id()) && !paper.seenBy().isEmpty())
            .anyMatch(paper -> paper.drawnFrom().contains(handover.step().id()));
    if (!type().isMatter() || restricted) {
      return List.of();
    }
    Map<String, Value> answers = handover.entry().event().answers();
    return handover.step().askedQuestions().stream()
        .filter(question -> !question.isDocument())
        .map(PathwayQuestion::field)
        .map(
            field ->
                new Section(
                    field.label(),
                    Stream.ofNullable(answers.get(field.id()))
                        .map(answer -> new Line(field.displayText(answer.open()), ""))
                        .toList()))
        .toList();
  }
}
