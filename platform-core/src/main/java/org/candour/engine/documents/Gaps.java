package org.candour.engine.documents;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.validation.KnownEntry;

/**
 * Lists what clients of older API versions left out of a case and is still missing. The flag on the
 * entry is permanent, but a gap closes once the answer, document or step has been supplied.
 */
public final class Gaps {
  /** Describes a step that publishes and was recorded without a release. */
  public static final String WITHOUT_RELEASE =
      "Recorded without the search for personal details or a second person’s confirmation.";

  private Gaps() {}

  /**
   * Something that an entry lacks.
   *
   * @param step the step that the entry records, if any
   */
  public record Gap(JournalEntry entry, Optional<ReviewStepKey> step, String description) {}

  /** Describes a missing answer or document. */
  public static String without(PathwayQuestion question) {
    return "Recorded without “" + question.field().label() + "”.";
  }

  /** Describes a step that was left out. */
  public static String before(Step step) {
    return "Recorded before “" + step.name() + "”.";
  }

  /** Returns the open gaps, oldest first. */
  public static List<Gap> in(Assessment assessment, List<JournalEntry> journal) {
    List<KnownEntry> entries = KnownEntry.upTo(assessment.knownAt(), journal);
    return entries.stream()
        .filter(KnownEntry::isActive)
        .flatMap(
            known ->
                known.entry().verdict().marks().stream()
                    .filter(flag -> flag.kind() == EntryFlag.Kind.GAP)
                    .filter(
                        flag ->
                            PlanRequirements.filledGaps(known.what(), assessment)
                                .noneMatch(flag.says()::equals))
                    .filter(
                        flag -> supplied(known, assessment, entries).noneMatch(flag.says()::equals))
                    .filter(flag -> !isNamedSince(flag, known, entries))
                    .filter(
                        flag -> !flag.says().equals(WITHOUT_RELEASE) || !isReleased(known, entries))
                    .map(
                        flag ->
                            new Gap(known.entry(), ReviewStepKey.from(known.what()), flag.says())))
        .toList();
  }

  private static boolean isReleased(KnownEntry known, List<KnownEntry> entries) {
    return entries.stream()
        .anyMatch(
            other ->
                other.what() instanceof PublicationEvent.ReleasePublished published
                    && ReviewStepKey.from(known.what())
                        .equals(
                            Optional.of(new ReviewStepKey(published.review(), published.step()))));
  }

  /** Returns the descriptions of the gaps that the entry can no longer have. */
  private static Stream<String> supplied(
      KnownEntry known, Assessment assessment, List<KnownEntry> entries) {
    return ReviewStepKey.from(known.what()).stream()
        .flatMap(
            key ->
                assessment.review(key.review()).stream()
                    .flatMap(
                        review ->
                            Stream.concat(
                                review.steps().stream()
                                    .filter(StepStatus::isDone)
                                    .map(done -> before(done.step())),
                                review.type().step(key.step()).stream()
                                    .flatMap(step -> step.asks().stream())
                                    .filter(
                                        question ->
                                            isSupplied(
                                                question,
                                                known,
                                                new ReviewDocuments(review, entries)))
                                    .map(Gaps::without))));
  }

  private static boolean isSupplied(
      PathwayQuestion question, KnownEntry known, ReviewDocuments documents) {
    if (question.isUpload()) {
      return documents
          .latest(question.field().id(), DocumentBinder.agencyOf(known.what()))
          .isPresent();
    }
    return question.isAnswered(known.what().answers())
        || (question.isDocument() && documents.approved(question.field().id()).isPresent());
  }

  private static boolean isNamedSince(EntryFlag flag, KnownEntry known, List<KnownEntry> entries) {
    return flag.says().equals(Commission.UNNAMED)
        && ReviewStepKey.from(known.what())
            .filter(key -> !Commission.of(entries, key.review()).engagements().isEmpty())
            .isPresent();
  }
}
