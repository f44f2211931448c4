package org.candour.engine.cases;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.Extended;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Reason;

/** Validates one member's agreement to an act of their body. */
record AgreementJudge(
    Agreed it, StepStanding standing, CaseContext context, CaseFile caseFile, Judgement judgement) {
  static void judge(Agreed it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.class, judgement))
        .ifPresent(
            standing -> new AgreementJudge(it, standing, context, caseFile, judgement).judge());
  }

  private void judge() {
    if (context.reported()) {
      judgement.against(
          Reason.integrity("basis", "Every member agrees for their own part, here and now.")
              .toMend("What the body has agreed to already is reported by the business unit."));
    }
    Optional<Owner.OfBody> body = bodies().filter(context::holds).findFirst();
    if (body.isEmpty()) {
      judgement.against(notForThem());
      return;
    }
    if (hasAgreed()) {
      judgement.against(
          Reason.integrity("step", "You have agreed to this already.")
              .toMend("It counts once as many members have agreed as its rule asks."));
    }
    possible();
  }

  private Reason notForThem() {
    String who = bodies().map(Owner::said).findFirst().orElse("");
    return who.isEmpty()
        ? Reason.integrity(
                "act", "“" + standing.step().name() + "” is not for several to agree to like this.")
            .toMend("Whoever it is for records it.")
        : Reason.authority("Only members of " + who + " agree to this.")
            .toMend("Ask " + who + " to say it.");
  }

  /** Returns the bodies that may perform the act. */
  private Stream<Owner.OfBody> bodies() {
    Stream<Owner> owners =
        switch (it.act()) {
          case ENDORSE ->
              standing.step() instanceof Step.Endorsement its
                  ? Stream.of(its.owner())
                  : Stream.empty();
          case EXTEND ->
              standing.step().limits().stream()
                  .filter(limit -> limit.rule().id().value().equals(it.to()))
                  .flatMap(limit -> limit.extension().stream())
                  .flatMap(TimeLimit.Extension::inTurn)
                  .flatMap(extension -> extension.by().stream());
          case SETTLE ->
              standing.onRung().isPresent()
                  ? standing.takenBy(context.assessment().facts()).stream()
                  : Stream.empty();
        };
    return owners.filter(Owner.OfBody.class::isInstance).map(Owner.OfBody.class::cast);
  }

  private void possible() {
    Optional<Happening> said = it.said();
    if (said.isEmpty()) {
      judgement.against(Reason.input("until", "Give the day up to which there is more time."));
    } else if (said.get() instanceof EndorsementGiven endorsement) {
      EndorsementJudge.possible(endorsement, standing, context, judgement);
    } else if (said.get() instanceof Extended extended) {
      ExtensionJudge.possible(extended, standing, context, caseFile, judgement);
    } else {
      new Settlement((DisagreementSettled) said.get(), standing, context, judgement)
          .possible(caseFile);
    }
  }

  private boolean hasAgreed() {
    long since =
        switch (it.act()) {
          case ENDORSE -> since(standing, context);
          case EXTEND -> lastExtended(it.review(), it.step(), it.to(), caseFile);
          case SETTLE -> standing.onRung().map(OnLadder::place).orElse(0L);
        };
    return Optional.ofNullable(
            MembersAgreed.last(it, since, context, caseFile).get(context.proposal().by().person()))
        .filter(before -> MembersAgreed.isSame(before, it))
        .isPresent();
  }

  /**
   * Returns the sequence number since which an answer has been required. Earlier agreements were
   * about something else.
   */
  static long since(StepStanding standing, CaseContext context) {
    long decided =
        standing.step() instanceof Step.Endorsement its
            ? context.assessment().all().stream()
                .filter(review -> review.steps().contains(standing))
                .flatMap(review -> review.step(its.of()).stream())
                .flatMap(decision -> decision.place().stream())
                .findFirst()
                .orElse(0L)
            : 0L;
    return Math.max(decided, standing.place().orElse(0L));
  }

  /** Returns the sequence number of the last extension under this rule, or 0 if there is none. */
  static long lastExtended(String review, String step, String rule, CaseFile caseFile) {
    return caseFile.journal().stream()
        .filter(
            entry ->
                entry.effective()
                    && entry.what() instanceof Extended its
                    && its.review().equals(review)
                    && its.step().equals(step)
                    && its.rule().equals(rule))
        .mapToLong(entry -> entry.place())
        .max()
        .orElse(0L);
  }

  /** Counts the extensions granted under the same rule. */
  static int extended(Extended it, CaseFile caseFile) {
    return (int)
        KnownEntry.upTo(Instant.MAX, caseFile.journal()).stream()
            .filter(KnownEntry::stands)
            .filter(
                known ->
                    known.what() instanceof Extended its
                        && its.review().equals(it.review())
                        && its.step().equals(it.step())
                        && its.rule().equals(it.rule()))
            .count();
  }
}
