package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.PersonName;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.matching.WordIndex;

/**
 * One of a case's several subjects, whose data must be told apart from the requester's.
 *
 * @param titles the titles of the sections that are recorded about them
 */
record SubjectSections(FamilyMember person, Set<String> titles) {
  /** Lists the parts of a record that are about this person, and the others that name them. */
  String describe(HeldRecord held) {
    List<String> about = new ArrayList<>();
    List<String> naming = new ArrayList<>();
    Predicate<String> namesThem = namesThem();
    for (RecordSection section : held.sections()) {
      if (titles.contains(section.title())) {
        about.add(section.shortTitle());
      } else if (section.texts().anyMatch(namesThem)) {
        naming.add(section.shortTitle());
      }
    }
    held.files().stream()
        .map(attachment -> attachment.file().name())
        .filter(namesThem)
        .forEach(name -> naming.add("the file “" + name + "”"));
    return held.title()
        + " is also about "
        + person.displayName()
        + "."
        + listed("Recorded about them", about)
        + listed("They are named in", naming);
  }

  /** Records usually call a child by their first name. */
  private Predicate<String> namesThem() {
    List<PersonName> names =
        Stream.concat(person.identity().names().stream(), person.firstName().stream())
            .map(PersonName::of)
            .filter(PersonName::isUsable)
            .toList();
    return text -> {
      WordIndex words = new WordIndex(text);
      return names.stream().anyMatch(name -> name.findIn(words).isPresent());
    };
  }

  private static String listed(String heading, List<String> parts) {
    return parts.isEmpty() ? "" : " " + heading + ": " + String.join("; ", parts) + ".";
  }
}
