package org.candour.web.reviews.commission;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.CaseParticipants;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.reviews.documents.DocumentUrls;

/**
 * A reviewer's view of their own review: what they owe, and what they have to read.
 *
 * @param drafts the documents that the reviewer writes, with the comments to answer
 * @param reading the parts of the case that a reviewer works from
 */
public record WorkspacePanel(
    String id,
    String name,
    List<Item> tasks,
    List<Item> drafts,
    List<Item> reading,
    List<RequestLine> requests) {
  /** A link, with a line about its status. The URL is empty if there is nothing to open. */
  public record Item(String name, String href, String status) {}

  static WorkspacePanel of(
      CaseView view, CommissionView.OfReview review, List<DocumentView> documents) {
    Map<Boolean, List<Item>> byAuthor =
        documents.stream()
            .filter(document -> document.review().equals(review.id()))
            .collect(
                Collectors.partitioningBy(
                    DocumentView::mayManage,
                    Collectors.mapping(document -> document(view, document), Collectors.toList())));
    String base = CaseHeader.url(view.caller(), view.reference());
    return new WorkspacePanel(
        review.id(),
        review.review().type().name(),
        review.review().steps().stream()
            .filter(step -> !step.isDone() && isReviewers(step.step(), review))
            .map(step -> task(base, review.id(), step))
            .toList(),
        byAuthor.getOrDefault(true, List.of()),
        Stream.concat(
                byAuthor.getOrDefault(false, List.of()).stream(),
                reading(base, review.review()).stream())
            .toList(),
        RequestLine.all(view, review));
  }

  private static boolean isReviewers(Step step, CommissionView.OfReview review) {
    return step.owner() instanceof Owner.HolderOf holder
        && review.step().appoints().equals(Optional.of(holder.post()));
  }

  private static Item task(String base, String review, StepStatus step) {
    boolean open = step.state() != StepStatus.State.WAITS;
    String due =
        step.due().stream()
            .filter(StepDeadline::isOpen)
            .flatMap(deadline -> deadline.dueBefore().stream())
            .min(Comparator.naturalOrder())
            .map(before -> "Due " + LondonTime.format(LondonTime.lastDay(before)))
            .orElse("No due date");
    return new Item(
        step.step().taskName(),
        open ? base + Urls.of("task", review, step.step().id()) : "",
        open ? due : "Cannot start yet. " + due);
  }

  private static Item document(CaseView view, DocumentView document) {
    String status =
        document.document().isPerAgency() && !document.versions().isEmpty()
            ? "Attached by the agencies"
            : document
                .approved()
                .map(version -> "Version " + version.version().number() + " is signed off")
                .or(() -> document.latest().map(version -> "Version " + version.version().number()))
                .orElse("Not attached yet");
    long comments = document.mayManage() ? document.unanswered() : 0;
    return new Item(
        document.document().name(),
        DocumentUrls.page(
            view.caller(), view.reference(), document.review(), document.document().id()),
        status + (comments == 0 ? "" : ". " + Plural.count(comments, "comment") + " to answer"));
  }

  private static List<Item> reading(String base, ReviewStatus review) {
    List<Item> items = new ArrayList<>();
    for (StepStatus step : review.steps()) {
      if (review.type().asksForReturn(step.step())
          && CaseParticipants.isActive(step)
          && !step.agencies().isEmpty()) {
        items.add(
            new Item(
                step.step().name(),
                base + "/returns",
                step.byAgency().size() + " of " + step.agencies().size() + " received"));
      }
    }
    items.add(
        new Item(
            "Family and chronology",
            base + "/family",
            "What the agencies recorded, in date order"));
    items.add(new Item("Documents", base + "/documents", "Packs, papers and attached files"));
    return items;
  }
}
