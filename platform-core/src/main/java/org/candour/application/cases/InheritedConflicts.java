package org.candour.application.cases;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Engine;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Authority;

/** Gives a new case the conflicts of interest in the other cases about the same person. */
record InheritedConflicts(CommandContext context) {
  private static final Map<String, Value> REASON =
      Map.of(
          AccessRecord.REASON,
          new Value.Text("Carried over from another case about a person of this name."));

  /** Returns the entries, in the service's name, that follow the case's first ones. */
  List<JournalEntry> after(DerivedCase opened) {
    List<JournalEntry> journal = opened.caseFile().journal();
    EntryMetadata last = journal.get(journal.size() - 1).metadata();
    var metadata =
        new EntryMetadata(
            new AtInstant(last.recorded()),
            last.recorded(),
            Actor.SERVICE,
            EntryBasis.ACT,
            context.caller().framework().version(),
            last.calendar());
    List<JournalEntry> entries = new ArrayList<>();
    for (PersonId person : conflicted(CaseSubject.of(opened.assessment().facts()))) {
      entries.add(
          new JournalEntry(
              opened.caseFile().subject(),
              journal.size() + entries.size() + 1L,
              metadata,
              new AccessEvent.ConflictDeclared(person, REASON),
              Verdict.plain()));
    }
    return entries;
  }

  private Set<PersonId> conflicted(CaseSubject subject) {
    Set<PersonId> people = new LinkedHashSet<>();
    List<String> closed =
        context
            .tx()
            .repository(ReferralAccessRepository.class)
            .casesWithExclusions(context.partnership());
    if (closed.isEmpty()) {
      return people;
    }
    for (CaseRow row : context.tx().cases().byIds(context.partnership(), closed)) {
      if (row.about().everyone().stream()
          .anyMatch(other -> subject.everyone().stream().anyMatch(other::hasSameFullName))) {
        people.addAll(
            Engine.access(context.data().cases().load(row, context.now()).caseFile())
                .conflicts()
                .keySet());
      }
    }
    // Losing their own referral would tell the referrer whom the other case is about.
    people.remove(context.person());
    Set<PersonId> unit =
        Authority.at(context.now(), context.data().history(), context.data().appointments())
            .businessUnitMembers();
    if (people.containsAll(unit)) { // a case always has someone to run it
      people.removeAll(unit);
    }
    return people;
  }
}
