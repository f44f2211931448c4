package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.ChallengeRespondents;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.challenges.Decider;

/** Derives a task for each challenge that awaits an answer. */
record ChallengeTasks(CaseFile caseFile, Assessment assessment) {
  /** No policy sets a time limit for the answer, so this is a target and is never overdue. */
  private static final int WORKING_DAYS = 10;

  List<Task> all() {
    if (assessment.mistake().isPresent()
        || caseFile.journal().active(RetentionEvent.RetentionEnded.class).findAny().isPresent()) {
      return List.of();
    }
    return Challenges.in(caseFile, assessment).open().stream().map(this::task).toList();
  }

  private Task task(Challenge challenge) {
    ChallengeRespondents respondents = ChallengeRespondents.in(caseFile, assessment);
    if (challenge.isDisagreement()) {
      Decider decider =
          respondents
              .decider(challenge)
              .among(person -> new AccessRules(caseFile, assessment).of(person).open());
      String subject = challenge.disagreementName();

      return task(
          challenge,
          decider.person().map(person -> TaskOwner.of(person, decider.name())),
          decider.isGroup()
              ? "Record the answer of " + decider.name() + " to " + subject
              : "Answer " + subject);
    }
    return task(
        challenge,
        challenge
            .target()
            .flatMap(respondents::leadAuthor)
            .map(author -> TaskOwner.of(author, "the author")),
        ReviewStepKey.from(challenge.entry().event())
            .flatMap(key -> assessment.step(key.review(), key.step()))
            .map(status -> "Answer the challenge from " + status.step().owner().displayText())
            .orElse("Answer the scrutineer’s challenge"));
  }

  private Task task(Challenge challenge, Optional<TaskOwner> owner, String name) {
    LocalDate raised = LondonTime.dayOf(challenge.entry().entry().metadata().recorded());
    return new Task(
        challenge.target().map(target -> target.review().review()).orElse(ReviewType.OF_CASE),
        Task.stepOf(challenge),
        Task.Kind.ANSWER_CHALLENGE,
        owner.orElse(TaskOwner.BUSINESS_UNIT),
        name,
        new Task.Timing(
            raised,
            Optional.empty(),
            Optional.of(Task.Due.endOf(caseFile.calendar().after(raised, WORKING_DAYS), true))),
        Task.Rank.FIRST);
  }
}
