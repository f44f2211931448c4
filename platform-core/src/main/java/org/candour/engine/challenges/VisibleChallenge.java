package org.candour.engine.challenges;

import java.util.List;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Journal;

/** A challenge that a reader may see, and whether they can answer it now, or by deciding again. */
public record VisibleChallenge(Challenge challenge, boolean canAnswer, boolean canDecideAgain) {
  /** Returns those among the entries that are visible to the reader. */
  public static List<VisibleChallenge> in(
      CaseFile caseFile, Assessment whole, List<JournalEntry> visible, PersonId reader) {
    ChallengeRespondents respondents = ChallengeRespondents.in(caseFile, whole);
    return new Challenges(Journal.of(visible), whole, caseFile.frameworks())
        .all().stream()
            .map(
                challenge -> {
                  boolean canAnswer = challenge.isOpen() && respondents.includes(reader, challenge);
                  return new VisibleChallenge(
                      challenge,
                      canAnswer,
                      canAnswer
                          && new DecidingAgain(caseFile.journal(), whole)
                              .refusal(challenge)
                              .isEmpty());
                })
            .toList();
  }
}
