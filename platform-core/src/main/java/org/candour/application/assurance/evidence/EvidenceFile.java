package org.candour.application.assurance.evidence;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.store.CaseRow;

/**
 * A file that is attached to an action, with what the name check found in it.
 *
 * @param name the name that may leave the partnership; empty if its own may not
 * @param matches the words that matched, as far as the reader may be told them
 */
public record EvidenceFile(
    CaseRow inCase, FileView file, Check check, Optional<String> name, List<String> matches) {
  /** The result of checking a file. */
  public enum Check {
    PASSED(""),
    MATCHED("It may identify a person"),
    UNREADABLE("Candour could not read it to check for names"),
    NOT_READ_YET("Candour has not yet read it to check for names"),
    RESTRICTED("It is restricted, or repeats something that is"),
    UNAVAILABLE("It has not passed the virus check, or is no longer stored");

    private final String explanation;

    Check(String explanation) {
      this.explanation = explanation;
    }

    /** Says why the file is left out. */
    public String explanation() {
      return explanation;
    }

    /** Whether the file goes only if the reader gives a reason. */
    public boolean needsReason() {
      return this == MATCHED || this == UNREADABLE || this == NOT_READ_YET;
    }
  }

  static EvidenceFile unchecked(CaseRow inCase, FileView file, boolean restricted) {
    Check check = file.state() == FileView.State.OPENS ? Check.NOT_READ_YET : Check.UNAVAILABLE;
    return new EvidenceFile(
        inCase, file, restricted ? Check.RESTRICTED : check, Optional.empty(), List.of());
  }

  public String id() {
    return file.id();
  }
}
