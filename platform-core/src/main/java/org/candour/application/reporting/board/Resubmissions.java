package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.RequestedChanges;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;

/**
 * The times that an outside body has sent back a report which is still unpublished.
 *
 * @param body its name within a sentence
 * @param asked the days of its requests, oldest first. There is at least one
 * @param sentAgain empty while the report is being rewritten
 */
record Resubmissions(String body, List<LocalDate> asked, Optional<LocalDate> sentAgain) {

  /** Empty if there are none, or the reader cannot open the case. */
  static Optional<Resubmissions> of(
      ReviewSummary review, RequestContext request, ReviewSummaries summaries) {
    if (review.imported()
        || review.signedOff().isEmpty()
        || review.published().isPresent()
        || !summaries.canOpen(review)
        || request.data().history().versions().stream()
            .flatMap(version -> version.pathway(review.type()).stream())
            .allMatch(type -> OutsideApproval.in(type).isEmpty())) {
      return Optional.empty();
    }
    var loaded = request.load(review.subject());
    ReviewStatus status = loaded.assessment().review(review.review()).orElse(null);
    List<RequestedChanges> requests =
        status == null
            ? List.of()
            : RequestedChanges.in(status, loaded.caseFile().journal().known())
                .filter(RequestedChanges::isResubmission)
                .toList();
    if (status == null || requests.isEmpty()) {
      return Optional.empty();
    }
    OutsideApproval latest = requests.get(requests.size() - 1).approval();
    return Optional.of(
        new Resubmissions(
            OwingParty.of(latest.reply().owner()).inSentence(request.framework()),
            requests.stream()
                .filter(each -> each.approval().includes(latest.reply().id()))
                .map(each -> each.entry().happened().day())
                .toList(),
            status
                .step(latest.sending().id())
                .filter(sending -> sending.state() == StepStatus.State.MET)
                .flatMap(StepStatus::met)
                .map(EventTime::day)));
  }

  LocalDate lastAsked() {
    return asked.get(asked.size() - 1);
  }

  /** Says who asked, and when. */
  String requests() {
    return "%s asked on %s for the report to be resubmitted."
        .formatted(
            Sentence.capitalise(body), Sentence.and(asked.stream().map(Sentence::day).toList()));
  }

  /** Says what has happened since the latest request. */
  String position() {
    return sentAgain
        .map(day -> "It was sent again on " + Sentence.day(day) + ", and is not published.")
        .orElse("It has not been sent again.");
  }
}
