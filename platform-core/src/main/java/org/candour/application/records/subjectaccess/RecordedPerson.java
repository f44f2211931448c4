package org.candour.application.records.subjectaccess;

import java.util.Optional;
import org.candour.domain.criteria.CaseSubject;

/**
 * Someone whose details a record holds, and who may be the requester.
 *
 * @param role such as "referrer in entry 1". It tells namesakes apart, and has no personal text
 */
record RecordedPerson(String id, CaseSubject identity, String role) {
  static RecordedPerson named(String id, Optional<String> name, String role) {
    return new RecordedPerson(id, new CaseSubject(name.stream().toList(), Optional.empty()), role);
  }

  String description() {
    return (identity.names().isEmpty() ? "No name held" : identity.displayText())
        + " ("
        + role
        + ")";
  }

  Topic topic() {
    return new Topic(
        Topic.Kind.PERSON, id, "details of the " + role, "Details of " + description());
  }
}
