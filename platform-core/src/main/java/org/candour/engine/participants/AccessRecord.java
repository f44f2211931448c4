package org.candour.engine.participants;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The access data in a case's journal, beyond what follows from posts, seats and agencies. Expiry
 * is not recorded: a grant simply ends after its last day.
 *
 * @param conflicts the people with a conflict of interest, and since when
 * @param blind the people who are auditing the case blind, and since when
 * @param waiting the pending access requests, by person
 * @param given the last day (inclusive) of each person's granted access
 * @param panelGuests those among them for whom the business unit requested it
 * @param declared the ids of the framework declarations that each person has made
 * @param parts the representatives of each agency, by agency id
 */
public record AccessRecord(
    Map<PersonId, EventTime> conflicts,
    Map<PersonId, EventTime> blind,
    Map<PersonId, PendingRequest> waiting,
    Map<PersonId, LocalDate> given,
    Set<PersonId> panelGuests,
    Map<PersonId, Set<String>> declared,
    Map<String, Representatives> parts) {

  /**
   * One agency's representatives in the case.
   *
   * @param contact the person who names the others; empty if none is set
   * @param people all representatives, including the contact
   */
  public record Representatives(Optional<PersonId> contact, Set<PersonId> people) {
    static final Representatives NOBODY = new Representatives(Optional.empty(), Set.of());

    public Representatives {
      people = Set.copyOf(people);
    }

    private Representatives with(PersonId person, boolean asContact) {
      Set<PersonId> all = new HashSet<>(people);
      all.add(person);
      return new Representatives(asContact ? Optional.of(person) : contact, all);
    }

    private Representatives without(PersonId person) {
      Set<PersonId> left = new HashSet<>(people);
      left.remove(person);
      return new Representatives(contact.filter(personId -> !personId.equals(person)), left);
    }
  }

  /**
   * A pending access request.
   *
   * @param forPanel whether the business unit made it, to add the person to the case's panel
   */
  public record PendingRequest(
      PersonId person, EventTime asked, Optional<String> reason, boolean forPanel) {}

  /** The answer key that holds the reason in access events. */
  public static final String REASON = "reason";

  public static AccessRecord of(Journal journal) {
    AccessRecord read =
        new AccessRecord(
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashSet<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
    for (KnownEntry known : journal.known()) {
      if (known.isActive()) {
        read.read(known);
      }
    }
    return read;
  }

  private void read(KnownEntry known) {
    JournalEvent event = known.event();
    if (event instanceof ConflictDeclared conflictDeclared) {
      conflicts.put(conflictDeclared.person(), known.happened());
      blind.remove(conflictDeclared.person());
    } else if (event instanceof ConflictEnded conflictEnded) {
      conflicts.remove(conflictEnded.person());
      blind.remove(conflictEnded.person());
    } else if (event instanceof ScrutinyAuditEvent.BlindAuditBegan) {
      blind.put(known.entry().metadata().by().person(), known.happened());
    } else if (event instanceof ScrutinyAuditEvent.OwnDecisionRecorded) {
      blind.remove(known.entry().metadata().by().person());
    } else if (event instanceof DeclarationsMade declarationsMade) {
      declared
          .computeIfAbsent(declarationsMade.person(), person -> new HashSet<>())
          .addAll(declarationsMade.declarations());
    } else if (event instanceof AccessRequested accessAsked) {
      waiting.put(
          accessAsked.person(),
          new PendingRequest(
              accessAsked.person(),
              known.happened(),
              reason(accessAsked),
              !known.entry().metadata().by().person().equals(accessAsked.person())));
    } else if (event instanceof AccessGranted accessGiven) {
      PendingRequest request = waiting.remove(accessGiven.person());
      if (request != null && request.forPanel()) {
        panelGuests.add(accessGiven.person());
      } else {
        panelGuests.remove(accessGiven.person());
      }
      given.put(accessGiven.person(), accessGiven.until());
    } else if (event instanceof AccessRefused accessRefused) {
      waiting.remove(accessRefused.person());
    } else if (event instanceof AccessRevoked accessEnded) {
      given.remove(accessEnded.person());
      panelGuests.remove(accessEnded.person());
    } else if (event instanceof RepresentativeAdded takesPart) {
      parts.put(
          takesPart.agency(),
          representativesOf(takesPart.agency()).with(takesPart.person(), takesPart.contact()));
    } else if (event instanceof AccessEvent.InviteeJoined joined) {
      parts.put(
          joined.agency(),
          representativesOf(joined.agency()).without(joined.invitee()).with(joined.person(), true));
    } else if (event instanceof RepresentativeRemoved takesPartNoLonger) {
      parts.put(
          takesPartNoLonger.agency(),
          representativesOf(takesPartNoLonger.agency()).without(takesPartNoLonger.person()));
    }
  }

  /** Returns everyone to whom the case is closed, whatever their roles, and since when. */
  public Map<PersonId, EventTime> excluded() {
    if (blind.isEmpty()) {
      return conflicts;
    }
    Map<PersonId, EventTime> all = new LinkedHashMap<>(blind);
    all.putAll(conflicts);
    return all;
  }

  /** Returns an agency's representatives. */
  public Representatives representativesOf(String agency) {
    return parts.getOrDefault(agency, Representatives.NOBODY);
  }

  private static Optional<String> reason(AccessRequested accessAsked) {
    Value value = accessAsked.answers().get(REASON);
    return value != null && value.open() instanceof Value.Text text
        ? Optional.of(text.text())
        : Optional.empty();
  }

  /** Returns the panel's guests whose access covers the day, and who have no conflict. */
  public List<PersonId> panelGuestsOn(LocalDate day) {
    return panelGuests.stream()
        .filter(person -> hasGrantOn(person, day) && !excluded().containsKey(person))
        .toList();
  }

  /** Returns whether a person's granted access covers the day. */
  public boolean hasGrantOn(PersonId person, LocalDate day) {
    return Optional.ofNullable(given.get(person)).filter(until -> !day.isAfter(until)).isPresent();
  }
}
