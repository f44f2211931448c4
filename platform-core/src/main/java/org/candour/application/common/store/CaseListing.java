package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.access.AccessSnapshot;
import org.candour.engine.access.NameSnapshot;
import org.candour.engine.tasks.Chase;

/**
 * What lists need to know of a case without assessing it, besides its rows in the other
 * projections. It holds no personal text.
 *
 * @param reviewers what awaits the reviewer, for each review that has one
 * @param names what each review is called, and who is certain to know it
 * @param chases the last chase of each task that has had one, by its code. Only for the business
 *     unit
 * @param returned the day of each agency's latest return, by agency
 * @param authors the ids of those who have made an entry, with the most recent last
 * @param expires when time alone may next change the case's projections
 */
public record CaseListing(
    AccessSnapshot access,
    List<ReviewerWork> reviewers,
    List<NameSnapshot> names,
    Map<String, Chase> chases,
    Map<String, LocalDate> returned,
    List<String> authors,
    Optional<Instant> expires) {
  public boolean hasExpired(Instant now) {
    return expires.filter(end -> !now.isBefore(end)).isPresent();
  }
}
