package org.candour.engine.cases;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.ChallengeAnswered;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.journal.Happening.ScrutinyNoted.Note;
import org.candour.journal.Happening.ValuesErased;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Validates a scrutineer's notes on a case and the answers to challenges. Apart from steps that the
 * framework assigns to them, a scrutineer writes nothing else in a case. This separation is the
 * product's rule, not a partnership's.
 */
public final class ScrutinyJudge {
  private ScrutinyJudge() {}

  static void noted(ScrutinyNoted it, CaseContext context, Judgement judgement) {
    if (!context.scrutinises()) {
      judgement.against(
          Reason.authority("Observations, challenges and findings are for the scrutineer.")
              .toMend("Record what you know as a fact or an answer of the case."));
    }
    says(it.answers(), "Say what you observed, challenge or found.", judgement);
  }

  static void answered(
      ChallengeAnswered it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    if (!context.runs() && !decides(context)) {
      judgement.against(
          Reason.authority(
                  "A scrutineer's challenge is answered by the business unit, or by whoever"
                      + " decides.")
              .toMend("Ask the business unit to record the answer."));
    }
    List<KnownEntry> known = KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal());
    Optional<KnownEntry> challenge =
        known.stream().filter(k -> k.place() == it.place()).findFirst();
    if (challenge.filter(ScrutinyJudge::isChallenge).isEmpty()) {
      judgement.against(
          Reason.integrity("place", "There is no such challenge in this case.")
              .toMend("Choose one of the challenges of this case."));
    } else if (isAnswered(it.place(), known)) {
      judgement.against(
          Reason.integrity("place", "That challenge has been answered already.")
              .toMend("If the answer was wrong, correct the entry that holds it."));
    }
    says(it.answers(), "Say what the partnership answers.", judgement);
  }

  /** Returns whether the caller owns an outstanding decision in the case. */
  private static boolean decides(CaseContext context) {
    return context.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step() instanceof Step.Decision && !step.isDone())
        .flatMap(step -> step.takenBy(context.assessment().facts()).stream())
        .anyMatch(context::holds);
  }

  /** Open challenges must be answered before a decision is taken. */
  static void beforeDeciding(CaseContext context, CaseFile caseFile, Judgement judgement) {
    int open = unanswered(KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()));
    if (open > 0 && context.reported()) {
      judgement.note(
          Optional.empty(),
          "A challenge of the scrutineer had not been answered when this was said.");
    } else if (open > 0) {
      judgement.against(
          Reason.integrity(
                  "challenge",
                  open == 1
                      ? "A challenge of the scrutineer has not been answered."
                      : open + " challenges of the scrutineer have not been answered.")
              .toMend("Answer it first, on the page “Scrutiny” of this case."));
    }
  }

  /** A challenge must be answered before its text is erased. */
  static void erased(ValuesErased it, CaseFile caseFile, Judgement judgement) {
    List<KnownEntry> known = KnownEntry.upTo(Instant.MAX, caseFile.journal());
    boolean open =
        known.stream()
            .filter(k -> it.erased().stream().anyMatch(one -> one.place() == k.place()))
            .anyMatch(k -> isChallenge(k) && !isAnswered(k.place(), known));
    if (open) {
      judgement.against(
          Reason.integrity("values", "This challenge of the scrutineer has not been answered.")
              .toMend("Answer it first, on the page “Scrutiny” of this case."));
    }
  }

  /** Counts a case's unanswered challenges. */
  public static int unanswered(List<KnownEntry> known) {
    return (int)
        known.stream().filter(k -> isChallenge(k) && !isAnswered(k.place(), known)).count();
  }

  /** Counts a case's current scrutineer's notes. */
  public static int notes(List<KnownEntry> known) {
    return (int)
        known.stream().filter(k -> k.stands() && k.what() instanceof ScrutinyNoted).count();
  }

  private static boolean isChallenge(KnownEntry known) {
    return known.stands()
        && known.what() instanceof ScrutinyNoted note
        && note.note() == Note.CHALLENGE;
  }

  private static boolean isAnswered(long place, List<KnownEntry> known) {
    return known.stream()
        .anyMatch(
            k ->
                k.stands()
                    && k.what() instanceof ChallengeAnswered answer
                    && answer.place() == place);
  }

  private static void says(Map<String, Value> answers, String asked, Judgement judgement) {
    boolean said =
        answers.get(ScrutinyNoted.TEXT) instanceof Value.Text text && !text.text().isBlank();
    if (!said) {
      judgement.against(Reason.input(ScrutinyNoted.TEXT, asked));
    }
  }
}
