package org.candour.engine.documents;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.engine.validation.KnownEntry;

/** Tells whether a return that claims to have information has any. */
public final class ReturnContent {
  private ReturnContent() {}

  /**
   * Whether the agency could have sent a nil return instead, and no compulsory question would
   * report the lack.
   */
  public static boolean isExpected(
      ProgressEvent.StepDone sent, Step.Obligation duty, ReviewType type) {
    return sent.agency().isPresent()
        && duty.answers().size() > 1
        && !duty.agreedFirst()
        && !duty.askedQuestions().isEmpty()
        && sent.answer().equals(Optional.of(duty.answers().get(0).id()))
        && duty.askedQuestions().stream()
            .filter(
                question ->
                    question.onlyFor().isEmpty()
                        || question.onlyFor().contains(sent.answer().orElse("")))
            .allMatch(
                question ->
                    question
                        .rule()
                        .filter(rule -> rule.level().compareTo(Enforcement.WARN) < 0)
                        .isEmpty())
        && type.asksForReturn(duty);
  }

  /** Whether the return has an answer, or its agency has attached a file to it. */
  public static boolean isPresent(ProgressEvent.StepDone sent, List<KnownEntry> entries) {
    return !sent.answers().values().stream().allMatch(ReturnContent::isBlank)
        || entries.stream()
            .anyMatch(
                entry ->
                    entry.isActive()
                        && entry.event() instanceof FileEvent.FileAttached file
                        && file.of().equals(ReviewStepKey.from(sent))
                        && file.agency().equals(sent.agency()));
  }

  /** A stray character, such as a full stop typed to get past a question, is not an answer. */
  public static boolean isBlank(Value value) {
    return (value.open() instanceof Value.Text text
            && text.text().codePoints().filter(Character::isLetterOrDigit).count() < 2)
        || (value.open() instanceof Value.Rows rows && rows.rows().isEmpty());
  }
}
