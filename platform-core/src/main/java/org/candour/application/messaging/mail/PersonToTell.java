package org.candour.application.messaging.mail;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.text.NameComparator;

/** Someone whom an act affects, so that its page can say who will not be emailed. */
public record PersonToTell(String name, boolean hasEmail) {
  /** Describes these people, apart from the user who acts. */
  static List<PersonToTell> among(Stream<PersonId> people, MailEnqueuer context) {
    return people
        .distinct()
        .filter(person -> !context.sender().equals(Optional.of(person)))
        .map(
            person ->
                new PersonToTell(
                    context.data().nameOf(person), context.reachablePeople().contains(person)))
        .sorted(Comparator.comparing(PersonToTell::name, NameComparator.UK))
        .toList();
  }
}
