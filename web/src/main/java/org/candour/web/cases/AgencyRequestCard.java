package org.candour.web.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.Urls;

/**
 * View model of one outstanding request for a return.
 *
 * @param deadline the instruction, such as "Reply by 5pm tomorrow"
 * @param date the due date in full; empty if there is none or the instruction gives it
 * @param message the business unit's covering message; may be empty
 * @param started whether a draft has been saved
 * @param nilReturn the URL that asks them to confirm a nil return; empty if the step has none
 * @param options what they can ask of the business unit
 */
public record AgencyRequestCard(
    String agency,
    String task,
    String deadline,
    String date,
    boolean overdue,
    String needed,
    String message,
    String readers,
    String href,
    boolean started,
    String nilReturn,
    RequestOptions options) {

  /** Returns the returns that the caller's agencies owe now. */
  public static List<ReturnLocator> outstanding(CaseView view) {
    List<ReturnLocator> owed = new ArrayList<>();
    for (ReviewStatus review : view.assessment().reviews()) {
      for (StepStatus step : review.stepsAsDrawn()) {
        if (step.state() == StepStatus.State.OPEN && review.type().asksForReturn(step.step())) {
          step.due().stream()
              .filter(StepDeadline::isOpen)
              .flatMap(due -> due.agency().stream())
              .filter(view.caller().agencies()::contains)
              .distinct()
              .forEach(
                  agency ->
                      owed.add(
                          new ReturnLocator(
                              view.reference(), review.review(), step.step().id(), agency)));
        }
      }
    }
    return owed;
  }

  public static AgencyRequestCard of(ReturnView request) {
    CaseView view = request.inCase();
    ReturnLocator locator = request.locator();
    Instant now = view.assessment().about();
    LocalDate today = LondonTime.dayOf(now);
    Optional<Instant> due =
        request.status().due().stream()
            .filter(StepDeadline::isOpen)
            .flatMap(deadline -> deadline.dueBefore().stream())
            .min(Comparator.naturalOrder());
    boolean overdue = due.filter(before -> DueDates.hasPassed(before, now)).isPresent();
    String href =
        CaseHeader.stepsUrl(CaseHeader.url(view.caller(), locator.reference()), locator.review())
            + Urls.of(locator.step(), "return", locator.agency());
    Step.Obligation duty = request.duty();
    return new AgencyRequestCard(
        request.agencyName(),
        duty.taskName(),
        overdue
            ? "Your reply is overdue"
            : due.map(before -> deadline(before, today)).orElse("Please reply as soon as you can"),
        due.map(LondonTime::lastDay)
            .filter(day -> !day.isAfter(today.plusDays(1)))
            .map(
                day ->
                    overdue
                        ? "It was due on "
                            + CaseDates.full(day, today)
                            + ". Please send it "
                            + whenLate(request, today)
                            + "."
                        : CaseDates.full(day, today))
            .orElse(""),
        overdue,
        (needed(request) + " " + request.period().instruction()).strip(),
        request.text().orElse(""),
        Sentence.capitalise(Sentence.and(request.readers())),
        href,
        request.saved().stream().anyMatch(ReturnView.Saved::hasValue),
        duty.answers().stream()
            .filter(answer -> !duty.agreedFirst() && duty.needsNoDetails(answer.id()))
            .findFirst()
            .map(answer -> href + "?nil=" + Urls.encode(answer.id()))
            .orElse(""),
        RequestOptions.of(request));
  }

  /** Says when a late return is wanted, as its reminder does. */
  private static String whenLate(ReturnView request, LocalDate today) {
    return request
        .promised()
        .map(day -> "by " + CaseDates.full(day, today) + ", as promised")
        .orElse("today");
  }

  private static String deadline(Instant dueBefore, LocalDate today) {
    LocalDate day = LondonTime.lastDay(dueBefore);
    Instant minute = dueBefore.truncatedTo(ChronoUnit.MINUTES);
    boolean timed = !dueBefore.equals(LondonTime.endOf(day));
    String by = timed ? "Reply by " + LondonTime.formatTime(minute) + " " : "Reply by ";
    if (day.equals(today)) {
      return timed ? by + "today" : "Reply today";
    }
    if (day.equals(today.plusDays(1))) {
      return by + "tomorrow";
    }
    return by + (timed ? "on " : "") + CaseDates.full(day, today);
  }

  private static String needed(ReturnView request) {
    List<PathwayQuestion> chronologies =
        request.questions().stream()
            .filter(question -> question.field().kind() == FieldKind.CHRONOLOGY)
            .toList();
    int questions = request.questions().size() - chronologies.size();
    boolean chronologyExpected =
        !chronologies.isEmpty()
            && (questions == 0 || chronologies.stream().anyMatch(ask -> ask.rule().isPresent()));
    List<String> parts = new ArrayList<>();
    if (questions > 0) {
      parts.add(
          "answer " + Plural.choose(questions, "1 question", "up to " + questions + " questions"));
    }
    if (chronologyExpected) {
      parts.add("give a chronology of your contact");
    }
    if (parts.isEmpty()) {
      return "Tell us whether your service has been involved. You can attach files.";
    }
    String optional =
        chronologies.isEmpty() || chronologyExpected ? "" : ". You can also add dated events";
    return Sentence.capitalise(Sentence.and(parts)) + optional + ". You can save as you go.";
  }
}
