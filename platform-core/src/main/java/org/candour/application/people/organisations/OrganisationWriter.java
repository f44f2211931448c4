package org.candour.application.people.organisations;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.people.Directory;
import org.candour.engine.people.WorkEmailAddress;

/** Records organisations in the partnership's journal, within a command's transaction. */
public record OrganisationWriter(CommandContext context) {
  /** Adds an organisation and returns its id. */
  public String add(OrganisationDetails details) {
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    String id = Directory.in(journal.entries()).nextId(context.caller().framework());
    PartnershipJournal.append(context, journal, List.of(toEvent(id, details, false)));
    return id;
  }

  /** Adds one that a user has typed, unless it seems to be listed under a variant of its name. */
  public String addUnlessListed(OrganisationDetails details) {
    String name = details.displayName();
    for (Organisation listed : context.data().directory().all()) {
      if (!Organisation.isSameName(listed.displayName(), name)
          && Organisation.isVariantName(listed.displayName(), name)) {
        throw RollbackException.refused(
            Reason.input(
                "location",
                listed.displayName()
                    + (listed.archived() ? " is archived in" : " is already in")
                    + " the directory. If this is a different organisation, enter a town or"
                    + " postcode that tells them apart."));
      }
    }
    return add(details);
  }

  /** Adds the organisations that are not listed yet, and returns the id of each one given. */
  List<String> addMissing(List<OrganisationDetails> all) {
    PartnershipData.StoredJournal journal = PartnershipJournal.of(context.request()).journal();
    List<Organisation> listed = new ArrayList<>(Directory.in(journal.entries()).all());
    Map<String, String> ids = new HashMap<>();
    listed.forEach(known -> ids.put(Organisation.nameKey(known.displayName()), known.id()));
    List<JournalEvent> events = new ArrayList<>();
    List<String> result = new ArrayList<>();
    for (OrganisationDetails details : all) {
      String key = Organisation.nameKey(details.displayName());
      String id = ids.get(key);
      if (id == null) {
        id = new Directory(listed, List.of()).nextId(context.caller().framework());
        OrganisationEvent.OrganisationRecorded event = toEvent(id, details, false);
        events.add(event);
        listed.add(Directory.toOrganisation(event));
        ids.put(key, id);
      }
      result.add(id);
    }
    if (!events.isEmpty()) {
      PartnershipJournal.append(context, journal, events);
    }
    return result;
  }

  void change(String id, OrganisationDetails details, boolean archived) {
    PartnershipJournal.append(context, List.of(toEvent(id, details, archived)));
  }

  private static OrganisationEvent.OrganisationRecorded toEvent(
      String id, OrganisationDetails details, boolean archived) {
    Map<String, Value> answers = new HashMap<>();
    put(
        answers,
        OrganisationEvent.OrganisationRecorded.MAILBOX,
        details.mailbox().map(WorkEmailAddress::extract));
    put(answers, OrganisationEvent.OrganisationRecorded.TELEPHONE, details.telephone());
    return new OrganisationEvent.OrganisationRecorded(
        id,
        details.agency(),
        oneLine(details.name()),
        oneLine(details.location()),
        archived,
        answers);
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
