package org.candour.web.cases.overview;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.application.work.overview.ReviewerPapers;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.tasks.LocalDeadline;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ClockView;
import org.candour.web.cases.MeetingUrls;
import org.candour.web.reviews.documents.DocumentUrls;
import org.candour.web.reviews.reports.ReportSummary;

/** Builds the overview of one review for its reviewer. */
public record ReviewerPageBuilder(
    CaseTaskList own, CommissionView.OfReview commission, ReviewerPapers papers) {

  /** Returns the reviewer's page, if the review that the overview shows is the reader's own. */
  public static Optional<ReviewerPage> of(
      CaseOverviewService.CaseOverview overview, CasePage common) {
    return overview.background().commissions().stream()
        .filter(CommissionView.OfReview::ownReview)
        .filter(
            commission ->
                common.reviews().stream()
                    .anyMatch(review -> review.shown() && review.id().equals(commission.id())))
        .findFirst()
        .flatMap(
            commission ->
                overview
                    .reviewer()
                    .map(
                        papers ->
                            new ReviewerPageBuilder(overview.tasks(), commission, papers)
                                .page(common)));
  }

  private ReviewerPage page(CasePage common) {
    List<ReviewerPapers.Draft> drafts = papers.draftsOf(commission.id());
    List<OverviewTask> tasks = tasksAround(drafts);
    return new ReviewerPage(
        common,
        tasks.stream().limit(1).toList(),
        tasks.stream().skip(1).toList(),
        ReviewProgress.of(review(), now())
            .clock()
            .map(
                clock ->
                    ClockView.of(
                        new ReviewerMilestones(commission).addTo(clock),
                        LocalDeadline.of(review(), clock),
                        now()))
            .stream()
            .toList(),
        meeting().stream().toList(),
        drafts.stream().map(draft -> ReviewerDraftCard.of(view(), draft)).toList(),
        new ReviewerAgenciesBuilder(review(), papers.questions(), drafts).build(),
        ReviewerRecommendations.of(ProposalsView.of(view(), review()), !drafts.isEmpty()).stream()
            .toList(),
        Stream.concat(documents(), decision().stream()).toList(),
        papers
            .contact()
            .map(
                contact ->
                    new ReviewerPage.Contact(
                        contact.name(), contact.role(), contact.telephone().orElse("")))
            .stream()
            .toList());
  }

  /** Comments are answered before the next draft is handed in, so the two make one task. */
  private List<OverviewTask> tasksAround(List<ReviewerPapers.Draft> drafts) {
    List<OverviewTask> tasks = new ArrayList<>(OverviewTask.all(own));
    Set<Integer> handedIn = new HashSet<>();
    Set<Integer> merged = new HashSet<>();
    for (ReviewerPapers.Draft draft : drafts) {
      ReviewDocument document = draft.document().document();
      int answer =
          indexOf(
              task ->
                  task.kind() == Task.Kind.ANSWER_COMMENTS && task.step().equals(document.id()));
      if (answer < 0) {
        continue;
      }
      int handIn =
          indexOf(task -> task.kind() == Task.Kind.DO && task.step().equals(document.step().id()));
      boolean merges = handIn >= 0 && handedIn.add(handIn); // one step can hand in two documents
      OverviewTask comments = tasks.get(answer);
      tasks.set(
          merges ? Math.min(answer, handIn) : answer,
          new OverviewTask(
              "Answer "
                  + Plural.count(draft.document().unanswered(), "comment")
                  + (drafts.size() > 1 ? " on “" + document.name() + "”" : ""),
              comments.href() + "#comments",
              "Answer the comments",
              merges ? thenHandIn(own.rows().get(handIn).task().orElseThrow()) : "",
              comments.review(),
              merges ? tasks.get(handIn).due() : comments.due()));
      if (merges) {
        merged.add(Math.max(answer, handIn));
      }
    }
    return IntStream.range(0, tasks.size())
        .filter(i -> !merged.contains(i))
        .mapToObj(tasks::get)
        .toList();
  }

  private int indexOf(Predicate<Task> wanted) {
    return IntStream.range(0, own.rows().size())
        .filter(
            i ->
                own.rows()
                    .get(i)
                    .task()
                    .filter(task -> task.review().equals(commission.id()))
                    .filter(wanted)
                    .isPresent())
        .findFirst()
        .orElse(-1);
  }

  private String thenHandIn(Task task) {
    return "Then attach your next draft"
        + task.dueBefore()
            .map(LondonTime::lastDay)
            .map(
                day ->
                    (DueDates.hasPassed(day, today()) ? ", which was due on " : " by ")
                        + CaseDates.full(day, today()))
            .orElse("")
        + ".";
  }

  private Optional<ReviewerPage.Meeting> meeting() {
    return view().meetings().stream()
        .filter(link -> link.review().equals(commission.id()) && !link.concluded())
        .filter(link -> !link.startsAt().day().isBefore(today()))
        .sorted(Comparator.comparing(link -> link.startsAt().start()))
        .flatMap(
            link ->
                review()
                    .step(link.step())
                    .filter(step -> !step.isDone() && !step.step().concernsCosts())
                    .map(
                        step ->
                            new ReviewerPage.Meeting(
                                when(link.startsAt()),
                                link.bodyName()
                                    + ", to "
                                    + Sentence.uncapitalise(step.step().taskName()),
                                MeetingUrls.meeting(view(), link)))
                    .stream())
        .findFirst();
  }

  private String when(EventTime starts) {
    return CaseDates.full(starts.day(), today())
        + (starts.dayOnly() ? "" : ", " + LondonTime.formatTime(starts.start()));
  }

  /** Returns what others wrote for the reviewer to work from, such as the terms of reference. */
  private Stream<ReviewerPage.Paper> documents() {
    return papers.documents().of(commission.id()).stream()
        .filter(document -> !document.mayManage() && !document.document().isPerAgency())
        .filter(document -> !document.document().step().concernsCosts())
        .flatMap(
            document ->
                document
                    .approved()
                    .or(document::latest)
                    .map(
                        version ->
                            new ReviewerPage.Paper(
                                document.document().name(),
                                DocumentUrls.page(
                                    view(), document.review(), document.document().id()),
                                earlierReply(document.document(), version)
                                    .orElseGet(() -> status(version))))
                    .stream());
  }

  /** Marks an outside body's letter once that body has replied again. */
  private Optional<String> earlierReply(ReviewDocument document, DocumentView.Version letter) {
    return letter.decisions().stream()
        .findFirst()
        .filter(any -> review().step(document.step().id()).filter(StepStatus::isDone).isPresent())
        .filter(
            any ->
                ReviewDocuments.of(review(), view().history())
                    .cameWithEarlierReply(letter.version()))
        .map(reply -> "Came with an earlier reply: " + reply.outcome());
  }

  private String status(DocumentView.Version version) {
    return switch (version.status()) {
      case SIGNED_OFF ->
          version.decisions().stream()
              .reduce((earlier, later) -> later)
              .map(decision -> "Agreed " + CaseDates.brief(decision.on(), today()))
              .orElse("Agreed");
      case CURRENT ->
          "Attached " + CaseDates.brief(version.version().attached().happened().day(), today());
      case DRAFT, NOT_SIGNED_OFF, REPLACED -> "Draft";
    };
  }

  /** Returns the report of the decision to hold the review or, without one, its reasons. */
  private Optional<ReviewerPage.Paper> decision() {
    return ReviewOutcome.of(review())
        .flatMap(
            outcome -> {
              String decided = "Decided " + CaseDates.brief(outcome.chosenOn(), today());
              String reasons =
                  OutcomeView.of(outcome, review(), view(), CaseHeader.url(view())).href();
              return ReportSummary.of(view(), review())
                  .filter(ReportSummary::signedOff)
                  .map(report -> new ReviewerPage.Paper(report.name(), report.href(), decided))
                  .or(
                      () ->
                          Optional.of(reasons)
                              .filter(href -> !href.isEmpty())
                              .map(
                                  href ->
                                      new ReviewerPage.Paper(
                                          "Why there is a review", href, decided)));
            });
  }

  private ReviewStatus review() {
    return commission.review();
  }

  private CaseView view() {
    return own.view();
  }

  private Instant now() {
    return view().assessment().about();
  }

  private LocalDate today() {
    return LondonTime.dayOf(now());
  }
}
