package org.candour.engine.participants;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Chair;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.Sitting;
import org.candour.engine.assessment.ReviewStatus;

/**
 * Finds the posts that chair a review's meetings. A chair or vice-chair need not be a member of the
 * body, so its seats do not give them access.
 */
record CaseChairs(ReviewStatus review, Framework framework, Facts facts, LocalDate day) {
  /** Returns the posts that may chair an item still to be decided, and those that chaired one. */
  Stream<String> posts(List<JournalEvent> entries) {
    return entries.stream()
        .flatMap(
            event ->
                event instanceof DecisionScheduled planned
                    ? expected(planned)
                    : event.basedOnSitting().stream().flatMap(this::chaired))
        .distinct();
  }

  /** Where the policy gives a choice of several posts, none is expected in particular. */
  private Stream<String> expected(DecisionScheduled planned) {
    boolean pending =
        review.step(planned.step()).filter(s -> !s.isDone() && s.planned().isPresent()).isPresent();
    return pending
        ? chairAndVice(planned.body()).filter(posts -> posts.size() == 1).flatMap(Set::stream)
        : Stream.empty();
  }

  private Stream<String> chaired(Sitting sitting) {
    return chairAndVice(sitting.body())
        .flatMap(Set::stream)
        .filter(post -> sitting.chairing().stream().anyMatch(chair -> chair.posts().contains(post)))
        .sorted();
  }

  private Stream<Set<String>> chairAndVice(String body) {
    return framework.body(body).stream()
        .map(found -> found.chair().chair(facts, day, framework.register()))
        .flatMap(chair -> Stream.concat(Stream.of(chair), chair.vice().stream()))
        .map(Chair::posts);
  }
}
