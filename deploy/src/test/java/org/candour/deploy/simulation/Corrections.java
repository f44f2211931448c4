package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.OnDate;
import org.candour.engine.validation.KnownEntry;

/** The events that put a case's record right, and what each should do to the figures. */
record Corrections(Scene at) {
  private static final Value YES = new Value.YesNo(true);

  /** The latest duty turns out not to have been done. */
  boolean withdrawDuty() {
    return at
        .state()
        .file()
        .journal()
        .activeEntries(ProgressEvent.StepDone.class)
        .reduce((earlier, later) -> later)
        .stream()
        .anyMatch(entry -> correct(entry, CorrectionEvent.Corrected.WITHDRAWN, YES));
  }

  boolean correctFact() {
    return correctFirstFacts(
        value -> value instanceof Value.YesNo, value -> new Value.YesNo(!value.equals(YES)));
  }

  boolean correctName() {
    List<String> names = CaseSubject.of(at.state().assessment().facts()).names();
    return correctFirstFacts(
        value -> names.contains(value.displayText()),
        value -> new Value.Text(value.displayText() + "e"));
  }

  private boolean correctFirstFacts(Predicate<Value> wanted, UnaryOperator<Value> change) {
    KnownEntry entry = at.first(ReviewEvent.FactsRecorded.class).orElseThrow();
    Facts facts = at.state().assessment().facts();
    return at.withAny(
        entry.event().answers().keySet().stream()
            .sorted()
            .filter(id -> wanted.test(facts.of(id).open())),
        id -> correct(entry, id, change.apply(facts.of(id).open())));
  }

  boolean correctWording() {
    Value wording = new Value.Text("Rewrite procedure " + at.state().file().journal().size() + ".");
    return at.withAny(
        at.state().file().journal().activeEntries(ActionPlanEvent.ActionAgreed.class),
        entry -> correct(entry, ActionPlanEvent.ActionAgreed.TEXT, wording));
  }

  boolean redateReferral() {
    return redateReferral(tally().review(at.reference()).received.minusDays(1));
  }

  boolean redateReferral(LocalDate day) {
    correct(
        at.first(ReviewEvent.ReviewOpened.class).orElseThrow(),
        CorrectionEvent.Corrected.HAPPENED,
        new Value.Moment(new OnDate(day)));
    tally().review(at.reference()).received = day;
    tally().note(CaseState.read(at.world(), at.reference()));
    return true;
  }

  boolean setAside() {
    at.execute(new ReviewCommand.VoidCase(Optional.empty(), Answers.TEXT));
    tally().setAside(at.reference());
    return true;
  }

  boolean restore() {
    correct(
        at.first(ReviewEvent.CaseVoided.class).orElseThrow(),
        CorrectionEvent.Corrected.WITHDRAWN,
        YES);
    tally().restored(at.reference());
    return true;
  }

  boolean passOn() {
    LocalDate today = at.world().clock().today();
    at.execute(new ReviewCommand.PassOn("Eastshire", Optional.empty(), today));
    tally().note(CaseState.read(at.world(), at.reference()));
    return true;
  }

  /** Erases the first facts, which name the subject, and the wording of the first action. */
  boolean eraseValues() {
    List<Long> entries =
        Stream.of(
                at.first(ReviewEvent.FactsRecorded.class),
                at.first(ActionPlanEvent.ActionAgreed.class))
            .flatMap(Optional::stream)
            .map(KnownEntry::sequence)
            .toList();
    return erase(
        new ErasureScope.Case(at.reference()),
        item -> item.sequence().filter(entries::contains).isPresent(),
        "entries " + entries);
  }

  /** Erases everything that can be erased. What was done in the case still counts. */
  boolean eraseCase() {
    erase(new ErasureScope.Case(at.reference()), item -> true, "everything");
    tally().erased(at.reference());
    return true;
  }

  boolean erase(ErasureScope scope, Predicate<StoredData.Item> chosen, String what) {
    ErasureService erasure = at.world().casework().erasure();
    at.world().openCase(at.manager(), at.reference());
    Set<String> items =
        erasure.list(at.manager(), scope).orElseThrow().items().stream()
            .filter(chosen)
            .map(StoredData.Item::id)
            .collect(Collectors.toSet());
    ErasureCommand.EraseItems erase = new ErasureCommand.EraseItems(items, "At their request.");
    return at.submit(
        "Erased: " + what, options -> erasure.erase(at.manager(), scope, erase, options));
  }

  private boolean correct(KnownEntry entry, String field, Value value) {
    return at.execute(new CorrectionCommand.Correct(entry.sequence(), field, value));
  }

  private Tally tally() {
    return at.world().tally();
  }
}
