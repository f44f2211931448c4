package org.candour.casework.cases;

import java.util.List;
import org.candour.casework.command.Command;
import org.candour.casework.journal.ErasedValues;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.store.CaseOpenings;
import org.candour.casework.store.CaseRow;
import org.candour.engine.Engine;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Subject;
import org.candour.tenancy.PartnershipId;

/** Erases personal data from a case, then rebuilds its projections from what remains. */
record Erasing(CaseEntries cases) {

  CaseEntries.Grown erase(CaseRow row, PartnershipData.Journal journal, Command.Erase it) {
    return erase(row, journal, List.of(ErasedValues.what(it, journal.entries())));
  }

  CaseEntries.Grown erase(CaseRow row, PartnershipData.Journal journal, List<Happening> what) {
    List<Entry> entries =
        Change.admitted(
            Engine.admit(
                cases.change().data().asCaseFile(row.id(), journal),
                cases.change().proposal(what).notBefore(journal.entries())));
    PartnershipId p = cases.change().partnership();
    cases
        .change()
        .writer()
        .append(row.id(), entries, journal.head(), cases.change().caller().framework());
    new ErasedValues(p, cases.change().tx())
        .remove(row.id(), journal.entries(), what, cases.change().now());
    CaseEntries.Grown left = left(row);
    cases.tellPrograms(row.id(), left.entries(), left.assessment(), entries);
    return left;
  }

  private CaseEntries.Grown left(CaseRow row) {
    PartnershipData.Journal left =
        cases.change().data().journal(Subject.ofCase(row.id()), row.id());
    cases.change().data().changed(row.id());
    CaseFile caseFile = cases.change().data().asCaseFile(row.id(), left);
    Assessment after = Engine.assess(caseFile, cases.latest(left.entries()), cases.change().now());
    cases
        .change()
        .writer()
        .updateCase(
            row.id(),
            after,
            left.head(),
            CaseOpenings.of(Engine.parties(caseFile, after), Engine.access(caseFile)),
            caseFile.calendar());
    return new CaseEntries.Grown(row, left.entries(), after, left.head());
  }
}
