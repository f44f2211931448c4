package org.candour.web.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Step;
import org.candour.time.Civil;
import org.candour.web.form.Line;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;

/**
 * The case page for a person who reads no review in full, such as an agency contact: who the case
 * is about, their own tasks, returns and actions, and the outcome once they have been notified.
 *
 * @param sent what they or their agency have sent, each linked to where it can be read
 * @param actions their agency's actions
 */
public record LimitedCasePage(
    CaseHead head,
    List<Line> details,
    List<ToDo> todo,
    List<ReviewPanel.Finished> outcomes,
    List<Link> sent,
    List<Link> actions,
    List<Link> more) {

  static LimitedCasePage of(CaseView view) {
    CaseHead head = CaseHead.of(view, "");
    return new LimitedCasePage(
        head,
        KnownPage.of(view).facts(),
        new OneScreen(view).todo(),
        view.assessment().reviews().stream().flatMap(LimitedCasePage::outcomes).toList(),
        sent(view, head.base()),
        view.assessment().plan().actions().stream()
            .map(action -> link(action, head.base()))
            .toList(),
        more(view, head.base()));
  }

  private static Stream<ReviewPanel.Finished> outcomes(ReviewStanding review) {
    return review.steps().stream()
        .filter(step -> step.step() instanceof Step.Decision && step.outcomeLabel().isPresent())
        .map(
            step ->
                new ReviewPanel.Finished(
                    step.step().name(),
                    step.outcomeLabel().orElseThrow(),
                    step.met().map(met -> Civil.words(met.day())).orElse("")));
  }

  private static List<Link> sent(CaseView view, String base) {
    return KnownEntry.upTo(Instant.MAX, view.history()).stream()
        .filter(KnownEntry::stands)
        .filter(known -> isOwn(known.entry(), view.caller()))
        .map(
            known ->
                Link.to(
                    view.words().title(known.entry()) + ", " + Civil.words(known.happened().day()),
                    address(known, view, base)))
        .toList();
  }

  private static boolean isOwn(Entry entry, Caller caller) {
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
      return CaseHead.steps(base, done.review())
          + Addresses.of(done.step(), "return", done.agency().get());
    }
    return base + "/history#entry-" + known.place();
  }

  private static boolean hasReturnPage(StepDone done, CaseView view) {
    return view.assessment().reviews().stream()
        .filter(review -> review.review().equals(done.review()))
        .flatMap(review -> review.step(done.step()).stream())
        .anyMatch(
            step ->
                step.state() == StepStanding.State.MET || step.state() == StepStanding.State.OPEN);
  }

  private static Link link(ActionStanding action, String base) {
    String number = action.action().substring(action.action().lastIndexOf('-') + 1);
    return Link.to(
        action.what().open().words()
            + " ("
            + action.state().words()
            + ", due "
            + Civil.words(action.by())
            + ")",
        base + Addresses.of("actions", number));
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
