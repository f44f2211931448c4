package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.criteria.Facts;
import org.candour.engine.progress.Assessment.Attention;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.CaseRecord;
import org.candour.engine.progress.Options;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepReader;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.Ways;
import org.candour.engine.ruling.Asking;
import org.candour.engine.ruling.DoneSince;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.sitting.BodyDecision;
import org.candour.engine.sitting.SittingNow;
import org.candour.framework.Framework;
import org.candour.journal.Mark;
import org.candour.journal.Sitting;
import org.candour.pathway.Choice;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Finds the entries that need reconsidering: decisions that would be invalid on current knowledge,
 * and reports that broke a rule and were never adopted.
 *
 * <p>The decision itself remains in force. The finding is a duty to reconsider it, and clears when
 * it is taken again.
 */
record Attentions(CaseFile caseFile, CaseRecord record, List<ReviewStanding> reviews) {

  List<Attention> all() {
    List<Attention> found = new ArrayList<>();
    DoneSince since = new DoneSince(record.all());
    for (KnownEntry known : record.all()) {
      if (!known.hasEffect() && !known.withdrawn() && !since.is(known)) {
        breaches(known).forEach(r -> found.add(new Attention(known.place(), r)));
      }
    }
    new Disputed(record.all()).all(since::is).forEach(found::add);
    reviews.forEach(review -> decisions(review, found));
    return found;
  }

  private static List<Reason> breaches(KnownEntry known) {
    return known.entry().verdict().marks().stream()
        .filter(m -> m.kind() == Mark.Kind.BREACH)
        .map(
            m ->
                Reason.integrity("entry", "Recorded, but without effect: " + m.says())
                    .toMend(
                        "Decide or do it again in a way that keeps the rule, and adopt what was"
                            + " recorded."))
        .toList();
  }

  private void decisions(ReviewStanding review, List<Attention> found) {
    Ways way = new Ways(id -> review.step(id).orElseThrow());
    Optional<Framework> framework = caseFile.frameworks().version(review.version());
    for (StepStanding standing : review.steps()) {
      if (standing.step() instanceof Step.Decision step
          && standing.state() == StepStanding.State.MET
          && framework.isPresent()) {
        lookAgain(framework.get(), step, standing, way, found);
      } else if (standing.step() instanceof Step.Endorsement its) {
        new ChangedSince(caseFile, record, review).its(its, standing).ifPresent(found::add);
      }
    }
  }

  private void lookAgain(
      Framework framework,
      Step.Decision step,
      StepStanding standing,
      Ways way,
      List<Attention> found) {
    long place = standing.place().orElse(0L);
    standing
        .outcome()
        .flatMap(step::option)
        .filter(o -> !readsErased(o))
        .flatMap(o -> new Options(record.facts()).withheld(step, o))
        .ifPresent(r -> found.add(new Attention(place, notValidNow(r))));
    way.to(step)
        .first()
        .forEach(
            first ->
                found.add(new Attention(place, notValidNow(StepReader.comesFirst(step, first)))));
    record.all().stream()
        .filter(k -> k.place() == place)
        .findFirst()
        .ifPresent(k -> meeting(framework, standing, k, found));
  }

  /** A validated decision survives a lawful erasure: an erased value never counts against it. */
  private boolean readsErased(Choice option) {
    return option.onlyWhen().map(c -> c.readsErased(record.facts())).orElse(false);
  }

  /**
   * Revalidates the meeting on current knowledge of who attended and which seats they hold in this
   * case, with the votes as cast.
   */
  private void meeting(
      Framework framework, StepStanding standing, KnownEntry decision, List<Attention> found) {
    Optional<Sitting> rests = decision.what().restsOn();
    Optional<Owner.OfBody> body = body(standing, decision, record.facts());
    if (rests.isPresent() && body.isPresent()) {
      Judgement judgement = new Judgement();
      new BodyDecision(
              framework,
              record.facts(),
              decision.happened().day(),
              standing.step(),
              body.get(),
              standing.onRung(),
              judgement)
          .judge(Optional.of(SittingNow.of(decision, rests.get(), record.all())));
      judgement.refusals(Asking.ofNobody(Optional.empty())).stream()
          .map(Attentions::notValidNow)
          .forEach(r -> found.add(new Attention(decision.place(), r)));
    }
  }

  /** Returns the body that took the decision at a meeting, if any. */
  static Optional<Owner.OfBody> body(StepStanding standing, KnownEntry decision, Facts facts) {
    return decision.what().restsOn().isPresent()
            && standing.takenBy(facts).orElse(null) instanceof Owner.OfBody body
        ? Optional.of(body)
        : Optional.empty();
  }

  private static Reason notValidNow(Reason reason) {
    return new Reason(
        reason.kind(),
        "This decision stands as it was made, but on what is known now it would not have been"
            + " valid. "
            + reason.says(),
        Optional.of("Look at the decision again, and record a new one if it should change."),
        reason.rule(),
        reason.field());
  }
}
