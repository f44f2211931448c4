package org.candour.application.common.projection;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Finds when time alone may next change who has access to a case, or whose turn it is. That happens
 * when silence is taken as an answer, when a chair passes from one post to the next, and when a
 * round of comments closes.
 */
final class ProjectionExpiry {
  private ProjectionExpiry() {}

  static Optional<Instant> of(CaseFile caseFile, Assessment assessment) {
    Stream<Instant> inReviews =
        assessment.all().stream()
            .flatMap(
                review -> Stream.concat(silences(review), rotations(caseFile, assessment, review)));
    Stream<Instant> closings =
        caseFile
            .journal()
            .active(CommentEvent.DraftCirculated.class)
            .map(round -> LondonTime.endOf(round.closes()));
    return Stream.concat(inReviews, closings)
        .filter(assessment.about()::isBefore)
        .min(Comparator.naturalOrder());
  }

  private static Stream<Instant> silences(ReviewStatus review) {
    return review.steps().stream()
        .filter(
            step ->
                step.step() instanceof Step.Endorsement endorsement
                    && endorsement.deemedOutcome().isPresent())
        .filter(step -> step.state() == StepStatus.State.OPEN)
        .flatMap(step -> step.due().stream())
        .flatMap(due -> due.dueBefore().stream());
  }

  private static Stream<Instant> rotations(
      CaseFile caseFile, Assessment assessment, ReviewStatus review) {
    LocalDate today = LondonTime.dayOf(assessment.about());
    return caseFile.frameworkOf(review).stream()
        .flatMap(framework -> framework.bodies().values().stream())
        .map(Constitution::body)
        .flatMap(
            body ->
                body.chair().nextChangeOfPost(today).filter(day -> involves(review, body)).stream())
        .map(LondonTime::startOf);
  }

  private static boolean involves(ReviewStatus review, Body body) {
    return review.steps().stream()
        .map(step -> step.step().owner())
        .anyMatch(
            owner ->
                (owner instanceof Owner.ChairOf chair && chair.body().equals(body.id()))
                    || (owner instanceof Owner.OfBody group && group.body().equals(body.id())));
  }
}
