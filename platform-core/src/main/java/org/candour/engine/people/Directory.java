package org.candour.engine.people;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.pathway.Referrer;

/**
 * A partnership's named organisations, read from its journal.
 *
 * <p>They are appended to the agencies of every loaded framework version ({@code
 * Framework.withOrganisations}), so the engine needs no rules of its own for them. Use {@code
 * Framework.policyAgencies} where only the policy's agencies are meant.
 *
 * @param all every organisation ever added, including archived ones, in order of name
 */
public record Directory(List<Organisation> all) {
  private static final String ID_PREFIX = "org-";

  public Directory {
    all = List.copyOf(all);
  }

  /** Reads the directory. The latest entry about an organisation holds its details. */
  public static Directory in(List<JournalEntry> journal) {
    Map<String, Organisation> byId = new HashMap<>();
    for (JournalEntry entry : journal) {
      if (entry.effective()
          && entry.event() instanceof OrganisationEvent.OrganisationRecorded recorded) {
        byId.put(recorded.organisation(), toOrganisation(recorded));
      }
    }
    return new Directory(
        byId.values().stream()
            .sorted(Comparator.comparing(Organisation::displayName, String.CASE_INSENSITIVE_ORDER))
            .toList());
  }

  /** Returns the organisation as one event describes it. Erased details are absent. */
  public static Organisation toOrganisation(OrganisationEvent.OrganisationRecorded recorded) {
    return new Organisation(
        recorded.organisation(),
        recorded.agency(),
        recorded.name(),
        recorded.location(),
        text(recorded, OrganisationEvent.OrganisationRecorded.MAILBOX),
        text(recorded, OrganisationEvent.OrganisationRecorded.TELEPHONE),
        recorded.archived(),
        text(recorded, Referrer.NAME)
            .map(
                name ->
                    new Organisation.UnconfirmedContact(
                        name,
                        text(recorded, Referrer.EMAIL).orElse(""),
                        text(recorded, Referrer.TELEPHONE).orElse(""))));
  }

  private static Optional<String> text(JournalEvent event, String answer) {
    return Optional.ofNullable(event.answers().get(answer))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(value -> ((Value.Text) value).text());
  }

  public Optional<Organisation> find(String id) {
    return all.stream().filter(organisation -> organisation.id().equals(id)).findFirst();
  }

  /** Returns the organisations as parties to cases. */
  public List<Agency> asAgencies() {
    return all.stream().map(Organisation::asAgency).toList();
  }

  /**
   * Returns an unused id. It is a number rather than the name, because ids appear in URLs and logs
   * beside case references.
   */
  public String nextId(Framework framework) {
    int number = all.size() + 1;
    while (find(ID_PREFIX + number).isPresent()
        || framework.agencies().containsKey(ID_PREFIX + number)) {
      number++;
    }
    return ID_PREFIX + number;
  }
}
