package org.candour.web.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.DisagreementAccount;
import org.candour.application.reviews.reports.ReviewRecord;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.tasks.AmendmentTask;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.common.form.AnswerLine;

/**
 * A decision or recommendation that a later step responds to, as far as the reader may see it.
 *
 * @param made when it was made and by whom, and any warning or departure from the procedure
 * @param answers the reasons and other answers recorded with it
 */
public record EarlierDecision(String name, String outcome, String made, List<AnswerLine> answers) {

  /**
   * Returns the decision that an endorsement is on, or those that a decision directly follows, and
   * then any disagreement that it is to settle. The author of a document gets the decision that
   * sent it back.
   */
  public static List<EarlierDecision> answeredBy(CaseView view, ReviewStatus review, String step) {
    return Stream.of(
            decisions(view, review, step),
            disagreements(view, review, step),
            sentBack(view, review, step))
        .flatMap(found -> found)
        .toList();
  }

  public EarlierDecision in(ReviewStatus review) {
    return new EarlierDecision(ReviewName.of(review) + ". " + name, outcome, made, answers);
  }

  private static Stream<EarlierDecision> disagreements(
      CaseView view, ReviewStatus review, String step) {
    return review.step(step).filter(status -> status.escalationPosition().isPresent()).stream()
        .flatMap(
            status ->
                ReviewRecord.current(view, review).disagreements(status).stream()
                    .map(stage -> of(stage, status.step())));
  }

  private static EarlierDecision of(DisagreementAccount stage, Step step) {
    List<AnswerLine> lines = new ArrayList<>();
    if (!stage.dissenters().isEmpty()) {
      lines.add(new AnswerLine("Who disagreed", Sentence.and(stage.dissenters())));
    }
    if (!stage.reasons().isEmpty()) {
      lines.add(new AnswerLine("Reasons for the disagreement", stage.reasons()));
    }
    Map<String, Value> proposed = stage.disagreement().proposedAnswers();
    for (PathwayQuestion question : step.questions()) {
      Field field = question.field();
      if (proposed.containsKey(field.id())) {
        lines.add(
            new AnswerLine(
                "Proposed: " + field.label(), field.displayText(proposed.get(field.id()))));
      }
    }
    return new EarlierDecision(
        stage.proposed().isPresent() ? "Proposed but not agreed" : "Not agreed",
        stage.proposed().orElse(step.name()),
        stage.summary(),
        lines);
  }

  private static Stream<EarlierDecision> decisions(
      CaseView view, ReviewStatus review, String step) {
    return review.type().step(step).stream()
        .flatMap(EarlierDecision::earlierSteps)
        .distinct()
        .flatMap(id -> review.step(id).stream())
        .filter(earlier -> earlier.step() instanceof Step.Decision)
        .filter(earlier -> earlier.outcomeLabel().isPresent() && earlier.met().isPresent())
        .flatMap(StepStatus::attributed)
        .map(earlier -> of(view, review, earlier));
  }

  /** Returns the decision that sent back a document of this step, until it is handed in again. */
  public static Stream<EarlierDecision> sentBack(CaseView view, ReviewStatus review, String step) {
    return ReviewDocument.of(review.type()).stream()
        .filter(document -> document.step().id().equals(step))
        .flatMap(
            document -> ReviewDocuments.of(review, view.history()).sentBackBy(document).stream())
        .distinct()
        .map(entry -> of(view, review, asDecided(view, review, entry)));
  }

  /** Returns the decision or the outside body's reply that asks for changes to a document. */
  public static List<EarlierDecision> askingForChanges(
      CaseView view, ReviewStatus review, ReviewDocument document) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    return ReviewDocuments.of(review, view.history())
        .sentBackBy(document)
        .map(entry -> asDecided(view, review, entry))
        .or(() -> AmendmentTask.replyAbout(document, review, view.history(), today))
        .map(decision -> of(view, review, decision).withMissingLetters(view, review, decision))
        .stream()
        .toList();
  }

  /** Says that a reply had no letter, so that the letter of an earlier one is not taken for it. */
  private EarlierDecision withMissingLetters(CaseView view, ReviewStatus review, StepStatus reply) {
    List<AnswerLine> lines = new ArrayList<>(answers);
    reply
        .sequence()
        .filter(view::showsAnswers)
        .filter(any -> OutsideApproval.repliedAt(review.type(), reply.step().id()).isPresent())
        .flatMap(Journal.of(view.history())::find)
        .ifPresent(
            entry ->
                reply.step().questions().stream()
                    .filter(PathwayQuestion::isDocument)
                    .map(PathwayQuestion::field)
                    .filter(field -> !entry.event().answers().containsKey(field.id()))
                    .forEach(
                        field ->
                            lines.add(
                                new AnswerLine(field.label(), "None came with this reply."))));
    return new EarlierDecision(name, outcome, made, lines);
  }

  /** Sending back reopens the sign-off, so its present status no longer holds the decision. */
  private static StepStatus asDecided(CaseView view, ReviewStatus review, KnownEntry entry) {
    String step = ReviewStepKey.from(entry.event()).orElseThrow().step();
    String outcome = ReviewJournalIndex.outcomeOf(entry.event()).orElse("");
    return StepStatus.met(
        review.type().step(step).orElseThrow(),
        entry,
        outcome,
        view.formatter().choice(review.review(), step, outcome));
  }

  private static Stream<String> earlierSteps(Step step) {
    if (step instanceof Step.Endorsement endorsement) {
      return Stream.of(endorsement.of());
    }
    return step instanceof Step.Decision
        ? Stream.concat(step.guard().after().stream(), step.guard().either().stream())
            .map(StepGuard.After::step)
        : Stream.empty();
  }

  private static EarlierDecision of(CaseView view, ReviewStatus review, StepStatus decision) {
    ReviewRecord record = ReviewRecord.current(view, review);
    List<AnswerLine> lines = new ArrayList<>();
    if (view.reads(review.review())
        && view.unseen().stream().noneMatch(hidden -> hidden.step().equals(decision.step()))) {
      record.dissent(decision).ifPresent(text -> lines.add(new AnswerLine("Who disagreed", text)));
    }
    record.answers(decision).forEach(a -> lines.add(new AnswerLine(a.field().label(), a.text())));
    record
        .departure(decision)
        .ifPresent(
            reason -> lines.add(new AnswerLine("Reason for not following the procedure", reason)));
    return new EarlierDecision(
        decision.step().name(),
        decision.outcomeLabel().orElseThrow(),
        "Made on "
            + LondonTime.format(decision.met().orElseThrow().day())
            + decision
                .original()
                .takenBy(view.assessment().facts())
                .map(by -> " by " + by.displayText())
                .orElse("")
            + "."
            + view.history().stream()
                .filter(entry -> decision.sequence().equals(Optional.of(entry.sequence())))
                .flatMap(entry -> view.formatter().flags(entry).stream())
                .filter(
                    flag ->
                        flag.kind() == EntryFlag.Kind.NOTE
                            || flag.kind() == EntryFlag.Kind.OVERRIDDEN)
                .map(flag -> " " + flag.says())
                .collect(Collectors.joining()),
        lines);
  }
}
