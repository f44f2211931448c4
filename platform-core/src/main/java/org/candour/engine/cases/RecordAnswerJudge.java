package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.sitting.BodyDecision;
import org.candour.engine.sitting.SittingNow;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.RecordAnswered.Answer;
import org.candour.journal.Sitting;
import org.candour.journal.StepOf;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Validates a response to the record of a meeting, which must come from a recorded attendee. An
 * entry recorded by a member is confirmed by that meeting's chair or by the business unit, never by
 * its own author.
 */
record RecordAnswerJudge(
    RecordAnswered it, CaseContext context, CaseFile caseFile, Judgement judgement) {
  void judge() {
    List<KnownEntry> known = KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal());
    Optional<KnownEntry> entry =
        known.stream().filter(k -> k.place() == it.place() && !k.withdrawn()).findFirst();
    Optional<Sitting> sitting = entry.flatMap(k -> k.what().restsOn());
    if (context.reported()) {
      judgement.against(Reason.integrity("basis", "Everybody says this for themself."));
    }
    if (sitting.isEmpty()) {
      judgement.against(
          Reason.integrity("place", "There is no such entry of a meeting in this case.")
              .toMend("Choose one that rests on a meeting."));
    } else if (it.answer() == Answer.CONFIRMED) {
      confirmed(entry.get(), sitting.get(), known);
    } else {
      said(sitting.get(), known);
    }
  }

  private PersonId person() {
    return context.proposal().by().person();
  }

  private void said(Sitting sitting, List<KnownEntry> known) {
    if (sitting.present().stream().noneMatch(one -> one.person().equals(person()))) {
      judgement.against(
          Reason.authority("You are not recorded as having been at that meeting.")
              .toMend("If you were there, ask the business unit to correct who was."));
    }
    if (last(known).filter(before -> before == it.answer()).isPresent()) {
      judgement.against(Reason.integrity("answer", "You have said so already."));
    }
  }

  private Optional<Answer> last(List<KnownEntry> known) {
    return known.stream()
        .filter(k -> k.stands() && k.entry().stamp().by().person().equals(person()))
        .filter(k -> k.what() instanceof RecordAnswered its && its.place() == it.place())
        .map(k -> ((RecordAnswered) k.what()).answer())
        .reduce((a, b) -> b);
  }

  private void confirmed(KnownEntry entry, Sitting sitting, List<KnownEntry> known) {
    boolean own = entry.entry().stamp().by().person().equals(person());
    if (own || !(context.runs() || sitting.chair().equals(Optional.of(person())))) {
      judgement.against(
          Reason.authority(
                  own
                      ? "You recorded this yourself, so somebody else has to confirm it."
                      : "This is confirmed by whoever chaired the meeting, or by the business"
                          + " unit.")
              .toMend("Ask whoever chaired the meeting, or the business unit."));
    }
    if (!entry.waits()) {
      judgement.against(
          Reason.integrity(
                  "place",
                  entry.hasEffect()
                      ? "This counts already."
                      : "A rule was not kept, so this cannot be confirmed.")
              .toMend("Look at the case as it is now."));
    } else {
      if (ScrutinyJudge.unanswered(known) > 0) {
        judgement.note(
            Optional.empty(),
            "A challenge of the scrutineer had not been answered when this was confirmed.");
      }
      stillOpen(entry);
      stillValid(entry, SittingNow.of(entry, sitting, known));
    }
  }

  private Optional<StepStanding> step(KnownEntry entry) {
    return StepOf.in(entry.what())
        .flatMap(of -> context.assessment().review(of.review()).flatMap(r -> r.step(of.step())));
  }

  /** The step may have been decided differently in the meantime. */
  private void stillOpen(KnownEntry entry) {
    step(entry)
        .filter(step -> step.state() == StepStanding.State.MET)
        .filter(step -> step.place().filter(place -> place > entry.place()).isPresent())
        .ifPresent(step -> judgement.against(DecisionJudge.decided(step)));
  }

  /** The attendance may have been corrected since. */
  private void stillValid(KnownEntry entry, Sitting sitting) {
    step(entry)
        .filter(step -> step.step() instanceof Step.Decision)
        .ifPresent(
            step ->
                Attentions.body(step, entry, context.assessment().facts())
                    .ifPresent(
                        body ->
                            new BodyDecision(
                                    context.framework(),
                                    context.assessment().facts(),
                                    entry.happened().day(),
                                    step.step(),
                                    body,
                                    step.onRung(),
                                    judgement)
                                .judge(Optional.of(sitting))));
  }
}
