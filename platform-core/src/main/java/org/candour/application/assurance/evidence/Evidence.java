package org.candour.application.assurance.evidence;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/**
 * What one reader's download would hold, after the name check.
 *
 * @param reviews those that match the selection, oldest first
 * @param withoutFindings the period's reviews that have no findings, whatever the theme
 * @param omissions the texts that the name check took out, which only the reader is shown
 * @param someClosed whether the partnership has a review, of any date, that the reader cannot open
 * @param toDeclare the references of the cases that await the reader's declarations
 */
public record Evidence(
    Caller caller,
    LocalDate today,
    EvidenceSelection selection,
    Themes themes,
    List<ReviewEvidence> reviews,
    List<ReviewEvidence> withoutFindings,
    List<Omission> omissions,
    boolean someClosed,
    List<String> toDeclare) {
  /** A text that is left out, with the words that matched as far as the reader may know them. */
  public record Omission(String reference, String text, List<String> matches) {}

  /** Returns the name of the theme that was selected. */
  public Optional<String> theme() {
    return selection.theme().map(id -> themes.get(id).name());
  }

  /** Returns text such as "Children, 1 April 2026 to 31 March 2027. Theme: Neglect". */
  public String scope() {
    return selection.about().map(AgeGroup::label).orElse("Children and adults")
        + ", "
        + LondonTime.format(selection.from())
        + " to "
        + LondonTime.format(selection.to())
        + theme().map(name -> ". Theme: " + name).orElse("");
  }

  /** Returns what a review is called. An imported one takes the name that its outcome gives. */
  public String nameOf(ReviewEvidence review) {
    return review.summary().imported()
        ? new FullReviews(caller.framework()).name(review.summary())
        : review.summary().name();
  }

  public int findings() {
    return reviews.stream().mapToInt(review -> review.findings().size()).sum();
  }

  /** Returns each action once, although it may respond to two reviews of its case. */
  public List<ReviewEvidence.Action> actions() {
    Set<List<String>> seen = new HashSet<>();
    return reviews.stream()
        .flatMap(review -> review.actions().stream())
        .filter(action -> seen.add(List.of(action.subject(), action.id())))
        .toList();
  }

  public int count(ReviewEvidence.Stage stage) {
    return (int) actions().stream().filter(action -> action.standing().stage() == stage).count();
  }

  /** Counts the completed actions whose impact has not been checked. */
  public int unchecked() {
    return (int)
        actions().stream()
            .filter(action -> action.standing().stage() == ReviewEvidence.Stage.COMPLETED)
            .filter(action -> action.impact().result().isEmpty())
            .count();
  }

  /** Returns the actions' files, in the order in which the document numbers them. */
  public List<EvidenceFile> files() {
    return actions().stream().flatMap(action -> action.files().stream()).toList();
  }

  /** Returns the sentence that says how much there is. */
  public String headline() {
    if (reviews.isEmpty()) {
      return theme()
          .map(name -> "No review in this period has a finding or recommendation on " + name + ".")
          .orElse("No reviews were open in this period.");
    }
    return Plural.count(reviews.size(), "review")
        + ", with "
        + Plural.count(findings(), "finding")
        + " and "
        + Plural.count(actions().size(), "action")
        + theme().map(name -> " on " + name).orElse("")
        + ".";
  }

  /** Returns what an inspector will ask about: late and abandoned work, and what is not known. */
  public List<String> concerns() {
    List<String> concerns = new ArrayList<>();
    addCount(
        concerns, count(ReviewEvidence.Stage.OVERDUE), "action is", "actions are", " overdue.");
    addCount(
        concerns,
        count(ReviewEvidence.Stage.ABANDONED),
        "action was",
        "actions were",
        " closed without being completed.");
    addCount(
        concerns,
        unchecked(),
        "completed action has",
        "completed actions have",
        " not been checked for impact.");
    addCount(
        concerns,
        withoutFindings.size(),
        "review in this period has",
        "reviews in this period have",
        theme().isPresent()
            ? " no findings recorded, so a search by theme may miss what was learnt."
            : " no findings recorded.");
    return concerns;
  }

  private static void addCount(List<String> to, int count, String one, String many, String rest) {
    if (count > 0) {
      to.add(Plural.count(count, one, many) + rest);
    }
  }
}
