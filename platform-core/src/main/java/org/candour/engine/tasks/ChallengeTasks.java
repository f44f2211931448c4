package org.candour.engine.tasks;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.ChallengeRespondents;
import org.candour.engine.challenges.Challenges;

/** Derives a task for each challenge that awaits an answer. */
record ChallengeTasks(CaseFile caseFile, Assessment assessment) {
  List<Task> all() {
    if (assessment.mistake().isPresent()
        || caseFile.journal().active(RetentionEvent.RetentionEnded.class).findAny().isPresent()) {
      return List.of();
    }
    return Challenges.in(caseFile, assessment).open().stream().map(this::task).toList();
  }

  private Task task(Challenge challenge) {
    return new Task(
        challenge.target().map(target -> target.review().review()).orElse(ReviewType.OF_CASE),
        "challenge " + challenge.sequence(),
        Task.Kind.ANSWER_CHALLENGE,
        challenge
            .target()
            .flatMap(ChallengeRespondents.in(caseFile, assessment)::leadAuthor)
            .map(author -> TaskOwner.of(author, "the author"))
            .orElse(TaskOwner.BUSINESS_UNIT),
        "Answer the scrutineer’s challenge",
        new Task.Timing(
            LondonTime.dayOf(challenge.entry().entry().metadata().recorded()),
            Optional.empty(),
            Optional.empty()),
        Task.Rank.FIRST);
  }
}
