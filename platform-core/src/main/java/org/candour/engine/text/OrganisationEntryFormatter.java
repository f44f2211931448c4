package org.candour.engine.text;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.engine.people.Directory;

/** Describes the entries about named organisations. */
final class OrganisationEntryFormatter {
  private OrganisationEntryFormatter() {}

  static String title(OrganisationEvent.OrganisationRecorded event) {
    return (event.archived() ? "Organisation archived: " : "Organisation recorded: ")
        + Directory.toOrganisation(event).displayName();
  }

  static List<String> details(OrganisationEvent.OrganisationRecorded event, Framework framework) {
    return Stream.of(
            Stream.of(event.agency())
                .filter(agency -> !agency.isEmpty())
                .map(agency -> "Listed under " + FrameworkNames.agency(framework, agency) + "."),
            detail(event, OrganisationEvent.OrganisationRecorded.MAILBOX, "Team mailbox"),
            detail(event, OrganisationEvent.OrganisationRecorded.TELEPHONE, "Telephone"))
        .flatMap(Function.identity())
        .toList();
  }

  private static Stream<String> detail(JournalEvent event, String answer, String label) {
    return Stream.ofNullable(event.answers().get(answer))
        .map(value -> label + ": " + value.open().displayText() + ".");
  }
}
