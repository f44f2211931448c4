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
import org.candour.engine.progress.ReviewName;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.meetings.MeetingTaskLinks;

/** View model of the learning on a case's Actions and learning tab. */
public record CaseLearningPanel(List<Review> reviews) {
  /** The panel of a reader who reads no review in full. */
  public static final CaseLearningPanel NONE = new CaseLearningPanel(List.of());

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

  /** A finding, with earlier ones beside it. Recommendations are shown with their actions. */
  public record Entry(LearningItemCard item, List<Link> links, EarlierPanel earlier) {}

  public static CaseLearningPanel of(CaseLearning learning) {
    return new CaseLearningPanel(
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
        learning.reviews().size() > 1 ? ReviewName.of(review.review()) : "",
        url.apply(FindingForm.NAME),
        url.apply(EventForms.ARRANGE),
        review.entries().stream()
            .filter(entry -> !entry.item().recommendation())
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
    String change =
        LearningUrls.form(
            view.caller(), view.reference(), review.id(), FindingForm.NAME, entry.item().id());
    String withdraw =
        entry.finding().map(finding -> withdrawUrl(view, finding.sequence())).orElse("");
    return Stream.of(Link.to("Change", change), Link.to("Withdraw", withdraw))
        .filter(link -> !link.href().isEmpty())
        .toList();
  }

  private static List<Link> tasks(CaseView view, CaseLearning.OfReview review) {
    String base = CaseHeader.url(view);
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
        ? CaseHeader.url(view)
            + Urls.of("history", Long.toString(sequence), "correct")
            + "?field="
            + CorrectionEvent.Corrected.WITHDRAWN
        : "";
  }
}
