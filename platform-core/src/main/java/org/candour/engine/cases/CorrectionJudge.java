package org.candour.engine.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.criteria.Value;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AttendanceCorrected;
import org.candour.journal.Happening.CaseOpened;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.FactsRecorded;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.StepOf;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.time.When;

/**
 * Validates that a correction refers to an entry and a value that can be replaced. The original
 * entry is not validated again.
 */
final class CorrectionJudge {
  private CorrectionJudge() {}

  static void judge(Corrected it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    Optional<KnownEntry> known =
        KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()).stream()
            .filter(k -> k.place() == it.place())
            .findFirst();
    if (known.isEmpty()) {
      judgement.against(
          Reason.integrity("place", "There is no such entry in this case.")
              .toMend("Choose one of the entries of this case."));
      return;
    }
    mayCorrect(known.get().entry(), context, caseFile, judgement);
    if (known.get().withdrawn()) {
      judgement.against(
          Reason.integrity("place", "That entry has been withdrawn already.")
              .toMend("Record anew what did happen."));
    }
    value(it, known.get().what(), context, judgement);
  }

  private static void mayCorrect(
      Entry entry, CaseContext context, CaseFile caseFile, Judgement judgement) {
    boolean own = entry.stamp().by().person().equals(context.proposal().by().person());
    if (entry.what() instanceof ScrutinyNoted) {
      if (!(own && context.scrutinises())) {
        judgement.against(
            Reason.authority(
                    "A scrutineer's note is corrected only by the scrutineer who made it: those who"
                        + " are scrutinised answer it.")
                .toMend("Answer the note, or ask the scrutineer."));
      }
      return;
    }
    if (Authority.isOwnWord(entry, caseFile.frameworks(), caseFile.appointments())) {
      if (!(own && (context.belongs() || context.scrutinises()))) {
        judgement.against(
            Reason.authority("What somebody said for themself is corrected only by that person.")
                .toMend("Ask them to correct it, or answer it by a new decision."));
      }
      return;
    }
    if (!context.runs() && !(own && context.belongs()) && !ofTheirAgency(entry, context)) {
      judgement.against(
          Reason.authority(
                  "An entry is corrected by the person who recorded it or by the business unit.")
              .toMend("Ask the business unit to correct it."));
    }
  }

  /** An agency's answer belongs to the agency, not to the person who recorded it. */
  private static boolean ofTheirAgency(Entry entry, CaseContext context) {
    return entry.what() instanceof StepDone done
        && done.agency().filter(a -> context.holds(new Owner.OfAgency(a, a))).isPresent();
  }

  private static void value(
      Corrected it, Happening what, CaseContext context, Judgement judgement) {
    if (what instanceof OfRecord) {
      judgement.against(
          Reason.integrity(
                  "place", "A hold, its lifting and an erasure stay as they were recorded.")
              .toMend("Lift the hold, or put the case on hold again."));
      return;
    }
    if (what instanceof GoesByVersion) {
      judgement.against(
          Reason.integrity("place", "By which version a case goes cannot be taken back.")
              .toMend("Publish a version that says what is right, and let the case go by that."));
      return;
    }
    if (what.attaches().isPresent() && what.answers().containsKey(it.field())) {
      judgement.against(
          Reason.integrity("field", "A file that was attached stays as it is, with its name.")
              .toMend("Attach the right one as a new version, or take this one back."));
      return;
    }
    it.answers().keySet().stream()
        .filter(id -> !id.equals(it.field()) && !id.equals(ReferralJudge.WHY))
        .forEach(
            id ->
                judgement.against(
                    Reason.input(id, "A correction replaces one value at a time.")
                        .toMend(
                            "Correct “"
                                + called(id, what, context)
                                + "” with a correction of its own.")));
    if (it.field().equals(Corrected.WITHDRAWN)) {
      withdrawn(what, judgement);
    } else if (it.field().equals(Corrected.HAPPENED)) {
      happened(it.answers(), context, judgement);
    } else if (!what.answers().containsKey(it.field())) {
      judgement.against(
          Reason.integrity(
                  "field",
                  "That entry does not answer “" + called(it.field(), what, context) + "”.")
              .toMend("Choose a fact or answer that the entry holds."));
    } else if (!it.answers().containsKey(it.field())) {
      judgement.against(Reason.input("value", "Give the value that replaces the wrong one."));
    } else {
      replaced(it, what, context, judgement);
    }
  }

  /** Returns the framework's label for a question or fact, or the id if it is unknown. */
  private static String called(String id, Happening what, CaseContext context) {
    return Stream.concat(
            asks(what, context).stream().map(Ask::field),
            context.framework().facts().values().stream())
        .filter(field -> field.id().equals(id))
        .findFirst()
        .map(Field::label)
        .orElse(id);
  }

  /** The replacement must be a valid answer to the same question. */
  private static void replaced(
      Corrected it, Happening what, CaseContext context, Judgement judgement) {
    if (what instanceof FactsRecorded) {
      Optional.ofNullable(context.framework().facts().get(it.field()))
          .flatMap(f -> f.wrongWith(it.answers().getOrDefault(it.field(), new Value.NotKnown())))
          .ifPresent(judgement::against);
      CaseJudges.notAhead(it.answers(), context, judgement);
    } else {
      asks(what, context).stream()
          .filter(a -> a.field().id().equals(it.field()))
          .forEach(a -> judgement.against(a.wrongWith(it.answers(), context.assessment().facts())));
    }
  }

  private static List<Ask> asks(Happening what, CaseContext context) {
    if (what instanceof ReviewOpened opened) {
      return Optional.ofNullable(context.framework().reviews().get(opened.type()))
          .map(ReviewType::referral)
          .map(ReviewType.Referral::asks)
          .orElse(List.of());
    }
    return StepOf.in(what).flatMap(of -> step(of, context)).map(Step::asks).orElse(List.of());
  }

  /**
   * Looks up the step in the version that validated the entry, because the review may since have
   * migrated.
   */
  private static Optional<Step> step(StepOf of, CaseContext context) {
    return context
        .assessment()
        .review(of.review())
        .map(review -> review.type().id())
        .flatMap(context.framework()::pathway)
        .flatMap(type -> type.step(of.step()));
  }

  private static void withdrawn(Happening what, Judgement judgement) {
    boolean never =
        what instanceof CaseOpened
            || what instanceof ReviewOpened
            || what instanceof Corrected
            || what instanceof AttendanceCorrected;
    if (never) {
      judgement.against(
          Reason.integrity(
                  "field",
                  "The opening of a case or review, and a correction, cannot be withdrawn.")
              .toMend("Correct what is wrong in it with another correction."));
    }
    if (what instanceof ValuesErased) {
      judgement.against(
          Reason.integrity("field", "An erasure cannot be withdrawn: what was erased is gone."));
    }
  }

  private static void happened(
      Map<String, Value> answers, CaseContext context, Judgement judgement) {
    Value value = answers.get(Corrected.HAPPENED);
    Optional<When> when = value == null ? Optional.empty() : value.moment();
    if (when.isEmpty()) {
      judgement.against(Reason.input("value", "Give the date when it happened."));
    } else if (when.get().start().isAfter(context.proposal().now())) {
      judgement.against(
          Reason.integrity(
                  "value",
                  "What happened cannot lie in the future. You gave " + when.get().words() + ".")
              .toMend("Give a time that is not later than now."));
    }
  }
}
