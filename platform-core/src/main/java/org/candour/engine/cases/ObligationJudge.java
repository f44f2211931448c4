package org.candour.engine.cases;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.engine.progress.AskedAgencies;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.CaseRecord;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.form.Option;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/** Validates recording a duty as done. Lateness is flagged, never refused. */
final class ObligationJudge {
  private ObligationJudge() {}

  static void judge(StepDone it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.Obligation.class, judgement))
        .ifPresent(standing -> judge(it, standing, context, caseFile, judgement));
  }

  private static void judge(
      StepDone it,
      StepStanding standing,
      CaseContext context,
      CaseFile caseFile,
      Judgement judgement) {
    Step.Obligation step = (Step.Obligation) standing.step();
    once(it, standing, caseFile, judgement);
    context.timely(each(step) ? standing.owedBy(it.agency()) : standing, judgement);
    context.barred(it.review(), standing, it.answer().orElse(""), judgement);
    answer(it, step, judgement);
    ReferralJudge.Asks.judge(
        step.asks(), it.answer().orElse(""), it.answers(), context.assessment().facts(), judgement);
    if (step.owner() instanceof Owner.ByAgency each) {
      agency(it, step, asked(it.review(), step, each, context, caseFile), context, judgement);
    } else {
      it.agency().ifPresent(a -> judgement.against(notByAgency(step)));
      judgement.against(context.mayAct(step.owner(), step.rule(), step.name()));
    }
  }

  private static boolean each(Step step) {
    return step.owner() instanceof Owner.ByAgency;
  }

  private static Set<String> asked(
      String review,
      Step.Obligation step,
      Owner.ByAgency each,
      CaseContext context,
      CaseFile caseFile) {
    return new CaseRecord(context.assessment().knownAt(), caseFile)
        .review(review)
        .flatMap(its -> context.assessment().review(review).map(now -> its.reopened(now.type())))
        .<Set<String>>map(
            its -> new AskedAgencies(its, context.framework().register()).of(step, each))
        .orElse(Set.of());
  }

  private static Reason notAsked(String agency, Step.Obligation step) {
    Reason not = Reason.integrity("agency", agency + " has not been asked in this review.");
    if (!step.guard().answered().isEmpty()) {
      return not.restingOn(step.rule())
          .toMend(
              "It is asked by what it answered before. If that was recorded wrongly, correct that"
                  + " entry first.");
    }
    return step.owner() instanceof Owner.EachInvolvedAgency
        ? not.toMend("Name it as an involved agency first.")
        : not.restingOn(step.rule()).toMend("Only " + step.owner().said() + " owes this answer.");
  }

  private static Reason notByAgency(Step step) {
    return Reason.input("agency", "“" + step.name() + "” is not answered agency by agency.")
        .toMend("Leave the agency out.");
  }

  /**
   * Refuses a duplicate. A duty fulfilled by the referral may still be recorded separately, with
   * the date on which it was done.
   */
  private static void once(
      StepDone it, StepStanding standing, CaseFile caseFile, Judgement judgement) {
    boolean again =
        (it.agency().isPresent() && each(standing.step()))
            ? standing.byAgency().containsKey(it.agency().get())
            : standing.state() == StepStanding.State.MET && !byReferral(standing, caseFile);
    if (again) {
      judgement.against(
          Reason.integrity("step", "“" + standing.step().name() + "” has already been recorded.")
              .toMend("If what was recorded is wrong, correct that entry."));
    }
  }

  private static boolean byReferral(StepStanding standing, CaseFile caseFile) {
    return ((Step.Obligation) standing.step()).byReferral()
        && caseFile.journal().stream()
            .filter(e -> standing.place().filter(place -> place == e.place()).isPresent())
            .anyMatch(e -> e.what() instanceof ReviewOpened);
  }

  private static void answer(StepDone it, Step.Obligation step, Judgement judgement) {
    String options = step.answers().stream().map(Option::label).collect(Collectors.joining(", "));
    boolean known =
        it.answer()
            .map(a -> step.answers().stream().anyMatch(o -> o.id().equals(a)))
            .orElse(step.answers().isEmpty());
    if (!known) {
      String says =
          step.answers().isEmpty()
              ? "“" + step.name() + "” takes no answer."
              : "Choose one of: " + options + ".";
      judgement.against(Reason.input("answer", says));
    }
  }

  /**
   * Requires a manager's approval if the step asks for it. A report by the business unit is exempt,
   * as it may have been approved on paper.
   */
  private static Optional<Reason> notAgreed(
      StepDone it, Step.Obligation step, CaseContext context) {
    PersonId sender = context.proposal().by().person();
    boolean agreed =
        !step.agreedFirst()
            || it.writtenBy().filter(writer -> !writer.equals(sender)).isPresent()
            || (context.runs() && context.reported());
    return agreed
        ? Optional.empty()
        : Optional.of(
            Reason.of(
                    step.rule(),
                    "manager",
                    "“"
                        + step.name()
                        + "” goes only once a manager of the agency, who did not write it, has"
                        + " agreed.")
                .toMend("Write it on the page of your agency’s answer, and choose who agrees."));
  }

  private static void agency(
      StepDone it,
      Step.Obligation step,
      Set<String> asked,
      CaseContext context,
      Judgement judgement) {
    Optional<String> agency = it.agency();
    if (agency.isEmpty()) {
      judgement.against(Reason.input("agency", "Say which agency this is from."));
    } else if (!context.framework().agencies().containsKey(agency.get())) {
      judgement.against(
          CaseJudges.unknown(
              agency.get(), "agency", context.framework().agencies().keySet(), "agency"));
    } else {
      String name = context.framework().register().agencyName(agency.get());
      if (!asked.contains(agency.get())) {
        judgement.against(notAsked(name, step));
      }
      judgement.against(
          context.mayAct(new Owner.OfAgency(agency.get(), name), step.rule(), step.name()));
      judgement.against(notAgreed(it, step, context));
    }
  }
}
