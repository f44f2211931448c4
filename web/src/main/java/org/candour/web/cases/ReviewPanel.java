package org.candour.web.cases;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.engine.progress.Closed;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.pathway.Owner;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.ReasonView;
import org.candour.wording.FrameworkNames;

/**
 * One review of a case as its page shows it.
 *
 * @param basis by which policy it goes, in words
 * @param agency the referring agency; empty if the reader may not know it
 * @param whole whether the reader sees the review in full
 * @param ended when and with what it ended; empty while it goes on
 * @param prohibited what may not be done in it
 * @param papers what is put together of it, and who may see that
 */
public record ReviewPanel(
    String id,
    String type,
    String basis,
    String opened,
    String agency,
    boolean whole,
    List<Deadline> deadlines,
    List<Deadline> met,
    List<ToDo> todo,
    List<Waiting> waiting,
    List<Finished> finished,
    List<AgencyAnswers> returns,
    String ended,
    List<ReasonView> prohibited,
    List<PaperLine> papers) {

  /** A completed step and its date, or the reason why it counts as answered without a response. */
  public record Finished(String name, String outcome, String when) {}

  static ReviewPanel of(ReviewStanding review, CaseView view, String base, Instant now) {
    String here = base + Addresses.of("reviews", review.review());
    return new ReviewPanel(
        review.type().isOfCase() ? "case" : review.review(),
        review.type().name(),
        basis(review, view),
        review.opened().words(),
        review.agency().isEmpty() ? "" : FrameworkNames.agency(view.framework(), review.agency()),
        view.reads(review.review()),
        deadlines(review, now, Due::isOpen),
        deadlines(review, now, d -> !d.isOpen()),
        new ToDos(review, view, CaseHead.steps(base, review.review()), now).list(),
        Waiting.of(review),
        finished(review),
        view.reads(review.review()) ? returns(review, view, here) : List.of(),
        review
            .closed()
            .map(ReviewPanel::ended)
            .or(() -> review.ended().map(ReviewPanel::done))
            .orElse(""),
        ReasonView.of(review.prohibited()),
        view.papers().stream()
            .filter(paper -> paper.review().equals(review.review()))
            .map(paper -> PaperLine.below(here, paper))
            .toList());
  }

  /** Whether any of its steps applies in this case. */
  boolean isAskedFor() {
    return !(todo.isEmpty() && waiting.isEmpty() && finished.isEmpty());
  }

  /** Describes the framework version in use and, if the review was migrated, since when. */
  private static String basis(ReviewStanding review, CaseView view) {
    String since =
        view.history().stream()
            .filter(
                entry ->
                    entry.what() instanceof GoesByVersion it
                        && (review.type().isOfCase() || it.reviews().contains(review.review())))
            .reduce((first, later) -> later)
            .map(entry -> ", since " + Civil.words(entry.stamp().happened().day()))
            .orElse("");
    return view.framework().name() + ", version " + review.version() + " of its framework" + since;
  }

  private static String done(Closed last) {
    return "Everything in this review is done. The last was “"
        + last.by().name()
        + "”, on "
        + last.when().words()
        + ". If something more comes up, the review goes on.";
  }

  private static String ended(Closed closed) {
    return "This review ended on "
        + closed.when().words()
        + " with “"
        + closed.outcome()
        + "” ("
        + closed.by().name()
        + ").";
  }

  private static List<Deadline> deadlines(
      ReviewStanding review, Instant now, Predicate<Due> which) {
    return Deadline.together(
        review.due().stream()
            .filter(which)
            .sorted(Due.SOONEST)
            .map(d -> Deadline.of(d, now))
            .toList());
  }

  private static List<Finished> finished(ReviewStanding review) {
    return review.steps().stream()
        .filter(s -> s.state() == StepStanding.State.MET)
        .map(
            s ->
                new Finished(
                    s.step().name(),
                    s.outcomeLabel().orElse(""),
                    s.answering()
                        .silence()
                        .map(silent -> silent.why().says())
                        .or(() -> s.met().map(w -> w.words()))
                        .orElse("")))
        .toList();
  }

  /**
   * Returns the answers of the involved agencies, and of all agencies for steps that have been put
   * to all.
   */
  private static List<AgencyAnswers> returns(ReviewStanding review, CaseView view, String here) {
    Stream<AgencyAnswers> involved =
        review.steps().stream()
            .filter(s -> s.step().owner() instanceof Owner.EachInvolvedAgency)
            .limit(1)
            .map(s -> AgencyAnswers.ofInvolved(s, view.framework(), here));
    Stream<AgencyAnswers> every =
        review.steps().stream()
            .filter(s -> s.step().owner() instanceof Owner.EveryAgency)
            .filter(
                s -> s.state() == StepStanding.State.OPEN || s.state() == StepStanding.State.MET)
            .map(s -> AgencyAnswers.ofEvery(s, view.framework()));
    return Stream.concat(involved, every).toList();
  }
}
