package org.candour.document.read.office;

import java.io.Serializable;

/**
 * What the content of an office file says about it.
 *
 * @param macros whether it contains macros, or is of a macro-enabled type
 */
public record OfficeFile(OfficeFormat format, boolean macros, Protection protection)
    implements Serializable {
  /** What a user needs in order to open the file. */
  public enum Protection {
    NONE,
    PASSWORD,
    /** An account that the owner's organisation has authorised, as with a sensitivity label. */
    RIGHTS_MANAGEMENT
  }

  public static OfficeFile plain(OfficeFormat format) {
    return new OfficeFile(format, false, Protection.NONE);
  }

  static OfficeFile of(OfficeFormat format, boolean macros, boolean password) {
    return new OfficeFile(format, macros, password ? Protection.PASSWORD : Protection.NONE);
  }
}
