package org.candour.engine.access;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;

/** How a person differs from the details that an agency last searched for. */
public enum SearchChange {
  ADDED("New"),
  MADE_SUBJECT("Now a subject"),
  NAME("Name changed"),
  DATE_OF_BIRTH("Date of birth changed");

  private final String label;

  SearchChange(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /** Returns the changes by member id, for those who have any. */
  static Map<String, List<SearchChange>> between(Family before, Family after) {
    Map<String, List<SearchChange>> changes = new LinkedHashMap<>();
    for (FamilyMember now : after.members()) {
      List<SearchChange> own = new ArrayList<>();
      Optional<FamilyMember> then = before.member(now.id());
      if (then.isEmpty()) {
        own.add(ADDED);
      } else {
        if (after.isAnySubject(now) && !before.isAnySubject(then.get())) {
          own.add(MADE_SUBJECT);
        }
        if (!then.get().identity().names().containsAll(now.identity().names())) {
          own.add(NAME);
        }
        if (now.birth().isPresent() && !now.birth().equals(then.get().birth())) {
          own.add(DATE_OF_BIRTH);
        }
      }
      if (!own.isEmpty()) {
        changes.put(now.id(), List.copyOf(own));
      }
    }
    return changes;
  }
}
