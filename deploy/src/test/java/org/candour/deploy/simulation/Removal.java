package org.candour.deploy.simulation;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.deploy.simulation.RelatedCases.Where;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.participants.AccessRecord;

/** The ways in which a protection can lose its source although nobody lifts it. */
enum Removal {
  ADDRESS_CHANGED,
  ANSWER_CORRECTED,
  MOTHER_RENAMED,
  REFERRAL_MERGED,
  SET_ASIDE_AND_RESTORED,
  MOTHER_REMOVED,
  SOURCES_ERASED,
  CASE_ERASED;

  /** Changes the first case, and then runs the jobs that catch up with a change. */
  void apply(World world, RelatedCases cases) {
    Corrections corrections = new Corrections(Scene.of(world, cases.original));
    Runnable change =
        switch (this) {
          case ADDRESS_CHANGED ->
              () ->
                  cases.changeMother(
                      Map.of(FamilyFields.ADDRESS, new Value.Text("90 Quay Street")));
          case ANSWER_CORRECTED ->
              () -> correct(world, cases, ProtectedCase.QUESTION, "Officers saw nobody at all.");
          case MOTHER_RENAMED ->
              () -> cases.changeMother(Map.of(FamilyFields.NAME, new Value.Text("Not known")));
          case REFERRAL_MERGED -> () -> merge(world, cases);
          case SET_ASIDE_AND_RESTORED -> () -> setAsideAndRestore(world, cases);
          case MOTHER_REMOVED ->
              () ->
                  cases.execute(
                      Where.ORIGINAL, new FamilyCommand.RemoveRelative(RelatedCases.MOTHER));
          case SOURCES_ERASED -> () -> eraseSources(world, cases);
          case CASE_ERASED ->
              () -> corrections.erase(new ErasureScope.Case(cases.original), item -> true, "all");
        };
    change.run();
    world.services().runBackfills(world.framework().partnership());
  }

  private static Stream<JournalEntry> entries(
      World world, RelatedCases cases, Predicate<JournalEvent> wanted) {
    return world.openCase(world.manager(), cases.original).history().stream()
        .filter(entry -> wanted.test(entry.event()));
  }

  private static void correct(World world, RelatedCases cases, String field, String text) {
    correct(world, cases, event -> event.answers().containsKey(field), field, new Value.Text(text));
  }

  private static void correct(
      World world, RelatedCases cases, Predicate<JournalEvent> first, String field, Value value) {
    long sequence = entries(world, cases, first).findFirst().orElseThrow().sequence();
    cases.execute(Where.ORIGINAL, new CorrectionCommand.Correct(sequence, field, value));
  }

  private static void merge(World world, RelatedCases cases) {
    var add =
        new PublicReferralCommand.AddReferral(
            cases.reference(Where.WAITING_REFERRAL), cases.original);
    Attempts.submit(
        options -> world.casework().referralInbox().execute(world.manager(), add, options));
  }

  private static void setAsideAndRestore(World world, RelatedCases cases) {
    cases.execute(
        Where.ORIGINAL,
        new ReviewCommand.VoidCase(Optional.of(cases.reference(Where.RELATED)), "A duplicate."));
    correct(
        world,
        cases,
        ReviewEvent.CaseVoided.class::isInstance,
        CorrectionEvent.Corrected.WITHDRAWN,
        new Value.YesNo(true));
  }

  /** Erases what set the protection and what it protects, and leaves every repeat. */
  private static void eraseSources(World world, RelatedCases cases) {
    Set<Long> sources =
        entries(
                world,
                cases,
                event ->
                    event instanceof FamilyEvent
                        || event instanceof ContactEvent
                        || event.answers().containsKey(AccessRecord.REASON)
                        || event.answers().containsKey(ProtectedCase.QUESTION))
            .map(JournalEntry::sequence)
            .collect(Collectors.toCollection(HashSet::new));
    sources.add(cases.file);
    new Corrections(Scene.of(world, cases.original))
        .erase(
            new ErasureScope.Case(cases.original),
            item -> item.sequence().filter(sources::contains).isPresent(),
            "sources");
  }
}
