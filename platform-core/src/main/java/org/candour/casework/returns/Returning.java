package org.candour.casework.returns;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.journal.JournalFormat;
import org.candour.casework.request.Change;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.returns.HalfAnswerRow;
import org.candour.criteria.Value;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Step;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/** Saves, submits or withdraws a return within one transaction. */
record Returning(Change change, Request.Opened opened, ReturnAt at) {

  static Returning of(Change change, ReturnAt at) {
    return new Returning(change, new CaseEntries(change).find(at.reference()), at);
  }

  private ReturnViews views() {
    return new ReturnViews(change.request(), opened);
  }

  private StepStanding standing() {
    return views().standing(at).orElseThrow(() -> new Undone(new Outcome.NotFound<>("return")));
  }

  void carryOut(Command.OnReturn command) {
    StepStanding standing = standing();
    if (command instanceof Command.SaveReturn it) {
      notSent();
      save(it, standing);
    } else if (command instanceof Command.SendReturn it) {
      send(it, (Step.Obligation) standing.step());
    } else if (command instanceof Command.AskForWord it) {
      notSent();
      seen(it.seen());
      new AskingForWord(change, opened, at).ask(it, standing);
    } else if (command instanceof Command.HandBackReturn it) {
      notSent();
      new AskingForWord(change, opened, at).handBack(it);
    } else {
      takeBack();
    }
  }

  private static Undone refused(Reason reason) {
    return new Undone(new Outcome.Refused<>(List.of(reason)));
  }

  private void notSent() {
    if (views().entry(at).isPresent()) {
      throw refused(
          Reason.integrity("step", "Your agency has sent this answer already.")
              .toMend("Take it back first, if it has to be changed."));
    }
  }

  /**
   * Saves with optimistic locking on each answer, so that a colleague's concurrent edit is never
   * overwritten unseen.
   */
  private void save(Command.SaveReturn it, StepStanding standing) {
    Map<String, Field> asked =
        standing.step().asks().stream()
            .map(Ask::field)
            .collect(Collectors.toMap(Field::id, field -> field, (a, b) -> a));
    Map<String, Integer> stored = numbers();
    it.answers()
        .forEach(
            (id, value) -> {
              if (!asked.containsKey(id)) {
                throw refused(Reason.input(id, "No question called “" + id + "” is asked here."));
              }
              if (!isBlank(value)) {
                asked.get(id).wrongWith(value).map(Returning::refused).ifPresent(this::fail);
              }
              int before = stored.getOrDefault(id, 0);
              if (before != it.seen().getOrDefault(id, 0) || !put(id, before + 1, value)) {
                throw new Undone(new Outcome.Changed<>(at));
              }
            });
  }

  /** Returns the version number of each draft answer. */
  private Map<String, Integer> numbers() {
    return views().saved(at).stream()
        .collect(Collectors.toMap(HalfAnswerRow::field, HalfAnswerRow::number));
  }

  private void fail(Undone undone) {
    throw undone;
  }

  private static boolean isBlank(Value value) {
    return value instanceof Value.Text text && text.text().isBlank();
  }

  private boolean put(String field, int number, Value value) {
    return change
        .tx()
        .halfReturns()
        .put(
            change.partnership(),
            at.of(opened.row().id()),
            new HalfAnswerRow(
                field,
                number,
                change.person(),
                change.now(),
                Octets.of(JournalFormat.writeValue(value))));
  }

  /**
   * Appends the return to the journal and deletes the draft. A response that is complete in itself
   * leaves colleagues' draft answers in place, unless the step requires approval.
   */
  private void send(Command.SendReturn it, Step.Obligation duty) {
    boolean saysItAll = it.answer().filter(duty::saysItAll).isPresent();
    if (!saysItAll) {
      seen(it.seen());
    }
    new CaseEntries(change)
        .append(
            opened.row(),
            opened.journal(),
            List.of(
                new StepDone(
                    at.review(),
                    at.step(),
                    Optional.of(at.agency()),
                    it.answer(),
                    it.answers(),
                    new AskingForWord(change, opened, at).writer())));
    if (!saysItAll || duty.agreedFirst()) {
      change.tx().halfReturns().remove(change.partnership(), at.of(opened.row().id()));
    }
  }

  /**
   * Rolls back if a colleague has changed the draft since the user read it, so that unseen changes
   * are never submitted or passed on for approval.
   */
  private void seen(Map<String, Integer> seen) {
    if (!numbers().equals(seen)) {
      throw new Undone(new Outcome.Changed<>(at));
    }
  }

  /**
   * Withdraws the return and restores its answers as a draft. The submission remains in the audit
   * trail.
   */
  private void takeBack() {
    KnownEntry sent =
        views()
            .entry(at)
            .orElseThrow(
                () ->
                    refused(
                        Reason.integrity("step", "There is nothing to take back.")
                            .toMend(
                                "Look at the page again: a colleague may have taken it back.")));
    new PanelReading(change.request(), opened, at.review())
        .since(sent.entry().stamp().recorded(), at.agency())
        .ifPresent(
            read -> {
              throw refused(
                  Reason.integrity(
                          "step",
                          "It has been read by those who decide, on " + Civil.words(read) + ".")
                      .toMend(
                          "Correct what is wrong on the page “History” of the case. Everybody sees"
                              + " what was corrected."));
            });
    new CaseEntries(change)
        .append(
            opened.row(),
            opened.journal(),
            List.of(
                new Corrected(
                    sent.place(),
                    Corrected.WITHDRAWN,
                    Map.of(Corrected.WITHDRAWN, new Value.YesNo(true)))));
    restore(new HashMap<>(sent.what().answers()));
  }

  private void restore(Map<String, Value> answers) {
    Map<String, Integer> stored = numbers();
    answers.forEach(
        (field, value) -> {
          if (!stored.containsKey(field) && !(value.open() instanceof Value.Erased)) {
            put(field, 1, value.open());
          }
        });
  }
}
