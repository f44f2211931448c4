package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.tasks.PartnershipTasks;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/**
 * Tells a board how long each report has been with an outside body. That is not late work, so it is
 * listed from the day of sending, and counted in no figure.
 */
record ReportsAwaitingReply(RequestContext request, ReviewSummaries summaries) {

  private record Wait(ReviewSummary review, Task task) {}

  /** Returns the longest wait first. It leaves out any case that the reader cannot open. */
  Optional<PaperBlock> block() {
    List<ReviewSummary> signedOff =
        summaries.reviews().stream()
            .filter(row -> !row.imported() && row.isRunning() && row.signedOff().isPresent())
            .filter(row -> summaries.canOpen(row) && replies(row).findAny().isPresent())
            .toList();
    Set<String> steps = signedOff.stream().flatMap(this::replies).collect(Collectors.toSet());
    Map<String, List<Task>> tasks =
        PartnershipTasks.of(request)
            .atSteps(signedOff.stream().map(ReviewSummary::subject).distinct().toList(), steps);
    List<PaperBlock.Line> lines =
        signedOff.stream()
            .flatMap(
                review ->
                    tasks.getOrDefault(review.subject(), List.of()).stream()
                        .filter(task -> task.kind() == Task.Kind.RECORD_REPLY)
                        .filter(task -> task.review().equals(review.review()))
                        .map(task -> new Wait(review, task)))
            .sorted(
                Comparator.comparing((Wait wait) -> wait.task().timing().since())
                    .thenComparing(wait -> wait.review().reference()))
            .map(this::line)
            .toList();
    return Optional.of(
            new PaperBlock(
                PaperBlock.Kind.SUMMARY, "Reports that are with an outside body", lines, ""))
        .filter(block -> !lines.isEmpty());
  }

  /** Returns the ids of the steps that record such a reply, in any version of the policy. */
  private Stream<String> replies(ReviewSummary review) {
    return request.data().history().versions().stream()
        .flatMap(version -> version.pathway(review.type()).stream())
        .flatMap(type -> OutsideApproval.in(type).stream())
        .map(approval -> approval.reply().id());
  }

  private PaperBlock.Line line(Wait wait) {
    LocalDate sent = wait.task().timing().since();
    OwingParty body = OwingParty.of(new Owner.Outside(wait.task().owner().name()));
    String time =
        sent.isBefore(summaries.day())
            ? "for " + SummaryLine.time(sent, summaries.day())
            : "since today";
    return new SummaryLine(
            wait.review().reference(),
            "Sent " + LateBlocks.shortDate(sent),
            "The report",
            "has been with " + body.inSentence(request.framework()) + " " + time + ".",
            "No reply is recorded.",
            false)
        .quoting(List.of(new CountedRow(wait.review(), summaries.day())));
  }
}
