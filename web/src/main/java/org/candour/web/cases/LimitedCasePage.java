package org.candour.web.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.request.Caller;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.form.AnswerLine;

/**
 * The case page for a person who reads no review in full, such as an agency contact: who the case
 * is about, their own tasks, returns and actions, and the outcome once they have been notified.
 *
 * @param sent what they or their agency have sent, each linked to where it can be read
 * @param actions their agency's actions
 */
public record LimitedCasePage(
    CaseHeader head,
    List<AnswerLine> details,
    List<ToDo> todo,
    List<ReviewPanel.Finished> outcomes,
    List<Link> sent,
    List<Link> actions,
    List<Link> more) {

  static LimitedCasePage of(CaseView view) {
    CaseHeader head = CaseHeader.of(view, "");
    return new LimitedCasePage(
        head,
        KnownFactsPage.of(view).facts(),
        new CaseOverviewBuilder(view).todo(),
        view.assessment().reviews().stream().flatMap(LimitedCasePage::outcomes).toList(),
        sent(view, head.base()),
        view.assessment().plan().actions().stream()
            .map(action -> link(action, head.base()))
            .toList(),
        more(view, head.base()));
  }

  private static Stream<ReviewPanel.Finished> outcomes(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> step.step() instanceof Step.Decision && step.outcomeLabel().isPresent())
        .map(
            step ->
                new ReviewPanel.Finished(
                    step.step().name(),
                    step.outcomeLabel().orElseThrow(),
                    step.met().map(met -> LondonTime.format(met.day())).orElse("")));
  }

  private static List<Link> sent(CaseView view, String base) {
    return KnownEntry.upTo(Instant.MAX, view.history()).stream()
        .filter(KnownEntry::isActive)
        .filter(known -> isOwn(known.entry(), view.caller()))
        .map(
            known ->
                Link.to(
                    view.words().title(known.entry())
                        + ", "
                        + LondonTime.format(known.happened().day()),
                    address(known, view, base)))
        .toList();
  }

  private static boolean isOwn(JournalEntry entry, Caller caller) {
    if (entry.what() instanceof ReviewOpened referral) {
      return caller.agencies().contains(referral.agency());
    }
    return entry.what() instanceof StepDone done
        && done.agency()
            .map(caller.agencies()::contains)
            .orElseGet(() -> entry.stamp().by().person().equals(caller.who().person()));
  }

  /** A return has a page of its own, where it can still be withdrawn. */
  private static String address(KnownEntry known, CaseView view, String base) {
    if (known.what() instanceof StepDone done
        && done.agency().isPresent()
        && hasReturnPage(done, view)) {
      return CaseHeader.stepsUrl(base, done.review())
          + Urls.of(done.step(), "return", done.agency().get());
    }
    return base + "/history#entry-" + known.place();
  }

  private static boolean hasReturnPage(StepDone done, CaseView view) {
    return view.assessment().reviews().stream()
        .filter(review -> review.review().equals(done.review()))
        .flatMap(review -> review.step(done.step()).stream())
        .anyMatch(
            step -> step.state() == StepStatus.State.MET || step.state() == StepStatus.State.OPEN);
  }

  private static Link link(ActionStatus action, String base) {
    String number = action.action().substring(action.action().lastIndexOf('-') + 1);
    return Link.to(
        action.what().open().words()
            + " ("
            + action.state().words()
            + ", due "
            + LondonTime.format(action.by())
            + ")",
        base + Urls.of("actions", number));
  }

  private static List<Link> more(CaseView view, String base) {
    List<Link> links = new ArrayList<>();
    if (view.papers().stream().anyMatch(paper -> paper.against().isEmpty())) {
      links.add(Link.to("Papers shared with you", base + "/papers"));
    }
    links.add(Link.to("Your notes and tasks", base + "/notes"));
    if (view.keeping().keeps()) {
      links.add(Link.to("Give a colleague access", base + "/access"));
    }
    links.add(Link.to("Declare a conflict of interest", base + "/conflict"));
    return links;
  }
}
