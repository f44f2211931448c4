package org.candour.engine.involved;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Value;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccessAsked;
import org.candour.journal.Happening.AccessEnded;
import org.candour.journal.Happening.AccessGiven;
import org.candour.journal.Happening.AccessRefused;
import org.candour.journal.Happening.ConflictDeclared;
import org.candour.journal.Happening.ConflictEnded;
import org.candour.journal.Happening.DeclarationsMade;
import org.candour.journal.Happening.TakesPart;
import org.candour.journal.Happening.TakesPartNoLonger;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

/**
 * The access data in a case's journal, beyond what follows from posts, seats and agencies. Expiry
 * is not recorded: a grant simply ends after its last day.
 *
 * @param excluded the people with a conflict of interest, and since when
 * @param waiting the pending access requests, by person
 * @param given the last day (inclusive) of each person's granted access
 * @param declared the ids of the framework declarations that each person has made
 * @param parts the representatives of each agency, by agency id
 */
public record AccessRecord(
    Map<PersonId, When> excluded,
    Map<PersonId, Request> waiting,
    Map<PersonId, LocalDate> given,
    Map<PersonId, Set<String>> declared,
    Map<String, Part> parts) {

  /**
   * One agency's representatives in the case.
   *
   * @param contact the person who names the others; empty if none is set
   * @param people all representatives, including the contact
   */
  public record Part(Optional<PersonId> contact, Set<PersonId> people) {
    static final Part NOBODY = new Part(Optional.empty(), Set.of());

    public Part {
      people = Set.copyOf(people);
    }

    private Part with(PersonId person, boolean asContact) {
      Set<PersonId> all = new HashSet<>(people);
      all.add(person);
      return new Part(asContact ? Optional.of(person) : contact, all);
    }

    private Part without(PersonId person) {
      Set<PersonId> left = new HashSet<>(people);
      left.remove(person);
      return new Part(contact.filter(one -> !one.equals(person)), left);
    }
  }

  /** A pending access request. */
  public record Request(PersonId person, When asked, Optional<String> reason) {}

  /** The answer key that holds the reason in access events. */
  public static final String REASON = "reason";

  public static AccessRecord of(List<Entry> journal) {
    AccessRecord read =
        new AccessRecord(
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
    for (KnownEntry known : new ArrayList<>(KnownEntry.upTo(Instant.MAX, journal))) {
      if (known.stands()) {
        read.read(known);
      }
    }
    return read;
  }

  private void read(KnownEntry known) {
    Happening what = known.what();
    if (what instanceof ConflictDeclared it) {
      excluded.put(it.person(), known.happened());
    } else if (what instanceof ConflictEnded it) {
      excluded.remove(it.person());
    } else if (what instanceof DeclarationsMade it) {
      declared.computeIfAbsent(it.person(), p -> new HashSet<>()).addAll(it.declarations());
    } else if (what instanceof AccessAsked it) {
      waiting.put(it.person(), new Request(it.person(), known.happened(), reason(it)));
    } else if (what instanceof AccessGiven it) {
      waiting.remove(it.person());
      given.put(it.person(), it.until());
    } else if (what instanceof AccessRefused it) {
      waiting.remove(it.person());
    } else if (what instanceof AccessEnded it) {
      given.remove(it.person());
    } else if (what instanceof TakesPart it) {
      parts.put(it.agency(), part(it.agency()).with(it.person(), it.contact()));
    } else if (what instanceof TakesPartNoLonger it) {
      parts.put(it.agency(), part(it.agency()).without(it.person()));
    }
  }

  /** Returns an agency's representatives. */
  public Part part(String agency) {
    return parts.getOrDefault(agency, Part.NOBODY);
  }

  private static Optional<String> reason(AccessAsked it) {
    Value value = it.answers().get(REASON);
    return value != null && value.open() instanceof Value.Text text
        ? Optional.of(text.text())
        : Optional.empty();
  }

  /** Returns whether a person's granted access covers the day. */
  public boolean mayOnRequest(PersonId person, LocalDate day) {
    return Optional.ofNullable(given.get(person)).filter(until -> !day.isAfter(until)).isPresent();
  }
}
