package org.candour.application.cases.protections;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.records.copies.SentReportProtector;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.CaseProtections;
import org.candour.engine.protections.RestrictedContent;

/** Finds the copies that were made straight from a case, without checking access to their cases. */
record DirectCopies(RequestContext request) {
  /** One copy, with the protections of the case that holds it. */
  record Copy(CaseRow row, CaseProtections protections, CaseProtection protection) {}

  /** Returns a lookup of the copies that are in force, which loads each of their cases once. */
  Function<ProtectionKey, List<Copy>> from(String caseId) {
    Map<CaseRow, CaseProtections> cases = new LinkedHashMap<>();
    for (CaseRow row :
        request
            .repository(DisclosureRepository.class)
            .marked(request.partnership(), CaseAccessProjection.copiedFrom(caseId))) {
      cases.put(row, CaseProtections.in(request.load(row.id()).caseFile().journal()));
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
    String id = copy.row().id();
    JournalSubject subject = JournalSubject.ofCase(id);
    PartnershipData data = request.data();
    ServiceEntries entries =
        new ServiceEntries(request.partnership(), request.tx(), data, request.now());
    entries.append(subject, id, data.journal(subject, id), List.of(event));
    data.cases().markChanged(id);
    PartnershipData.StoredJournal journal = data.journal(subject, id);
    entries.reproject(id, journal);
    new SentReportProtector(request.partnership(), request.tx(), data, request.now())
        .follow(id, RestrictedContent.in(journal.entries()));
  }
}
