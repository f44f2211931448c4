package org.candour.application.cases.carriers;

import java.time.Instant;
import org.candour.application.common.referral.ReferralMatcher;
import org.candour.application.common.referral.ReferralSource;
import org.candour.domain.criteria.CaseSubject;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.family.CasePeople;
import org.candour.engine.validation.Journal;

/** Finds the people of one case whose names are sought in other cases. */
record SoughtPeople(ReferralSource in, String caseId) {
  CasePeople everyoneIn(Journal journal) {
    CaseFile caseFile = in.data().asCaseFile(caseId, journal);
    return ReferralMatcher.people(
        CaseSubject.of(new CaseJournalIndex(Instant.MAX, caseFile).facts()), caseFile);
  }

  /**
   * Returns the people whom a command added, or whose name, birth or role it changed. Two cases are
   * related through one person in each, so only these people can relate the case to a further one.
   */
  CasePeople addedSince(Journal before, Journal after) {
    return before.isEmpty() ? everyoneIn(after) : everyoneIn(after).without(everyoneIn(before));
  }
}
