package org.candour.application.common.disclosure;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.IdentifierMatch;
import org.candour.application.common.store.disclosure.DisclosureRepository;

/**
 * Shared text that the business unit has to check, because it matches a case that its author could
 * not read, or a detail that was added later.
 *
 * @param record the case or matter that holds it; empty if a body's journal does
 * @param meeting the meeting that it belongs to, if any
 * @param matches those in the text, and the first few in its file
 * @param withheld whether it is kept from outsiders meanwhile
 * @param confirmable false if it gives a hidden address, which no reason allows
 */
public record ReferredText(
    DisclosureRepository.Task task,
    Optional<String> record,
    Optional<String> meeting,
    String where,
    String author,
    LocalDate day,
    MatchedRecord matched,
    Optional<String> file,
    List<IdentifierMatch> matches,
    boolean withheld,
    boolean confirmable) {
  public String id() {
    return task.subject() + "." + task.sequence() + "." + task.caseId();
  }

  ReferredText plus(List<IdentifierMatch> more) {
    return new ReferredText(
        task,
        record,
        meeting,
        where,
        author,
        day,
        matched,
        file,
        Stream.concat(matches.stream(), more.stream()).toList(),
        withheld,
        confirmable);
  }
}
