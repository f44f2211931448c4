package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.validation.Authority;

/**
 * Tells the scrutineer that their challenge has been answered. The email does not say which answer
 * was given.
 */
public record ChallengeNotifier(MailEnqueuer context) {

  private static final String KEY_PREFIX = "challenge-answered#";

  private static boolean isAnswer(JournalEvent event) {
    return event instanceof ScrutinyEvent.ChallengeAnswered
        || event instanceof ScrutinyEvent.DecisionReopened;
  }

  /** Queues an email for each challenge that one of the new entries answers. */
  public void enqueue(
      String caseId, CaseFile caseFile, Assessment after, List<JournalEntry> appended) {
    for (JournalEntry entry : appended) {
      if (isAnswer(entry.event())) {
        Challenges.in(caseFile, after).all().stream()
            .filter(
                challenge ->
                    challenge
                        .answer()
                        .filter(given -> given.sequence() == entry.sequence())
                        .isPresent())
            .forEach(
                challenge ->
                    context.enqueue(
                        recipients(challenge, caseFile, after),
                        MailKind.YOURS,
                        caseId,
                        KEY_PREFIX + challenge.sequence(),
                        Long.toString(entry.sequence())));
      }
    }
  }

  /** Whether a scrutineer who should hear of the answer to a challenge cannot be emailed. */
  public boolean cannotReach(LoadedCase loaded, long challenge, boolean hasServer) {
    return Challenges.in(loaded.caseFile(), loaded.assessment()).find(challenge).stream()
        .flatMap(found -> recipients(found, loaded.caseFile(), loaded.assessment()).stream())
        .anyMatch(person -> !hasServer || !context.reachablePeople().contains(person));
  }

  /**
   * Returns its author. Today's scrutineers hear instead if the author has left, or recorded it on
   * their behalf. The national Panel's disagreement is no scrutineer's.
   */
  private List<PersonId> recipients(Challenge challenge, CaseFile caseFile, Assessment assessment) {
    if (challenge.isFromPanel()) {
      return List.of();
    }
    Authority authority = context.authority();
    PersonId author = challenge.author().person();
    Stream<PersonId> scrutineers =
        authority.scrutinises(author)
            ? Stream.of(author)
            : authority.people().distinct().filter(authority::scrutinises);
    AccessRules access = new AccessRules(caseFile, assessment);
    return scrutineers
        .filter(person -> !context.sender().equals(Optional.of(person)) && access.of(person).open())
        .toList();
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the challenge or its answer has been withdrawn. */
  static Optional<MailItem> render(OutboxRow row, String reference, LoadedCase loaded) {
    return Challenges.in(loaded.caseFile(), loaded.assessment())
        .find(Long.parseLong(row.about().substring(KEY_PREFIX.length())))
        .flatMap(Challenge::answer)
        .map(
            answer ->
                MailItem.of(
                    MailKind.YOURS,
                    "Your challenge has been answered (" + reference + ")",
                    "We have answered the challenge that you raised as scrutineer.",
                    MailItem.Link.to("Read the answer", "cases", reference, "scrutiny")));
  }
}
