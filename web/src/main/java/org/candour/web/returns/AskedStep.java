package org.candour.web.returns;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.access.AccessView.Answering;
import org.candour.casework.cases.CaseView;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.journal.Entry;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.pathway.Owner;
import org.candour.time.Civil;
import org.candour.web.shared.Badge;
import org.candour.wording.FrameworkNames;

/**
 * A step that agencies answer, with each agency's status.
 *
 * @param by the deadline, formatted
 * @param asks the questions
 */
public record AskedStep(
    String step, String name, String says, String by, List<String> asks, List<Row> rows) {

  /**
   * One agency.
   *
   * @param contact its contact in the case
   * @param told when it was last emailed or reminded, as text
   * @param missing whether it can be reminded
   */
  public record Row(
      String agency, String name, String contact, Badge answer, String told, boolean missing) {}

  /** Whether any agency can be reminded. */
  public boolean missing() {
    return rows.stream().anyMatch(Row::missing);
  }

  /** Returns the review's steps that agencies answer, open ones first. */
  static List<AskedStep> of(
      CaseView view,
      ReviewStanding review,
      List<AgencyAnswers> contacts,
      Map<String, Instant> told,
      Instant now) {
    return review.steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .filter(step -> step.state() != State.NOT_ASKED)
        .sorted(Comparator.comparing(step -> step.state() != State.OPEN))
        .map(
            step ->
                new AskedStep(
                    step.step().id(),
                    step.step().name(),
                    step.step().rule().says(),
                    by(step),
                    step.step().asks().stream().map(ask -> ask.field().label()).toList(),
                    step.agencies().stream()
                        .map(a -> row(a, step, view, review, contacts, told, now))
                        .toList()))
        .toList();
  }

  /** Returns the policy's deadline, ignoring any agency's own extension. */
  private static String by(StepStanding step) {
    return step.due().stream()
        .flatMap(due -> due.extendedFrom().or(due::day).stream())
        .min(Comparator.naturalOrder())
        .map(Civil::words)
        .orElse("");
  }

  private static Row row(
      String agency,
      StepStanding step,
      CaseView view,
      ReviewStanding review,
      List<AgencyAnswers> contacts,
      Map<String, Instant> told,
      Instant now) {
    Optional<String> answer = Optional.ofNullable(step.byAgency().get(agency));
    Optional<Due> due =
        step.owedBy(Optional.of(agency)).due().stream().filter(Due::isOpen).min(Due.SOONEST);
    return new Row(
        agency,
        FrameworkNames.agency(view.framework(), agency),
        contacts.stream()
            .filter(one -> one.agency().equals(agency))
            .flatMap(one -> one.named().stream())
            .filter(Answering::contact)
            .map(Answering::words)
            .collect(Collectors.joining(", ")),
        answer
            .map(its -> new Badge(Badge.Look.DONE, its.isEmpty() ? "Answered" : its))
            .or(() -> due.map(its -> Badge.of(its, now)))
            .orElse(new Badge(Badge.Look.REST, "No answer yet")),
        told(agency, step, view, review, told),
        answer.isEmpty() && step.state() == State.OPEN);
  }

  private static String told(
      String agency,
      StepStanding step,
      CaseView view,
      ReviewStanding review,
      Map<String, Instant> told) {
    String code = review.review() + "/" + step.step().id() + "/agency:" + agency;
    Optional<Instant> reminded =
        view.history().stream()
            .filter(entry -> reminds(entry, agency, step, review))
            .map(entry -> entry.stamp().recorded())
            .max(Comparator.naturalOrder());
    String mail =
        Optional.ofNullable(told.get(code))
            .map(at -> "Last mail on " + Civil.words(Civil.dayOf(at)))
            .orElse("There is no record of a mail");
    return Stream.concat(
            reminded.map(at -> "Reminded on " + Civil.words(Civil.dayOf(at))).stream(),
            Stream.of(mail))
        .collect(Collectors.joining(". ", "", "."));
  }

  private static boolean reminds(
      Entry entry, String agency, StepStanding step, ReviewStanding review) {
    return entry.what() instanceof AgenciesAsked it
        && it.again()
        && it.review().equals(review.review())
        && it.step().equals(step.step().id())
        && it.agencies().contains(agency);
  }
}
