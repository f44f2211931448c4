package org.candour.application.assurance.evidence;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.DueDates;
import org.candour.engine.summary.ReviewSummary;

/**
 * One review's findings, recommendations and actions, as they stand today. Absent texts are empty.
 *
 * @param summary its dates and outcome. An imported reference is typed text, so print {@code
 *     reference} instead
 * @param about empty if it is not known whether it is about children or adults
 * @param published empty unless the public can read its report today
 * @param otherActions how many of its actions are left out, because they are on other themes
 */
public record ReviewEvidence(
    ReviewSummary summary,
    String reference,
    Set<AgeGroup> about,
    Optional<LocalDate> published,
    List<Finding> findings,
    List<Recommendation> recommendations,
    List<Action> actions,
    int otherActions) {
  /** A finding, with the ids of the recommendations and actions that respond to it. */
  public record Finding(
      String number,
      String text,
      List<String> themes,
      boolean goodPractice,
      boolean repeated,
      List<String> addressedBy) {}

  /**
   * A recommendation, with the partnership's response and its reason for that, and its earlier
   * wordings, latest first.
   */
  public record Recommendation(
      String id,
      String number,
      String text,
      List<String> themes,
      String response,
      String reason,
      List<EarlierWording> earlier) {}

  /** What a recommendation said until the day on which it was reworded. */
  public record EarlierWording(LocalDate until, String text) {}

  /**
   * An action.
   *
   * @param subject the id of the case or imported review that holds it
   * @param recommendation the id of the one that it answers
   * @param progress the latest account of what was done
   */
  public record Action(
      String subject,
      String id,
      String number,
      String recommendation,
      String text,
      String owner,
      Standing standing,
      String progress,
      Impact impact,
      List<EvidenceFile> files) {}

  /**
   * How far an action has come.
   *
   * @param label its status, as its own page gives it
   * @param done when it was reported as done, or as impossible
   */
  public record Standing(
      Stage stage, String label, Optional<DueDates> due, Optional<LocalDate> done) {}

  /** The groups in which actions are counted, with bad news first. */
  public enum Stage {
    OVERDUE,
    ABANDONED,
    OPEN,
    COMPLETED,
    /** It was imported without a status. */
    NOT_RECORDED
  }

  /** An action's measure of success, its latest check and the date of its next. */
  public record Impact(
      String measure,
      Optional<ActionPlanEvent.ImpactChecked.Result> result,
      Optional<LocalDate> checked,
      String evidence,
      Optional<LocalDate> due) {}

  /** Whether there is nothing to follow. */
  public boolean isEmpty() {
    return findings.isEmpty() && recommendations.isEmpty() && actions.isEmpty();
  }

  Stream<EvidenceFile> files() {
    return actions.stream().flatMap(action -> action.files().stream());
  }

  /** Keeps the findings and recommendations on a theme, and whatever responds to them. */
  ReviewEvidence onTheme(Predicate<List<String>> hasTheme) {
    List<Finding> found = findings.stream().filter(each -> hasTheme.test(each.themes())).toList();
    Set<String> linked =
        found.stream().flatMap(each -> each.addressedBy().stream()).collect(Collectors.toSet());
    List<Recommendation> made =
        recommendations.stream()
            .filter(each -> hasTheme.test(each.themes()) || linked.contains(each.id()))
            .toList();
    List<Action> taken =
        actions.stream()
            .filter(
                action ->
                    linked.contains(action.id())
                        || made.stream()
                            .anyMatch(each -> each.id().equals(action.recommendation())))
            .toList();
    return new ReviewEvidence(
        summary, reference, about, published, found, made, taken, actions.size() - taken.size());
  }

  /** Returns a copy in which everything that a person typed or attached has been replaced. */
  ReviewEvidence map(UnaryOperator<String> text, UnaryOperator<EvidenceFile> file) {
    UnaryOperator<String> label = summary.imported() ? text : UnaryOperator.identity();
    return new ReviewEvidence(
        summary,
        label.apply(reference),
        about,
        published,
        findings.stream()
            .map(
                each ->
                    new Finding(
                        label.apply(each.number()),
                        text.apply(each.text()),
                        each.themes(),
                        each.goodPractice(),
                        each.repeated(),
                        each.addressedBy()))
            .toList(),
        recommendations.stream()
            .map(
                each ->
                    new Recommendation(
                        each.id(),
                        label.apply(each.number()),
                        text.apply(each.text()),
                        each.themes(),
                        each.response(),
                        text.apply(each.reason()),
                        each.earlier().stream()
                            .map(was -> new EarlierWording(was.until(), text.apply(was.text())))
                            .toList()))
            .toList(),
        actions.stream()
            .map(
                each ->
                    new Action(
                        each.subject(),
                        each.id(),
                        label.apply(each.number()),
                        each.recommendation(),
                        text.apply(each.text()),
                        text.apply(each.owner()),
                        each.standing(),
                        text.apply(each.progress()),
                        new Impact(
                            text.apply(each.impact().measure()),
                            each.impact().result(),
                            each.impact().checked(),
                            text.apply(each.impact().evidence()),
                            each.impact().due()),
                        each.files().stream().map(file).toList()))
            .toList(),
        otherActions);
  }
}
