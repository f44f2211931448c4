package org.candour.application.records.subjectaccess;

/**
 * Something that the redacted copy leaves out, or includes, as a whole.
 *
 * @param key unique within its record
 * @param logged what the access log calls it, with no personal text
 * @param description what the business unit is told
 */
record Topic(Kind kind, String key, String logged, String description) {
  enum Kind {
    PERSON,
    /** Details of someone whom the record does not identify. */
    UNATTRIBUTED,
    WARNING,
    RESTRICTED
  }

  static Topic warning(String key, String label, String where) {
    return new Topic(
        Kind.WARNING,
        "warning-" + key,
        "safety information in " + where,
        "Safety information in " + where + ": " + label);
  }

  static Topic restricted(long entry) {
    return new Topic(
        Kind.RESTRICTED,
        "restricted-" + entry,
        "restricted information in entry " + entry,
        "Restricted information in entry " + entry);
  }

  static Topic unattributed(String key, String label) {
    return new Topic(
        Kind.UNATTRIBUTED,
        "question-" + key,
        "answers to “" + label + "”",
        "Answers that may be about someone else: " + label);
  }

  String idIn(RecordId record) {
    return record.text() + "/" + key;
  }
}
