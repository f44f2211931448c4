package org.candour.application.reviews.letters;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.reports.Contributions;
import org.candour.application.reviews.reports.DocumentNames;
import org.candour.application.reviews.reports.ReviewRecord;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.reports.SignedVersion;

/**
 * Builds a letter from the writer's view of the case.
 *
 * <p>Only the national Panel gets names and free-text reasons. Other recipients get the case
 * reference alone, because anyone might open the letter.
 *
 * @param receipt the reference that the public form gave the recipient for their referral
 */
record LetterBuilder(
    CaseView view, Addressee to, Optional<String> receipt, Letterhead letterhead, LocalDate today) {

  static final String MARKING = "OFFICIAL-SENSITIVE";
  private static final String WHO_TO_RING = "who to ring";
  private static final int MAX_NEXT_STEPS = 3;

  GeneratedPaper paper() {
    List<Passage> body = new ArrayList<>();
    switch (to.kind()) {
      case NATIONAL ->
          report()
              .ifPresentOrElse(report -> coveringLetter(report, body), () -> outcomeLetter(body));
      case AGENCY -> agencyLetter(body);
      case REFERRER -> referrerLetter(body);
    }
    to.kind().policyText(view.framework()).map(Passage.Words::new).ifPresent(body::add);
    body.add(new Passage.Words(contact()));
    body.add(
        new Passage.Words(referrerName().isPresent() ? "Yours sincerely," : "Yours faithfully,"));
    body.add(new Passage.Words(signature(view, letterhead)));
    String subject = report().map(ReportTemplate::name).orElseGet(this::reviewName);
    return new GeneratedPaper(
        subject + ": " + view.reference(),
        report().isPresent() && signOff().isEmpty() ? MARKING + " - DRAFT" : MARKING,
        body,
        DocumentNames.of(view, review(), to.title()),
        Optional.of(letterhead),
        addressBlock());
  }

  private ReviewStatus review() {
    return to.review();
  }

  /**
   * The recipient gets the name if the letter gives the outcome, or asks for work that follows it.
   */
  private String reviewName() {
    boolean told =
        to.kind() == LetterKind.NATIONAL
            || ReviewOutcome.of(review()).map(ReviewOutcome::decision).equals(finalDecision());
    boolean asked =
        to.kind() == LetterKind.AGENCY
            && review().steps().stream()
                .filter(this::isOutstandingRequest)
                .anyMatch(step -> ReviewName.followsOutcome(review(), step.step().id()));
    return told || asked ? ReviewName.of(review()) : review().type().name();
  }

  private ReviewRecord record() {
    return ReviewRecord.current(view, review());
  }

  /** Returns the report that this letter covers, if it is a covering letter. */
  private Optional<ReportTemplate> report() {
    return review().type().report().filter(report -> to.kind() == LetterKind.NATIONAL);
  }

  private List<String> addressBlock() {
    return List.of(
        to.name() + report().flatMap(ReportTemplate::address).map("\n"::concat).orElse(""),
        LondonTime.format(today)
            + report()
                .flatMap(record()::recipientReference)
                .or(() -> receipt)
                .map("\nYour reference: "::concat)
                .orElse("")
            + "\nOur reference: "
            + view.reference(),
        to.kind() == LetterKind.NATIONAL
            ? "Dear Panel members,"
            : "Dear " + referrerName().orElse("colleague") + ",");
  }

  private Optional<String> referrerName() {
    return to.referral().flatMap(referral -> Referrer.detail(referral.answers(), Referrer.NAME));
  }

  private String contact() {
    return Optional.ofNullable(view.framework().localTerms().get(WHO_TO_RING))
        .map(
            contact ->
                "If you have any questions, please contact: " + Sentence.withFullStop(contact))
        .orElse(
            letterhead.contact().isEmpty()
                ? "Please contact me if you have any questions."
                : "If you have any questions, please contact us using the details above.");
  }

  private Optional<JournalEntry> signOff() {
    return report()
        .filter(report -> SendingRule.isSignedOff(review(), view.history()))
        .flatMap(report -> ReportStatus.of(review().review(), view.history()).response());
  }

  /** A letter is from the user who sends it. Signing off a report is not signing a letter. */
  static String signature(CaseView view, Letterhead letterhead) {
    return view.caller().name()
        + "\n"
        + view.caller().capacities().stream().findFirst().orElse("")
        + "\nOn behalf of "
        + letterhead.organisation();
  }

  private void coveringLetter(ReportTemplate report, List<Passage> body) {
    String outcome =
        finalDecision().map(OutcomeSentence::of).orElse("The decision is not final yet.");
    body.add(
        new Passage.Words(
            "I enclose our "
                + report.nameInSentence()
                + " on this case, which was referred to us on "
                + referralDate()
                + ". "
                + outcome));
    replacedSending()
        .map(day -> "This report replaces the one that we sent on " + LondonTime.format(day) + ".")
        .ifPresent(sentence -> body.add(new Passage.Words(sentence)));
  }

  /** Returns when an earlier version was last sent, or else a report approved outside Candour. */
  private Optional<LocalDate> replacedSending() {
    Optional<SignedVersion> enclosed = SignedVersion.current(review(), view.history());
    return SignedVersion.all(review(), view.history()).stream()
        .filter(version -> !enclosed.equals(Optional.of(version)))
        .flatMap(version -> version.sentOn().stream())
        .reduce((earlier, later) -> later)
        .or(
            () ->
                review()
                    .sendingSteps()
                    .filter(step -> SendingRule.hasCorrectionToSend(review(), step, view.history()))
                    .flatMap(step -> step.met().stream())
                    .map(EventTime::day)
                    .findFirst());
  }

  /** Without a report, the letter itself gives the national Panel the answers to the decision. */
  private void outcomeLetter(List<Passage> body) {
    String subject = view.family().describeSubjects();
    body.add(
        new Passage.Words(
            "I am writing about "
                + (subject.isEmpty() ? "this case" : "the case of " + subject)
                + ", which was referred to us on "
                + referralDate()
                + "."));
    List<String> dates = keyDates();
    if (!dates.isEmpty()) {
      body.add(new Passage.Points(dates));
    }
    ReviewRecord record = record();
    if (decisions().isEmpty()) {
      body.add(new Passage.Words("No decision has been recorded yet."));
    }
    for (StepStatus decision : decisions()) {
      body.add(new Passage.Heading(decision.step().name()));
      body.add(new Passage.Words(OutcomeSentence.of(decision)));
      List<List<String>> shortAnswers = new ArrayList<>();
      for (ReviewAnswer answer : record.answers(decision)) {
        if (answer.isNarrative()) {
          boolean reasons = answer.field().means().equals(Optional.of(Meaning.REASONS));
          body.add(new Passage.Answer(reasons ? "Reasons" : answer.field().label(), answer.text()));
        } else {
          shortAnswers.add(List.of(answer.field().label(), answer.text()));
        }
      }
      if (!shortAnswers.isEmpty()) {
        body.add(
            new Passage.Table(
                "Points considered", List.of("Point considered", "Answer"), shortAnswers));
      }
    }
    body.add(new Passage.Heading("Agencies"));
    body.addAll(
        Contributions.of(
                record, step -> step.step() instanceof Step.Decision || !followsDecision(step))
            .tables());
  }

  /** Returns the case's key dates, excluding personal ones such as dates of birth. */
  private List<String> keyDates() {
    return view.framework().facts().values().stream()
        .filter(field -> !field.personal())
        .flatMap(field -> dates(field).map(dates -> field.label() + ": " + dates).stream())
        .toList();
  }

  /** Leaves out a subject who lacks the date, which a step such as their own notice may hold. */
  private Optional<String> dates(Field field) {
    List<SubjectView> subjects = SubjectView.all(view);
    List<String> known =
        subjects.stream()
            .filter(subject -> subject.facts().of(field.id()) instanceof Value.Moment)
            .map(subject -> subject.name() + ": " + subject.facts().of(field.id()).displayText())
            .toList();
    if (known.size() < subjects.size()) {
      return known.stream().reduce((first, next) -> first + "; " + next);
    }
    return Optional.of(
        view.family().hasSeveralSubjects()
            ? SubjectView.answerTo(field, view.family(), view.assessment().facts())
            : view.assessment().facts().of(field.id()).displayText());
  }

  private void agencyLetter(List<Passage> body) {
    List<StepStatus> requests =
        review().steps().stream().filter(this::isOutstandingRequest).toList();
    boolean decided = finalDecision().isPresent();
    body.add(
        new Passage.Words(
            "I am writing about a case that was referred to us on "
                + referralDate()
                + "."
                + (decided || requests.isEmpty()
                    ? ""
                    : " The person or their family may be known to your service.")));
    finalDecision()
        .ifPresent(decision -> body.add(new Passage.Words(OutcomeSentence.of(decision))));
    List<String> tasks = new ArrayList<>();
    requests.forEach(
        step -> tasks.add(step.step().taskName() + dueDate(step.owedBy(Optional.of(to.agency())))));
    view.assessment().plan().actions().stream()
        .filter(action -> action.review().equals(review().review()))
        .filter(action -> action.agency().equals(to.agency()) && action.state().isOpen())
        .forEach(
            action ->
                tasks.add(
                    "Complete action "
                        + ActionView.number(action.action())
                        + " by "
                        + LondonTime.format(action.by())));
    if (tasks.isEmpty()) {
      body.add(
          new Passage.Words(
              decided ? thanks() : "Thank you for your help so far. " + withoutDecision()));
      return;
    }
    body.add(
        new Passage.Answer(
            "What we need from you",
            "Please sign in to Candour to see who the case is about, and:"));
    body.add(new Passage.Points(tasks));
    if (requests.stream().anyMatch(step -> review().type().asksForReturn(step.step()))) {
      body.add(
          new Passage.Words(
              "Please secure your records now. We need a reply even if you do not know the person or their"
                  + " family. Please do not discuss this request with them."));
    }
  }

  /** A later step or action may still ask the agency for more. */
  private String thanks() {
    boolean continues =
        view.assessment().closure().isEmpty()
            && (!view.assessment().standingReviews().stream().allMatch(ReviewStatus::isFinished)
                || view.assessment().plan().actions().stream()
                    .anyMatch(action -> action.state().isOutstanding()));
    return continues
        ? "Thank you for your help so far. Our work on this case continues, and we will contact you if we need anything more."
        : "Thank you for your help. You do not need to do anything further.";
  }

  /** A request that is only waiting for this letter to be sent counts as outstanding. */
  private boolean isOutstandingRequest(StepStatus step) {
    return step.step().owner() instanceof Owner.ByAgency
        && !step.isDone()
        && !step.byAgency().containsKey(to.agency())
        && (step.state() == StepStatus.State.WAITS
            ? finalDecision().isEmpty() && !followsDecision(step)
            : step.agencies().isEmpty() || step.agencies().contains(to.agency()));
  }

  private boolean followsDecision(StepStatus step) {
    return review().type().steps().stream()
        .anyMatch(
            other ->
                other instanceof Step.Decision
                    && review().type().precedes(other.id(), step.step().id()));
  }

  private void referrerLetter(List<Passage> body) {
    body.add(
        new Passage.Words(
            "Thank you for your referral, which we received on " + referralDate() + "."));
    body.add(new Passage.Words(finalDecision().map(OutcomeSentence::of).orElse(withoutDecision())));
    List<String> next =
        review().steps().stream()
            .filter(step -> deadline(step).isPresent())
            .sorted(Comparator.comparing(step -> deadline(step).orElseThrow()))
            .limit(MAX_NEXT_STEPS)
            .map(step -> milestone(step.step()) + dueDate(step))
            .toList();
    if (!next.isEmpty()) {
      body.add(
          new Passage.Answer(
              "What happens next",
              "This letter does not ask you to do anything. We will contact you separately if we need your help. We are working to these dates:"));
      body.add(new Passage.Points(next));
    }
  }

  /** What an agency's step is called once it is done describes only one agency's return. */
  private static String milestone(Step step) {
    return step.owner() instanceof Owner.ByAgency ? step.name() : step.doneName();
  }

  private String withoutDecision() {
    return view.assessment()
        .closure()
        .map(closure -> "We have closed this case, because it was " + closure.cause() + ".")
        .orElse("We will write again when a decision has been made.");
  }

  private String referralDate() {
    return LondonTime.format(
        to.referral().map(CaseReferral::received).orElse(review().opened()).day());
  }

  private static Optional<LocalDate> deadline(StepStatus step) {
    return step.due().stream()
        .filter(due -> due.isOpen() && !due.target())
        .flatMap(due -> due.dueBefore().stream())
        .min(Comparator.naturalOrder())
        .map(LondonTime::lastDay);
  }

  private static String dueDate(StepStatus step) {
    return deadline(step).map(day -> " by " + LondonTime.format(day)).orElse("");
  }

  private List<StepStatus> decisions() {
    return review().steps().stream()
        .filter(step -> step.step() instanceof Step.Decision)
        .filter(step -> step.outcomeLabel().isPresent() && step.met().isPresent())
        .sorted(Comparator.comparing(step -> step.met().orElseThrow().start()))
        .toList();
  }

  /**
   * Returns the last of the decisions that the review's report describes, once none is outstanding.
   * Without a report, returns the review's outcome or, if its type has no main decision, the latest
   * decision.
   */
  private Optional<StepStatus> finalDecision() {
    Optional<ReportTemplate> template = review().type().report();
    if (template.isEmpty() && !ReviewOutcome.mainDecisions(review().type()).isEmpty()) {
      return ReviewOutcome.of(review()).map(ReviewOutcome::decision);
    }
    if (template.filter(report -> !ReportStatus.isDecided(review(), report)).isPresent()) {
      return Optional.empty();
    }
    List<String> reported = template.map(ReportTemplate::decisions).orElse(List.of());
    return decisions().stream()
        .filter(step -> reported.isEmpty() || reported.contains(step.step().id()))
        .reduce((earlier, later) -> later);
  }
}
