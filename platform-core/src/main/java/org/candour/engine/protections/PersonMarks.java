package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * One person's mark, warning and hidden address in a case: which are originals, which are copies,
 * and which have been lifted. Each is named by the id of its detail.
 */
public final class PersonMarks {
  /** The details that are carried to the same person in another case. */
  public static final List<String> DETAILS =
      List.of(FamilyFields.DO_NOT_CONTACT, ContactFields.SAFETY_WARNING, FamilyFields.HIDE_ADDRESS);

  private PersonWarnings warnings = PersonWarnings.NONE;
  private final Map<String, Value> values = new HashMap<>();
  private final Set<String> copied = new HashSet<>();
  private final Set<String> everSet = new HashSet<>();

  /** The entries that give people's details, by person. */
  private record Entries(Map<String, List<KnownEntry>> byMember) {
    static Entries in(Journal journal) {
      Map<String, List<KnownEntry>> byMember = new HashMap<>();
      for (KnownEntry known : journal.known()) {
        if (known.hasEffect() && !WarnedAddresses.holdsFacts(known.event())) {
          WarnedAddresses.memberOf(known.event())
              .ifPresent(
                  member -> byMember.computeIfAbsent(member, any -> new ArrayList<>()).add(known));
        }
      }
      return new Entries(byMember);
    }
  }

  public PersonMarks(Journal journal, String member) {
    for (KnownEntry known :
        journal.derive(Entries.class, Entries::in).byMember().getOrDefault(member, List.of())) {
      // An entry that was corrected or withdrawn still shows what was once set.
      PersonWarnings asGiven = warnings.after(known.entry().event().answers());
      DETAILS.stream().filter(detail -> has(asGiven, detail)).forEach(everSet::add);
      if (known.isActive()) {
        boolean restatesCopy =
            completesLift(known, journal) && !isOriginal(FamilyFields.HIDE_ADDRESS);
        read(
            known.event().answers(),
            restatesCopy || known.entry().metadata().by().equals(Actor.SERVICE));
      }
    }
  }

  /** Lifting a mark may restate that the address is hidden, which makes it no one's original. */
  private static boolean completesLift(KnownEntry known, Journal journal) {
    return journal.find(known.sequence() - 1).map(KnownEntry::event).orElse(null)
            instanceof ProtectionReviewed reviewed
        && reviewed.decision() == Decision.LIFT;
  }

  private void read(Map<String, Value> answers, boolean isCopy) {
    warnings = warnings.after(answers);
    for (String detail : DETAILS) {
      Value value = answers.get(detail);
      if (value == null) {
        continue;
      }
      // Saving a form that shows a copy does not make it an original.
      boolean changed = !value.open().equals(values.put(detail, value.open()));
      if (isCopy) {
        copied.add(detail);
      } else if (changed) {
        copied.remove(detail);
      }
    }
  }

  /** Returns the protection that one of the {@link #DETAILS} gives a person. */
  public static ProtectionKey key(String detail, String member) {
    return switch (detail) {
      case FamilyFields.DO_NOT_CONTACT -> ProtectionKey.doNotContact(member);
      case ContactFields.SAFETY_WARNING -> ProtectionKey.safetyWarning(member);
      default -> ProtectionKey.address(member);
    };
  }

  public PersonWarnings warnings() {
    return warnings;
  }

  public boolean has(String detail) {
    return has(warnings, detail);
  }

  private static boolean has(PersonWarnings warnings, String detail) {
    return detail.equals(FamilyFields.HIDE_ADDRESS)
        ? warnings.hidesAddress()
        : warnings.inForce().contains(detail);
  }

  /** Whether it is in force because of what someone recorded in this case. */
  public boolean isOriginal(String detail) {
    return has(detail) && causes(detail).stream().anyMatch(cause -> !copied.contains(cause));
  }

  /** Whether it is an original that can still be read. An erased answer may have said no. */
  public boolean spreads(String detail) {
    return has(detail)
        && causes(detail).stream()
            .anyMatch(
                cause -> !copied.contains(cause) && !(values.get(cause) instanceof Value.Erased));
  }

  public boolean wasLifted(String detail) {
    return everSet.contains(detail) && !has(detail);
  }

  /** While its question is unanswered, an address is hidden by the mark or warning. */
  private Set<String> causes(String detail) {
    return detail.equals(FamilyFields.HIDE_ADDRESS) && warnings.answer().isEmpty()
        ? warnings.inForce()
        : Set.of(detail);
  }
}
