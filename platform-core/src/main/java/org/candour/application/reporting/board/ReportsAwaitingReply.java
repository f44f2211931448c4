package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
 * listed from the day of sending, and counted in no figure. So is a report that was sent back.
 */
record ReportsAwaitingReply(RequestContext request, ReviewSummaries summaries) {

  private record Wait(ReviewSummary review, Task task) {}

  /** Each list has the longest wait first, and leaves out any case that the reader cannot open. */
  List<PaperBlock> blocks() {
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
    return Stream.of(
            new PaperBlock(
                PaperBlock.Kind.SUMMARY, "Reports that are with an outside body", lines, ""),
            new PaperBlock(
                PaperBlock.Kind.SUMMARY,
                "Reports that an outside body has sent back",
                sentBack(signedOff),
                ""))
        .filter(block -> !block.lines().isEmpty())
        .toList();
  }

  private List<PaperBlock.Line> sentBack(List<ReviewSummary> reviews) {
    record SentBack(ReviewSummary review, Resubmissions rounds) {}
    return reviews.stream()
        .flatMap(
            review ->
                Resubmissions.of(review, request, summaries)
                    .filter(rounds -> rounds.sentAgain().isEmpty())
                    .map(rounds -> new SentBack(review, rounds))
                    .stream())
        .sorted(Comparator.comparing((SentBack back) -> back.rounds().lastAsked()))
        .map(
            back ->
                new SummaryLine(
                        back.review().reference(),
                        "Sent back " + LateBlocks.shortDate(back.rounds().lastAsked()),
                        "The report",
                        "must be resubmitted.",
                        back.rounds().requests() + " " + back.rounds().position(),
                        false)
                    .quoting(List.of(new CountedRow(back.review(), summaries.day()))))
        .toList();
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
    String name = body.inSentence(request.framework());
    return new SummaryLine(
            wait.review().reference(),
            "Sent " + LateBlocks.shortDate(sent),
            "The report",
            sent.isBefore(summaries.day())
                ? "has been with " + name + " for " + SummaryLine.time(sent, summaries.day()) + "."
                : "was sent to " + name + " today.",
            "No reply is recorded."
                + Resubmissions.of(wait.review(), request, summaries)
                    .map(rounds -> " " + rounds.requests())
                    .orElse(""),
            false)
        .quoting(List.of(new CountedRow(wait.review(), summaries.day())));
  }
}
