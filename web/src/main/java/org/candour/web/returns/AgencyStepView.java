package org.candour.web.returns;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.access.AccessView.AgencyRepresentatives;
import org.candour.application.access.AccessView.Representative;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.Badge;

/**
 * A step that agencies answer, with each agency's status.
 *
 * @param by the deadline, formatted
 * @param asks the questions
 */
public record AgencyStepView(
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
  static List<AgencyStepView> of(
      CaseView view,
      ReviewStatus review,
      List<AgencyRepresentatives> contacts,
      Map<String, Instant> told,
      Instant now) {
    return review.steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .filter(step -> step.state() != State.NOT_ASKED)
        .sorted(Comparator.comparing(step -> step.state() != State.OPEN))
        .map(
            step ->
                new AgencyStepView(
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
  private static String by(StepStatus step) {
    return step.due().stream()
        .flatMap(due -> due.extendedFrom().or(due::day).stream())
        .min(Comparator.naturalOrder())
        .map(LondonTime::format)
        .orElse("");
  }

  private static Row row(
      String agency,
      StepStatus step,
      CaseView view,
      ReviewStatus review,
      List<AgencyRepresentatives> contacts,
      Map<String, Instant> told,
      Instant now) {
    Optional<String> answer = Optional.ofNullable(step.byAgency().get(agency));
    Optional<StepDeadline> due =
        step.owedBy(Optional.of(agency)).due().stream()
            .filter(StepDeadline::isOpen)
            .min(StepDeadline.SOONEST);
    return new Row(
        agency,
        FrameworkNames.agency(view.framework(), agency),
        contacts.stream()
            .filter(agencyRepresentatives -> agencyRepresentatives.agency().equals(agency))
            .flatMap(agencyRepresentatives -> agencyRepresentatives.named().stream())
            .filter(Representative::contact)
            .map(Representative::label)
            .collect(Collectors.joining(", ")),
        answer
            .map(
                answerLabel ->
                    new Badge(Badge.Look.DONE, answerLabel.isEmpty() ? "Answered" : answerLabel))
            .or(() -> due.map(stepDeadline -> Badge.of(stepDeadline, now)))
            .orElse(new Badge(Badge.Look.REST, "No answer yet")),
        lastContact(agency, step, view, review, told),
        answer.isEmpty() && step.state() == State.OPEN);
  }

  private static String lastContact(
      String agency,
      StepStatus step,
      CaseView view,
      ReviewStatus review,
      Map<String, Instant> told) {
    String code = review.review() + "/" + step.step().id() + "/agency:" + agency;
    Optional<Instant> reminded =
        view.history().stream()
            .filter(entry -> isReminder(entry, agency, step, review))
            .map(entry -> entry.stamp().recorded())
            .max(Comparator.naturalOrder());
    String mail =
        Optional.ofNullable(told.get(code))
            .map(at -> "Last mail on " + LondonTime.format(LondonTime.dayOf(at)))
            .orElse("There is no record of a mail");
    return Stream.concat(
            reminded.map(at -> "Reminded on " + LondonTime.format(LondonTime.dayOf(at))).stream(),
            Stream.of(mail))
        .collect(Collectors.joining(". ", "", "."));
  }

  private static boolean isReminder(
      JournalEntry entry, String agency, StepStatus step, ReviewStatus review) {
    return entry.what() instanceof AgenciesAsked agenciesAsked
        && agenciesAsked.again()
        && agenciesAsked.review().equals(review.review())
        && agenciesAsked.step().equals(step.step().id())
        && agenciesAsked.agencies().contains(agency);
  }
}
