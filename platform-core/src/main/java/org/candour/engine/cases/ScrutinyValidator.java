package org.candour.engine.cases;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a scrutineer's notes on a case and the answers to challenges. Apart from steps that the
 * framework assigns to them, a scrutineer writes nothing else in a case. This separation is the
 * product's rule, not a partnership's.
 */
public final class ScrutinyValidator {
  private ScrutinyValidator() {}

  static void validate(
      ScrutinyEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (event instanceof ScrutinyNoted scrutinyNoted) {
      validateNote(scrutinyNoted, context, result);
    } else if (event instanceof ChallengeAnswered challengeAnswered) {
      validateAnswer(challengeAnswered, context, caseFile, result);
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
  }

  private static void validateNote(
      ScrutinyNoted scrutinyNoted, CaseContext context, ValidationResult result) {
    if (!context.isScrutineer()) {
      result.addViolation(
          Reason.authority("Only the scrutineer can record observations, challenges and findings.")
              .withRemedy("Add what you know to the case details or to your return."));
    }
    requireText(scrutinyNoted.answers(), "Enter your observation, challenge or finding.", result);
  }

  private static void validateAnswer(
      ChallengeAnswered challengeAnswered,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    if (!context.isBusinessUnit() && !isDecisionMaker(context)) {
      result.addViolation(
          Reason.authority(
                  "Only the business unit or the decision makers can respond to a"
                      + " scrutineer’s challenge.")
              .withRemedy("Ask the business unit to record the response."));
    }
    Journal journal = caseFile.journal().asOf(context.assessment().knownAt());
    Optional<KnownEntry> challenge = journal.find(challengeAnswered.place());
    if (challenge.filter(ScrutinyValidator::isChallenge).isEmpty()) {
      result.addViolation(
          Reason.integrity("place", "That challenge is not part of this case.")
              .withRemedy("Select one of this case’s challenges."));
    } else if (isAnswered(challengeAnswered.place(), journal)) {
      result.addViolation(
          Reason.integrity("place", "That challenge already has a response.")
              .withRemedy("If the response is wrong, correct that entry."));
    }
    requireText(challengeAnswered.answers(), "Enter the partnership’s response.", result);
  }

  /** Returns whether the caller owns an outstanding decision in the case. */
  private static boolean isDecisionMaker(CaseContext context) {
    return context.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step() instanceof Step.Decision && !step.isDone())
        .flatMap(step -> step.takenBy(context.assessment().facts()).stream())
        .anyMatch(context::holds);
  }

  /** Open challenges must be answered before a decision is taken. */
  static void beforeDeciding(CaseContext context, CaseFile caseFile, ValidationResult result) {
    int open = countUnanswered(caseFile.journal().asOf(context.assessment().knownAt()));
    if (open > 0 && context.reported()) {
      result.note(
          Optional.empty(),
          "A scrutineer’s challenge was still unanswered when this was recorded.");
    } else if (open > 0) {
      result.addViolation(
          Reason.integrity(
                  "challenge",
                  Plural.choose(
                      open,
                      "A challenge from the scrutineer needs a response.",
                      open + " challenges from the scrutineer need a response."))
              .withRemedy("Respond on the case’s Scrutiny page first."));
    }
  }

  /** A challenge must be answered before its text is erased. */
  static void validateErasure(
      ValuesErased valuesErased, CaseFile caseFile, ValidationResult result) {
    Journal journal = caseFile.journal();
    boolean open =
        journal.known().stream()
            .filter(
                k ->
                    valuesErased.erased().stream()
                        .anyMatch(erasure -> erasure.place() == k.sequence()))
            .anyMatch(k -> isChallenge(k) && !isAnswered(k.sequence(), journal));
    if (open) {
      result.addViolation(
          Reason.integrity("values", "This challenge from the scrutineer needs a response.")
              .withRemedy("Respond on the case’s Scrutiny page first."));
    }
  }

  /** Counts a case's unanswered challenges. */
  public static int countUnanswered(Journal journal) {
    return (int)
        journal.known().stream()
            .filter(k -> isChallenge(k) && !isAnswered(k.sequence(), journal))
            .count();
  }

  /** Counts a case's current scrutineer's notes. */
  public static int countNotes(Journal journal) {
    return (int) journal.activeEntries(ScrutinyNoted.class).count();
  }

  private static boolean isChallenge(KnownEntry known) {
    return known.isActive()
        && known.event() instanceof ScrutinyNoted note
        && note.note() == Note.CHALLENGE;
  }

  private static boolean isAnswered(long sequence, Journal journal) {
    return journal.active(ChallengeAnswered.class).anyMatch(answer -> answer.place() == sequence);
  }

  private static void requireText(
      Map<String, Value> answers, String asked, ValidationResult result) {
    boolean hasText =
        answers.get(ScrutinyNoted.TEXT) instanceof Value.Text text && !text.text().isBlank();
    if (!hasText) {
      result.addViolation(Reason.input(ScrutinyNoted.TEXT, asked));
    }
  }
}
