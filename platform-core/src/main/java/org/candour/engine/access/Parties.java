package org.candour.engine.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.tenancy.PersonId;

/**
 * Whom a case concerns, by codes that also say which parties a person is of ({@link Standing}).
 * Lists of cases are kept by them, so that a case is in somebody's list exactly when it opens for
 * them.
 *
 * @param readers the full readers of each review, whose lists show all of its deadlines. A review
 *     has none while a pair of blind steps is incomplete, because a deadline can reveal an outcome
 * @param excluded from whom it is kept, whatever they are
 */
public record Parties(List<Party> all, Map<String, List<Party>> readers, Set<PersonId> excluded) {
  public Parties {
    all = List.copyOf(all);
    readers = Map.copyOf(readers);
    excluded = Set.copyOf(excluded);
  }

  /**
   * One party.
   *
   * @param code {@code post:}, {@code body:}, {@code seat:}, {@code person:}, or one of an agency:
   *     {@code contact:} and {@code answers:} with a person, {@code contact:} and {@code asked:}
   *     for those who stand in, {@code agency:} for everybody as it was once; a body or a seat with
   *     the version of the framework that says who sits there
   * @param why it concerns them, in words
   * @param until the last day on which it does; empty: it runs on
   */
  public record Party(String code, String why, Optional<LocalDate> until) {
    boolean on(LocalDate day) {
      return until.map(last -> !day.isAfter(last)).orElse(true);
    }
  }

  /** The codes of those who stand in for an agency, as long as no contact is set for it. */
  public Set<String> standInsFor(String agency) {
    return all.stream()
        .map(Party::code)
        .filter(
            code ->
                code.equals(contact(agency))
                    || code.equals(asked(agency))
                    || code.startsWith(asked(agency) + "/"))
        .collect(Collectors.toUnmodifiableSet());
  }

  static String post(String post) {
    return "post:" + post;
  }

  /** Everybody who held something of an agency when that alone opened a case. */
  static String agency(String agency) {
    return "agency:" + agency;
  }

  /** The contact of an agency in a case, as long as they are of it. */
  public static String contact(String agency, PersonId person) {
    return contact(agency) + "/" + person.value();
  }

  /** Somebody who answers for an agency in a case, as long as they are of it. */
  static String answers(String agency, PersonId person) {
    return "answers:" + agency + "/" + person.value();
  }

  /** Whoever holds the policy's contact post for an agency. */
  static String contact(String agency) {
    return "contact:" + agency;
  }

  /** Who stands in for an agency without a contact post, where no body decides. */
  static String asked(String agency) {
    return "asked:" + agency;
  }

  /** The same where this body decides: its members of that agency, if there are any. */
  static String asked(String agency, String body, int version) {
    return asked(agency) + "/" + body + "@" + version;
  }

  static String person(PersonId person) {
    return "person:" + person.value();
  }

  static String body(String body, int version) {
    return "body:" + body + "@" + version;
  }

  static String seat(String body, String seat, int version) {
    return "seat:" + body + "/" + seat + "@" + version;
  }
}
