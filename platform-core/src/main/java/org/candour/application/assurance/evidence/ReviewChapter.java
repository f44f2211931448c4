package org.candour.application.assurance.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ReviewSummary;

/** The part of the evidence that follows one review from its findings to their impact. */
record ReviewChapter(
    ReviewEvidence review, Evidence evidence, Map<String, EvidenceArchive.Entry> files) {
  static String publication(ReviewEvidence review) {
    return review
        .published()
        .map(day -> "Published " + LondonTime.formatShort(day))
        .orElse("Not published");
  }

  /** Returns sentences on when it began, what was decided and whether it has ended. */
  static List<String> history(ReviewEvidence review) {
    ReviewSummary summary = review.summary();
    if (summary.kind() == ReviewSummary.Kind.IMPORTED_PLAN) {
      return List.of();
    }
    List<String> sentences = new ArrayList<>();
    sentences.add("Referred " + LondonTime.formatShort(summary.referred()) + ".");
    summary
        .decision()
        .ifPresent(made -> sentences.add(Sentence.withFullStop("Decision: " + made.label())));
    sentences.add(
        summary
            .ended()
            .map(day -> "Ended " + LondonTime.formatShort(day) + ".")
            .orElse("Still open."));
    if (summary.imported()) {
      sentences.add("Imported from earlier records.");
    }
    return sentences;
  }

  List<Passage> passages() {
    List<Passage> passages = new ArrayList<>();
    passages.add(new Passage.Chapter(review.reference() + ": " + evidence.nameOf(review), false));
    passages.add(
        new Passage.RunIn(publication(review) + ".", " " + String.join(" ", history(review))));
    passages.add(new Passage.Heading("Findings"));
    passages.add(
        review.findings().isEmpty()
            ? new Passage.Words("There are no findings to show.")
            : new Passage.Labelled(review.findings().stream().map(this::finding).toList()));
    List<ReviewEvidence.Action> rest = new ArrayList<>(review.actions());
    for (ReviewEvidence.Recommendation made : review.recommendations()) {
      List<ReviewEvidence.Action> actions =
          rest.stream().filter(action -> action.recommendation().equals(made.id())).toList();
      rest.removeAll(actions);
      passages.add(new Passage.Heading("Recommendation " + made.number()));
      passages.add(new Passage.Words(made.text()));
      for (ReviewEvidence.EarlierWording was : made.earlier()) {
        passages.add(
            new Passage.RunIn(
                "Reworded on " + LondonTime.format(was.until()) + ".", " It was: " + was.text()));
      }
      if (!made.response().isEmpty()) {
        passages.add(new Passage.RunIn("Response:", " " + made.response() + ". " + made.reason()));
      }
      if (!actions.isEmpty()) {
        passages.add(actions(actions));
      } else if (made.reason().isEmpty()) {
        passages.add(new Passage.Words("No action is recorded for this recommendation."));
      }
    }
    if (!rest.isEmpty()) {
      passages.add(
          new Passage.Heading(review.recommendations().isEmpty() ? "Actions" : "Other actions"));
      passages.add(actions(rest));
    }
    if (review.otherActions() > 0) {
      passages.add(
          new Passage.Note(
              Plural.count(review.otherActions(), "more action", "more actions")
                  + " from this review"
                  + Plural.choose(review.otherActions(), " is", " are")
                  + " not linked to this theme, and not shown."));
    }
    return passages;
  }

  private Passage.Labelled.Row finding(ReviewEvidence.Finding finding) {
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Words(finding.text())));
    addLine(passages, "Themes", String.join("; ", evidence.themes().names(finding.themes())));
    List<String> responses =
        Stream.concat(
                review.recommendations().stream()
                    .filter(made -> finding.addressedBy().contains(made.id()))
                    .map(made -> "recommendation " + made.number()),
                review.actions().stream()
                    .filter(action -> finding.addressedBy().contains(action.id()))
                    .map(action -> "action " + action.number()))
            .toList();
    if (!responses.isEmpty()) {
      addLine(passages, "Led to", Sentence.capitalise(Sentence.and(responses)));
    } else if (!review.summary().imported() && !finding.goodPractice()) {
      // An imported finding cannot have links, so their absence says nothing.
      addLine(passages, "Led to", "No recommendation or action is linked to this finding");
    }
    List<String> marks = new ArrayList<>();
    if (finding.goodPractice()) {
      marks.add("Good practice");
    }
    if (finding.repeated()) {
      marks.add("Also found in an earlier review");
    }
    return new Passage.Labelled.Row(
        "Finding " + finding.number(), true, String.join(". ", marks), passages);
  }

  private Passage actions(List<ReviewEvidence.Action> actions) {
    return new Passage.Labelled(actions.stream().map(this::action).toList());
  }

  private Passage.Labelled.Row action(ReviewEvidence.Action action) {
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Words(action.text())));
    addLine(passages, "Owner", action.owner());
    addLine(passages, "Dates", dates(action.standing()));
    addLine(
        passages,
        action.subject().equals(review.summary().subject()) && review.summary().imported()
            ? "Notes"
            : "Latest report",
        action.progress());
    addLine(passages, "Measure of success", action.impact().measure());
    addLine(passages, "Impact", impact(action));
    action
        .files()
        .forEach(file -> passages.add(file(Objects.requireNonNull(files.get(file.id())))));
    boolean overdue = action.standing().stage() == ReviewEvidence.Stage.OVERDUE;
    return new Passage.Labelled.Row(
        "Action " + action.number(),
        true,
        (overdue ? "Overdue. " : "") + action.standing().label(),
        overdue,
        passages);
  }

  private static String dates(ReviewEvidence.Standing standing) {
    List<String> sentences = new ArrayList<>();
    standing
        .due()
        .ifPresent(
            due ->
                sentences.add(
                    "Due "
                        + LondonTime.format(due.first())
                        + (due.current().equals(due.first())
                            ? "."
                            : ", and moved to " + LondonTime.format(due.current()) + ".")));
    standing.done().ifPresent(day -> sentences.add("Final report " + LondonTime.format(day) + "."));
    return String.join(" ", sentences);
  }

  /** Only work that was completed can have an impact to check. */
  private static String impact(ReviewEvidence.Action action) {
    ReviewEvidence.Impact impact = action.impact();
    if (impact.result().isEmpty() && action.standing().stage() != ReviewEvidence.Stage.COMPLETED) {
      return "";
    }
    List<String> sentences = new ArrayList<>();
    sentences.add(
        impact.result().map(result -> result.label()).orElse("Not checked")
            + impact.checked().map(day -> " (checked " + LondonTime.format(day) + ")").orElse("")
            + ".");
    if (!impact.evidence().isEmpty()) {
      sentences.add(Sentence.withFullStop(impact.evidence()));
    }
    impact.due().ifPresent(day -> sentences.add("Check due " + LondonTime.format(day) + "."));
    return String.join(" ", sentences);
  }

  private static Passage file(EvidenceArchive.Entry entry) {
    return new Passage.RunIn(
        "File " + entry.number() + (entry.included() ? ":" : ", not sent:"),
        " " + entry.name() + (entry.note().isEmpty() ? "" : ". " + entry.note() + "."));
  }

  private static void addLine(List<Passage> passages, String label, String text) {
    if (!text.isBlank()) {
      passages.add(new Passage.RunIn(label + ":", " " + text));
    }
  }
}
