package org.candour.application.organisations;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.command.OrganisationDetails;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.request.CommandContext;
import org.candour.application.request.PartnershipData;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.engine.people.Directory;
import org.candour.engine.people.WorkEmailAddress;

/** Records organisations in the partnership's journal, within a command's transaction. */
public record OrganisationWriter(CommandContext context) {
  /** Adds an organisation and returns its id. */
  public String add(OrganisationDetails details) {
    PartnershipData.Journal journal = PartnershipJournal.of(context.request()).journal();
    String id = Directory.in(journal.entries()).nextId(context.caller().framework());
    append(journal, id, details, false);
    return id;
  }

  void change(String id, OrganisationDetails details, boolean archived) {
    append(PartnershipJournal.of(context.request()).journal(), id, details, archived);
  }

  private void append(
      PartnershipData.Journal journal, String id, OrganisationDetails details, boolean archived) {
    Map<String, Value> answers = new HashMap<>();
    put(
        answers,
        OrganisationEvent.OrganisationRecorded.MAILBOX,
        details.mailbox().map(WorkEmailAddress::extract));
    put(answers, OrganisationEvent.OrganisationRecorded.TELEPHONE, details.telephone());
    JournalEvent event =
        new OrganisationEvent.OrganisationRecorded(
            id,
            details.agency(),
            oneLine(details.name()),
            oneLine(details.location()),
            archived,
            answers);
    PartnershipJournal.of(context.request())
        .append(journal, context.proposal(List.of(event)), false, context.caller().framework());
  }

  private static void put(Map<String, Value> answers, String key, Optional<String> text) {
    text.map(String::strip)
        .filter(value -> !value.isEmpty())
        .ifPresent(value -> answers.put(key, new Value.Text(value)));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cc}\\p{Z}]+", " ").strip();
  }
}
