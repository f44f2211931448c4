package org.candour.casework.retention;

/** A record that is kept for a time: a case, or a meeting. */
public sealed interface RecordOf {
  /** As a command names what it is about. */
  String subject();

  /** A case, by its reference. */
  record Case(String reference) implements RecordOf {
    @Override
    public String subject() {
      return reference;
    }
  }

  /** A meeting of a body. */
  record Meeting(String body, String meeting) implements RecordOf {
    @Override
    public String subject() {
      return body + "/" + meeting;
    }
  }
}
