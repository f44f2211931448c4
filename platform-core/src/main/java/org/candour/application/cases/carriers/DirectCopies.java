package org.candour.application.cases.carriers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.CaseProtections;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;

/** Finds the copies that were made straight from a case, without checking access to their cases. */
public record DirectCopies(RequestContext request) {
  /** One copy, with the protections of the case that holds it. */
  public record Copy(CaseRow row, CaseProtections protections, CaseProtection protection) {}

  /** Returns a lookup of the copies that are in force, which loads each of their cases once. */
  public Function<ProtectionKey, List<Copy>> from(String caseId) {
    Map<CaseRow, CaseProtections> cases = new LinkedHashMap<>();
    for (CaseRow row :
        request
            .repository(DisclosureRepository.class)
            .marked(request.partnership(), CaseAccessProjection.copiedFrom(caseId))) {
      Journal journal = request.load(row.id()).caseFile().journal();
      if (RetentionStatus.ended(journal).isEmpty()) {
        cases.put(row, CaseProtections.in(journal));
      }
    }
    return key -> {
      List<Copy> copies = new ArrayList<>();
      cases.forEach(
          (row, protections) ->
              protections
                  .copiesOf(caseId, key)
                  .forEach(copy -> copies.add(new Copy(row, protections, copy))));
      return copies;
    };
  }

  /** Records something in a copy's case, in the service's name. */
  void append(Copy copy, JournalEvent event) {
    new CopyRecorder(ReferralSource.of(request)).append(copy.row().id(), List.of(event));
  }
}
