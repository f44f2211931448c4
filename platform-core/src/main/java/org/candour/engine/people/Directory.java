package org.candour.engine.people;

import java.time.Instant;
import java.util.ArrayList;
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

/**
 * A partnership's named organisations, read from its journal.
 *
 * <p>They are appended to the agencies of every loaded framework version ({@code
 * Framework.withOrganisations}), so the engine needs no rules of its own for them. Use {@code
 * Framework.policyAgencies} where only the policy's agencies are meant.
 *
 * @param all every organisation ever added, including archived ones, in order of name
 * @param entries the entries that it was read from
 */
public record Directory(List<Organisation> all, List<JournalEntry> entries) {
  private static final String ID_PREFIX = "org-";

  public Directory {
    all = List.copyOf(all);
    entries = List.copyOf(entries);
  }

  /** Reads the directory. The latest entry about an organisation holds its details. */
  public static Directory in(List<JournalEntry> journal) {
    Map<String, Organisation> byId = new HashMap<>();
    List<JournalEntry> entries = new ArrayList<>();
    for (JournalEntry entry : journal) {
      if (entry.effective()
          && entry.event() instanceof OrganisationEvent.OrganisationRecorded recorded) {
        byId.put(recorded.organisation(), toOrganisation(recorded));
        entries.add(entry);
      }
    }
    return new Directory(
        byId.values().stream()
            .sorted(Comparator.comparing(Organisation::displayName, String.CASE_INSENSITIVE_ORDER))
            .toList(),
        entries);
  }

  /** Returns the directory as it was recorded by an instant. */
  public Directory asOf(Instant knownAt) {
    return in(
        entries.stream().filter(entry -> !entry.metadata().recorded().isAfter(knownAt)).toList());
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
        recorded.archived());
  }

  private static Optional<String> text(JournalEvent event, String answer) {
    return Optional.ofNullable(event.answers().get(answer)).flatMap(Value::asText);
  }

  public Optional<Organisation> find(String id) {
    return all.stream().filter(organisation -> organisation.id().equals(id)).findFirst();
  }

  /** Finds an organisation by name. A name without its town is enough, unless several share it. */
  public Optional<Organisation> named(String name) {
    List<Organisation> namesakes =
        all.stream().filter(known -> Organisation.isSameName(known.name(), name)).toList();
    return all.stream()
        .filter(known -> Organisation.isSameName(known.displayName(), name))
        .findFirst()
        .or(() -> sole(namesakes))
        .or(
            () ->
                sole(
                    all.stream()
                        .filter(known -> Organisation.isVariantName(known.name(), name))
                        .toList()));
  }

  private static Optional<Organisation> sole(List<Organisation> found) {
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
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
