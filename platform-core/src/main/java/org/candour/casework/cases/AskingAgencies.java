package org.candour.casework.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Undone;
import org.candour.criteria.Value;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.rule.Reason;

/**
 * Maps a request to agencies to its events. They are appended together so that the new contacts are
 * notified rather than their stand-ins.
 */
record AskingAgencies(Change change, String caseId, PartnershipData.Journal journal) {

  List<Happening> all(Command.AskAgencies it) {
    List<Happening> all = new ArrayList<>();
    Set<String> fresh = new TreeSet<>(it.agencies());
    fresh.removeAll(asked(it));
    if (!fresh.isEmpty()) {
      all.add(new Happening.AgenciesNamed(it.review(), fresh));
    }
    it.contacts()
        .forEach(
            (agency, person) -> {
              change.known(person);
              all.add(new Happening.TakesPart(agency, person, true));
            });
    it.words()
        .ifPresent(
            words ->
                all.add(
                    asking(
                        it,
                        it.agencies().isEmpty() ? asked(it) : it.agencies(),
                        Optional.empty(),
                        Map.of(AgenciesAsked.WORDS, new Value.Text(words)))));
    it.days()
        .forEach((agency, day) -> all.add(asking(it, Set.of(agency), Optional.of(day), Map.of())));
    if (all.isEmpty()) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(
                  Reason.input("agencies", "Choose at least one agency that is not asked yet."))));
    }
    return all;
  }

  private static AgenciesAsked asking(
      Command.AskAgencies it,
      Set<String> agencies,
      Optional<LocalDate> day,
      Map<String, Value> answers) {
    return new AgenciesAsked(it.review(), it.step(), agencies, day, false, answers);
  }

  /** Returns the agencies that have already been asked. */
  private Set<String> asked(Command.AskAgencies it) {
    return change
        .data()
        .assessed(caseId, journal)
        .flatMap(now -> now.review(it.review()))
        .flatMap(review -> review.step(it.step()))
        .<Set<String>>map(StepStanding::agencies)
        .orElse(Set.of());
  }
}
