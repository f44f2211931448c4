package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.meetings.MeetingTaskLinks;

/**
 * View model of a case's Learning tab.
 *
 * @param links the survey links to hand over, each under its recipient's address
 */
public record CaseLearningPage(CaseHeader head, List<Link> links, List<Review> reviews) {
  /**
   * The learning of one review. A URL that the reader cannot use is empty.
   *
   * @param name empty if the case has only one review
   * @param tasks the open tasks that send a bulletin, or that can be reported as done elsewhere
   */
  public record Review(
      String name,
      String recordHref,
      String arrangeHref,
      List<Entry> entries,
      List<SharedLearningLine> shared,
      List<Link> tasks,
      List<CoursePanel> course) {}

  /** A finding or recommendation, with earlier ones beside it. */
  public record Entry(LearningItemCard item, List<Link> links, EarlierPanel earlier) {}

  static CaseLearningPage of(CaseLearning learning, UnaryOperator<String> absolute) {
    return new CaseLearningPage(
        CaseHeader.of(learning.caseView(), "/learning"),
        learning.links().stream()
            .map(link -> Link.to(link.address(), absolute.apply(link.path())))
            .toList(),
        learning.reviews().stream().map(review -> review(learning, review)).toList());
  }

  private static Review review(CaseLearning learning, CaseLearning.OfReview review) {
    CaseView view = learning.caseView();
    UnaryOperator<String> url =
        form ->
            review.canRecord()
                ? LearningUrls.form(view.caller(), view.reference(), review.id(), form, "")
                : "";
    return new Review(
        learning.reviews().size() > 1 ? review.review().type().name() : "",
        url.apply(FindingForm.NAME),
        url.apply(EventForms.ARRANGE),
        review.entries().stream()
            .map(
                entry ->
                    new Entry(
                        LearningItemCard.inItsCase(entry.item(), view.caller(), learning.themes()),
                        review.canRecord() ? links(view, review, entry) : List.of(),
                        EarlierPanel.of(entry.earlier(), view.caller(), learning.themes())))
            .toList(),
        review.shared().stream().map(SharedLearningLine::of).toList(),
        review.canRecord() ? tasks(view, review) : List.of(),
        review.course().map(course -> CoursePanel.of(learning, review, course)).stream().toList());
  }

  private static List<Link> links(
      CaseView view, CaseLearning.OfReview review, CaseLearning.Entry entry) {
    UnaryOperator<String> url =
        form ->
            LearningUrls.form(
                view.caller(), view.reference(), review.id(), form, entry.item().id());
    return entry
        .finding()
        .map(
            finding ->
                Stream.of(
                        Link.to("Change", url.apply(FindingForm.NAME)),
                        Link.to("Withdraw", withdrawUrl(view, finding.sequence())))
                    .filter(link -> !link.href().isEmpty())
                    .toList())
        .orElse(
            List.of(
                Link.to(
                    entry.item().themes().isEmpty() ? "Choose themes" : "Change themes",
                    url.apply(RecommendationThemesForm.NAME))));
  }

  private static List<Link> tasks(CaseView view, CaseLearning.OfReview review) {
    String base = CaseHeader.url(view.caller(), view.reference());
    List<Link> links = new ArrayList<>();
    for (StepStatus step : review.review().steps()) {
      if (step.state() == StepStatus.State.OPEN
          && PublicationRules.of(step.step()).filter(PublicationRules::toEveryAgency).isPresent()) {
        links.add(Link.to(step.step().taskName(), base + "/publication"));
      } else if (step.state() == StepStatus.State.OPEN && step.step().items().concernsLearning()) {
        links.add(
            Link.to(
                "Record “" + step.step().name() + "” if it was done outside this service",
                MeetingTaskLinks.manualUrl(base, review.id(), step.step().id())));
      }
    }
    return links;
  }

  /** Returns where an entry is withdrawn; empty if the reader may not. */
  static String withdrawUrl(CaseView view, long sequence) {
    return view.history().stream()
            .anyMatch(
                entry ->
                    entry.sequence() == sequence
                        && !view.caller().closed()
                        && new CorrectableEntry(view, entry).mayBeCorrected())
        ? CaseHeader.url(view.caller(), view.reference())
            + Urls.of("history", Long.toString(sequence), "correct")
            + "?field="
            + CorrectionEvent.Corrected.WITHDRAWN
        : "";
  }
}
