package org.candour.application.work.home;

import java.util.List;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.engine.access.Parties;

/**
 * An open case in which the user is the family contact.
 *
 * @param tasks the names of the tasks that are owed to the family
 */
public record OwedToFamily(String reference, List<String> tasks) {
  /** Reads those in which anything is owed now. */
  static List<OwedToFamily> read(RequestContext request) {
    return request
        .repository(DisclosureRepository.class)
        .marked(request.partnership(), Parties.familyLead(request.person()))
        .stream()
        .filter(row -> row.status().equals(JournalWriter.OPEN))
        .flatMap(
            row ->
                request.open(row).stream()
                    .map(
                        opened ->
                            new OwedToFamily(
                                row.reference(), ContactService.owedByCaller(request, opened))))
        .filter(owed -> !owed.tasks().isEmpty())
        .toList();
  }
}
